/** The voters' logs at the end of a fault, with the election that it caused. */

import { effectOf } from "../../../cluster/faults/all";
import type { MechanismOf } from "../../../protocol/lab/mechanism";
import type { Election, TraceEvent } from "../../../protocol/trace";
import type { Condition } from "../../history/cluster/conditions";
import { conditionAt, isUnheard, sidesIn, stopOf } from "../../history/cluster/conditions";
import type { Fault } from "../../history/cluster/faults";
import type { PartitionPeriod } from "../../history/cluster/partitions";
import type { PrimaryChange } from "../../history/cluster/primaries";
import type { OpenInterval } from "../../history/interval";
import type { OpFilter } from "../../history/uncounted-requests";
import type { FreeRun } from "../timelines/free-play";

type Raft = MechanismOf<"raft">;
type Term = Election & {
  readonly site: string;
  readonly term: number;
  readonly atMs: number;
};
/** A site's report of one entry. Only a leader reports an entry when it gets it, and followers when it is committed. */
type Sighting = {
  readonly kind: "append" | "apply" | "discard";
  readonly op: string;
  readonly index: number;
  readonly term: number;
  readonly atMs: number;
};
type Candidacy = { readonly site: string; readonly atMs: number; toMs: number | null };
type RaftRecord = {
  readonly terms: readonly Term[];
  readonly sightings: ReadonlyMap<string, readonly Sighting[]>;
  readonly candidacies: readonly Candidacy[];
  /** The epochs at which a recovery restarted every log. */
  readonly recoveries: readonly number[];
};
/** What a diagram covers: the leader at `fromMs`, and the logs at `untilMs`. */
type Scene = {
  readonly fromMs: number;
  readonly untilMs: number;
  readonly condition: Condition;
  readonly sides: readonly (readonly string[])[];
};

const maxSightings = 10_000;
/** Less than the time between any two events. */
const instantMs = 0.0001;
const maxKept = 100;
const entriesBefore = 3;
const entriesShown = 7;
const failures = ["crash", "pause", "partition", "isolate"];

export function createRaftTracker() {
  const terms: Term[] = [];
  const sightings = new Map<string, Sighting[]>();
  const candidacies: Candidacy[] = [];
  const recoveries: number[] = [];
  const record = { terms, sightings, candidacies, recoveries };
  let isActive = false;

  function add(event: TraceEvent): void {
    const { site, atMs } = event;
    if (event.kind === "view") isActive = event.mode === "consensus";
    if (!isActive) return;
    if (event.kind === "view" && event.recovery) recoveries.push(event.epoch);
    if (event.kind === "role") for (const each of candidacies) if (each.site === site) each.toMs ??= atMs;
    if (event.kind === "role" && event.role === "candidate") {
      if (candidacies.push({ site, atMs, toMs: null }) > maxKept) candidacies.shift();
    } else if (event.kind === "role" && event.election) {
      if (terms.some(({ term }) => term === event.epoch)) return;
      terms.push({ ...event.election, site, term: event.epoch, atMs });
      if (terms.length > maxKept) terms.shift();
    } else if (event.kind === "append" || event.kind === "apply" || event.kind === "discard") {
      if (terms.at(-1)?.voters.some((voter) => voter === site) === false) return;
      const own = sightings.get(site) ?? [];
      sightings.set(site, own);
      own.push({
        kind: event.kind,
        op: event.op,
        index: event.position.lsn,
        term: event.position.epoch,
        atMs,
      });
      if (own.length > maxSightings) own.splice(0, maxSightings / 2);
    }
  }

  function diagram(
    { history, endMs: nowMs }: FreeRun,
    partition: PartitionPeriod | null,
    prefersPlanned: boolean,
    isShown: OpFilter,
  ): Raft | null {
    if (!isActive) return null;
    const conditions = history.conditions();
    const faults = conditions.flatMap(({ fault }) => fault ?? []);
    // A phone that wakes up does not end the teacher's fault.
    const planned = faults.filter(({ cause }) => prefersPlanned && cause === "planned");
    const incident = lastIncidentIn(planned) ?? lastIncidentIn(faults);
    if (incident === null) return null;
    const untilMs = incident.toMs ?? nowMs;
    const { fromMs } = incident;
    const isApart =
      partition !== null && (partition.healedMs ?? nowMs) >= fromMs && partition.sinceMs <= untilMs;
    const sides = isApart ? partition.sides.map(({ sites }) => sites) : [];
    const condition = conditionAt(conditions, untilMs - instantMs);
    return draw(record, { fromMs, untilMs, sides, condition }, isShown);
  }

  return {
    add,
    diagram,
    election: (run: FreeRun, change: PrimaryChange) => electionOf(record, run, change),
    failedElection: (run: FreeRun, fromMs: number, toMs: number) =>
      failedElectionOf(record, run, fromMs, toMs),
  };
}

/** From the first of the last failures until the first repair. */
function lastIncidentIn(faults: readonly Fault[]): OpenInterval | null {
  let incident: OpenInterval | null = null;
  for (const { do: verb, atMs, cause } of faults) {
    const isFailure = failures.includes(verb) || (verb === "cut" && cause === "accident");
    if (isFailure && (incident === null || incident.toMs !== null)) incident = { fromMs: atMs, toMs: null };
    else if (incident !== null && effectOf(verb) === "repairs") incident.toMs ??= atMs;
  }
  return incident;
}

function sceneOf(condition: Condition, fromMs: number, untilMs: number): Scene {
  const sides = sidesIn(condition);
  return { condition, fromMs, untilMs, sides: sides.length > 1 ? sides : [] };
}

/** The election behind a change of leader, with the logs as they were just before the next fault, repair or election. */
function electionOf(
  record: RaftRecord,
  { history, endMs }: FreeRun,
  { from, to, promotedMs: atMs }: PrimaryChange,
): Raft | null {
  if (atMs === null) return null;
  const conditions = history.conditions();
  const later = [...conditions, ...record.terms].filter((each) => each.atMs > atMs);
  const untilMs = Math.min(endMs, ...later.map((each) => each.atMs - instantMs));
  const drawn = draw(record, sceneOf(conditionAt(conditions, atMs), atMs - instantMs, untilMs));
  return drawn?.oldLeader.site === from && drawn.newLeader?.site === to ? drawn : null;
}

/** The last time between `fromMs` and `toMs` that a site asked for votes while no majority was in reach. */
function failedElectionOf(
  record: RaftRecord,
  { history, endMs }: FreeRun,
  fromMs: number,
  toMs: number,
): Raft | null {
  if (record.candidacies.length === 0) return null;
  const scenes = history
    .conditions()
    .map((each, i, all) => sceneOf(each, each.atMs, (all[i + 1]?.atMs ?? endMs) - instantMs));
  const failed = scenes.findLast((scene) => {
    const term = record.terms.findLast(({ atMs }) => atMs <= scene.untilMs);
    if (scene.fromMs < fromMs || scene.fromMs >= toMs || !term || term.atMs > scene.fromMs) return false;
    const running: readonly string[] = term.voters.filter((site) => !stopOf(scene.condition, site));
    const hasMajority = (scene.sides.length > 0 ? scene.sides : [running]).some(
      (side) => 2 * running.filter((site) => side.includes(site)).length > term.voters.length,
    );
    return !hasMajority && running.some((site) => wasCandidateIn(scene, site, record));
  });
  return failed ? draw(record, failed) : null;
}

function wasCandidateIn({ fromMs, untilMs }: Scene, site: string, { candidacies }: RaftRecord): boolean {
  return candidacies.some(
    (each) => each.site === site && each.atMs <= untilMs && (each.toMs ?? untilMs) >= fromMs,
  );
}

function draw(record: RaftRecord, scene: Scene, isShown: OpFilter = () => true): Raft | null {
  const { terms, sightings } = record;
  const { fromMs, untilMs, sides, condition } = scene;
  const held = terms.filter(({ atMs }) => atMs <= untilMs).sort((a, b) => a.term - b.term);
  const before = held.findLast(({ atMs }) => atMs <= fromMs);
  const latest = held.at(-1);
  if (before === undefined || latest === undefined) return null;
  if (record.recoveries.some((epoch) => before.term < epoch && epoch <= latest.term)) return null;
  const elected = latest === before ? null : latest;
  const log = createCommittedLog(sightings, terms, untilMs, isShown);
  // Elections with no writes between them add only empty entries, which nobody reports.
  const pivot = Math.min(elected?.index ?? Infinity, log.committedIndex + 1);
  const earlier = log.shownBefore(pivot);
  const firstIndex = Math.max(
    earlier.at(-entriesBefore) ?? 1,
    log.committedIndex === 0 ? before.index + 1 : 0,
  );
  const voters = latest.voters.flatMap((site) => {
    const entries = log.heldBy(site, firstIndex);
    const side = sides.findIndex((sites) => sites.includes(site));
    const wasCandidate = wasCandidateIn(scene, site, record);
    const stoppage = stopOf(condition, site) ?? (isUnheard(condition, site) ? "silent" : null);
    const marks = {
      ...(wasCandidate && { wasCandidate }),
      ...(side !== -1 && { side }),
      ...(stoppage && (stoppage === "silent" ? { isSilent: true as const } : { isDown: true as const })),
    };
    return entries === null ? [] : { site, ...marks, ...entries };
  });
  if (voters.length < latest.voters.length) return null;
  return {
    kind: "raft",
    atMs: elected?.atMs ?? fromMs,
    oldLeader: { site: before.site, term: before.term },
    newLeader: elected && { site: elected.site, term: elected.term, votedBy: elected.votedBy },
    firstIndex: log.shownBefore(firstIndex).length + 1,
    voters,
  };
}

/** The log on which the cluster agreed in the end, and how much of it was committed by `untilMs`. */
function createCommittedLog(
  sightings: ReadonlyMap<string, readonly Sighting[]>,
  terms: readonly Term[],
  untilMs: number,
  isShown: OpFilter,
) {
  const hidden = new Set(
    [...sightings.values()]
      .flat()
      .filter(({ op }) => !isShown(op))
      .map(nameOf),
  );
  const applied = [...sightings.values()].flat().filter(({ kind }) => kind === "apply");
  const termAt = new Map(applied.map(({ index, term }) => [index, term]));
  const committedIndex = applied.reduce(
    (max, { index, atMs }) => (atMs <= untilMs ? Math.max(max, index) : max),
    0,
  );
  // Nobody reports a leader's empty entry. It is known to be committed if a later entry of its term is.
  const committedTerms = new Set(termAt.values());
  for (const { index, term } of terms) if (committedTerms.has(term)) termAt.set(index, term);
  const lastApplied = applied.reduce((max, { index }) => Math.max(max, index), 0);
  for (const { index, term } of terms)
    if (index < lastApplied && !termAt.has(index) && emptyEntryAt(index) === term) termAt.set(index, term);

  /** The entries from `firstIndex` on that the site is known to have held at `untilMs`. Null if the record has a gap. */
  function heldBy(site: string, firstIndex: number): Pick<Raft["voters"][number], "entries" | "more"> | null {
    const own = (sightings.get(site) ?? []).filter(({ kind, atMs }) => kind === "discard" || atMs <= untilMs);
    // What it discarded afterwards, it held until then.
    const known = own.filter(({ kind, atMs }) => kind !== "discard" || atMs > untilMs);
    const goneEarlier = new Set(
      own.filter(({ kind, atMs }) => kind === "discard" && atMs <= untilMs).map(nameOf),
    );
    const latestTerm = terms.reduce(
      (max, { term, atMs }) => (atMs <= untilMs ? Math.max(max, term) : max),
      0,
    );
    const held = known.filter((entry) => entry.term <= latestTerm && !goneEarlier.has(nameOf(entry)));
    // Two logs that share an entry share everything before it. An entry also follows its own term's previous one.
    const sharedIndex = held.reduce(
      (max, { index, term }) => Math.max(max, [index, index - 1].find((at) => termAt.get(at) === term) ?? 0),
      0,
    );
    const tail = new Map(
      held.filter(({ index }) => index > sharedIndex).map(({ index, term }) => [index, term]),
    );
    // If no committed write followed a leader's empty entry, nothing says whether it was committed.
    const isUnknown = (index: number) => !tail.has(index) && terms.some((each) => each.index === index);
    const end = Math.max(sharedIndex, ...tail.keys());
    const entries: Raft["voters"][number]["entries"] = [];
    let more = 0;
    for (let index = firstIndex; index <= end; index += 1) {
      const term = index <= sharedIndex ? (termAt.get(index) ?? emptyEntryAt(index)) : tail.get(index);
      const isHidden = term !== undefined && hidden.has(nameOf({ index, term }));
      if (isHidden || (index > sharedIndex && isUnknown(index))) continue;
      if (entries.length === entriesShown) {
        more += 1;
        continue;
      }
      if (term === undefined) return index <= sharedIndex ? null : { entries, more: 0 };
      const isReplaced =
        index > sharedIndex &&
        (termAt.has(index) || own.some((each) => each.kind === "discard" && each.index === index));
      const isCommitted = index <= Math.min(sharedIndex, committedIndex);
      entries.push({ term, state: isReplaced ? "replaced" : isCommitted ? "committed" : "pending" });
    }
    return { entries, more };
  }

  /** The empty entry of a term in which nothing else was written. Undefined if several leaders began there. */
  function emptyEntryAt(index: number): number | undefined {
    const [only, other] = terms.filter((each) => each.index === index);
    return other === undefined ? only?.term : undefined;
  }

  /** The indexes of the agreed entries before `end` that a diagram may show. */
  function shownBefore(end: number): readonly number[] {
    const indexes = Array.from({ length: end - 1 }, (_, i) => i + 1);
    return indexes.filter((index) => !hidden.has(nameOf({ index, term: termAt.get(index) ?? 0 })));
  }

  return { committedIndex, shownBefore, heldBy };
}

const nameOf = ({ index, term }: Pick<Sighting, "index" | "term">) => `${term} ${index}`;
