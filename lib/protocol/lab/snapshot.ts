import * as z from "zod/mini";
import { clusterSchema } from "../cluster";
import { faultStateSchema } from "../fault-state";
import { labCodeSchema, podIdSchema, siteIdSchema } from "../ids";
import { siteLoadSchema } from "../load";
import { positionSchema } from "../position";
import { roleSchema, statusSchema, viewSchema } from "../view";
import { citySnapshotSchema } from "./city";
import type { Experiment, ListedExperiment } from "./experiment";
import { handStepSchema } from "./hand-step";
import { comparisonSchema, dataChangeSchema, holdingSchema } from "./holding";
import { lessonSnapshotSchema, sideSnapshotSchema } from "./lesson";
import { liveReadingSchema } from "./live";
import { markedQuestionSchema, pendingQuestionSchema } from "./prediction";
import { projectorSchema, shownResultSchema } from "./projector";
import { roomSideSchema } from "./room";
import type { SinceFault } from "./since";
import { presenceSchema, situationSchema } from "./situation";
import type { TeacherSnapshot } from "./teacher";
import { textMergeSchema } from "./text-merge";

/** One direction of a link, as reported by its sender. */
export const linkSnapshotSchema = z.object({
  from: siteIdSchema,
  to: siteIdSchema,
  status: z.enum(["up", "connecting", "cut", "pulled"]),
  via: z.enum(["direct", "turn", "relay", "memory"]),
  rttMs: z.nullable(z.number()),
  relayReason: z.nullable(z.string().check(z.maxLength(200))),
  /** Messages handed to the link in the last second, by kind: `data`, `ack`, `repair`, `page`. */
  rate: z
    .record(z.string().check(z.maxLength(16)), z.number().check(z.gte(0)))
    .check(z.refine((kinds) => Object.keys(kinds).length <= 8, "at most 8 kinds")),
});
export type LinkSnapshot = z.infer<typeof linkSnapshotSchema>;

/** A site as shown on the console and projector. Status `empty` means that no seat has claimed it. */
export const podSiteSnapshotSchema = z.object({
  id: siteIdSchema,
  city: z.string(),
  lat: z.number(),
  lon: z.number(),
  /** Where its student sits. Every site has one once most students have answered, and none before. */
  side: z.optional(roomSideSchema),
  role: roleSchema,
  /** What the coordinator believes. */
  status: statusSchema,
  presence: presenceSchema,
  epoch: z.int(),
  position: positionSchema,
  /** The worst path in use: `relay` if any link is relayed. */
  via: z.nullable(z.enum(["direct", "turn", "relay", "memory"])),
  incarnation: z.int(),
  hidden: z.boolean(),
  lagOps: z.nullable(z.int()),
  /** Its latest report, which is kept when the site goes away. */
  holding: z.optional(holdingSchema),
  /** How many of its own student's writes have been acknowledged, by any site. */
  saved: z.optional(z.int()),
  /** When it stopped or fell silent, on the pod's clock. */
  lastSeenMs: z.optional(z.number()),
  /** Over the last few seconds. Absent without a capacity, and while the site is down. */
  load: z.optional(siteLoadSchema),
  /** Why a write at this site would not be acknowledged now; null when it would. */
  cannotWrite: z.nullable(z.string()),
  /** Its device has recently fallen behind with messages or requests. */
  isSlow: z.optional(z.literal(true)),
  /** The coordinator's own verdict. `status` is also "dead" once the lab knows of a crash. */
  isDeclaredDead: z.optional(z.literal(true)),
  /** The lab server cannot hear it, but other sites can. */
  isLinked: z.optional(z.literal(true)),
});
export type PodSiteSnapshot = z.infer<typeof podSiteSnapshotSchema>;

/** A period with no writable site, starting at the last acknowledged write. Times are ms since the pod started. */
export const outageSchema = z.object({
  lastOkMs: z.number(),
  /** Null while the outage lasts. */
  firstOkMs: z.nullable(z.number()),
  /** Writes rejected during the outage. 0 if it is known only from the sites' own reports. */
  failed: z.int().check(z.gte(0)),
  /** The primary when the outage began, if another has been promoted since. */
  replaced: z.optional(siteIdSchema),
  /** When the primary failed, if that is what began it. A failover is timed from here. */
  failedMs: z.optional(z.number()),
  /** The lab server was down or the room was empty meanwhile, so pages give it no duration. */
  wasInterrupted: z.optional(z.literal(true)),
});
export type Outage = z.infer<typeof outageSchema>;

/** Live counters derived from the trace. */
export const podMetricsSchema = z.object({
  writesOk: z.int(),
  writesFailed: z.int(),
  writesUnknown: z.int(),
  readsOk: z.int(),
  readsFailed: z.int(),
  lostWrites: z.int(),
  silentConflicts: z.int(),
  failovers: z.int(),
  availabilityPct: z.nullable(z.number()),
});
export type PodMetrics = z.infer<typeof podMetricsSchema>;

/** A one-sentence description of concurrent writes to a key and their outcome. */
const conflictSnapshotSchema = z.object({
  atMs: z.number(),
  text: z.string(),
  /** The same without technical terms. */
  plain: z.string(),
  /** True if one of the writes was silently lost. */
  lost: z.boolean(),
});
export type ConflictSnapshot = z.infer<typeof conflictSnapshotSchema>;

export const podSnapshotSchema = z.object({
  id: podIdSchema,
  preset: z.nullable(z.string()),
  view: viewSchema,
  sites: z.array(podSiteSnapshotSchema),
  links: z.array(linkSnapshotSchema),
  faults: faultStateSchema,
  /** Why there is no primary, or what a failover is waiting for. Otherwise null. */
  waitingFor: z.nullable(z.string()),
  /** The running sites cannot safely go on, unless an `awaited` one returns. `recover` continues from the `survivor`. */
  impasse: z.optional(
    z.object({
      survivor: siteIdSchema,
      awaited: z.array(siteIdSchema),
      isEmpty: z.optional(z.literal(true)),
    }),
  ),
  /** The last `configure`, if it was not made because these sites may hold saved writes that it would drop. */
  blockedChange: z.optional(z.object({ cluster: clusterSchema, sites: z.array(siteIdSchema) })),
  /** Sentences the console shows about the faults in force ("updates still travel mumbai → pune → delhi"). */
  hints: z.array(z.string()),
  /** Background traffic rate. 0 is off. */
  trafficPerSec: z.number(),
  /** The outage under way or the last one; null before the first. */
  outage: z.nullable(outageSchema),
  situation: situationSchema,
  figures: podMetricsSchema,
  /** The lab server has restarted since `figures` began. They may lack the last writes before it stopped. */
  spansRestart: z.optional(z.literal(true)),
  /** How many of the lost writes only bots held at such a restart. */
  lostWithBots: z.optional(z.int()),
  /** The absent sites that may have saved more writes, so that the count of lost ones is a lower bound. */
  mayHaveSaved: z.optional(z.array(siteIdSchema)),
  live: z.optional(liveReadingSchema),
  /** These four appear only without a lesson. The sides of a healed partition may still be merging. */
  result: z.optional(shownResultSchema),
  isMerging: z.optional(z.literal(true)),
  comparison: z.optional(comparisonSchema),
  dataChange: z.optional(dataChangeSchema),
  /** Outside an act: the sites that the teacher has asked to fail together, or to come back. */
  byHand: z.optional(handStepSchema),
  /** The question before the next result, how many have answered it, and the one that `result` has marked. */
  question: z.optional(pendingQuestionSchema),
  turnout: z.optional(z.object({ answered: z.int(), polled: z.int() })),
  marked: z.optional(markedQuestionSchema),
  /** The coordinator's failure timeout for the primary, while its heartbeats are overdue. */
  countdown: z.optional(z.object({ lastBeatMs: z.number(), timeoutMs: z.number() })),
  /** The last conflicts between writers, newest first, at most five. */
  conflicts: z.array(conflictSnapshotSchema),
  /** The sides of the current partition, or empty. `cutSinceMs` is when it started. */
  sides: z.array(sideSnapshotSchema),
  cutSinceMs: z.nullable(z.number()),
  /** Clients are routed through load balancers, and all of those have crashed. */
  isBalancerDown: z.optional(z.literal(true)),
  /** Server time of this snapshot, in ms since the pod started. */
  nowMs: z.number(),
});
/** Like `teacher`, `since` is added by the pages that read it. */
export type PodSnapshot = z.infer<typeof podSnapshotSchema> & { since?: SinceFault | undefined };

/** A pod's shared page, as one of its sites has it. */
const pagePreviewSchema = z.object({ pod: podIdSchema, site: siteIdSchema, merge: textMergeSchema });
export type PagePreview = z.infer<typeof pagePreviewSchema>;

/** The state from which every lab page renders. `teacher` is added by the pages that read it, to keep its schema off phones. */
export const labSnapshotSchema = z.object({
  code: labCodeSchema,
  title: z.string(),
  phase: z.string(),
  locked: z.boolean(),
  frozen: z.boolean(),
  expiresAt: z.string(),
  /** Each use keeps the lab for this much longer. Absent if `expiresAt` is fixed. */
  keptForDays: z.optional(z.number()),
  /** The `textId` of each text that the teacher has removed; absent if there are none. */
  removedText: z.optional(z.array(z.string())),
  /** All cities of the class, across pods. */
  cities: z.array(citySnapshotSchema),
  /** Students who are connected, who have a seat, and who are away without being asked. Bots do not count. */
  students: z.optional(z.object({ here: z.int(), joined: z.int(), asleep: z.optional(z.int()) })),
  /** Null in a lab without a lesson, and during a "What if?", which every page therefore shows as such a lab. */
  lesson: z.nullable(lessonSnapshotSchema),
  whatIf: z.optional(z.object({ isLessonOver: z.boolean() })),
  /** Without a lesson: the whole class shares one growing cluster, and a large class votes once per `turnMs`. */
  oneCluster: z.optional(z.object({ turnMs: z.optional(z.number()) })),
  projector: z.optional(projectorSchema),
  /** Only the console receives these. `storeProblem` says why the server cannot store anything. */
  storeProblem: z.optional(z.string()),
  pagePreviews: z.optional(z.array(pagePreviewSchema)),
  /** By pod, how many have given each answer to its `question`. */
  predicted: z.optional(z.record(z.string(), z.array(z.int()))),
  /** The version of the shared page that the teacher has put on the projector. */
  projectedPage: z.optional(textMergeSchema),
  pods: z.array(podSnapshotSchema),
});
export type LabSnapshot = Omit<z.infer<typeof labSnapshotSchema>, "pods"> & {
  pods: PodSnapshot[];
  /** Without a lesson: for each cluster, the result on show and the latest one, oldest first. */
  experiments?: Experiment[] | undefined;
  /** Only the console gets the list of them all, and the token for their report. */
  experimentList?: ListedExperiment[] | undefined;
  reportToken?: string | undefined;
  /** Null on every page but the teacher's. */
  teacher: TeacherSnapshot | null;
};
