/**
 * The data of the mechanism diagrams. Times are on the pod's clock, and `atMs` is the moment that a diagram shows.
 * Fields named `key` and `value` hold students' text, and are masked as such.
 */

import * as z from "zod/mini";
import { json } from "../trace-stamp";
import { actLoadSchema } from "./act-load";

import { drawnSideSchema } from "./merge";
import { insertionSchema } from "./sentence";
import { valuesSchema } from "./values";

/** Lesson files may still use these names for `routing`. */
export const formerRoutingNames = ["rerouting", "last-client"] as const;

/** The pictures that an act can name. Several may share one kind of diagram. */
export const pictureNames = [
  "outage",
  "operator",
  "recovery-point",
  "flapping",
  "failback",
  "reads",
  "lease",
  "pause",
  "waiting-read",
  "routing",
  ...formerRoutingNames,
  "restore",
  "fork",
  "heartbeats",
  "logs",
  "stale-log",
  "lww",
  "crdt",
  "raft",
  "quorum",
  "quorum-sides",
  "latency",
  "versions",
  "lag",
  "load",
  "text",
] as const;
export type PictureName = (typeof pictureNames)[number];

/** Those that the editor offers and the manual shows. */
export const currentPictureNames = pictureNames.filter(
  (name) => !formerRoutingNames.some((old) => old === name),
);

export const isRoutingPicture = (name: PictureName | null | undefined) =>
  name === "routing" || formerRoutingNames.some((old) => old === name);

const atMs = z.number();
const site = z.string();
const sites = z.array(site);
const count = z.number();

const spanSchema = z.object({
  fromMs: z.number(),
  toMs: z.number(),
  look: z.enum(["primary", "healthy", "idle", "wait", "lost"]),
  label: z.string(),
});

const branchSchema = z.object({ site, writes: count });

/** The copy of a key at one side. `name` is null for a single city. */
const copyFields = { name: z.nullable(z.string()), sites };

/** How many copies there were, if only some are shown. */
const sampledFrom = z.optional(count);

/** What one rule made of a merge's votes. `before` counts those that the sides had in common, if that is known. */
const votesFields = {
  atMs,
  key: z.string(),
  didRun: z.boolean(),
  sides: z.array(drawnSideSchema),
  before: z.optional(count),
};

const accessSchema = z.object({ coordinator: site, sites });

/** The median time until the writes of a city's clients were acknowledged. */
export const cityLatencySchema = z.object({ site, ms: z.number() });
export type CityLatency = z.infer<typeof cityLatencySchema>;

const latencyFields = { mode: z.string(), primary: z.nullable(site), cities: z.array(cityLatencySchema) };

/** A value that an act's script set. A writer that had seen it `replaced` it, and one that is `chosen` resolved siblings. */
export const writtenValueSchema = z.object({
  /** Absent if it was not recorded. */
  key: z.optional(z.string()),
  site,
  value: json,
  outcome: z.enum(["kept", "replaced", "lost", "sibling", "chosen", "rejected", "unknown"]),
});
export type WrittenValue = z.infer<typeof writtenValueSchema>;

export const mechanismSchema = z.discriminatedUnion("kind", [
  /** Runs from `fromMs` to `atMs`. A lane's spans are in order and do not overlap. */
  z.object({
    kind: z.literal("timeline"),
    fromMs: z.number(),
    atMs,
    lanes: z.array(z.object({ name: z.string(), site: z.optional(site), spans: z.array(spanSchema) })),
    marks: z.array(z.object({ atMs, label: z.string() })),
    caption: z.string(),
  }),
  z.object({
    kind: z.literal("fork"),
    atMs,
    overlapMs: z.number(),
    unit: z.enum(["vote", "write"]),
    /** The acknowledged writes that both histories contain. */
    shared: count,
    discarded: branchSchema,
    kept: branchSchema,
    oldPrimary: site,
  }),
  z.object({
    kind: z.literal("heartbeats"),
    /** The promotion. */
    atMs,
    from: site,
    to: site,
    cause: z.enum(["released", "silent"]),
    /** When the coordinator received the release, or gave up waiting. */
    removedMs: z.number(),
    /** How long the coordinator then went without a replica that it could promote, if noticeably. */
    stalledMs: z.optional(z.number()),
    /** When the old primary really failed, if the failover is timed. */
    failedMs: z.optional(z.number()),
    oldBeatsMs: z.array(z.number()),
    newBeatsMs: z.array(z.number()),
    heartbeatMs: z.number(),
    timeoutMs: z.optional(z.number()),
  }),
  z.object({
    kind: z.literal("logs"),
    atMs,
    about: z.enum(["failover", "stale-read"]),
    /** The primary comes first, then the site that was promoted or read from. `lsn` is the end of a site's log. */
    logs: z.array(z.object({ site, lsn: count })),
    /** The candidates that are not listed. None is ahead of the last one that is. */
    more: count,
    /** The primary's entries around the end of the second log. `isMissed`: acknowledged, and then lost or not read. */
    entries: z.array(z.object({ lsn: count, isMissed: z.boolean() })),
    /** All missed entries, shown or not, and how many of them are background traffic. */
    missed: count,
    missedBackground: count,
    /** The dropped entries that the old primary had not acknowledged. */
    unacknowledged: z.optional(count),
    /** The entries that an unfenced old primary appended after the promotion. */
    appendedLater: z.optional(count),
    /** From the first lost write to the last. */
    lostSpanMs: z.optional(z.number()),
    /** The old primary is out of contact, and its log may be longer. */
    isLowerBound: z.optional(z.boolean()),
  }),
  z.object({
    kind: z.literal("lww"),
    atMs,
    key: z.string(),
    /** False if the cluster ran a CRDT, and this is what last-write-wins made of the same writes. */
    didRun: z.boolean(),
    sampledFrom,
    /** The wall-clock time from which `stampMs` counts. */
    originMs: z.number(),
    /** Oldest timestamp first, so the last one wins. */
    copies: z.array(
      z.object({
        ...copyFields,
        value: json,
        stampMs: z.number(),
        /** How far its author's clock was ahead, if noticeably. */
        skewMs: z.optional(z.number()),
        /** The winner had already merged this copy, and builds on it. */
        isIncluded: z.optional(z.literal(true)),
        /** A hybrid logical clock stamped it just after `stampMs`, which it had seen. */
        isAdjusted: z.optional(z.literal(true)),
      }),
    ),
  }),
  z.object({ kind: z.literal("lww-votes"), ...votesFields, originMs: z.number() }),
  z.object({ kind: z.literal("crdt-votes"), ...votesFields }),
  z.object({
    kind: z.literal("crdt"),
    atMs,
    key: z.string(),
    didRun: z.boolean(),
    sampledFrom,
    copies: z.array(z.object(copyFields)),
    /** What each copy did to an element while apart, and whether the merge keeps it. */
    elements: z.array(
      z.object({
        value: json,
        byCopy: z.array(z.enum(["added", "removed", "present", "absent"])),
        isKept: z.boolean(),
      }),
    ),
    moreElements: count,
  }),
  z.object({
    kind: z.literal("raft"),
    atMs,
    /** The leader when the fault began, and the one that was elected during it. */
    oldLeader: z.object({ site, term: count }),
    newLeader: z.nullable(z.object({ site, term: count, votedBy: sites })),
    /** The log index of each row's first entry. */
    firstIndex: count,
    voters: z.array(
      z.object({
        site,
        /** The index of its side of the partition. */
        side: z.optional(count),
        isDown: z.optional(z.literal(true)),
        /** The lab lost contact with it, and cannot tell whether it was running. */
        isSilent: z.optional(z.literal(true)),
        /** It asked for votes during the fault. */
        wasCandidate: z.optional(z.literal(true)),
        entries: z.array(z.object({ term: count, state: z.enum(["committed", "pending", "replaced"]) })),
        more: count,
      }),
    ),
  }),
  z.object({
    kind: z.literal("quorum"),
    atMs,
    replicas: count,
    standIns: sites,
    write: accessSchema,
    read: accessSchema,
    /** The read missed the write. Otherwise it returned exactly that write. */
    isStale: z.boolean(),
  }),
  z.object({
    kind: z.literal("quorum-sides"),
    atMs,
    /** The size of a write quorum. Null if no write reached one. */
    needed: z.nullable(count),
    /** For each side, one write that began and ended during the partition. */
    sides: z.array(
      z.object({
        name: z.string(),
        sites,
        coordinator: site,
        atMs,
        status: z.enum(["ok", "fail", "unknown"]),
        acknowledged: sites,
      }),
    ),
  }),
  z.object({
    kind: z.literal("latency"),
    atMs,
    ...latencyFields,
    /** From the act that this one is compared with. Added to snapshots, and not stored. */
    earlier: z.optional(z.object(latencyFields)),
  }),
  z.object({
    kind: z.literal("versions"),
    atMs,
    key: z.optional(z.string()),
    /** Oldest first. `isShown` marks the sibling that readers saw, if the system hides the other. */
    versions: z.array(
      z.extend(writtenValueSchema, {
        vector: z.optional(z.array(count)),
        isShown: z.optional(z.literal(true)),
      }),
    ),
    /** What chose between the versions, if one was lost. */
    decidedBy: z.optional(z.enum(["timestamp", "updates", "revisions", "siblings", "rule"])),
    /** The conflict arose during a partition, which healed at `atMs`. */
    isAfterHeal: z.optional(z.literal(true)),
    resolution: z.optional(writtenValueSchema),
    /** The sites whose counters a `vector` lists, and the version that both writers had seen. */
    vectors: z.optional(
      z.object({ sites, ancestor: z.nullable(z.object({ value: z.number(), vector: z.array(z.int()) })) }),
    ),
  }),
  valuesSchema,
  z.object({
    kind: z.literal("lag"),
    atMs,
    site,
    points: z.array(z.object({ atMs, lagMs: z.number() })),
  }),
  z.object({
    kind: z.literal("routing"),
    atMs,
    router: z.discriminatedUnion("is", [
      z.object({ is: z.literal("dns"), ttlMs: z.number(), pointsTo: z.nullable(site) }),
      z.object({ is: z.literal("virtual-ip") }),
      z.object({ is: z.literal("balancers"), all: count, down: count }),
      z.object({ is: z.literal("none") }),
    ]),
    /** The sites that clients use, and the last two primaries. */
    sites: z.array(
      z.object({ site, state: z.enum(["primary", "replica", "active", "down", "unreachable"]) }),
    ),
    otherReplicas: count,
    /** The students who are writing, by the site that last answered them and whether it saved their latest write. */
    clients: z.array(z.object({ site: z.nullable(site), isServed: z.boolean(), count })),
    /** How many of them have had writes saved by more than one site. */
    moved: count,
    /** Present if each student has a counter of their own. All but `missingInClass` is about one student. */
    counter: z.optional(
      z.object({
        /** Consecutive votes, with the total that each returned. */
        votes: z.array(z.object({ site, total: count, isLost: z.boolean() })),
        /** The saved votes that the students' latest totals do not include. */
        missingInClass: count,
      }),
    ),
  }),
  z.object({ kind: z.literal("load"), atMs, sites: actLoadSchema.shape.sites }),
  z.object({ kind: z.literal("text"), atMs, insertions: z.array(insertionSchema) }),
]);
export type Mechanism = z.infer<typeof mechanismSchema>;
export type MechanismOf<Kind extends Mechanism["kind"]> = Extract<Mechanism, { kind: Kind }>;

/** True for a diagram of how this rule merged, whether votes or other values. */
export function explainsRule(
  mechanism: Mechanism,
  rule: string | null,
): mechanism is MechanismOf<"lww" | "crdt" | "lww-votes" | "crdt-votes"> {
  return mechanism.kind === rule || mechanism.kind === `${rule}-votes`;
}
