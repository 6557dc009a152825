import { usesYjs } from "../../../protocol/deciders";
import { cityOf } from "../../../protocol/format";
import type { SiteId } from "../../../protocol/ids";
import type { ReplicatedOp } from "../../../protocol/site/replicated-op";
import { covers } from "../../clock/vector";
import type { ApplyRefusal } from "../../merge/store";
import { actorOf, streamOf } from "../../merge/write";
import { capacityOf, isQueued, queueApply } from "../capacity";
import { note, persist, type Site } from "../site";
import type { ClockOffsetGuard } from "./offset";
import type { Repair } from "./repair";
import { maxBufferedOps, type ReplicaState, withWriteTrace, writeKey } from "./state";

/** Receives replicated writes into the store. */
export type Intake = {
  readonly receive: (from: SiteId, ops: readonly ReplicatedOp[]) => void;
  /** True while writes wait for others of their stream. */
  readonly hasGaps: () => boolean;
  /** Applies writes that were waiting for the local clock, or for a heal's authors. */
  readonly tick: () => void;
};

/** Maximum number of (origin, reason) counters. */
const maxRefusalCounters = 100;

/** Applies each stream's writes in order, journals them and requests missing ones. */
export function createIntake(
  site: Site,
  replica: ReplicaState,
  repair: Repair,
  offset: ClockOffsetGuard,
  onDequeued: () => void,
): Intake {
  const inbox = createInbox((op) => replica.store.isDue(op) && offset.isNear(op.hlc) && !hasOvertaken(op));
  const refused = new Map<string, number>();

  /**
   * Authors answer a heal in any order. Yjs would hide a write until its predecessors arrived, and the trace would
   * record it as beaten.
   */
  function hasOvertaken({ origin, actor, shadow }: ReplicatedOp): boolean {
    if (!repair.expectsAnswers() || !usesYjs(replica.rule)) return false;
    return !covers(replica.store.seen(), { ...shadow, [streamOf(origin, actor)]: 0 });
  }

  /** Traces the first refusal and every hundredth, so that bad writes cannot flood the trace. */
  function countRefusal(op: ReplicatedOp, refusal: ApplyRefusal): void {
    const name = `${op.origin} ${refusal}`;
    const count = (refused.get(name) ?? 0) + 1;
    // A hostile site can invent unlimited origins.
    if (refused.size >= maxRefusalCounters) refused.clear();
    refused.set(name, count);
    if (count % 100 === 1)
      note(
        site,
        `Rejected ${op.opId} from ${describeRefusal(op.origin, refusal)}. That makes ${count} so far.`,
      );
  }

  /** Tries to apply a write. `early`: it must wait. `done`: a duplicate, or refused. */
  function tryApply(op: ReplicatedOp): "applied" | "early" | "done" {
    // Fast path: a third of anti-entropy writes are duplicates.
    if ((replica.store.seen()[streamOf(op.origin, op.actor)] ?? 0) >= op.seq) return "done";
    let outcome: "applied" | "early" | "done" = "done";
    if (!offset.isNear(op.hlc)) {
      offset.holdBack(op);
      return "early";
    }
    if (hasOvertaken(op)) return "early";
    withWriteTrace(site, replica, "apply", op.op, () => {
      const applied = replica.store.apply(op, site.now.wall);
      if (applied.kind === "early") outcome = "early";
      if (applied.kind === "refused") countRefusal(op, applied.refusal);
      if (applied.kind !== "applied") return null;
      if (applied.refusal !== null) countRefusal(op, applied.refusal);
      outcome = "applied";
      return { op };
    });
    return outcome;
  }

  /** Applies a write, then any that it unblocks. */
  function applyInOrder(first: ReplicatedOp): ReplicatedOp[] {
    const outcome = tryApply(first);
    if (outcome === "early") inbox.hold(streamOf(first.origin, first.actor), first);
    if (outcome !== "applied") return [];
    return [first, ...applyUnblocked()];
  }

  function applyUnblocked(): ReplicatedOp[] {
    const taken: ReplicatedOp[] = [];
    for (let op = inbox.next(); op !== null; op = inbox.next())
      if (tryApply(op) === "applied") taken.push(op);
    return taken;
  }

  /** Anti-entropy resends writes that are still waiting here, and each must cost only once. */
  function applyInTurn(op: ReplicatedOp): void {
    const stream = streamOf(op.origin, op.actor);
    const key = writeKey(stream, op.seq);
    if ((replica.store.seen()[stream] ?? 0) >= op.seq || isQueued(site, key) || inbox.has(key)) return;
    queueApply(site, key, () => {
      journal(applyInOrder(op));
      onDequeued();
    });
  }

  function journal(taken: readonly ReplicatedOp[]): void {
    if (taken.length === 0) return;
    persist(
      site,
      taken.map((op) => ({ type: "op", op })),
    );
  }

  /** True for a write that claims to be from this incarnation of this site, which has never made it. */
  function isForged(op: ReplicatedOp): boolean {
    const { site: id, index } = site.identity;
    if (op.origin !== id || op.actor !== actorOf(index, replica.diskIncarnation)) return false;
    return op.seq > (replica.store.seen()[streamOf(op.origin, op.actor)] ?? 0);
  }

  return {
    receive(from, ops) {
      const taken: ReplicatedOp[] = [];
      if (ops.some(({ origin }) => origin !== from)) repair.onAnswer();
      for (const op of ops) {
        if (isForged(op)) countRefusal(op, "ACTOR_FORGED");
        else if (capacityOf(site) !== undefined) applyInTurn(op);
        else taken.push(...applyInOrder(op));
      }
      journal(taken);
      if (!inbox.isEmpty()) repair.requestMissing(from);
    },
    hasGaps: () => !inbox.isEmpty(),
    tick: () => journal(applyUnblocked()),
  };
}

/** A bounded buffer for writes that arrived before their predecessors or dependencies. */
type Inbox = {
  readonly hold: (stream: string, op: ReplicatedOp) => void;
  /** Removes and returns a write whose dependencies are met, or null. */
  readonly next: () => ReplicatedOp | null;
  readonly has: (key: string) => boolean;
  readonly isEmpty: () => boolean;
};

/** An empty inbox; `isDue` says that a write has nothing left to wait for. */
function createInbox(isDue: (op: ReplicatedOp) => boolean): Inbox {
  const held = new Map<string, ReplicatedOp>();
  return {
    hold(stream, op) {
      if (held.size < maxBufferedOps) held.set(writeKey(stream, op.seq), op);
    },
    next() {
      for (const [name, op] of held) {
        if (!isDue(op)) continue;
        held.delete(name);
        return op;
      }
      return null;
    },
    has: (key) => held.has(key),
    isEmpty: () => held.size === 0,
  };
}

/** User-facing text for each refusal code. */
const refusalText: Readonly<Record<ApplyRefusal, string>> = {
  UPDATE_UNREADABLE: "Yjs cannot read it",
  UPDATE_FORGED: "it edits under another site's Yjs client id",
  UPDATE_OUT_OF_TURN: "it does not follow that site's previous edit",
  UPDATE_FOREIGN: "it contains an unsupported type of content",
  ACTOR_FORGED: "it claims to come from another site",
  TOO_MANY_KEYS: "this site has reached its key limit",
};

/** "Pune: it is written in the name of another site (ACTOR_FORGED)". */
export function describeRefusal(site: SiteId, refusal: ApplyRefusal): string {
  return `${cityOf(site)}: ${refusalText[refusal]} (${refusal})`;
}
