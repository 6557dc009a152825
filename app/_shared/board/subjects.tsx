/** What the board draws beside each site's name. */

import type { ReactNode } from "react";
import type { Json } from "@/lib/kernel/json";
import { formatDuration } from "@/lib/protocol/format";
import type { Holding } from "@/lib/protocol/lab/holding";
import { votesKey } from "@/lib/protocol/lab/holding";
import type { ActTask } from "@/lib/protocol/lab/lesson";
import type { LiveReading } from "@/lib/protocol/lab/live";
import type { SinceFault } from "@/lib/protocol/lab/since";
import { totalIn } from "@/lib/protocol/lab/since";
import type { PodSiteSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { placementOf } from "@/lib/protocol/ring";
import { siblingValuesOf } from "@/lib/protocol/siblings";
import { liveSubjectOf, scriptedWritesOf } from "../site/live-subject";
import { formatValueForDisplay, namesOf } from "../site/names";
import { WriteMark } from "../site/write-mark";
import { cx } from "../ui/cx";
import { formatTimestamp } from "../ui/format";
import { Bar, type Block } from "./bar";
import { blocksOf } from "./blocks";
import type { HeldFigure } from "./holding";
import { countNamesOf, heldFigures, LogEntries } from "./holding";
import type { BoardRow } from "./rows";
import { isAway } from "./rows";
import { SinceBar, SinceHeading } from "./since-bar";
import { Chips } from "./value-rows";

export type BoardSubject = {
  readonly heading: ReactNode;
  /** The headings of the figures. */
  readonly labels: readonly string[];
  readonly draw: (row: BoardRow) => ReactNode;
  readonly figuresOf: (site: PodSiteSnapshot) => readonly HeldFigure[];
  /** A site's figure on its tile, if no site can stand for another. */
  readonly noteOf?: (site: PodSiteSnapshot) => string;
};

/**
 * An act, which has a `task`, shows what it asks about. Other boards show a fault's effect, or else each site's data.
 * A panel has room for only one figure.
 */
export function boardSubjectOf(pod: PodSnapshot, task?: ActTask["do"], isInPanel = false): BoardSubject {
  const { since, live = {} } = pod;
  if (task === undefined) {
    if (since) return sinceFault(pod, since, since.isTotal ? "Votes" : null);
    return isInPanel && modelIn(pod)?.totals ? totalsByRule(pod) : holdings(pod);
  }
  if (live.reads) return readsByReplica(live.reads, live.stale ? "in the experiment" : "so far");
  if (live.writeWaits) return latencyByCity(live.writeWaits, "write");
  if (live.readWaits) return latencyByCity(live.readWaits, "read");
  if (since && (task === "vote" || task === "write"))
    return sinceFault(pod, since, task === "vote" ? "Votes" : "Lines");
  return values(pod, task);
}

const heading = (text: string) => <span className="text-[0.9em]">{text}</span>;

/** Leaves room to grow. All bars shrink together as the longest does, and a few writes never fill a row. */
const scaleFor = (counts: readonly number[], room = 20) => Math.max(0, ...counts) + room;

const unknown: Block = { fate: "pending", count: 0, figure: "?" };

function describeAnchor({ kind, site }: NonNullable<SinceFault["fault"]>, pod: PodSnapshot): string {
  if (kind === "link") return "Since a link was cut";
  if (site === null && kind === "cut") return "Since the partition";
  if (site === null) return kind === "pause" ? "Since the first pause" : "Since the first site left";
  const event = { cut: "was cut off", crash: "stopped", pause: "was paused", absence: "was last heard" }[
    kind
  ];
  return `Since ${namesOf(pod)(site)} ${event}`;
}

/** With a `label`, a row's figure is the sum of its bar. Otherwise it is the site's value. */
export function sinceFault(
  pod: PodSnapshot,
  { fault, rows, sides, unit, isCounting }: SinceFault,
  label: string | null,
  room?: number,
): BoardSubject {
  const rowOf = ({ id }: PodSiteSnapshot) => rows.find(({ site }) => site === id);
  const hasBefore = rows.some(({ before }) => before > 0);
  const scale = scaleFor(
    rows.map(({ parts }) => parts.reduce((sum, { count }) => sum + count, 0)),
    room,
  );
  const valueIn = (holding?: Holding) =>
    holding ? heldFigures({ ...holding, totals: undefined }, undefined, namesOf(pod)) : [];
  return {
    labels: label ? [label] : valueIn(modelIn(pod)).map((each) => each.label),
    figuresOf(site) {
      const row = rowOf(site);
      if (label && isCounting) return [{ label, text: "…" }];
      if (label && row) return [{ label, text: row.isUnknown ? "?" : String(totalIn(row)) }];
      // A stopped site's last report outlives its disk.
      const isWiped = row && hasBefore && site.presence === "crashed" && totalIn(row) === 0;
      return valueIn(site.holding && isWiped ? { ...site.holding, value: null } : site.holding);
    },
    heading: fault ? (
      <SinceHeading hasBefore={hasBefore}>
        {describeAnchor(fault, pod) + (label ? "" : ` (${unit}s)`)}
      </SinceHeading>
    ) : (
      heading("So far")
    ),
    draw({ site }) {
      const row = rowOf(site);
      if (row === undefined) return null;
      if (isCounting) return <span className="text-muted">counting…</span>;
      const blocks = [...blocksOf(row.parts, sides, pod), ...(row.isUnknown ? [unknown] : [])];
      return <SinceBar before={hasBefore ? row.before : null} blocks={blocks} scale={scale} />;
    },
  };
}

function readsByReplica(
  { bySite: reads, isOwn }: NonNullable<LiveReading["reads"]>,
  period: string,
): BoardSubject {
  const readsAt = ({ id }: PodSiteSnapshot) => reads.find(({ site }) => site === id) ?? { all: 0, stale: 0 };
  const label = isOwn ? "Missed" : "Stale";
  return {
    heading: heading(`Reads ${period} (red: ${isOwn ? "own write missed" : "stale"})`),
    labels: [label],
    figuresOf: (site) => [{ label, text: String(readsAt(site).stale) }],
    noteOf: (site) => `${readsAt(site).stale} of ${readsAt(site).all} ${label.toLowerCase()}`,
    draw({ site }) {
      const { all, stale } = readsAt(site);
      const blocks: Block[] = [
        { count: stale, figure: String(stale), fate: "stale" },
        { count: all - stale, figure: String(all - stale), fate: "kept" },
      ];
      return (
        <Bar blocks={blocks.filter(({ count }) => count > 0)} scale={scaleFor(reads.map(({ all }) => all))} />
      );
    },
  };
}

/** In ms. A local answer should look instant, even if no city has a slow one. */
const minLatencyScale = 500;

function latencyByCity(waits: NonNullable<LiveReading["writeWaits"]>, request: string): BoardSubject {
  const scale = Math.max(minLatencyScale, ...waits.map(({ ms }) => ms));
  return {
    heading: heading(`Latency of the city’s latest ${request}`),
    labels: [],
    figuresOf: () => [],
    noteOf: ({ id }) => waits.flatMap(({ site, ms }) => (site === id ? formatDuration(ms) : [])).join(),
    draw: ({ site: { id } }) => (
      <Bar
        scale={scale}
        blocks={waits
          .filter(({ site }) => site === id)
          .map(({ ms }) => ({ count: ms, figure: "", label: formatDuration(ms), fate: "kept" }))}
      />
    ),
  };
}

function values(pod: PodSnapshot, task: ActTask["do"]): BoardSubject {
  const { values, leases = [] } = pod.live ?? {};
  const traced = values && (liveSubjectOf(pod, namesOf(pod))?.byCity ?? new Map<string, string>());
  const writes = values ? scriptedWritesOf(values, namesOf(pod)) : [];
  const valueAt = ({ id, holding }: PodSiteSnapshot) =>
    traced && !itemsIn(holding)
      ? traced.get(id)
      : holding && heldFigures(holding, undefined, namesOf(pod))[0]?.text;
  return {
    heading: null,
    labels: leases.length > 0 ? ["Lease"] : [],
    figuresOf: ({ id }) =>
      leases.flatMap(({ site, isExpired }) =>
        site === id ? { label: "Lease", text: isExpired ? "expired" : "valid" } : [],
      ),
    noteOf: (site) => valueAt(site) ?? "",
    draw({ site }) {
      const { id, holding } = site;
      if (holding === undefined) return null;
      if (task === "edit") return typeof holding.value === "string" && holding.value;
      const items = itemsIn(holding);
      if (items) return <Items items={items} pod={pod} />;
      const value = valueAt(site);
      const write = writes.findLast((each) => each.site === id);
      return (
        <>
          {value && (
            <p>
              {holding.key} <b className="font-strong text-[1.4em]">{value}</b>{" "}
            </p>
          )}
          {write && (
            <WriteMark fate={write.fate} count={1} className="px-[0.6em]!">
              {write.text}{" "}
            </WriteMark>
          )}
        </>
      );
    },
  };
}

/** The holding whose key heads the columns. */
function modelIn({ sites }: PodSnapshot): Holding | undefined {
  const all = sites.flatMap(({ holding }) => holding ?? []);
  return all.find(({ value }) => value !== null) ?? all[0];
}

/** An active-active counter under the cluster's own rule, and beside it under both. */
function totalsByRule(pod: PodSnapshot): BoardSubject {
  const figuresIn = (holding?: Holding) =>
    holding ? heldFigures({ ...holding, totals: undefined }, undefined, namesOf(pod)) : [];
  return {
    heading: heading("Under each merge rule"),
    labels: figuresIn(modelIn(pod)).map(({ label }) => label),
    figuresOf: ({ holding }) => figuresIn(holding),
    draw: ({ site: { holding } }) =>
      holding?.totals && (
        <p className="flex flex-wrap gap-x-[0.9em] text-[0.9em] tabular-nums">
          <span>
            CRDT <b className="font-strong">{holding.totals.crdt}</b>{" "}
          </span>
          <span>
            Last-write-wins <b className="font-strong">{holding.totals.lww}</b>{" "}
          </span>
        </p>
      ),
  };
}

function holdings(pod: PodSnapshot): BoardSubject {
  const model = modelIn(pod);
  const figuresIn = (holding?: Holding) =>
    holding ? heldFigures(holding, pod.view.cluster.merge, namesOf(pod)) : [];
  const replicas = placementOf(pod.view)(model?.key ?? votesKey);
  const lacksKey = ({ id }: PodSiteSnapshot) => pod.view.members.includes(id) && !replicas.includes(id);
  return {
    heading: model && (
      <div className="max-w-[18em]">
        <DetailHeading holding={model} pod={pod} />
      </div>
    ),
    labels: figuresIn(model).map(({ label }) => label),
    figuresOf: (site) => (lacksKey(site) ? [] : figuresIn(site.holding)),
    draw: ({ site, lag }) => (
      <>
        <div className={cx("max-w-[18em] flex-1", isAway(site) && "grayscale")}>
          {lacksKey(site) && "does not store this key "}
          {site.holding && <Detail holding={site.holding} pod={pod} />}
        </div>
        {/* At a medium width it would squeeze the log's numbers, which show the lag too. */}
        {lag && (
          <span
            className={cx(
              "w-[5.6em] shrink-0 text-[0.875em]",
              site.holding?.log && "@[27em]:@max-[34em]:sr-only",
            )}
          >
            {lag}{" "}
          </span>
        )}
      </>
    ),
  };
}

/** A cart's items, or a key's siblings. Null for a single value. */
function itemsIn({ value }: Pick<Holding, "value"> = {}): readonly Json[] | null {
  const isCart = Array.isArray(value) && value.every((item) => typeof item === "string");
  return isCart ? value : siblingValuesOf(value);
}

function Items({ items, pod }: { readonly items: readonly Json[]; readonly pod: PodSnapshot }) {
  if (items.length === 0) return null;
  const textOf = (item: Json) => formatValueForDisplay(item, namesOf(pod), 24);
  return <Chips chips={items.map((item) => ({ text: textOf(item), look: "before" }))} />;
}

type DetailProps = { readonly holding: Holding; readonly pod: PodSnapshot };

/** At a medium width, the two totals leave no room for the counts. */
const countColumns = "grid grid-cols-4 gap-[0.2em] @[27em]:@max-[40em]:hidden";

function DetailHeading({ holding: { log, counts, stamp }, pod }: DetailProps) {
  if (counts)
    return (
      <small className={`${countColumns} text-center text-[0.875em]`}>
        <span className="col-span-full text-left">The CRDT’s count for each site</span>
        {countNamesOf(pod.view.members, namesOf(pod)).map((name) => (
          <span key={name} className="truncate">
            {name}
          </span>
        ))}
      </small>
    );
  const ofLog = log?.committed === undefined ? "End of its log" : "End of its log, by term";
  return <small className="text-[0.875em]">{log ? ofLog : stamp && "Last write"}</small>;
}

/** The end of the log, or its equivalent. */
function Detail({ holding, pod }: DetailProps) {
  const { log, counts, stamp } = holding;
  if (log) {
    const longest = Math.max(...pod.sites.map(({ holding }) => holding?.log?.end.lsn ?? 0));
    return <LogEntries log={log} epoch={pod.view.epoch} longest={longest} />;
  }
  if (!counts)
    return (
      <>
        <Items items={itemsIn(holding) ?? []} pod={pod} />
        {stamp && `${namesOf(pod)(stamp.site)}, ${formatTimestamp(stamp.wallMs)} UTC `}
      </>
    );
  return (
    <span className={`${countColumns} tabular-nums`}>
      {countNamesOf(pod.view.members, namesOf(pod)).map((name, i) => (
        <WriteMark key={name} fate={counts[i] ? "kept" : "absent"} meaning={`from ${name}`}>
          {counts[i] ?? 0}
        </WriteMark>
      ))}
    </span>
  );
}
