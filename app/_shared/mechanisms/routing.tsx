/** Clients, their router and the sites, from left to right. In a narrow figure they run from top to bottom. */

import type { CSSProperties } from "react";
import { SiteIcon } from "../site/site-mark";
import { fateLooks } from "../site/write-mark";
import { cx } from "../ui/cx";
import { type DiagramProps, Figure } from "./parts";
import { type Box, layoutOf, type Wire } from "./routing-layout";
import { captionOf, type Routing, serverNamesOf } from "./routing-text";

/** Where each column starts and ends, in per cent. */
const columns = { clients: [0, 25], router: [37, 64], sites: [75, 98.5] } as const;
const [firstVoteAt, voteStep] = [36, 4.75];

const wireLooks: Readonly<Record<Wire["look"], string>> = {
  served: "stroke-text [stroke-width:0.2em]",
  waiting: "stroke-outline [stroke-dasharray:0.25em_0.3em] [stroke-width:0.1em]",
  stale: "stroke-diverged [stroke-width:0.2em]",
  pointer: "stroke-text [stroke-dasharray:0_0.25em] [stroke-linecap:round] [stroke-width:0.12em]",
  replication: "stroke-replica [stroke-width:0.11em]",
};

const marks = {
  primary: { state: "primary" },
  active: { state: "primary", variant: "active" },
  replica: { state: "replica" },
  down: { state: "dead" },
  unreachable: { state: "suspect" },
} as const;

const placed =
  "absolute top-(--across) left-(--along) -translate-y-1/2 @max-[30em]:top-(--along) @max-[30em]:left-(--across) @max-[30em]:-translate-x-1/2 @max-[30em]:translate-y-0";
const placeAt = (along: number, across: number, length: number) =>
  ({ "--along": `${along}%`, "--across": `${across}%`, "--length": `${length}%` }) as CSSProperties;

function pathOf({ from, to, look }: Wire): string {
  const [start, end] = columns[from.column];
  if (look === "replication") return `M${(start + end) / 2} ${from.at}V${to.at}`;
  // It bends within the first gap, and so passes a middle column in a straight line.
  const bent = end + 11;
  return `M${end} ${from.at}C${end + 6} ${from.at} ${bent - 6} ${to.at} ${bent} ${to.at}H${columns[to.column][0]}`;
}

export function RoutingChart({ data, nameOf }: DiagramProps<"routing">) {
  const { boxes, wires } = layoutOf(data, serverNamesOf(data, nameOf));
  const rows = Math.max(2, data.sites.length, data.router.is === "balancers" ? data.router.all : 0);
  return (
    <div className="@container leading-tight">
      <div
        style={{ "--rows": rows } as CSSProperties}
        className={cx(
          "relative mx-0 my-[1.9em] h-[calc((var(--rows)-1)*3.4em+3.8em)] @max-[30em]:mx-[calc(50%/var(--rows))] @max-[30em]:my-0",
          data.counter ? "@max-[30em]:h-[26em]" : "@max-[30em]:h-[15em]",
        )}
      >
        {data.router.is === "virtual-ip" && (
          <p className="absolute -inset-y-[1.9em] right-0 left-[32%] rounded-[0.8em] border-[0.08em] border-outline px-[0.7em] py-[0.4em] text-muted @max-[30em]:-inset-x-1/2 @max-[30em]:top-[32%] @max-[30em]:bottom-0 @max-[30em]:pr-[78cqw] @max-[30em]:pl-[0.3em]">
            <span className="text-[0.85em]">One subnet</span>
          </p>
        )}
        <svg
          viewBox="0 0 100 100"
          preserveAspectRatio="none"
          aria-hidden="true"
          className="size-full overflow-visible"
        >
          <g className="fill-none @max-[30em]:[transform:matrix(0,1,1,0,0,0)]">
            {wires.map((wire) => (
              <path
                key={pathOf(wire)}
                d={pathOf(wire)}
                vectorEffect="non-scaling-stroke"
                className={wireLooks[wire.look]}
              />
            ))}
          </g>
        </svg>
        {boxes.map((box) => (
          <BoxView key={`${box.column} ${box.at}`} {...box} />
        ))}
        {wires.some(({ look }) => look === "replication") && (
          <p className="absolute top-1/2 left-[88%] -translate-y-1/2 text-[0.82em] text-muted @max-[30em]:hidden">
            replication
          </p>
        )}
        {data.counter && <Votes votes={data.counter.votes} boxes={boxes} />}
      </div>
    </div>
  );
}

function BoxView({ column, at, title, note, isDown, site }: Box) {
  const [start, end] = columns[column];
  return (
    <p
      style={placeAt(start, at, end - start)}
      className={cx(
        placed,
        "flex min-h-[3.1em] w-(--length) items-center gap-[0.35em] rounded-[0.6em] border-[0.08em] px-[0.5em] py-[0.2em] @max-[30em]:min-h-(--length) @max-[30em]:w-[calc(92cqw/var(--rows))]",
        isDown ? "border-dashed border-outline bg-canvas text-muted" : "border-transparent bg-sunken",
      )}
    >
      {site && <SiteIcon {...marks[site.state]} className="size-[1.4em] shrink-0" />}
      <span className="min-w-0">
        <b className="block font-strong">{title}</b>{" "}
        <span className="block text-[0.82em] text-muted">{note}</span>
      </span>
    </p>
  );
}

/** What the counter read after each vote, on the wire to the site that saved it. */
function Votes({
  votes,
  boxes,
}: Pick<NonNullable<Routing["counter"]>, "votes"> & { readonly boxes: readonly Box[] }) {
  return (
    <>
      <p
        style={placeAt(firstVoteAt, 50, voteStep * 8)}
        className={cx(placed, "w-(--length) text-center text-[0.82em] text-muted @max-[30em]:w-[30cqw]")}
      >
        Its counter after each vote, in order
        {votes.some(({ isLost }) => isLost) && (
          <b className="block font-strong text-diverged">Dashed: saved, then lost</b>
        )}
      </p>
      {votes.map(({ site, total, isLost }, i) => (
        <b
          // biome-ignore lint/suspicious/noArrayIndexKey: a total can repeat.
          key={i}
          style={placeAt(
            firstVoteAt + i * voteStep,
            boxes.find((box) => box.site?.site === site)?.at ?? 50,
            voteStep - 0.7,
          )}
          className={cx(
            placed,
            "grid h-[1.8em] w-(--length) place-items-center rounded-[0.35em] border-[0.1em] text-[0.9em] leading-none font-strong @max-[30em]:h-(--length) @max-[30em]:w-[2.6em]",
            isLost ? `bg-canvas ${fateLooks.lost}` : fateLooks.kept,
          )}
        >
          {total}
          {isLost && <span className="sr-only"> (lost)</span>}{" "}
        </b>
      ))}
    </>
  );
}

function RoutingDiagram(props: DiagramProps<"routing">) {
  return (
    <Figure kind="routing" caption={captionOf(props.data, props.nameOf)}>
      <RoutingChart {...props} />
    </Figure>
  );
}

export const routingDiagrams = { routing: RoutingDiagram };
