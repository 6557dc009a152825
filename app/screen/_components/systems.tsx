import { QrCode } from "@/app/_shared/join/qr-code";
import { type Cell, comparisonOf } from "@/app/_shared/results/comparison";
import { accountOf, type PlayedAct } from "@/app/_shared/results/wording";
import { SiteIcon } from "@/app/_shared/site/site-mark";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { Disruptions } from "./disruptions";
import { ActFooter, Headline, ProjectorFrame } from "./projector-frame";
import { ShrinkToFit } from "./shrink-to-fit";

/** More rows would be too small to read from the back of the room. */
const maxRows = 9;

/** Comparison table with one row per finished act. The latest is highlighted. */
export function Systems({
  lab,
  acts,
  origin,
}: {
  readonly lab: LabSnapshot;
  readonly acts: readonly PlayedAct[];
  /** The origin at which phones reach this server. */
  readonly origin: string;
}) {
  const allActs = lab.lesson?.acts ?? [];
  const token = lab.lesson?.isOver === true ? lab.lesson.reportToken : undefined;
  const { headline, columns, rows } = comparisonOf(acts);
  const newest = acts.find(({ id }) => id === lab.lesson?.act?.id) ?? acts.at(-1);
  const first = Math.max(0, acts.findIndex(({ id }) => id === newest?.id) + 1 - maxRows);
  const shown = rows.slice(first, first + maxRows);
  // Rows shrink to fit a fixed total height.
  const row = { height: `${Math.min(7, (token === undefined ? 42 : 36) / Math.max(1, shown.length))}rem` };
  return (
    <ProjectorFrame isLong>
      <main className="flex min-h-0 flex-1 flex-col pb-6 portrait:overflow-x-auto">
        <div className="flex items-start justify-between">
          <Headline>{headline}</Headline>
          {token !== undefined && <ReportCode url={`${origin}/report/${lab.code}#${token}`} />}
        </div>
        <ShrinkToFit>
          <table className="mx-18 mt-6 w-[calc(100%-9rem)] border-separate border-spacing-0 portrait:mx-4 portrait:w-[calc(100%-2rem)]">
            <thead>
              <tr className="align-bottom text-wall-city leading-[1.05]">
                <th scope="col" className="px-6 pb-3.5 text-left font-medium text-muted">
                  <span className="sr-only">System</span>
                  {shown.length < acts.length && `The report lists all ${acts.length} acts.`}
                </th>
                {columns.map((name) => (
                  <th
                    key={name}
                    scope="col"
                    className="w-60 px-6 pb-3.5 text-right font-medium portrait:w-36 portrait:px-2 portrait:text-[1.9rem]"
                  >
                    {name.split(" ").map((word) => (
                      <span key={word} className="block">
                        {word}{" "}
                      </span>
                    ))}
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {shown.map(({ act, name, cells }) => (
                <Row
                  key={act.id}
                  act={act}
                  name={name}
                  cells={cells}
                  nth={allActs.indexOf(act) + 1}
                  isNew={act.id === newest?.id}
                  style={row}
                />
              ))}
            </tbody>
          </table>
          {newest !== undefined && lab.lesson?.act != null && (
            <Disruptions lab={lab} act={newest} className="mx-18 mt-4 portrait:mx-4" />
          )}
        </ShrinkToFit>
      </main>
      <ActFooter lab={lab} />
    </ProjectorFrame>
  );
}

/** QR code for the class report, shown after the last act. */
function ReportCode({ url }: { readonly url: string }) {
  return (
    <p className="flex shrink-0 items-center gap-6 pt-12 pr-24 text-right text-wall-foot portrait:hidden">
      Scan for
      <br />
      your report
      <QrCode text={url} quiet={1} className="size-54" />
    </p>
  );
}

function Row({
  act,
  name,
  cells,
  nth,
  isNew,
  style,
}: {
  readonly act: PlayedAct;
  readonly name: string;
  readonly cells: readonly Cell[];
  readonly nth: number;
  readonly isNew: boolean;
  readonly style: { readonly height: string };
}) {
  const frame = (place: "first" | "middle" | "last") =>
    !isNew
      ? "border-t-3 border-line"
      : `border-y-7 border-text ${place === "first" ? "rounded-l-3xl border-l-7 pl-[1.0625rem]" : place === "last" ? "rounded-r-3xl border-r-7 pr-[1.0625rem]" : ""}`;
  const { remark } = accountOf(act, String);
  return (
    <tr style={style}>
      <th
        scope="row"
        className={`px-6 text-left font-semibold text-[3.2rem] leading-none tracking-[-0.025em] portrait:px-2 ${frame("first")}`}
      >
        <span className="flex items-baseline py-2">
          <small className="w-15.5 shrink-0 text-[2.5rem] font-medium tracking-normal">{nth}</small>
          <span className="wrap-anywhere portrait:min-w-60 portrait:text-[2.25rem]">
            {name}
            {remark !== null && (
              <small className="text-[2.25rem] font-medium tracking-normal text-muted"> ({remark})</small>
            )}
          </span>
        </span>
      </th>
      {cells.map(({ isCost, text, isLoss }, i) => (
        <td
          // biome-ignore lint/suspicious/noArrayIndexKey: the order is fixed.
          key={i}
          className={`px-6 text-right text-[4.75rem] leading-none tracking-[-0.035em] whitespace-nowrap portrait:px-2 ${isCost ? "font-strong" : "font-normal"} ${frame(i === cells.length - 1 ? "last" : "middle")}`}
        >
          {isLoss && <SiteIcon state="diverged" className="mr-3.5 inline size-13.5 align-[0.08em]" />}
          {text}
        </td>
      ))}
    </tr>
  );
}
