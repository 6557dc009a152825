import { formatShare } from "@/app/_shared/results/load-text";
import { SiteIcon } from "@/app/_shared/site/site-mark";
import { cx } from "@/app/_shared/ui/cx";
import type { LoadRow, Work } from "./load-rows";

/** The load that fills a row. It is fixed, so that the capacity line stays put. A longer bar ends in an arrow. */
const fullLoad = 1.5;
const widthOf = (load: number) => `${(100 * load) / fullLoad}%`;

const tones: Readonly<Record<Work, string>> = {
  clients: "bg-primary text-primary-ink",
  inherited: "bg-primary text-primary-ink",
  replication: "bg-replica text-replica-ink",
  rejected: "bg-suspect text-suspect-ink",
};

/** The work arriving at each site, against a line at its capacity. */
export function LoadBars({ rows }: { readonly rows: readonly LoadRow[] }) {
  const hasReplication = rows.some(({ segments }) => segments.some(({ work }) => work === "replication"));
  return (
    <ul
      aria-label="Load on each site"
      className="grid grid-cols-[max-content_minmax(0,1fr)_14rem] items-center gap-x-8 pt-14 text-[2.25rem] leading-none portrait:grid-flow-dense portrait:grid-cols-[1fr_max-content] portrait:gap-y-4"
    >
      {rows.map((row, i) => (
        <li key={row.name} className="contents">
          <b className="flex items-center gap-5 font-strong text-[3.5rem] tracking-[-0.02em] portrait:col-start-1">
            <SiteIcon state={row.state} className="size-22 shrink-0" />
            {row.name}
          </b>
          <div className={cx("relative portrait:col-span-2", rows.length > 2 ? "h-28 py-3" : "h-36 py-4.5")}>
            {i === 0 && hasReplication && <ReplicationKey />}
            <Bar row={row} />
            <span
              aria-hidden="true"
              className="absolute inset-y-0 border-l-5 border-text"
              style={{ left: widthOf(1) }}
            >
              {i === 0 && <span className="absolute bottom-full mb-3 -translate-x-1/2">capacity</span>}
            </span>
          </div>
          <p className="whitespace-nowrap portrait:text-right">
            {row.state !== "dead" && (
              <>
                <b className="block font-strong text-[3.5rem]">{formatShare(row.offered)}</b>{" "}
                <span className="text-muted portrait:text-[1.75rem]">{row.note}</span>
              </>
            )}
          </p>
        </li>
      ))}
    </ul>
  );
}

/** Replication is often too small a part of a bar to carry its label. */
function ReplicationKey() {
  return (
    <span aria-hidden="true" className="absolute bottom-full mb-3 flex items-center gap-3 portrait:hidden">
      <i className="size-7 bg-replica" />
      replication
    </span>
  );
}

/** The load whose width holds one letter. A segment that is too short for its label has only its colour. */
const loadPerLetter = 0.022;

function Bar({ row }: { readonly row: LoadRow }) {
  const last = row.segments.at(-1);
  const overflow = Math.max(0, row.offered - fullLoad);
  const fits = ({ work, label, load }: LoadRow["segments"][number]) =>
    load - (work === "rejected" ? overflow : 0) >= (label.length + 4) * loadPerLetter;
  const isLabelBeside = last !== undefined && !fits(last) && row.segments.length === 1;
  return (
    <div
      className={cx(
        "relative flex h-full items-center whitespace-nowrap portrait:text-[1.75rem]",
        row.offered > fullLoad && "[clip-path:polygon(0_0,97%_0,100%_50%,97%_100%,0_100%)]",
      )}
    >
      <i className="absolute h-full bg-sunken" style={{ width: widthOf(1) }} />
      {row.segments.map((segment) => (
        <span
          key={segment.work}
          style={{ width: widthOf(segment.load) }}
          className={cx(
            "relative flex h-full min-w-0 items-center border-canvas not-first-of-type:border-l-4 motion-safe:transition-[width] motion-safe:duration-500",
            segment.work === "rejected" && "shrink-1000",
            tones[segment.work],
          )}
        >
          {!isLabelBeside && <span className={fits(segment) ? "pl-4" : "sr-only"}>{segment.label} </span>}
        </span>
      ))}
      {(row.state === "dead" || isLabelBeside) && (
        <span className="relative pl-4 text-muted">{last?.label ?? row.note}</span>
      )}
    </div>
  );
}
