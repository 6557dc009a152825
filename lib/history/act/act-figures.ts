import type { SiteId } from "../../protocol/ids";
import type { ActResult, TimedFailover } from "../../protocol/lab/lesson";
import type { Measures } from "../../protocol/lab/measures";
import type { Outage } from "../../protocol/lab/picture";
import type { CityLoss } from "../../protocol/lab/seat";
import type { City } from "../../scenario/cities";
import type { Cuts } from "../outages/cuts";
import { quantilesOf } from "../outages/latencies";
import { lengthOf } from "../outages/outages";
import { type Wait, worstOf } from "../outages/waits";
import type { StaleReads } from "../reads/stale-reads";
import type { Tally } from "../tally";
import type { Judge, UnreportedWrites } from "../writes/judge";
import type { WinnerOver } from "../writes/winners";
import type { CityCounts } from "./by-city";
import { lostBySide, mergesOf, type Saved, sidesOfCut, takenOutOf } from "./by-side";
import { causeOf, heldBack } from "./causes";
import { concurrentWritesOf } from "./concurrent-writes";
import { fastClockOf } from "./fast-clock";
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
  readonly lostBy: CityCounts;
  readonly lostByStudents: CityCounts;
  readonly savedByStudents: CityCounts;
  readonly failover: TimedFailover | null;
  /** Saved writes that are gone, with the reason of each. */
  readonly losses: readonly CityLoss[];
  /** The longest time without a saved write. */
  readonly outage: Outage | null;
  /** The longest time in which the people of one city had none saved. */
  readonly wait: Wait | null;
  /** Which rule decides between concurrent writes. */
  readonly rule: string;
  readonly isByUpdates: boolean;
  readonly winnerOver: WinnerOver;
};

/** The result of an act as things stand; provisional until the act is over. */
export function actFiguresOf(evidence: ActEvidence, nowMs: number): ActFigures {
  const { cities, judge, cuts, votes, saved, outage, rule, isByUpdates, winnerOver } = evidence;
  const { lostWrites, silentConflicts } = judge.counts();
  const { failovers } = evidence.tally.read();
  const lost = judge.lost();
  const gone = new Set(lost.map(({ op }) => op));
  const stranded = new Set(lost.flatMap(({ op, isStranded }) => (isStranded ? [op] : [])));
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
  const concurrent =
    rule === "siblings" &&
    lostWrites === 0 &&
    concurrentWritesOf([...saved.keys()].flatMap((op) => judge.write(op) ?? []));
  const savedAt = (op: string) => saved.get(op)?.servedBy ?? "";
  const nameOf = (site: string) => cities.find(({ id }) => id === site)?.city ?? site;
  return {
    result: {
      ...{ downMs, ...worstOf(evidence.wait, downMs) },
      ...{ phases: evidence.steps.of(outage), saved: served.saved, lostWrites },
      ...(unknownWrites > 0 && { unknownWrites }),
      ...(outage?.firstOkMs === null && { isStillDown: true }),
      ...(evidence.failover !== null && { failover: evidence.failover }),
      ...{ leaderChanges: failovers, customersWaitMs: served.customersWaitMs },
      lostBy: mostFirst(evidence),
      cause: causeOf({ lost, winnerOver, savedAt, cut, rule, isByUpdates, fast, slow, nameOf }),
      ...{ staleReads, reads, conflicts: silentConflicts, writeP50Ms: served.writeP50Ms, refused, atOnce },
      ...distanceOf(saved),
      ...{ sides, gone: [...cuts.gone()], ...(fastClock !== null && { fastClock }) },
      ...(concurrent && { concurrent }),
      merges: mergesOf(cut, { saved, gone, stranded, rule, keptUnderLww: votes.kept }),
    },
    measures: {
      ...{ downMs, failovers },
      // A class is asked about its own writes. Background traffic counts only where it made none.
      lostShare:
        shareOf(totalOf(evidence.lostByStudents), totalOf(evidence.savedByStudents)) ??
        shareOf(lostWrites, served.saved),
      failoverMs: evidence.failover?.tookMs ?? null,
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

const totalOf = (counts: CityCounts) => Object.values(counts).reduce((sum, count) => sum + count, 0);

/** An uncut network is one side; null where nothing broke. */
const onlySide = (isServing: boolean | null) => (isServing === null ? null : Number(isServing));

function mostFirst({ lostBy, lostByStudents }: ActEvidence): ActResult["lostBy"] {
  return Object.entries(lostBy)
    .map(([site, count]) => ({ site: site as SiteId, count, own: lostByStudents[site] ?? 0 }))
    .sort((a, b) => b.count - a.count);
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
