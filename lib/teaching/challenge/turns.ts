import type { EngineSnapshot } from "../../cluster/engine/types";
import { isFault } from "../../cluster/faults/all";
import { isRead } from "../../cluster/trace/outcomes";
import { must } from "../../kernel/assert";
import { canonicalJson } from "../../kernel/json";
import { everySiteWrites } from "../../protocol/deciders";
import { isSevered, siteCondition } from "../../protocol/faults";
import { capitalise, formatCount, formatDuration, listOf, nodeName } from "../../protocol/format";
import { primaryTerm } from "../../protocol/primary-term";
import type { Verb } from "../../protocol/verb";
import { countNewerWrites, describeRequest, latencyOf } from "./requests";
import { type AttemptRun, type Checkpoint, endedBefore, isAcknowledged } from "./run";
import { countedSubject, formatValue, paragraph, requestName } from "./wording";

type Turn = { readonly run: AttemptRun; readonly before: Checkpoint; readonly after: Checkpoint };

/**
 * What changed during a turn; the index after the last move gives the time until the repair. Uses nothing from later
 * in the run, so that further moves never rewrite the text.
 */
export function describeTurn(run: AttemptRun, index: number): string {
  const before = must(run.checkpoints[index], "a checkpoint before the turn");
  const after = must(run.checkpoints[index + 1], "a checkpoint after the turn");
  const turn = { run, before, after };
  const verb = run.attempt.moves[index]?.verb;
  const events = paragraph(...describeRequests(turn), ...describeRoles(turn), ...describeFallback(turn));
  if (verb?.do === "op")
    return paragraph(events, isRead(verb.op.f) ? null : describeCopies(after, verb.op.key));
  const traffic = paragraph(describeWrites(turn), describeLag(turn));
  if (verb === undefined || verb.do === "wait") return paragraph(events, traffic);
  // The move's label already names the fault, so its consequences take precedence.
  const fault = describeNoEffect(turn, verb) ?? (events === "" ? describeFault(verb, after) : null);
  return paragraph(fault, events, traffic);
}

const siteAt = ({ sites }: Checkpoint, id: string) => sites.find(({ site }) => site === id);
const namesOf = (sites: readonly EngineSnapshot[]) => listOf(sites.map(({ site }) => nodeName(site)));

function describeNoEffect({ before, after }: Turn, verb: Verb): string | null {
  switch (verb.do) {
    case "crash":
    case "pause":
      return siteAt(before, verb.site) ? null : `${nodeName(verb.site)} was already down.`;
    case "restart":
      return siteAt(before, verb.site) ? `${nodeName(verb.site)} was already running.` : null;
    default:
      if (!isFault(verb) || conditionsOf(before) !== conditionsOf(after)) return null;
      return verb.do === "heal" ? "The network was already healthy." : "That fault was already in place.";
  }
}

/** The faults in force, regardless of the order in which they were injected. */
function conditionsOf({ faults: { links, sites } }: Checkpoint): string {
  return [...links, ...sites]
    .map((entry) => canonicalJson(entry))
    .sort()
    .join();
}

function describeFault(verb: Verb, { faults }: Checkpoint): string | null {
  switch (verb.do) {
    case "crash":
      return `${nodeName(verb.site)} went down.`;
    case "restart":
      return `${nodeName(verb.site)} restarted from its disk.`;
    case "heal":
      return "The network is healthy again.";
    case "isolate":
      return `${nodeName(verb.site)} is cut off from the other sites.`;
    case "cut":
      return `${capitalise(nodeName(verb.from))} can no longer reach ${nodeName(verb.to)}.`;
    case "link":
      if (isSevered(faults, verb.from, verb.to)) return "That link is still cut.";
      return verb.delayMs === undefined
        ? null
        : `Messages on that link now take ${formatDuration(verb.delayMs)}.`;
    case "clock": {
      const { skewMs } = siteCondition(faults, verb.site);
      return `${nodeName(verb.site)}'s timestamps are now ${formatDuration(Math.abs(skewMs))} in the ${skewMs < 0 ? "past" : "future"}.`;
    }
    case "disk":
      return `${nodeName(verb.site)}'s disk now adds ${formatDuration(verb.delayMs)} to each commit.`;
    default:
      return null;
  }
}

function describeRequests({ run, before, after }: Turn): readonly string[] {
  return run.requests
    .filter((op) => op.callMs < after.atMs && !endedBefore(op, before.atMs))
    .map((op) =>
      endedBefore(op, after.atMs) ? describeRequest(run, op) : `${requestName(op)} has no answer yet.`,
    );
}

function describeCopies({ sites }: Checkpoint, key: string): string | null {
  if (sites.length === 0) return null;
  const valueAt = ({ keys }: EngineSnapshot) => formatValue(keys[key]?.value);
  const copies = [...new Set(sites.map(valueAt))].map(
    (value) => `${value} in ${namesOf(sites.filter((site) => valueAt(site) === value))}`,
  );
  return `The value of “${key}” is now ${copies.join(", and ")}.`;
}

function describeRoles({ run, before, after }: Turn): readonly (string | null)[] {
  const { mode } = run.plan.cluster;
  if (everySiteWrites(mode)) return [];
  const term = primaryTerm(mode);
  const wasPrimary = ({ site }: EngineSnapshot) => siteAt(before, site)?.role === "primary";
  const primaries = after.sites.filter(({ role }) => role === "primary");
  const promoted = primaries.filter((site) => !wasPrimary(site));
  const demoted = after.sites.filter((site) => wasPrimary(site) && site.role !== "primary");
  return [
    promoted.length > 0 ? `${namesOf(promoted)} became the ${term}.` : null,
    demoted.length > 0 ? `${namesOf(demoted)} stepped down.` : null,
    primaries.length === 0 ? `No ${term} is running.` : null,
    primaries.length > 1 ? `${namesOf(primaries)} each claim to be the ${term}.` : null,
  ];
}

function describeFallback({ before, after }: Turn): readonly string[] {
  return after.sites
    .filter(({ site, degraded }) => degraded !== null && siteAt(before, site)?.degraded === null)
    .map(({ site }) => `${nodeName(site)} fell back to asynchronous replication.`);
}

/** A write that has been pending for less than this is simply in flight. */
const waitingMs = 200;

/** The board leaves the traffic out if the student has requests of their own to play. */
const trafficUnitOf = ({ attempt }: AttemptRun) =>
  attempt.challenge.moves.some(({ verb }) => verb.do === "op") ? "background write" : "write";

function describeWrites({ run, before, after }: Turn): string {
  const open = run.backgroundWrites.filter((op) => !endedBefore(op, before.atMs));
  const ended = open.filter((op) => endedBefore(op, after.atMs));
  const acknowledged = ended.filter(isAcknowledged);
  const timedOut = ended.filter(({ error }) => error === "TIMEOUT").length;
  const failed = ended.length - acknowledged.length - timedOut;
  const waiting = open.filter(
    (op) => !endedBefore(op, after.atMs) && op.callMs < after.atMs - waitingMs,
  ).length;
  const slowestMs = Math.max(0, ...acknowledged.map(latencyOf));
  const latency = slowestMs < waitingMs ? "" : ` (in up to ${formatDuration(slowestMs)})`;
  const clauses = [
    `${countedSubject(acknowledged.length, trafficUnitOf(run))} acknowledged${latency}`,
    failed > 0 ? `${failed} failed` : null,
    timedOut > 0 ? `${timedOut} timed out` : null,
    waiting > 0 ? `${waiting} ${waiting === 1 ? "is" : "are"} still waiting` : null,
  ];
  return `${listOf(clauses.filter((clause) => clause !== null))}.`;
}

/** Each background key has one writer, so the version that a site shows says how far behind it is. */
function describeLag({ run, after }: Turn): string | null {
  const { plan, backgroundWrites } = run;
  // A Raft follower has entries that it has not applied, which the board counts as its own.
  if (plan.cluster.mode === "single" || plan.cluster.mode === "consensus") return null;
  const written = [...new Set(backgroundWrites.map(({ key }) => key))];
  const clauses = after.sites.flatMap(({ site, keys }) => {
    const lag = written
      .map((key) => countNewerWrites(backgroundWrites, key, keys[key]?.version ?? null, after.atMs))
      .reduce((sum, count) => sum + count, 0);
    return lag === 0 ? [] : [`${nodeName(site)} is ${formatCount(lag, trafficUnitOf(run))} behind`];
  });
  return clauses.length === 0 ? null : `${listOf(clauses)}.`;
}
