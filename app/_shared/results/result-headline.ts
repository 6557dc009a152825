import { actSpecificAnswer } from "@/lib/lesson/answers";
import { seconds, sideNameMidSentence } from "@/lib/protocol/format";
import { type ActResult, type ActSnapshot, timeToPromotionMs } from "@/lib/protocol/lab/lesson";
import type { NameOf } from "../site/names";
import { joinWithAnd } from "../site/names";
import {
  failoverHeadline,
  formatShortDuration,
  formatSpokenDuration,
  minDowntimeMs,
  plannedFailoversOf,
} from "./result-text";

type HeadlineOptions = {
  readonly unit: string;
  /** The unit for counts that include background traffic. */
  readonly unitOfAll?: string;
  readonly nameOf: NameOf;
  /** The cluster uses leaderless quorum replication. */
  readonly isQuorum: boolean;
};

type Sentences = readonly [string, string];

/** An act's result in two sentences, chosen to answer its prediction question. */
export function resultHeadline(
  { id, asks }: Pick<ActSnapshot, "id" | "asks">,
  result: ActResult,
  { unit, unitOfAll = unit, nameOf, isQuorum }: HeadlineOptions,
): Sentences {
  const [downtimeText, lossText] = failoverHeadline(result, unit);
  const { fastClock, leaderChanges, sides = [] } = result;
  if (result.concurrent !== undefined) {
    const values = joinWithAnd(result.concurrent.siblings.map(({ value }) => String(value)));
    return [`${values} were concurrent.`, "Both were kept, as siblings."];
  }
  const own = actSpecificAnswer(id, result);
  if (fastClock !== undefined) {
    const clock = `${nameOf(fastClock.site)}’s clock was ${Math.round(fastClock.aheadMs / 1000)} s fast.`;
    return [clock, own ?? describeSkewLosses(result, unit) ?? lossText];
  }
  if (own !== null) return result.downMs < minDowntimeMs ? [own, lossText] : [downtimeText, own];
  const sidesText = sides.length === 0 ? null : describeWritableSides(sides);
  const noFailover = result.unplannedFailovers ? "The fault caused no failover." : "There was no failover.";
  switch (asks) {
    case "failoverMs":
      return [
        result.failover === undefined
          ? noFailover
          : `Failover took ${formatShortDuration(result.failover.tookMs)}.`,
        lossText,
      ];
    case "failbackMs":
      return [
        result.failbackMs === undefined
          ? "There was no failback."
          : `Failback took ${formatShortDuration(result.failbackMs)}.`,
        result.failover === undefined
          ? lossText
          : `Failover took ${formatShortDuration(result.failover.tookMs)}.`,
      ];
    case "failovers":
      return [
        leaderChanges !== undefined && plannedFailoversOf(result) === 0 ? noFailover : downtimeText,
        lossText,
      ];
    case "sidesThatSaved":
      return [sidesText ?? downtimeText, lossText];
    case "staleShare":
      return [describeStaleReads(result), sidesText ?? describeWriteLatency(result)];
    case "answeredWithin1sShare":
      return [
        describeFastWrites(result, unitOfAll),
        isAboutWriteLatency(asks, result, isQuorum) ? describeStaleReads(result) : lossText,
      ];
    case "customersWaitMs":
      return [downtimeText, describePromotionTime(result) ?? lossText];
    case "refusedShare":
      return [describeRejectedWrites(result, unitOfAll), lossText];
    default:
      return [downtimeText, lossText];
  }
}

/** Whether the act measures write latency rather than a failover. */
export function isAboutWriteLatency(
  asks: ActSnapshot["asks"],
  result: ActResult,
  isQuorum: boolean,
): boolean {
  return asks === "answeredWithin1sShare" && (isQuorum || result.leaderChanges === 0);
}

function describeWritableSides(sides: NonNullable<ActResult["sides"]>): string {
  const writable = sides.filter(({ canSave }) => canSave).map(({ name }) => name);
  if (writable.length === sides.length) return `${sides.length === 2 ? "Both" : "All"} sides could write.`;
  return writable.length === 0
    ? "Neither side could write."
    : `Only ${joinWithAnd(writable.map(sideNameMidSentence))} could write.`;
}

function describeStaleReads({ staleReads, reads = 0 }: ActResult): string {
  return staleReads === 0
    ? "No stale reads."
    : `${staleReads} of ${reads} reads ${staleReads === 1 ? "was" : "were"} stale.`;
}

function describeWriteLatency({ writeP50Ms }: ActResult): string {
  if (writeP50Ms === null) return "No write succeeded.";
  const ms = Math.max(1, Math.round(writeP50Ms));
  return `A write took ${ms < 950 ? `${ms} ms` : formatSpokenDuration(ms)}.`;
}

/** How many writes were acknowledged within a second. Falls back to the median latency if none were counted. */
function describeFastWrites(result: ActResult, unit: string): string {
  const { asked = 0, saved = 0 } = result.atOnce ?? {};
  if (asked === 0) return describeWriteLatency(result);
  const whole = saved === 0 ? `No ${unit} was` : saved === asked ? `Every ${unit} was` : null;
  return `${whole ?? `${saved} of ${asked} ${unit}s were`} saved within a second.`;
}

function describeRejectedWrites({ refused = 0, saved }: ActResult, unit: string): string {
  return refused === 0
    ? `No ${unit} was rejected.`
    : `${refused} of ${refused + saved} ${unit}s ${refused === 1 ? "was" : "were"} rejected.`;
}

/** Time until a new primary was promoted; null without a failover. */
function describePromotionTime({ phases }: ActResult): string | null {
  return phases === null ? null : `Failover took ${seconds(timeToPromotionMs(phases))}.`;
}

/** Contrasts the total loss with that of the city with the fast clock, which loses few writes or none. */
function describeSkewLosses({ fastClock, lostWrites, lostBy }: ActResult, unit: string): string | null {
  const own = lostBy.find(({ site }) => site === fastClock?.site)?.count ?? 0;
  if (lostWrites < 2) return null;
  return `${lostWrites} saved ${unit}s are gone, ${own === 0 ? "none" : own} from that city.`;
}
