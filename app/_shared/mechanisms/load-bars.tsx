import { formatShare } from "../results/load-text";
import { SiteIcon } from "../site/site-mark";
import { cx } from "../ui/cx";
import type { LoadRow, Work } from "./load-rows";

/** The load that fills a row. It is fixed, so that the capacity line stays put. A longer bar ends in an arrow. */
const fullLoad = 1.5;
const widthOf = (load: number) => `${(100 * load) / fullLoad}%`;

const tones: Readonly<Record<Work, string>> = {
  clients: "bg-newer text-newer-ink",
  headroom: "outline-[0.1em] -outline-offset-[0.1em] outline-dashed",
  replication: "bg-replica text-replica-ink",
  rejected: "bg-suspect text-suspect-ink",
};

/** The work arriving at each site, against a line at its capacity. `className` sets the font size, which scales it. */
export function LoadBars({
  rows,
  className,
}: {
  readonly rows: readonly LoadRow[];
  readonly className: string;
}) {
  const hasReplication = rows.some(({ segments }) => segments.some(({ work }) => work === "replication"));
  return (
    <div className={cx("@container", className)}>
      <ul
        aria-label="Load on each site"
        className="grid grid-cols-[max-content_minmax(0,1fr)_6.2em] items-center gap-x-[0.9em] @[36em]:pt-[1.55em] leading-none @max-[36em]:grid-flow-dense @max-[36em]:grid-cols-[1fr_max-content] @max-[36em]:gap-y-[0.4em]"
      >
        {rows.map((row, i) => (
          <li key={row.name} className="contents">
            <b className="flex items-center gap-[0.35em] font-strong @[36em]:text-[1.55em] tracking-[-0.02em] @max-[36em]:col-start-1">
              <SiteIcon
                {...(row.state === "active" ? { state: "primary", variant: "active" } : { state: row.state })}
                className="size-[1.57em] shrink-0"
              />
              {row.name}
            </b>
            <div
              className={cx(
                "relative @max-[36em]:col-span-2",
                rows.length > 2 ? "h-[3.1em] py-[0.33em]" : "h-[4em] py-[0.5em]",
                i === 0 && "@max-[36em]:mt-[1.4em]",
              )}
            >
              {i === 0 && hasReplication && <ReplicationKey />}
              <Bar row={row} />
              <span
                aria-hidden="true"
                className="absolute inset-y-0 border-l-[0.14em] border-text"
                style={{ left: widthOf(1) }}
              >
                {i === 0 && (
                  <span className="absolute bottom-full mb-[0.33em] -translate-x-1/2">capacity</span>
                )}
              </span>
            </div>
            <p className="whitespace-nowrap @max-[36em]:text-right">
              {row.state !== "dead" && (
                <>
                  <b className="block font-strong @[36em]:text-[1.55em]">{formatShare(row.offered)}</b>{" "}
                  <span className="text-muted @max-[36em]:text-[0.8em]">{row.note}</span>
                </>
              )}
            </p>
          </li>
        ))}
      </ul>
    </div>
  );
}

/** Replication is often too small a part of a bar to carry its label. */
function ReplicationKey() {
  return (
    <span aria-hidden="true" className="absolute bottom-full mb-[0.33em] flex items-center gap-[0.33em]">
      <i className="size-[0.8em] bg-replica" />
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
    <div className="relative flex h-full items-center whitespace-nowrap @max-[36em]:text-[0.8em]">
      <i className="absolute h-full bg-sunken" style={{ width: widthOf(1) }} />
      {row.segments.map((segment) => (
        <span
          key={segment.work}
          style={{ width: widthOf(segment.load) }}
          className={cx(
            "relative flex h-full min-w-0 items-center border-canvas not-first-of-type:border-l-[0.1em] motion-safe:transition-[width] motion-safe:duration-500",
            segment.work === "rejected" && "shrink-1000",
            tones[segment.work],
          )}
        >
          {!isLabelBeside && (
            <span className={fits(segment) ? "z-10 ml-[0.25em] bg-inherit p-[0.2em]" : "sr-only"}>
              {segment.label}{" "}
            </span>
          )}
        </span>
      ))}
      {overflow > 0 && (
        <i className="absolute -inset-y-px -right-px w-[3%] bg-canvas [clip-path:polygon(0_0,100%_0,100%_100%,0_100%,100%_50%)]" />
      )}
      {(row.state === "dead" || isLabelBeside) && (
        <span className="relative pl-[0.45em] text-muted">{last?.label ?? row.note}</span>
      )}
    </div>
  );
}
