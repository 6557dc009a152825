import type { TimePoint } from "@/lib/analysis/diagrams/space-time/lifecycles";
import { type Loss, lossAt } from "@/lib/analysis/diagrams/space-time/losses";
import type { SpaceTimeQuery, SpaceTimeWindow } from "@/lib/analysis/diagrams/space-time/space-time";
import type { Stops } from "@/lib/analysis/watch/stops";
import { unreachable } from "@/lib/kernel/assert";
import { formatCount, listSides, seconds } from "@/lib/protocol/format";
import type { Mechanism } from "@/lib/protocol/lab/mechanism";
import { nameRecovery } from "@/lib/protocol/lab/recovery";
import type { NameOf } from "../site/names";

/**
 * An event to step to in the diagram. `query` selects the slice of the trace to load, and `caption` builds its caption.
 */
export type Stop = {
  readonly atMs: number;
  readonly query: SpaceTimeQuery;
  readonly pictures?: readonly Mechanism[] | undefined;
  readonly caption: (slice: SpaceTimeWindow | null) => readonly string[];
};

/** The operations that witness a violated guarantee. */
export type Proof = {
  readonly title: readonly string[];
  readonly ops: readonly string[];
  readonly fromMs: number;
  readonly toMs: number;
};

/** The kinds of stop, with their labels. */
export const stopKinds = {
  losses: { one: "loss", many: "Data loss" },
  staleReads: { one: "stale read", many: "Stale reads" },
  primaryChanges: { one: "failover", many: "Failovers" },
  proofs: { one: "violation", many: "Violations" },
} as const;
export type StopKind = keyof typeof stopKinds;
export type StopsByKind = Readonly<Record<StopKind, readonly Stop[]>>;

export type PrimaryNoun = "primary" | "leader";

/** Context shown before and after an event. */
const contextMs = 700;
/** Context shown before a promotion, to include the old primary's silence. */
const electionMs = 3000;

export function groupStopsByKind(
  stops: Stops,
  proofs: readonly Proof[],
  nameOf: NameOf,
  primary: PrimaryNoun,
): StopsByKind {
  const { losses, staleReads, primaryChanges, pictures } = stops;
  return {
    losses: losses.map((loss, i) => ({
      pictures: pictures.losses[i],
      atMs: loss.goneAtMs,
      query: { ...withContext(loss.savedAtMs, loss.goneAtMs), ops: [loss.op], areLost: true },
      caption: (slice) => {
        const isPartitioned = slice?.partitions.some(
          (cut) => cut.fromMs <= loss.savedAtMs && cut.toMs > loss.savedAtMs,
        );
        return describeLostWrite(loss, isPartitioned === true, nameOf);
      },
    })),
    staleReads: staleReads.map(({ op, missed, calledMs, atMs }) => ({
      atMs,
      query: { ...withContext(calledMs - contextMs, atMs), ops: [op, missed], areLost: false },
      caption: (slice) => {
        const wrote = slice?.lifecycles.find((life) => life.op === missed);
        const who = (session = op) => nameOf(session.replace(/[.:].*$/, ""));
        const savedMs = wrote?.answered?.atMs ?? null;
        const before = savedMs === null ? "earlier" : `${seconds(calledMs - savedMs)} earlier`;
        return [`${who()} read a stale value.`, `${who(missed)}’s write was acknowledged ${before}.`];
      },
    })),
    primaryChanges: primaryChanges.map(({ from, to, promotedMs, decidedMs }, i) => {
      const atMs = promotedMs ?? decidedMs;
      const period = { fromMs: Math.max(0, atMs - electionMs), toMs: atMs + contextMs };
      return {
        pictures: pictures.primaryChanges[i],
        atMs,
        query: { ...period, ops: [], areLost: false, chosen: { node: to, atMs } },
        caption: () => [`${nameOf(to)} is the new ${primary}.`, `It took over from ${nameOf(from)}.`],
      };
    }),
    proofs: proofs.map(({ title, ops, fromMs, toMs }) => ({
      atMs: toMs,
      query: { ...withContext(fromMs, toMs), ops, areLost: false },
      caption: () => title,
    })),
  };
}

const withContext = (fromMs: number, toMs: number) => ({
  fromMs: Math.max(0, fromMs - contextMs),
  toMs: toMs + contextMs,
});

/** The stop nearest to `atMs`. Lost writes take priority, since users most often ask about them. */
export function stopAt(
  stops: StopsByKind,
  { losses }: Stops,
  atMs: number,
): { readonly kind: StopKind; readonly index: number } | null {
  if (losses.length > 0) return { kind: "losses", index: lossAt(losses, atMs) };
  const kind = (["staleReads", "primaryChanges"] as const).find((each) => stops[each].length > 0);
  if (kind === undefined) return null;
  const distances = stops[kind].map((stop) => Math.abs(stop.atMs - atMs));
  return { kind, index: distances.indexOf(Math.min(...distances)) };
}

type DiagramEvent = {
  readonly atMs: number;
  readonly text: string;
  /** Null for cluster-wide events. */
  readonly node: string | null;
};

/** The diagram's text alternative: role changes, partitions and the steps of each operation, in time order. */
export function diagramEventsOf(
  slice: SpaceTimeWindow,
  nameOf: NameOf,
  primary: PrimaryNoun,
): readonly DiagramEvent[] {
  const { fromMs, toMs, roleSpans, partitions, lifecycles, strokes } = slice;
  const roles = roleSpans.flatMap(({ node, role, epoch, fromMs: atMs }) => {
    if (role === "primary")
      return [
        {
          node,
          atMs,
          text: `${nameOf(node)} becomes ${primary}, ${primary === "leader" ? "term" : "epoch"} ${epoch}`,
        },
      ];
    return role === "dead" ? [{ node, atMs, text: `${nameOf(node)} crashes` }] : [];
  });
  const partitionEvents = partitions.flatMap((cut) => [
    {
      node: null,
      atMs: cut.fromMs,
      text: `Network partition: ${listSides(cut.sides)}`,
    },
    { node: null, atMs: cut.toMs, text: "The partition ends" },
  ]);
  const operationEvents = lifecycles.flatMap(({ f, by, asked, saved, answered, gone }) => {
    const subject = `${nameOf(by)}’s ${f === "get" ? "read" : nounOf(f)}`;
    return [
      ...(asked === null ? [] : [{ ...pointOf(asked), text: `A client sends ${subject}` }]),
      ...(saved === null ? [] : [{ ...pointOf(saved), text: `${nameOf(saved.node)} saves ${subject}` }]),
      ...(answered === null ? [] : [{ ...pointOf(answered), text: "The client receives the response" }]),
      ...(gone === null
        ? []
        : [{ ...pointOf(gone), text: `${nameOf(gone.node)} continues without ${subject}, so it is lost` }]),
    ];
  });
  const dropped = strokes.flatMap(({ weight, isDropped, sentMs, from, to }) =>
    weight === "own" && isDropped
      ? [{ node: from, atMs: sentMs, text: `${nameOf(from)}’s message to ${nameOf(to)} never arrives` }]
      : [],
  );
  return [...roles, ...partitionEvents, ...operationEvents, ...dropped]
    .filter(({ atMs }) => atMs >= fromMs && atMs <= toMs)
    .sort((a, b) => a.atMs - b.atMs);
}

const pointOf = ({ node, atMs }: TimePoint) => ({ node, atMs });

/** The lab's increments are presented as votes. */
export const nounOf = (f: string) => (f === "increment" ? "vote" : "write");

/** Explains a lost acknowledged write in two sentences: the situation, then what made the loss final. */
export function describeLostWrite(
  { city, savedBy, f, why }: Loss,
  isPartitioned: boolean,
  nameOf: NameOf,
): readonly [string, string] {
  const subject = `${nameOf(city)}’s ${nounOf(f)}`;
  const only = (copies?: number) =>
    `Only ${nameOf(savedBy)}${copies ? ` and ${formatCount(copies, "other site")}` : ""} had ${subject}.`;
  switch (why.kind) {
    case "not-copied":
      return [
        isPartitioned ? `${subject} never crossed the partition.` : only(why.copies),
        why.by === null
          ? "The other sites continued without it."
          : `${nameOf(why.by)} took over and never had it.`,
      ];
    case "other-side":
      return [
        `${subject} was saved on one side of the partition.`,
        `${nameOf(why.by)}’s write on the other side replaced it.`,
      ];
    case "overwritten": {
      const unseen = `${nameOf(why.by)} had not seen ${subject}.`;
      if (why.theirsMs >= why.mineMs) return [unseen, "Its own write came later and overwrote it."];
      if (why.aheadMs > 100) return [unseen, "Its clock was ahead, so its older write won."];
      return f === "delete"
        ? [
            "The tombstone had been discarded.",
            "A replica that missed the delete brought the old value back.",
          ]
        : [unseen, "The writes were concurrent, and only one was kept."];
    }
    case "rule":
      return ["Two sites wrote concurrently.", `The merge rule discarded ${subject}.`];
    case "recovery":
      return [`${nameRecovery(why.recovery, nameOf)}.`, `${subject} was not on that disk.`];
    case "stranded":
      return [only(undefined), "The act ended before that site reconnected."];
    case "disk-lost":
      return [
        only(why.copies),
        why.copies ? "Then its disk was lost, and no other copy survived." : "Then its disk was lost.",
      ];
    default:
      return unreachable(why);
  }
}
