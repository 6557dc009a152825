import { mergeVectors } from "../../../cluster/clock/vector";
import type { City } from "../../../cluster/presets/cities";
import { isArrival } from "../../../cluster/trace/outcomes";
import { isElectionMessage, maxDetailedSites } from "../../../cluster/trace/summaries/summarise";
import { maxBy, minBy } from "../../../kernel/lists";
import type { TraceEvent } from "../../../protocol/trace";
import type { Vector } from "../../../protocol/vector";
import type { ClusterHistory } from "../../history/cluster/history";
import type { Interval } from "../../history/interval";
import type { PartitionSpan, RoleSpan } from "./background";
import { partitionSpansOf, roleSpansOf } from "./background";
import { createDeliveries } from "./deliveries";
import { createLifecycles, type OpLifecycle, type TimePoint } from "./lifecycles";
import { createStrokes, type Stroke } from "./strokes";

/**
 * A message's relation to the diagram's subject: it carried or ended it (`own`), is in its causal `past` or `future`,
 * or is unrelated (`other`).
 */
export type Weight = "own" | "past" | "future" | "other";
export type WeighedStroke = Pick<Stroke, "from" | "to" | "msg" | "sentMs" | "isDropped"> & {
  readonly arrival: { readonly atMs: number } | null;
  readonly weight: Weight;
};

/** One time window of a space-time diagram, thinned to what can be drawn. */
export type SpaceTimeWindow = {
  readonly fromMs: number;
  readonly toMs: number;
  /** Nodes that send, receive or invoke anywhere in the run. A live trace has no coordinator messages. */
  readonly activeNodes: readonly string[];
  readonly roleSpans: readonly RoleSpan[];
  readonly partitions: readonly PartitionSpan[];
  readonly strokes: readonly WeighedStroke[];
  /** The number of omitted messages. */
  readonly leftOut: number;
  readonly lifecycles: readonly OpLifecycle[];
  /** The event that was chosen, or the one nearest to it. */
  readonly chosen: TimePoint | null;
};

export type SpaceTimeQuery = {
  readonly fromMs: number;
  readonly toMs: number;
  /** The operations to highlight, if any. */
  readonly ops: readonly string[];
  /** Also show where they were lost. */
  readonly areLost: boolean;
  /** Highlights the causal past and future of this point instead of `ops`. */
  readonly chosen?: { readonly node: string; readonly atMs: number } | null;
};

/** A run as a space-time (Lamport) diagram, indexed for fast window queries. */
export type SpaceTime = {
  readonly add: (event: TraceEvent) => void;
  readonly slice: (query: SpaceTimeQuery) => SpaceTimeWindow;
  /** An operation's lifecycle, or null if it is not in the trace. */
  readonly life: (op: string) => OpLifecycle | null;
};

/** A diagram with more messages is unreadable. */
const maxStrokes = 400;

export function createSpaceTime(cities: readonly City[], history: ClusterHistory): SpaceTime {
  const strokes = createStrokes();
  const lifecycles = createLifecycles();
  const activeNodes = new Set<string>();
  const deliveries = createDeliveries();
  const isLarge = cities.length > maxDetailedSites;
  const parts = [strokes, lifecycles, ...(isLarge ? [deliveries] : [])];
  const isIn = (query: SpaceTimeQuery) => (time: Interval) =>
    time.fromMs < query.toMs && time.toMs > query.fromMs;

  function strokesIn({ fromMs, toMs }: SpaceTimeQuery): readonly Stroke[] {
    const traced = strokes.between(fromMs, toMs);
    const hasReplication = traced.some(({ msg }) => !isElectionMessage(msg));
    return hasReplication ? traced : [...traced, ...deliveries.between(fromMs, toMs)];
  }

  return {
    add(event) {
      for (const part of parts) part.add(event);
      if (event.kind === "invoke" || (isLarge && isArrival(event))) activeNodes.add(event.site);
      else if ("msg" in event) activeNodes.add(event.from).add(event.to);
    },
    life: lifecycles.of,
    slice(query) {
      const inWindow = strokesIn(query);
      const chosen = query.chosen ? nearestTo(query.chosen, inWindow) : null;
      const about = (chosen === null ? query.ops : []).flatMap((op) => {
        const life = lifecycles.of(op);
        return life === null ? [] : [query.areLost ? life : { ...life, gone: null }];
      });
      const weighed = chosen === null ? weigh(inWindow, about) : weighAround(chosen, inWindow);
      const relevant =
        about.length === 0
          ? weighed
          : weighed.filter(({ weight, msg }) => weight === "own" || !isUnrelated(msg));
      const shown = mostRelevant(relevant, maxStrokes);
      return {
        fromMs: query.fromMs,
        toMs: query.toMs,
        lifecycles: about,
        strokes: shown,
        activeNodes: [...activeNodes],
        roleSpans: roleSpansOf(history).filter(isIn(query)),
        partitions: partitionSpansOf(history, cities).filter(isIn(query)),
        leftOut: weighed.length - shown.length,
        chosen: chosen && { node: chosen.node, atMs: chosen.atMs, e: chosen.e },
      };
    },
  };
}

/** An event with its vector clock. */
type Seen = TimePoint & { readonly seen: Vector };

/** The event of a node that is nearest to a time, such as that of a tap on its line. */
function nearestTo(
  { node, atMs }: { readonly node: string; readonly atMs: number },
  strokes: readonly Stroke[],
): Seen | null {
  const spots = strokes.flatMap(({ from, to, sentMs, sentE, seen, arrival }): readonly Seen[] => {
    if (from === node) return [{ node, atMs: sentMs, e: sentE, seen }];
    return to === node && arrival !== null ? [{ node, ...arrival }] : [];
  });
  return minBy(spots, (spot) => Math.abs(spot.atMs - atMs)) ?? null;
}

/** Weighs messages around one event: those in its causal past, and those sent in its causal future. */
function weighAround({ node, e, seen }: Seen, strokes: readonly Stroke[]): readonly WeighedStroke[] {
  return strokes.map((stroke) => {
    const { from, to, sentE, arrival } = stroke;
    const isOwn = (from === node && sentE === e) || (to === node && arrival?.e === e);
    const isPast = arrival !== null && arrival.e <= (seen[to] ?? 0);
    const isFuture = (stroke.seen[node] ?? 0) >= e;
    return withWeight(stroke, isOwn ? "own" : isPast ? "past" : isFuture ? "future" : "other");
  });
}

const withWeight = (
  { from, to, msg, sentMs, isDropped, arrival }: Stroke,
  weight: Weight,
): WeighedStroke => ({
  from,
  to,
  msg,
  sentMs,
  isDropped,
  weight,
  arrival: arrival && { atMs: arrival.atMs },
});

function weigh(strokes: readonly Stroke[], lifecycles: readonly OpLifecycle[]): readonly WeighedStroke[] {
  const ends = lifecycles.map(({ gone, answered }) => (gone ?? answered)?.vc ?? {});
  const past = ends.reduce<Vector>(mergeVectors, {});
  const own = new Set<Stroke>();
  for (const life of lifecycles) for (const stroke of ownOf(life, strokes)) own.add(stroke);
  return strokes.map((stroke) => {
    const { to, arrival } = stroke;
    const isPast = arrival !== null && arrival.e <= (past[to] ?? 0);
    return withWeight(stroke, own.has(stroke) ? "own" : isPast ? "past" : "other");
  });
}

/** An operation's request and reply, its dropped replication messages, and the last message before its loss. */
function ownOf({ op, saved, gone }: OpLifecycle, strokes: readonly Stroke[]): readonly Stroke[] {
  const carried = strokes.filter(({ msg }) => msg === `client ${op}` || msg === `reply ${op}`);
  const next = strokes.find(
    ({ to, arrival }) => saved !== null && to === saved.node && arrival !== null && arrival.e > saved.e,
  );
  const copies = strokes.filter(
    ({ from, sentE, msg, isDropped }) =>
      saved !== null &&
      isDropped &&
      from === saved.node &&
      msg === "append" &&
      sentE > saved.e &&
      sentE < (next?.arrival?.e ?? 0),
  );
  const before = strokes.filter(({ to, arrival }) => to === gone?.node && arrival && arrival.e <= gone.e);
  const last = maxBy(before, ({ arrival }) => arrival?.e ?? 0);
  return [...carried, ...copies, ...(last ? [last] : [])];
}

/** Messages that only show that a node is alive. */
const routine: ReadonlySet<string> = new Set(["heartbeat", "beat-reply", "ping", "pong"]);

/** True for messages that do not explain what became of an operation: heartbeats, and the traffic of other clients. */
const isUnrelated = (msg: string) => routine.has(msg) || /^(client|reply) /.test(msg);

/** Takes messages in order of relevance up to `limit`, sampling evenly from a tier that does not fit. */
function mostRelevant(strokes: readonly WeighedStroke[], limit: number): readonly WeighedStroke[] {
  const rank = ({ weight, msg }: WeighedStroke) => {
    if (weight === "own") return 0;
    if (routine.has(msg)) return 3;
    return weight === "other" ? 2 : 1;
  };
  const shown = new Set<WeighedStroke>();
  for (const sort of [0, 1, 2, 3]) {
    const alike = strokes.filter((stroke) => rank(stroke) === sort);
    const step = Math.max(1, Math.ceil(alike.length / Math.max(1, limit - shown.size)));
    if (shown.size < limit) for (let i = 0; i < alike.length; i += step) shown.add(alike[i] as WeighedStroke);
  }
  return strokes.filter((stroke) => shown.has(stroke));
}
