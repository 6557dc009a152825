import { groupBy } from "../../kernel/lists";
import type { CheckName } from "../../protocol/report";
import { type Constraints, createConstraints, type VersionSequence } from "./constraints";
import {
  type Contradiction,
  contradiction,
  type Finding,
  holds,
  noEvidence,
  unknown,
  violated,
} from "./finding";
import { type CheckOp, describeCheckOp, type History, versionName } from "./record";
import type { VersionOrder } from "./version-order";

export type Guarantee = Extract<
  CheckName,
  "read-your-writes" | "monotonic-reads" | "monotonic-writes" | "writes-follow-reads"
>;

/**
 * A session guarantee as data (Terry et al. 1994, as clients observe it). A session's operations of kind `own` set a
 * lower bound (floor) for its later operations of kind `binds`. With `inherits`, reading a write also adopts the
 * earlier floors of the writer's session. With `isOrder`, the guarantee orders the floors, so the latest subsumes the
 * rest.
 */
type Rule = {
  readonly own: "read" | "write";
  readonly binds: "read" | "write";
  readonly inherits: boolean;
  readonly isOrder: boolean;
  readonly holdsText: string;
};

const rules: Readonly<Record<Guarantee, Rule>> = {
  "read-your-writes": {
    own: "write",
    binds: "read",
    inherits: false,
    isOrder: false,
    holdsText: "Every session saw its own writes.",
  },
  "monotonic-reads": {
    own: "read",
    binds: "read",
    inherits: false,
    isOrder: true,
    holdsText: "No session saw an older version after a newer one.",
  },
  "monotonic-writes": {
    own: "write",
    binds: "write",
    inherits: true,
    isOrder: true,
    holdsText: "No client saw a session's later write without its earlier ones.",
  },
  "writes-follow-reads": {
    own: "read",
    binds: "write",
    inherits: true,
    isOrder: false,
    holdsText: "Every write was ordered after the writes that its session had read.",
  },
};

/** A version that later operations of a session must not fall below, and the operation it comes from. */
type Floor = { readonly version: string; readonly from: CheckOp };

/** A session's lower bounds, per key. */
type Floors = {
  readonly raise: (from: CheckOp) => void;
  /** Constrains an operation to respect every floor. Returns an immediate contradiction, if any. */
  readonly constrain: (op: CheckOp) => Contradiction | null;
};

type Walk = {
  readonly rule: Rule;
  readonly logs: SessionLogs;
  readonly order: VersionOrder;
  readonly constraints: Constraints;
};

/** The limit on undecided constraints. A cluster that reports its version order leaves none. */
const maxOpenConstraints = 500_000;

/**
 * Checks one session guarantee. It is violated exactly when no version order consistent with the cluster's reported
 * order explains every read.
 */
export function checkGuarantee(
  guarantee: Guarantee,
  history: History,
  order: VersionOrder,
  logs = sessionLogsOf(history),
): Finding {
  const rule = rules[guarantee];
  const constraints = createConstraints(order);
  const walk: Walk = { rule, order, constraints, logs };
  for (const [session, log] of logs.sessions) {
    const found = walkSession(walk, log);
    if (found !== null) return violated(`session ${session}`, found.ops, found.text, constraints.total());
    if (constraints.open() > maxOpenConstraints) {
      return unknown(
        "all",
        "The cluster did not report a version order, and there are too many possible orders to check.",
        constraints.total(),
      );
    }
  }
  if (constraints.total() === 0) return noEvidence("No session's operations test this guarantee.");
  const together = constraints.conclude();
  return together === null
    ? holds(rule.holdsText, constraints.total())
    : violated("all", together.ops, together.text, constraints.total());
}

function walkSession(walk: Walk, { events }: SessionLog): Contradiction | null {
  const { rule } = walk;
  const own = floorsOf(walk);
  const inherited = floorsOf(walk);
  const taken = new Map<string, number>();
  for (const { isCall, op } of events) {
    if (!isCall) {
      if (op.isRead === (rule.own === "read")) own.raise(op);
      if (rule.inherits && op.isRead) inherit(walk, inherited, taken, op);
      continue;
    }
    const alone = op.isRead === (rule.binds === "read") ? own.constrain(op) : null;
    const found = alone ?? (op.isRead ? inherited.constrain(op) : null);
    if (found !== null) return found;
  }
  return null;
}

/** Adopts any new floors that the writer's session had set before the write that `read` saw. */
function inherit({ rule, logs }: Walk, floors: Floors, taken: Map<string, number>, read: CheckOp): void {
  const write = read.version === null ? undefined : logs.writes.get(read.version);
  if (write === undefined) return;
  const done = logs.sessions.get(write.session)?.answered ?? [];
  const upTo = logs.answersBefore.get(write) ?? 0;
  for (let i = taken.get(write.session) ?? 0; i < upTo; i += 1) {
    const op = done[i];
    if (op?.isRead === (rule.own === "read")) floors.raise(op);
  }
  taken.set(write.session, Math.max(upTo, taken.get(write.session) ?? 0));
}

function floorsOf(walk: Walk): Floors {
  return walk.order.isEmpty && !walk.rule.isOrder ? allFloors(walk) : highestFloors(walk);
}

/** With a known version order, only the few maximal floors need to be stored. */
function highestFloors({ rule, order, constraints }: Walk): Floors {
  const highest = new Map<string, readonly Floor[]>();
  // Clock skew can order a write before one that it saw. Such a pair is unordered, so both are retained.
  const isSurelyBefore = (a: string, b: string) => order.isBefore(a, b) && !order.isBefore(b, a);
  return {
    raise(from) {
      const { version } = from;
      if (version === null) return;
      const known = highest.get(from.key) ?? [];
      if (known.some((floor) => floor.version === version || isSurelyBefore(version, floor.version))) return;
      const kept = known.filter(
        (floor) =>
          !isSurelyBefore(floor.version, version) &&
          !(rule.isOrder && floor.from.session === from.session && floor.from.ret <= from.call),
      );
      highest.set(from.key, [...kept, { version, from }]);
    },
    constrain(op) {
      for (const floor of highest.get(op.key) ?? []) {
        const why = () => contradicting(op, floor);
        const found = constraints.constrain({ before: floor.version, after: op.version, why });
        if (found !== null) return found;
      }
      return null;
    },
  };
}

type KeyFloors = {
  readonly sequence: VersionSequence;
  readonly places: Map<string, number>;
  readonly all: Floor[];
};

/** Without a known version order every version is a floor, so range constraints are used. */
function allFloors({ constraints }: Walk): Floors {
  const keys = new Map<string, KeyFloors>();
  return {
    raise(from) {
      const { version } = from;
      if (version === null) return;
      const held: KeyFloors = keys.get(from.key) ?? {
        sequence: constraints.sequence(),
        places: new Map(),
        all: [],
      };
      keys.set(from.key, held);
      if (held.places.has(version)) return;
      held.places.set(version, held.sequence.push(version));
      held.all.push({ version, from });
    },
    constrain(op) {
      const held = keys.get(op.key);
      const [lowest] = held?.all ?? [];
      if (held === undefined || lowest === undefined) return null;
      if (op.version === null) return contradicting(op, lowest);
      const { sequence, places, all } = held;
      const own = places.get(op.version) ?? all.length;
      const why = (before: string) => contradicting(op, all[places.get(before) as number] as Floor);
      sequence.constrain(0, own, op.version, why);
      sequence.constrain(own + 1, all.length, op.version, why);
      return null;
    },
  };
}

function contradicting(op: CheckOp, { version, from }: Floor): Contradiction {
  return contradiction([from.id, version, op.id], describeViolation(op, version, from));
}

function describeViolation(op: CheckOp, version: string, from: CheckOp): string {
  const did = op.isRead ? `returned ${versionName(op.version)}` : "was ordered first";
  const had = from.isRead ? `read ${versionName(version)} in ${from.id}` : `written ${version}`;
  return from.session === op.session
    ? `${describeCheckOp(op)} ${did}, although session ${op.session} had already ${had}.`
    : `${describeCheckOp(op)} ${did}, although session ${op.session} had seen what ${from.session} did after it had ${had}.`;
}

/** One session's operations from its client's point of view. */
type SessionLog = {
  /** Invocations and responses in order. An operation of unknown outcome has no response. */
  readonly events: readonly { readonly isCall: boolean; readonly op: CheckOp }[];
  /** Completed operations in response order. */
  readonly answered: readonly CheckOp[];
};

/** All sessions, and the number of responses that preceded each operation in its session. */
type SessionLogs = {
  readonly sessions: ReadonlyMap<string, SessionLog>;
  readonly answersBefore: ReadonlyMap<CheckOp, number>;
  readonly writes: ReadonlyMap<string, CheckOp>;
};

/** Groups operations, given in call order, by session. A response precedes a simultaneous call. */
export function sessionLogsOf({ ops }: History): SessionLogs {
  const answersBefore = new Map<CheckOp, number>();
  const sessions = new Map<string, SessionLog>();
  for (const [session, own] of groupBy(ops, (op) => op.session))
    sessions.set(session, logOf(own, answersBefore));
  const writes = new Map(ops.filter((op) => !op.isRead).map((op) => [op.id, op]));
  return { sessions, answersBefore, writes };
}

function logOf(own: readonly CheckOp[], answersBefore: Map<CheckOp, number>): SessionLog {
  const events: { readonly isCall: boolean; readonly op: CheckOp }[] = [];
  const answered: CheckOp[] = [];
  let waiting: CheckOp[] = [];
  const answerUntil = (time: number) => {
    const ready = waiting.filter((op) => op.ret <= time).sort((a, b) => a.ret - b.ret);
    if (ready.length === 0) return;
    waiting = waiting.filter((op) => op.ret > time);
    for (const op of ready) {
      events.push({ isCall: false, op });
      answered.push(op);
    }
  };
  for (const op of own) {
    answerUntil(op.call);
    answersBefore.set(op, answered.length);
    events.push({ isCall: true, op });
    if (op.ret !== Number.POSITIVE_INFINITY) waiting.push(op);
  }
  answerUntil(Number.MAX_VALUE);
  return { events, answered };
}
