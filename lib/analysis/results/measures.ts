/** Every metric that a lesson can predict, expect or require. `app/docs/lesson-format.md` explains each. */

import type { FigureName } from "../../protocol/lab/figures";
import type { MeasuredResult } from "../../protocol/lab/lesson";
import { type MeasureName, type Measures, measureNames } from "../../protocol/lab/measures";
import type { Readings } from "../../protocol/lab/result/clients";
import { known, notMeasured } from "../../protocol/lab/result/parts";
import { downMsOf } from "../../protocol/lab/result/result";
import { foregroundIn, totalOf } from "./class-result";
import { loadTotalsOf } from "./load-totals";
import { shareOf } from "./share";

type Value = (result: MeasuredResult) => number | null;

export type Measure = {
  /** Its name in the lesson editor. */
  readonly label: string;
  /** A share runs from 0 to 1. A multiple is shown as a percentage too, but may exceed 1. */
  readonly unit: "share" | "multiple" | "ms" | "number";
  /** Null if the run has no data for it. */
  readonly value: Value;
  /** What an act that asks about it shows by default. */
  readonly figures: readonly FigureName[];
  /** Describes the runs that show its effect, and those that do not. */
  readonly effect: readonly [shown: string, notShown: string];
  /** By default, any value above zero does. */
  readonly showsEffect?: (value: number) => boolean;
  /** The effect is lost or stale data, which has a mark of its own. */
  readonly isLoss?: true;
  /** Follows its value: "12% lost". */
  readonly outcome?: string;
  /** What an act must have to measure it. */
  readonly needs?: string;
  /** Until an outage ends, it can fail a limit but cannot pass it. */
  readonly growsWhileDown?: true;
};

const isAtLeastOneSecond = (ms: number) => ms >= 1000;

function reading(name: keyof Readings & MeasureName): Value {
  return ({ readings }) => known(readings)?.[name] ?? null;
}

const loadOf = ({ load }: MeasuredResult) => load && loadTotalsOf(load.sites);

/** The shares that a figure shows as "3 of 8". Each gives its part and its whole. */
export const fractions = {
  staleShare: ({ requests }) => [requests.staleReads, requests.reads],
  refusedShare: ({ writes }) => [writes.failed, writes.saved + writes.failed],
  answeredWithin1sShare: ({ requests: { atOnce } }) => [atOnce.saved, atOnce.asked],
  rejectedShare: (result) => [loadOf(result)?.rejected ?? 0, loadOf(result)?.requests ?? 0],
} satisfies { [Name in MeasureName]?: (result: MeasuredResult) => [part: number, whole: number] };

function share(name: keyof typeof fractions): Value {
  return (result) => shareOf(...fractions[name](result));
}

/** A class is asked about its own requests. Where it made none, it has watched those of the lab's clients. */
function classFirst(value: Value): Value {
  return (result) => {
    if (result.foreground === notMeasured) return value(result);
    const { requests, ...counts } = result.foreground;
    return value({ ...result, requests, writes: { ...result.writes, ...counts } }) ?? value(result);
  };
}

/** A failure that has no time of its own, such as a partition's, is dated from the last saved write. */
function failoverMsOf({ failover, outage, primaryChanges }: MeasuredResult): number | null {
  const phases = primaryChanges?.unplanned.length ? null : outage?.phases;
  return failover?.tookMs ?? (phases ? phases.noticedMs + phases.decidedMs : null);
}

function lostShareOf({ writes, foreground }: MeasuredResult): number | null {
  const saved = Math.max(known(foreground)?.saved ?? 0, writes.savedByStudents);
  const delivered = saved - totalOf(foregroundIn(writes.undelivered));
  return shareOf(totalOf(foregroundIn(writes.lostBy)), delivered) ?? shareOf(writes.lost, writes.saved);
}

function sidesThatSavedOf({ partition, readings }: MeasuredResult): number | null {
  if (partition) return partition.sides.filter(({ canSave }) => canSave).length;
  const isServing = known(readings)?.isServing ?? null;
  return isServing === null ? null : Number(isServing);
}

function readsWhileDownOf({ outage, foreground, requests }: MeasuredResult): number | null {
  const own = known(foreground)?.requests;
  return outage ? known((own?.reads ? own : requests).readsWhileDown) : null;
}

export const measureTable: Readonly<Record<MeasureName, Measure>> = {
  lostShare: {
    label: "Whether saved votes are lost",
    unit: "share",
    value: lostShareOf,
    figures: ["lost-writes", "downtime"],
    effect: ["votes are lost", "no vote is lost"],
    isLoss: true,
    outcome: "lost",
  },
  /** Who lost writes in a partition: 0 nobody, 1 the side that wrote last, 2 the side whose last write was older. */
  lostBySide: {
    label: "Which side of a partition loses votes",
    unit: "number",
    value: reading("lostBySide"),
    figures: ["lost-writes", "downtime"],
    effect: ["one side loses its votes", "neither side loses a vote"],
    isLoss: true,
  },
  downMs: {
    label: "How long the downtime lasts",
    unit: "ms",
    value: downMsOf,
    figures: ["downtime", "lost-writes"],
    effect: ["writes are unavailable for a while", "downtime stays under a second"],
    showsEffect: isAtLeastOneSecond,
    growsWhileDown: true,
  },
  failoverMs: {
    label: "How long a failover takes",
    unit: "ms",
    value: failoverMsOf,
    figures: ["failover-time", "lost-writes"],
    effect: ["a replica is promoted", "no replica is promoted"],
    needs:
      "a primary that crashes, pauses or is isolated, and a seeMs that outlasts the failover or its limit",
  },
  failbackMs: {
    label: "How long a failback takes",
    unit: "ms",
    value: ({ primaryChanges }) => primaryChanges?.failbackMs ?? null,
    figures: ["failback-time", "failover-time"],
    effect: ["the cluster fails back", "there is no failback"],
    needs: "a failback step, and time to complete it",
  },
  /** Median time from the last fault to a client's next acknowledged write. */
  customersWaitMs: {
    label: "How long clients wait",
    unit: "ms",
    value: ({ waits }) => waits.customersWaitMs,
    figures: ["clients-wait", "failover-time"],
    effect: ["clients wait", "no client waits"],
    showsEffect: isAtLeastOneSecond,
    needs: "a fault, and routed clients or background traffic",
    growsWhileDown: true,
  },
  /** From a failed primary's last acknowledged write until the last client that kept trying was served again. */
  lastClientMs: {
    label: "When the last client is back",
    unit: "ms",
    value: ({ waits }) => known(waits.lastClientMs),
    figures: ["last-client", "failover-time"],
    effect: ["a client waits for the new primary", "no client waits for the new primary"],
    showsEffect: isAtLeastOneSecond,
    needs: "a failover and routed clients",
    growsWhileDown: true,
  },
  /** Sides that acknowledged writes in the 5 s before the repair. A connected network counts as one side. */
  sidesThatSaved: {
    label: "Which side of a partition stays available",
    unit: "number",
    value: sidesThatSavedOf,
    figures: ["writable-sides", "lost-writes"],
    effect: ["both sides accept writes", "at most one side accepts writes"],
    showsEffect: (sides) => sides > 1,
  },
  staleShare: {
    label: "Whether there are stale reads",
    unit: "share",
    value: share("staleShare"),
    figures: ["stale-reads", "write-latency"],
    effect: ["some reads are stale", "no read is stale"],
    isLoss: true,
    outcome: "stale",
  },
  refusedShare: {
    label: "Whether requests are rejected",
    unit: "share",
    value: classFirst(share("refusedShare")),
    figures: ["failed-writes", "lost-writes"],
    effect: ["some requests are rejected", "no request is rejected"],
    outcome: "refused",
  },
  failovers: {
    label: "How many failovers happen",
    unit: "number",
    value: ({ primaryChanges }) => known(primaryChanges?.failovers ?? 0),
    figures: ["failovers", "lost-writes"],
    effect: ["a failover happens", "no failover happens"],
  },
  answeredWithin1sShare: {
    label: "Who gets a response within a second",
    unit: "share",
    value: classFirst(share("answeredWithin1sShare")),
    figures: ["fast-writes", "stale-reads"],
    effect: ["some clients wait over a second", "responses arrive within a second"],
    showsEffect: (share) => share < 0.95,
  },
  /** Whose median write took at most a second: 1 one site's and no other's, 2 every site's, 3 neither was shown. */
  fastBySite: {
    label: "Which sites respond within a second",
    unit: "number",
    value: reading("fastBySite"),
    figures: ["latency-by-city"],
    effect: ["only one site is fast", "no site is the only fast one"],
    showsEffect: (pattern) => pattern === 1,
  },
  writeP50Ms: {
    label: "How long a write takes",
    unit: "ms",
    value: ({ waits }) => waits.writeP50Ms,
    figures: ["write-latency", "stale-reads"],
    effect: ["writes take over 0.3 seconds", "writes take at most 0.3 seconds"],
    showsEffect: (ms) => ms > 300,
  },
  readsWhileDown: {
    label: "Whether reads work while writes are down",
    unit: "number",
    value: readsWhileDownOf,
    figures: ["downtime", "reads-while-down"],
    effect: ["reads continue during the outage", "no read is served during an outage"],
  },
  rejectedShare: {
    label: "How much an overloaded site rejects",
    unit: "share",
    value: share("rejectedShare"),
    figures: ["peak-load", "rejected-requests"],
    effect: ["an overloaded site rejects requests", "no site’s queue overflows"],
    outcome: "rejected",
    needs: "cluster.capacity",
  },
  peakLoad: {
    label: "The load on the busiest site",
    unit: "multiple",
    value: (result) => loadOf(result)?.peakLoad ?? null,
    figures: ["peak-load", "rejected-requests"],
    effect: ["a site is over capacity", "no site is over capacity"],
    showsEffect: (load) => load > 1,
    needs: "cluster.capacity",
  },
  falseFailovers: {
    label: "Whether a healthy primary is replaced",
    unit: "number",
    value: ({ primaryChanges }) => known(primaryChanges?.falseFailovers ?? 0),
    figures: ["false-failovers", "downtime"],
    effect: ["a false failover happens", "no false failover happens"],
  },
  /** During the last fault, the share of reads or the share of writes that was served, whichever is lower. */
  servedShare: {
    label: "Whether both reads and writes keep working",
    unit: "share",
    value: reading("servedShare"),
    figures: ["failed-writes", "downtime"],
    effect: ["most reads or most writes fail", "most reads and writes succeed"],
    showsEffect: (share) => share <= 0.5,
    outcome: "served",
  },
  /** Writes that a running site could not acknowledge or, without any, those sent while no primary could. */
  refusedWrites: {
    label: "Whether a site refuses writes",
    unit: "number",
    value: reading("refusedWrites"),
    figures: ["downtime", "lost-writes"],
    effect: ["a site refuses writes", "no site refuses a write"],
    outcome: "refused",
  },
  /** The insertions into a text that students made and the merge kept. */
  editsKept: {
    label: "How many edits of a sentence are kept",
    unit: "number",
    value: reading("editsKept"),
    figures: ["edits-kept"],
    effect: ["several edits are kept", "at most one edit is kept"],
    showsEffect: (kept) => kept > 1,
  },
  replicaLagMs: {
    label: "How far replicas lag under load",
    unit: "ms",
    value: (result) => loadOf(result)?.lagMs ?? null,
    figures: ["peak-load", "lag"],
    effect: ["a replica lags by a second or more", "replication lag stays under a second"],
    showsEffect: isAtLeastOneSecond,
    needs: "cluster.capacity and a replica",
  },
};

export function measuresOf(result: MeasuredResult): Measures {
  return Object.fromEntries(measureNames.map((name) => [name, measureTable[name].value(result)])) as Measures;
}
