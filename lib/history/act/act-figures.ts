import { type SiteId, siteIdSchema } from "../../protocol/ids";
import type { ActResult } from "../../protocol/lab/lesson";
import type { Measures } from "../../protocol/lab/measures";
import type { Outage } from "../../protocol/lab/picture";
import type { CityLoss } from "../../protocol/lab/seat";
import { listOf, sideInside } from "../../protocol/words";
import type { City } from "../../scenario/cities";
import { type Cut, type Cuts, keptApart, sideOf } from "../outages/cuts";
import { quantilesOf } from "../outages/latencies";
import { lengthOf } from "../outages/outages";
import { type Wait, worstOf } from "../outages/waits";
import type { StaleReads } from "../reads/stale-reads";
import type { Tally } from "../tally";
import type { Judge, JudgedLoss, UnreportedWrites } from "../writes/judge";
import { createWinners, type WinnerOver } from "../writes/winners";
import type { Write } from "../writes/writes";
import { lostBySide, mergesOf, type Saved, sidesOfCut, takenOutOf } from "./by-side";
import { copiesOf } from "./losses";
import type { Steps } from "./phases";
import { type Service, shareOf } from "./service";
import type { VotesUnderLww } from "./votes";

/** What an act has come to so far. */
export type ActFigures = {
  /** Everything but which answer was true: that is the lesson's to say, from the measures. */
  readonly result: Omit<ActResult, "truth">;
  readonly measures: Measures;
  /** Things that people took out of what they share while they were apart. */
  readonly takenOut: readonly string[];
};

/** Everything that was followed while the act ran. */
type ActEvidence = {
  /** The sites of its pod, in pod order. */
  readonly cities: readonly City[];
  readonly judge: Judge;
  readonly tally: Tally;
  readonly service: Service;
  readonly steps: Steps;
  readonly cuts: Cuts;
  readonly votes: VotesUnderLww;
  readonly staleReads: StaleReads;
  readonly unreported: UnreportedWrites;
  readonly saved: ReadonlyMap<string, Saved>;
  /** How many saved writes of each city are gone. */
  readonly lostBy: Readonly<Record<string, number>>;
  /** Saved writes that are gone, with the reason of each. */
  readonly losses: readonly CityLoss[];
  /** The longest time without a saved write. */
  readonly outage: Outage | null;
  /** The longest time in which the people of one city had none saved. */
  readonly wait: Wait | null;
  /** Which rule decides between concurrent writes. */
  readonly rule: string;
};

/** The result of an act as things stand; provisional until the act is over. */
export function actFiguresOf(evidence: ActEvidence, nowMs: number): ActFigures {
  const { cities, judge, cuts, votes, saved, outage, rule } = evidence;
  const { lostWrites, silentConflicts } = judge.counts();
  const { failovers } = evidence.tally.read();
  const lost = judge.lost();
  const gone = new Set(lost.map(({ op }) => op));
  const { reads, isServing, refused, atOnce, ...served } = evidence.service.read(nowMs);
  const staleReads = evidence.staleReads.count(nowMs);
  const downMs = outage === null ? 0 : lengthOf(outage, nowMs);
  const unknownWrites = evidence.unreported.count(nowMs);
  const cut = cuts.latest();
  const sides = sidesOfCut(cut, nowMs);
  const fast = [...cuts.fast().keys()];
  const slow = heldBack(cuts.slow(), evidence.losses);
  const fastClock = fastClockOf({
    ...{ fast: cuts.fast(), losses: evidence.losses, rule },
    ...{ saved: saved.keys(), write: judge.write },
  });
  const savedAt = (op: string) => saved.get(op)?.servedBy ?? "";
  const nameOf = (site: string) => cities.find(({ id }) => id === site)?.city ?? site;
  return {
    result: {
      ...{ downMs, ...worstOf(evidence.wait, downMs) },
      ...{ phases: evidence.steps.of(outage), saved: served.saved, lostWrites },
      ...(unknownWrites > 0 && { unknownWrites }),
      ...{ leaderChanges: failovers, customersWaitMs: served.customersWaitMs },
      lostBy: mostFirst(evidence.lostBy),
      cause: causeOf({
        lost,
        winnerOver: createWinners(judge.write),
        savedAt,
        cut,
        rule,
        fast,
        slow,
        nameOf,
      }),
      ...{ staleReads, reads, conflicts: silentConflicts, writeP50Ms: served.writeP50Ms, refused, atOnce },
      ...distanceOf(saved),
      ...{ sides, gone: [...cuts.gone()], ...(fastClock !== null && { fastClock }) },
      merges: mergesOf(cut, { saved, gone, rule, keptUnderLww: votes.kept }),
    },
    measures: {
      ...{ downMs, failovers },
      lostShare: shareOf(lostWrites, served.saved),
      lostBySide: lostBySide(cut, lost, savedAt),
      customersWaitMs: served.customersWaitMs,
      sidesThatSaved: cut === null ? onlySide(isServing) : sides.filter(({ canSave }) => canSave).length,
      staleShare: shareOf(staleReads, reads),
      refusedShare: shareOf(refused, served.saved + refused),
      answeredWithin1sShare: shareOf(atOnce.saved, atOnce.asked),
    },
    takenOut: takenOutOf(cut, saved, judge.write),
  };
}

/** An uncut network is one side; null where nothing broke. */
const onlySide = (isServing: boolean | null) => (isServing === null ? null : Number(isServing));

function mostFirst(lostBy: ActEvidence["lostBy"]): ActResult["lostBy"] {
  return Object.entries(lostBy)
    .map(([site, count]) => ({ site: site as SiteId, count }))
    .sort((a, b) => b.count - a.count);
}

/** What a cause is found in. */
type Circumstances = {
  readonly lost: readonly JudgedLoss[];
  readonly winnerOver: WinnerOver;
  /** The site that acknowledged a write. */
  readonly savedAt: (op: string) => string;
  readonly cut: Cut | null;
  /** Which rule decided between concurrent writes. */
  readonly rule: string;
  /** Sites whose clocks are ahead of the others'. */
  readonly fast: readonly string[];
  /** For each write that lost to an older one because its clock was behind, the site that saved it. */
  readonly slow: readonly string[];
  readonly nameOf: (site: string) => string;
};

/** Why saved writes are gone, as one sentence without its full stop; null where none are. */
function causeOf(found: Circumstances): string | null {
  const { lost } = found;
  if (lost.length === 0) return null;
  const overwritten = lost.filter(({ fate }) => fate === "silentlyLost");
  return 2 * overwritten.length > lost.length ? overwrittenBecause(found) : erasedBecause(found);
}

/** The cause where writes had too few copies when their site failed or was deposed. */
function erasedBecause({ lost, savedAt, nameOf }: Circumstances): string {
  const author = commonest(lost.map(({ op }) => savedAt(op)));
  const others = lost.map((write) => copiesOf(write, savedAt(write.op)));
  if (2 * others.filter((sites) => sites.length === 0).length >= lost.length)
    return `${nameOf(author)} had copied them to nobody`;
  const few = others.reduce((a, b) => (b.length > a.length ? b : a));
  const whom = few.length > 2 ? `${few.length} cities` : listOf(few.map(nameOf));
  return `${nameOf(author)} had copied them to ${whom} only`;
}

/** A write that came so much later did not meet the other by chance: its city was frozen, or far behind. */
const instantMs = 1_000;

function overwrittenBecause(found: Circumstances): string {
  const { lost, winnerOver, cut, rule, fast, slow, nameOf } = found;
  if (rule === "crdt" || rule === "bounded")
    return "Of two plain values a CRDT keeps one, whenever they were written";
  if (rule === "most-updates") return "Of two versions the one with more updates stays, whichever is later";
  if (!rule.startsWith("lww"))
    return "Cities wrote without seeing each other, and the rule did not keep it all";
  // A hybrid logical clock never orders a write before one that its site has seen, so clock skew loses
  // writes only across a cut.
  const [pace, wrong] = fast.length > 0 ? ["fast", fast] : ["slow", [...new Set(slow)]];
  if (wrong.length > 0 && (rule !== "lww-hlc" || cut !== null)) {
    const clock = `${listOf(wrong.map(nameOf))} had a ${pace} clock`;
    if (pace === "fast" || 2 * slow.length > lost.length)
      return `${clock}, so last write wins took older writes for newer ones`;
    // In a large class more writes meet by chance than one city makes, and the clock is still what was broken.
    if (cut === null) return `${clock}, which cost ${slow.length}. Other writes met at the same instant`;
  }
  const pairs = lost.flatMap((write) => {
    const winner = winnerOver(write);
    return winner === undefined ? [] : [{ write, winner }];
  });
  const winners = pairs.flatMap(({ write, winner }) =>
    keptApart(cut, write, winner) ? (sideOf(cut, winner.author ?? "")?.name ?? []) : [],
  );
  const late = pairs.filter(({ write, winner }) => winner.atMs - write.atMs > instantMs);
  if (winners.length === 0 && 2 * late.length > lost.length) {
    const unaware = commonest(late.map(({ winner }) => winner.author ?? ""));
    return `${nameOf(unaware)} wrote later without having seen them, and the later write stays`;
  }
  return concurrentBecause(lost.length, winners);
}

/** The cause where last write wins cost so many writes; `winners` has the side that won for each that a cut cost. */
function concurrentBecause(lost: number, winners: readonly string[]): string {
  if (winners.length === 0)
    return "Cities wrote at the same instant, and each time last write wins keeps one";
  const side = commonest(winners);
  const isOneSided = 3 * winners.filter((name) => name === side).length >= 2 * winners.length;
  const because = isOneSided ? `${side} wrote later` : "Neither side heard the other";
  if (2 * winners.length < lost)
    return `${because}, which cost ${winners.length}. Other writes met at the same instant`;
  return isOneSided
    ? `${because}, so last write wins kept ${sideInside(side)}’s writes`
    : `${because}, and of each two writes the later one stays`;
}

/** The site of each write that lost to an older one because that site's clock was slow. */
function heldBack(slow: ReadonlySet<SiteId>, losses: readonly CityLoss[]): readonly SiteId[] {
  const isMisjudged = ({ savedBy, why }: CityLoss) =>
    slow.has(savedBy) &&
    why.kind === "overwritten" &&
    why.theirsMs < why.mineMs &&
    why.aheadMs > why.mineMs - why.theirsMs;
  return losses.filter(isMisjudged).map(({ savedBy }) => savedBy);
}

function commonest(names: readonly string[]): string {
  const counts = new Map<string, number>();
  for (const name of names) counts.set(name, (counts.get(name) ?? 0) + 1);
  return [...counts].reduce((a, b) => (b[1] > a[1] ? b : a), ["", 0] as [string, number])[0];
}

/** How many cities took writes, and what one takes in the city that it was made in and in another. */
function distanceOf(saved: ReadonlyMap<string, Saved>): Pick<ActResult, "writers" | "nearMs" | "farMs"> {
  const writes = [...saved.values()];
  const took = (isNear: boolean) =>
    quantilesOf(writes.flatMap(({ by, servedBy, tookMs }) => ((by === servedBy) === isNear ? [tookMs] : [])))
      .p50;
  return {
    writers: new Set(writes.map(({ servedBy }) => servedBy)).size,
    ...{ nearMs: took(true), farMs: took(false) },
  };
}

type FastClock = NonNullable<ActResult["fastClock"]>;

/** What shows that a clock was ahead, and what it did. */
type Evidence = {
  /** By site, how far its clock was ahead at most, ms. */
  readonly fast: ReadonlyMap<SiteId, number>;
  readonly losses: readonly CityLoss[];
  /** Saved writes, by their operations. */
  readonly saved: Iterable<string>;
  readonly write: (op: string) => Write | undefined;
  readonly rule: string;
};

/** The clock that was farthest ahead, and what it did to a write of another city; null where none was. */
function fastClockOf({ fast, losses, saved, write, rule }: Evidence): FastClock | null {
  const [first] = [...fast].sort(([, a], [, b]) => b - a);
  if (first === undefined) return null;
  const [site, aheadMs] = first;
  const beat = beatenBy(site, losses);
  if (beat !== null || rule !== "lww-hlc") return { site, aheadMs, beat };
  for (const op of saved) {
    const learned = learnedFrom(site, write(op), write);
    if (learned !== null) return { site, aheadMs, beat, learned };
  }
  return { site, aheadMs, beat };
}

/** Of the saved writes that lost to an older one of that city, the one that came longest after it. */
function beatenBy(site: SiteId, losses: readonly CityLoss[]): FastClock["beat"] {
  const beaten = losses.flatMap(({ savedBy, why }) =>
    savedBy !== site && why.kind === "overwritten" && why.by === site && why.theirsMs < why.mineMs
      ? [{ site: savedBy, atMs: why.mineMs, byMs: why.theirsMs }]
      : [],
  );
  const [longest = null] = beaten.sort((a, b) => b.atMs - b.byMs - (a.atMs - a.byMs));
  return longest;
}

/**
 * A write that rightly replaced one of the city with the fast clock, although by its own wall clock that one lay in
 * the future: its hybrid logical clock had learned from it.
 */
function learnedFrom(
  fast: SiteId,
  later: Write | undefined,
  write: Evidence["write"],
): FastClock["learned"] | null {
  const older = write(later?.over ?? "");
  const site = siteIdSchema.safeParse(later?.author);
  if (later === undefined || older?.author !== fast || !site.success || site.data === fast) return null;
  const toComeMs = older.wallMs - later.wallMs;
  return toComeMs > 0 ? { site: site.data, atMs: later.atMs, seenMs: later.atMs + toComeMs } : null;
}
