/** Why the primary changed. */

import { componentsOf } from "../../../cluster/faults/sides";
import type { EventOf } from "../../../cluster/trace/outcomes";
import type { Recovery } from "../../../protocol/lab/recovery";
import type { TraceEvent } from "../../../protocol/trace";
import type { Condition } from "./conditions";
import {
  areSevered,
  conditionAt,
  conditionsDuring,
  harmfulFaults,
  hasStalledDisk,
  isInMinority,
  isUnheard,
  onsetOf,
  stopOf,
} from "./conditions";
import type { Fault } from "./faults";
import { isPromotionOf, type PrimaryChange } from "./primaries";
import type { TracedRecovery } from "./recoveries";
import type { Blackout } from "./server-reports";

export type ExplainedChange = PrimaryChange & {
  /** A `false` failover deposes a healthy primary. In a `failback`, a healthy primary hands over. */
  readonly kind: "failover" | "false" | "failback" | "manual" | "upgrade";
  /** Null if no fault explains it, as when heartbeats queue on a busy network. */
  readonly cause: Fault | null;
  /** When the old primary itself failed. Null if it did not, as in a partition. */
  readonly failedMs: number | null;
  /** The lab server was down or the room was empty meanwhile, so its duration says nothing about the system. */
  readonly wasInterrupted: boolean;
  /** The old primary was a bot that went with the lab server's `restart`, or had not reconnected after a `blackout`. */
  readonly serverCause: "restart" | "blackout" | null;
  /** The coordinator could not store the promotion at first, as when the lab server's disk is full. */
  readonly waitedForStore: boolean;
  /** Set if the coordinator ended an impasse in this way, so that the system itself chose nobody. */
  readonly recovery: Recovery | null;
  /** The detection of its failure. Null if it handed over, or was replaced before any timeout. */
  readonly verdict: EventOf<"detect"> | null;
  /** When a detector or a Raft candidate first gave up on it. */
  readonly detectedMs: number | null;
};

type Records = {
  readonly wasInterrupted: (fromMs: number, toMs: number) => boolean;
  readonly blackouts: readonly Blackout[];
  /** When the lab server stopped before each restart. */
  readonly stops: readonly number[];
  readonly wasStoreDown: (fromMs: number, toMs: number) => boolean;
  readonly recoveries: readonly TracedRecovery[];
  readonly conditions: readonly Condition[];
  readonly views: readonly EventOf<"view">[];
  readonly roles: readonly EventOf<"role">[];
  readonly detections: readonly EventOf<"detect">[];
};

/** A closing tab releases its lease first, so its connection may close up to this long after it is deposed. */
const closingMs = 1_000;
/** A failure that ended longer than this before its site was deposed is not the reason. */
const unrelatedMs = 5_000;

export function explainChanges(
  changes: readonly PrimaryChange[],
  records: Records,
): readonly ExplainedChange[] {
  const { conditions, views } = records;
  const faults = harmfulFaults(conditions);
  return changes.map((change, i) => {
    const { from, to, deposedMs, decidedMs, handover } = change;
    const { mode, members = [] } = views.findLast(({ atMs }) => atMs <= decidedMs) ?? {};
    const isRaft = mode === "consensus";
    const onset = (holds: (now: Condition) => boolean, toMs: number) =>
      onsetOf(conditions, holds, deposedMs - unrelatedMs, toMs);

    /** True if those who decide cannot hear the primary: the coordinator, or else the other sites. */
    function isSilenced(now: Condition): boolean {
      if (hasFailed(now, from)) return true;
      if (handover !== undefined) return areSevered(now, from, "coordinator");
      // Only a Raft leader steps down because its followers have stopped.
      const lost = members.filter((site) => areSevered(now, from, site) || (isRaft && hasFailed(now, site)));
      return lost.length > 0 && 2 * lost.length >= members.length;
    }

    /** True if the primary has failed, or its side lacks a majority. Under Raft, stopped sites count against it. */
    function isAway(now: Condition): boolean {
      // A Raft leader sends nothing while its disk is stalled, so replacing it is not a false failover.
      if (isRaft && hasStalledDisk(now, from)) return true;
      const running = members.filter((site) => !hasFailed(now, site));
      const sides = componentsOf(running, (a, b) => !areSevered(now, a, b));
      return hasFailed(now, from) || isInMinority(from, sides, (isRaft ? members : running).length);
    }

    const isLeaving = (now: Condition) =>
      handover?.cause === "released"
        ? isSilenced(now)
        : stopOf(now, from) === "closed" || isUnheard(now, from);
    const silence = onset(isSilenced, deposedMs) ?? onset(isLeaving, deposedMs + closingMs);
    const split = onset((now) => areSevered(now, from, to), decidedMs);
    // Two primaries that cannot hear each other pass the role back and forth, whatever else fails meanwhile.
    const isRivalry =
      !handover && !isRaft && changes[i - 1]?.from === to && !onset((now) => hasFailed(now, from), deposedMs);
    const cause =
      (isRivalry ? split : null) ?? silence ?? split ?? indirectCause(change, isRaft, conditions, faults);
    const failure =
      silence?.site === from && cause === silence ? silence : onset((now) => hasFailed(now, from), deposedMs);
    const isDueToBlackout =
      cause?.cause !== "planned" && records.blackouts.some((each) => wasLostIn(each, change));
    const serverCause = wentWithServer(change, records) ? "restart" : isDueToBlackout ? "blackout" : null;
    const { recovery = null } =
      records.recoveries.find(
        (each) => each.recovery.kind !== "trusted" && isPromotionOf(change, each.after),
      ) ?? {};
    return {
      ...change,
      serverCause,
      waitedForStore: handover !== undefined && records.wasStoreDown(failure?.atMs ?? deposedMs, decidedMs),
      recovery,
      kind: kindOf(change, conditions, isAway),
      cause,
      failedMs: failure && Math.min(failure.atMs, deposedMs),
      wasInterrupted: serverCause !== null || records.wasInterrupted(failure?.atMs ?? deposedMs, decidedMs),
      ...detectionOf(change, Math.max(change.ledSinceMs, cause?.atMs ?? 0), isRaft, records),
    };
  });
}

/** True if the primary was a bot, and was running until the lab server stopped. Its lost disk is traced only later. */
function wentWithServer(change: PrimaryChange, { stops, conditions }: Records): boolean {
  const { from, ledSinceMs, deposedMs, command, wasDrained } = change;
  const stopMs = stops.find((ms) => ms >= ledSinceMs && ms <= deposedMs);
  if (stopMs === undefined || command || wasDrained) return false;
  if (conditionAt(conditions, stopMs).crashed.has(from)) return false;
  return conditions.some(({ fault, atMs }) => fault?.isServerRestart && fault.site === from && atMs > stopMs);
}

/** True if the primary was deposed for its silence in this blackout, or afterwards without having been heard again. */
function wasLostIn({ fromMs, toMs, away }: Blackout, change: PrimaryChange): boolean {
  const { from, ledSinceMs, deposedMs, decidedMs, handover } = change;
  if (change.command || change.wasDrained || deposedMs < fromMs || ledSinceMs > toMs) return false;
  if (handover === undefined) return deposedMs <= toMs;
  const lastBeatAgoMs = handover.oldBeatsMs.at(-1);
  // A restarted coordinator that has never heard the primary gives no cause.
  if (lastBeatAgoMs === undefined) return away.includes(from);
  const hasStayedAway = away.includes(from) && decidedMs - lastBeatAgoMs <= toMs;
  return handover.cause === "silent" && (deposedMs <= toMs || hasStayedAway);
}

/** Fencing stops a primary because it was deposed, not the other way round. */
export function hasFailed(now: Condition, site: string): boolean {
  const stop = stopOf(now, site);
  return stop !== null && stop !== "fenced";
}

/** A slow link or a wrong clock can depose a primary without silencing it, and a repaired site may take its role back. */
function indirectCause(
  { from, to, deposedMs, decidedMs, handover }: PrimaryChange,
  isRaft: boolean,
  conditions: readonly Condition[],
  faults: readonly Fault[],
): Fault | null {
  const recent = conditionsDuring(conditions, deposedMs - unrelatedMs, decidedMs);
  const isDegraded = recent.some(({ injected }) => injected.links.length + injected.sites.length > 0);
  const mayFollowRepair = isRaft ? recent.length > 1 : handover?.cause !== "silent";
  const earlier = faults.filter(({ atMs }) => atMs <= decidedMs);
  const degrading = earlier.findLast((fault) => fault.do === "link" || fault.do === "clock");
  if (isDegraded && degrading) return degrading;
  const related = earlier.findLast(({ site }) => site === null || site === from || site === to);
  return isDegraded || mayFollowRepair ? (related ?? null) : null;
}

function kindOf(
  change: PrimaryChange,
  conditions: readonly Condition[],
  isAway: (now: Condition) => boolean,
) {
  const { from, ledSinceMs, deposedMs, decidedMs, handover } = change;
  if (change.command?.do === "promote") return "manual";
  if (change.wasUpgraded) return "upgrade";
  // Replacing a primary that crashed is justified even if it has restarted.
  const hasCrashed = conditionsDuring(conditions, ledSinceMs, decidedMs).some(
    (now) => now.crashed.has(from) && hasFailed(now, from),
  );
  const wasAway = conditionsDuring(conditions, deposedMs, decidedMs).some(isAway);
  if (hasCrashed || wasAway) return "failover";
  if (change.wasDrained) return "failback";
  return handover?.cause === "released" ? "failover" : "false";
}

function detectionOf(
  { from, to, decidedMs }: PrimaryChange,
  sinceMs: number,
  isRaft: boolean,
  records: Records,
) {
  const isDuring = ({ atMs }: TraceEvent) => atMs >= sinceMs && atMs <= decidedMs;
  const opinions = records.detections.filter((each) => each.target === from && isDuring(each));
  const verdicts = opinions.filter(({ state }) => state === "dead" || state === "asleep");
  const standing = verdicts.filter(({ site, atMs }) =>
    opinions.every((later) => later.site !== site || later.atMs <= atMs || later.state !== "alive"),
  );
  const first = standing[0] ?? verdicts.at(-1);
  const candidacy = records.roles.find((each) => isRaft && each.role === "candidate" && isDuring(each));
  const detectedMs = Math.min(first?.atMs ?? Infinity, candidacy?.atMs ?? Infinity);
  return {
    verdict: standing.find(({ site }) => site === to) ?? first ?? null,
    detectedMs: detectedMs < Infinity ? detectedMs : null,
  };
}
