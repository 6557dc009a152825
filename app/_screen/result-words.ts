import { ownAnswer } from "@/lib/lesson/answers";
import { type ActPicture, type ActResult, ledAfterMs, type TimedFailover } from "@/lib/protocol/lab/lesson";
import { sideInside } from "@/lib/protocol/words";
import type { NameOf } from "../_site/names";
import { listWords } from "../_site/names";
import { failoverHeadline, secondsWords } from "./words";

type Told = {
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
  { id, asks }: Pick<ActPicture, "id" | "asks">,
  result: ActResult,
  { unit, unitOfAll = unit, nameOf, isQuorum }: Told,
): Sentences {
  const [cost, kept] = failoverHeadline(result, unit);
  const { fastClock, leaderChanges, sides = [] } = result;
  if (result.concurrent !== undefined) {
    const values = listWords(result.concurrent.siblings.map(({ value }) => String(value)));
    return [`${values} were concurrent.`, "Both were kept, as siblings."];
  }
  const own = ownAnswer(id, result);
  if (fastClock !== undefined) {
    const clock = `${nameOf(fastClock.site)}’s clock was ${Math.round(fastClock.aheadMs / 1000)} s fast.`;
    return [clock, own ?? othersWords(result, unit) ?? kept];
  }
  if (own !== null) return result.downMs < 100 ? [own, kept] : [cost, own];
  const whoSaved = sides.length === 0 ? null : sidesWords(sides);
  switch (asks) {
    case "failoverMs":
      return [
        result.failover === undefined
          ? "There was no failover."
          : `Failover took ${failoverTime(result.failover)}.`,
        kept,
      ];
    case "failovers":
      return [leaderChanges === 0 ? "There was no failover." : cost, kept];
    case "sidesThatSaved":
      return [whoSaved ?? cost, kept];
    case "staleShare":
      return [oldWords(result), whoSaved ?? saveWords(result)];
    case "answeredWithin1sShare":
      return [
        atOnceWords(result, unitOfAll),
        isAboutSaving(asks, result, isQuorum) ? oldWords(result) : kept,
      ];
    case "customersWaitMs":
      return [cost, ledWords(result) ?? kept];
    case "refusedShare":
      return [refusedWords(result, unitOfAll), kept];
    default:
      return [cost, kept];
  }
}

/** Whether the act measures write latency rather than a failover. */
export function isAboutSaving(asks: ActPicture["asks"], result: ActResult, isQuorum: boolean): boolean {
  return asks === "answeredWithin1sShare" && (isQuorum || result.leaderChanges === 0);
}

export function failoverTime({ tookMs }: TimedFailover): string {
  return tookMs < 950 ? `${Math.max(1, Math.round(tookMs))} ms` : `${(tookMs / 1000).toFixed(1)} s`;
}

function sidesWords(sides: NonNullable<ActResult["sides"]>): string {
  const saving = sides.filter(({ canSave }) => canSave).map(({ name }) => name);
  if (saving.length === sides.length) return `${sides.length === 2 ? "Both" : "All"} sides could write.`;
  return saving.length === 0
    ? "Neither side could write."
    : `Only ${listWords(saving.map(sideInside))} could write.`;
}

function oldWords({ staleReads, reads = 0 }: ActResult): string {
  return staleReads === 0
    ? "No stale reads."
    : `${staleReads} of ${reads} reads ${staleReads === 1 ? "was" : "were"} stale.`;
}

function saveWords({ writeP50Ms }: ActResult): string {
  if (writeP50Ms === null) return "No write succeeded.";
  const ms = Math.max(1, Math.round(writeP50Ms));
  return `A write took ${ms < 950 ? `${ms} ms` : secondsWords(ms)}.`;
}

/** How many writes were acknowledged within a second. Falls back to the median latency if none were counted. */
function atOnceWords(result: ActResult, unit: string): string {
  const { asked = 0, saved = 0 } = result.atOnce ?? {};
  if (asked === 0) return saveWords(result);
  const whole = saved === 0 ? `No ${unit} was` : saved === asked ? `Every ${unit} was` : null;
  return `${whole ?? `${saved} of ${asked} ${unit}s were`} saved within a second.`;
}

function refusedWords({ refused = 0, saved }: ActResult, unit: string): string {
  return refused === 0
    ? `No ${unit} was rejected.`
    : `${refused} of ${refused + saved} ${unit}s ${refused === 1 ? "was" : "were"} rejected.`;
}

/** Time until a new primary was promoted; null without a failover. */
function ledWords({ phases }: ActResult): string | null {
  return phases === null ? null : `Failover took ${(ledAfterMs(phases) / 1000).toFixed(1)} s.`;
}

/** Contrasts the total loss with that of the city with the fast clock, which loses few writes or none. */
function othersWords({ fastClock, lostWrites, lostBy }: ActResult, unit: string): string | null {
  const own = lostBy.find(({ site }) => site === fastClock?.site)?.count ?? 0;
  if (lostWrites < 2) return null;
  return `${lostWrites} saved ${unit}s are gone, ${own === 0 ? "none" : own} from that city.`;
}
