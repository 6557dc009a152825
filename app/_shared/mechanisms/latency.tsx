import { extremesOf } from "@/lib/analysis/diagrams/mechanisms/latency";
import { formatDuration } from "@/lib/protocol/format";
import type { MechanismOf } from "@/lib/protocol/lab/mechanism";
import type { NameOf } from "../site/names";
import { cx } from "../ui/cx";
import { type DiagramProps, Figure, Label, rowHeadClass } from "./parts";

type Latency = MechanismOf<"latency">;
type Run = NonNullable<Latency["earlier"]>;

/** The scale is at least this long, so that fast writes have short bars. */
const slowMs = 1_000;
const maxRows = 5;
const noticeableMs = 300;
const systems: Readonly<Record<string, string>> = {
  "active-passive": "One primary",
  "active-active": "Active-active",
};

const slowestIn = ({ cities }: Run) => Math.max(...cities.map(({ ms }) => ms));

/** A bar for each city, beside those of an earlier act on the same scale. */
function LatencyDiagram({ data, nameOf, own }: DiagramProps<"latency">) {
  const { earlier } = data;
  const runs = earlier ? [earlier, data] : [data];
  const totalMs = Math.max(slowMs, slowestIn(data) + (earlier ? slowestIn(earlier) : 0));
  // What is left of the figure's width beside the names and the times.
  const room = `max(2em, 100cqw - ${earlier ? 18 : 13}em)`;
  const titleOf = (run: Run) =>
    (earlier?.mode !== data.mode && systems[run.mode]) || (run === data ? "Now" : "Before");
  return (
    <Figure kind="latency" caption={captionOf(data, nameOf)}>
      <table className="w-full border-separate border-spacing-y-[0.3em] text-left">
        <caption className="text-left text-[0.9em] text-muted">Median time for a site to answer</caption>
        {earlier && (
          <thead>
            <tr>
              <td />
              {runs.map((run) => (
                <th key={titleOf(run)} className="font-strong">
                  {titleOf(run)}
                </th>
              ))}
            </tr>
          </thead>
        )}
        <tbody>
          {rowsOf(runs, own).map((site) => (
            <tr key={site}>
              <th scope="row" className={`${rowHeadClass} w-[6em] @[36em]:w-[7.5em]`}>
                <Label text={nameOf(site)} isOwn={site === own} />
              </th>
              {runs.map((run) => {
                const ms = run.cities.find((city) => city.site === site)?.ms;
                if (ms === undefined) return <td key={titleOf(run)}>not measured</td>;
                return (
                  <td key={titleOf(run)}>
                    <span className="flex flex-wrap items-center gap-x-[0.4em] whitespace-nowrap">
                      <i
                        style={{ width: `calc(${room} * ${ms / totalMs})` }}
                        className={cx(
                          "h-[1.4em] min-w-[0.25em] rounded-[0.25em]",
                          run === data ? "bg-text" : "bg-outline",
                        )}
                      />
                      <span className={cx(run === data && "font-strong")}>{formatDuration(ms)}</span>{" "}
                      {site === run.primary && <span className="text-muted">primary</span>}
                    </span>
                  </td>
                );
              })}
            </tr>
          ))}
        </tbody>
      </table>
    </Figure>
  );
}

/** A large class is represented by the primary, the reader's city and the extremes that the act's figure gives. */
function rowsOf(runs: readonly Run[], own: string | undefined): readonly string[] {
  const all = [...new Set(runs.flatMap(({ cities }) => cities.map(({ site }) => site)))];
  const wanted = runs.flatMap(({ primary, cities }) => [
    own,
    primary,
    ...extremesOf(cities).map(({ site }) => site),
  ]);
  const shown = new Set(all.filter((site) => wanted.includes(site)));
  for (const site of all) if (shown.size < maxRows) shown.add(site);
  return all.filter((site) => shown.has(site));
}

/** The primary, if some city was noticeably slower than its own. */
function distantPrimaryOf(run: Run): string | null {
  const near = run.cities.find(({ site }) => site === run.primary);
  return near && slowestIn(run) >= near.ms + noticeableMs ? near.site : null;
}

function captionOf(data: Latency, nameOf: NameOf): string {
  const { earlier, cities, mode } = data;
  if (cities.every(({ ms }) => ms > slowMs)) return "Writes took over a second, wherever they were made.";
  const primary = distantPrimaryOf(data);
  if (primary !== null) return `Distant sites waited for a round trip to the primary, ${nameOf(primary)}.`;
  if (slowestIn(data) > slowMs) return "How long a write took depended on where it was made.";
  const former = earlier && mode === "active-active" && distantPrimaryOf(earlier);
  return former
    ? `The round trip to ${nameOf(former)} is gone.`
    : "Writes took under a second, wherever they were made.";
}

export const latencyDiagrams = { latency: LatencyDiagram };
