import { isSiblingRule } from "../../../cluster/merge/rules/siblings";
import {
  type Arrival,
  type Completion,
  type EventOf,
  isArrival,
  isCompletion,
  isRead,
} from "../../../cluster/trace/outcomes";
import { type Cluster, mergeRules } from "../../../protocol/cluster";
import { everySiteWrites } from "../../../protocol/deciders";
import type { SessionId, SiteId } from "../../../protocol/ids";
import { limits } from "../../../protocol/limits";
import type { WriteOperation } from "../../../protocol/operation";
import type { FullReport } from "../../../protocol/report";
import type { TraceEvent } from "../../../protocol/trace";
import type { Vector } from "../../../protocol/vector";
import { manualResolutionSession } from "../../../protocol/verb";
import { endsProcess, faultIn } from "../cluster/faults";
import { recordedOperation } from "../operations";
import { resetsIn } from "../resets";
import { createReplaySites, type ReplaySites } from "./replay-sites";

/** The final values under every merge rule, with receipts for the conflicting writes. */
type Replay = Pick<FullReport, "merges" | "receipts">;

type ReplayState = {
  readonly sites: ReplaySites;
  /** What each session has read of each key. */
  readonly contexts: Map<string, Vector>;
  readonly answered: Set<string>;
  /** Receipts of the writes that were refused. */
  readonly refused: FullReport["receipts"];
  members: readonly SiteId[];
  /** The active merge rule. `isMultiWriter` is true if every site accepts writes. */
  rule: string;
  isMultiWriter: boolean;
  /** Each write's causal context is in the trace. */
  isContextTraced: boolean;
};

type Config = Pick<Cluster, "lww" | "app">;

/**
 * Re-executes a run's writes under every merge rule, with the sites, order and clocks of its trace. All writes are
 * eventually delivered and no tombstone is dropped, so a primary-replica run also shows what active-active
 * replication would have made of its writes, including lost ones.
 */
export function replayOf(events: readonly TraceEvent[], config: Config): Replay {
  const vanished = vanishedIn(events);
  let state = begin(config);
  const resets = resetsIn(events);
  for (const event of events) {
    if (event.kind === "view") {
      // A reset discards all earlier data.
      if (resets.includes(event)) state = begin(config);
      onView(state, event);
    } else if (isArrival(event) && !vanished.has(event.op)) onArrival(state, event);
    else if (isCompletion(event)) onCompletion(state, event);
  }
  return end(state);
}

function begin(config: Config): ReplayState {
  return {
    sites: createReplaySites(config),
    contexts: new Map(),
    answered: new Set(),
    refused: [],
    members: [],
    rule: "",
    isMultiWriter: false,
    isContextTraced: false,
  };
}

function onView(state: ReplayState, { members, merge, mode }: EventOf<"view">): void {
  for (const member of members) state.sites.register(member);
  state.members = members;
  state.rule = merge.replace(" by field", "");
  state.isMultiWriter = everySiteWrites(mode);
  state.isContextTraced = mode === "active-active" && isSiblingRule(state.rule);
}

function onArrival(state: ReplayState, event: Arrival): void {
  const { sites } = state;
  const { op: name, key, over, settled = [] } = event;
  const site = event.site as SiteId;
  sites.enter(site, event.kind === "append" ? event : undefined);
  // The site held the versions that this write replaced, possibly through an untraced full sync.
  for (const version of [over, ...settled]) sites.deliver(site, version);
  if (sites.isRecorded(name)) {
    sites.deliver(site, name);
    return;
  }
  const session = sessionOf(name);
  const rights = rightsIn(event);
  if (rights !== null) {
    const moved = sites.at(site).transfer({ session, wall: event.wallMs, key, ...rights });
    if (moved !== null) sites.record(name, moved.op);
    return;
  }
  const op = recordedOperation(event);
  if (op === null || op.f === "get") return;
  write(state, event, op, session === manualResolutionSession ? "held" : contextOf(state, event));
}

/**
 * What a write's session had read. Only sibling rules trace it. Under the others it is taken from the session's
 * latest read, which overstates it if the write was sent before that read was answered.
 */
function contextOf({ contexts, isContextTraced }: ReplayState, { op, key, read }: Arrival): Vector | null {
  const latest = contexts.get(nameOf(sessionOf(op), key)) ?? null;
  return isContextTraced ? (read ?? (latest && {})) : latest;
}

/** Accepts a write at its original site, under the active rule or else the first rule that allows it. */
function write(
  state: ReplayState,
  event: Arrival,
  op: WriteOperation,
  context: Vector | "held" | null,
): void {
  const { sites, members, rule, contexts } = state;
  const store = sites.at(event.site as SiteId);
  const session = sessionOf(event.op);
  const holders = members.map(sites.streamOf);
  const request = { opId: event.op, session, op, wall: event.wallMs, context, holders };
  for (const each of [...mergeRules.filter((one) => one === rule), ...mergeRules]) {
    const result = store.accept(request, each);
    if (!result.ok) continue;
    const { op: made } = result.value;
    sites.record(event.op, made);
    // The answer to an edit names its revision, so the session may build on that.
    if (rule === "revision-tree" && context !== "held")
      contexts.set(nameOf(session, op.key), { ...context, [store.stream]: made.seq });
    return;
  }
}

function onCompletion(
  { sites, contexts, answered, refused, rule, isMultiWriter }: ReplayState,
  event: Completion,
): void {
  const { id, kind, f, key, session } = event;
  if (answered.has(id)) return;
  answered.add(id);
  if (kind === "ok" && isRead(f)) {
    const site = event.servedBy as SiteId;
    sites.deliver(site, event.version);
    contexts.set(nameOf(session, key), sites.at(site).context(key));
  }
  if (kind === "fail" && !isRead(f) && isMultiWriter)
    refused.push({ op: id, key, merge: rule, outcome: "refused", by: null, why: event.why });
}

function end({ sites, refused }: ReplayState): Replay {
  const { store, receipts } = sites.converge();
  const merges = mergeRules.map((rule) => [rule, store?.values(rule) ?? {}] as const);
  const reported = receipts.map(({ op, key, merge, outcome, by, why }) => {
    return { op, key, merge, outcome, by, why };
  });
  return {
    merges: Object.fromEntries(merges) as Replay["merges"],
    receipts: [...reported, ...refused.slice(-limits.receiptsReported)],
  };
}

function nameOf(session: string, key: string): string {
  return JSON.stringify([session, key]);
}

function sessionOf(opId: string): SessionId {
  return opId.slice(0, opId.lastIndexOf(":")) as SessionId;
}

/** The rights to a bounded counter that a site passed on to another stream; null for every other write. */
function rightsIn({ f, arg }: Arrival): { readonly to: string; readonly amount: number } | null {
  if (f !== "increment" || arg === null || typeof arg !== "object" || !("rights" in arg)) return null;
  const [first] = Object.entries(arg.rights ?? {});
  return first === undefined ? null : { to: first[0], amount: Number(first[1]) };
}

type AppendedWrite = {
  readonly op: string;
  readonly lsn: number;
  /** Another site has it, it was acknowledged, or it is known to be on the disk. */
  isKept: boolean;
  isCrashed: boolean;
};

/**
 * Writes lost in a crash before they were durable. No client or other site saw them, and their sequence numbers may
 * have been reused.
 */
function vanishedIn(events: readonly TraceEvent[]): ReadonlySet<string> {
  const fresh = new Map<string, AppendedWrite>();
  const bySite = new Map<string, AppendedWrite[]>();
  for (const event of events) {
    if (event.kind === "ok" || event.kind === "apply") {
      const known = fresh.get(event.kind === "ok" ? event.id : event.op);
      if (known !== undefined) known.isKept = true;
    } else if (isArrival(event)) {
      const { op, position, site } = event;
      const before = bySite.get(site) ?? [];
      // The first sequence number given out after a crash shows how much had reached the disk.
      for (const each of before) if (each.isCrashed && each.lsn < position.lsn) each.isKept = true;
      const write = { op, lsn: position.lsn, isKept: fresh.has(op), isCrashed: false };
      bySite.set(site, [...before.filter(({ isKept, isCrashed }) => !isKept && !isCrashed), write]);
      fresh.set(op, write);
    } else if (endsProcess(faultIn(event))) {
      for (const each of bySite.get(faultIn(event)?.site ?? "") ?? []) each.isCrashed = true;
    }
  }
  return new Set([...fresh.values()].flatMap((each) => (each.isCrashed && !each.isKept ? [each.op] : [])));
}
