import { canonicalJson, type Json } from "../../kernel/json";
import {
  type Contradiction,
  contradiction,
  type Finding,
  holds,
  noEvidence,
  unknown,
  violated,
} from "./finding";
import { describeForeignOp, type ForeignOp, type Model, scopeOf, typedObject } from "./model";
import { byKey, type CheckOp } from "./record";
import { searchOrder, stuckText } from "./wgl";
import { zoneContradiction } from "./zones";

/** Data models for imported (foreign) histories, which have values but no version ids. */
export const foreignModels = ["cas-register", "kv-append", "mutex", "register-unique"] as const;
/** Adds the register of Jepsen's etcd test and the key of Faultline's own Jepsen export. */
type ForeignModel = (typeof foreignModels)[number] | "versioned-register" | "key-value";

export type ForeignHistory = {
  readonly model: ForeignModel;
  readonly initial: Json;
  /** Whether a nil read means the initial value or is always legal (Knossos). */
  readonly nilRead: "initial" | "wildcard";
  /** A compare-and-set that failed: it saw another value (Porcupine), or it did not happen (Knossos). */
  readonly casFail: "observed-mismatch" | "did-not-happen";
  readonly ops: readonly ForeignOp[];
};

/** Linearizability of a foreign history, key by key, for at most `budget` steps over all keys. */
export function checkForeign(history: ForeignHistory, budget: number): Finding {
  const evidence = history.ops.filter((op) => isEvidence(history, op));
  if (!evidence.some(({ f, status }) => status !== "info" && observingOps.has(f)))
    return noEvidence("No completed operation observed the state.");
  if (history.model === "register-unique") return byZones(history, evidence);
  const keys = byKey(evidence);
  for (const [key, ops] of keys) {
    const found = thinAir(history, ops);
    if (found !== null) return violated(scopeOf(key), found.ops, found.text, ops.length);
  }
  let steps = 0;
  let open: Finding | null = null;
  for (const [key, ops] of [...keys].sort(([, a], [, b]) => a.length - b.length)) {
    const end = search(history, ops, budget - steps);
    steps += end.steps;
    if (end.verdict === "violated") {
      const stuck = end.stuck.flatMap((id) => ops.find((op) => op.id === id) ?? []);
      return violated(scopeOf(key), end.stuck, stuckText(stuck.map(describeForeignOp)), steps);
    }
    if (end.verdict === "unknown") {
      const text = `The search for an order ended after ${budget} steps without a result.`;
      open ??= unknown(scopeOf(key), text, steps);
    }
  }
  return open === null
    ? holds("One order explains every response and respects real time.", steps)
    : { ...open, steps };
}

/** Finds a read of a value that was never written, which needs no search. */
function thinAir(history: ForeignHistory, ops: readonly ForeignOp[]): Contradiction | null {
  if (history.model !== "cas-register" && history.model !== "versioned-register") return null;
  const { needs, makes, tokenOf, initial } =
    history.model === "cas-register" ? casRegister(history.initial) : versionedRegister;
  const made = new Set([tokenOf(initial), ...ops.map(makes)]);
  const finder = ops.find((op) => op.status === "ok" && needs(op) !== null && !made.has(needs(op)));
  if (finder === undefined) return null;
  const refused = history.ops.find(
    (op) => op.status === "fail" && op.key === finder.key && makes({ ...op, status: "ok" }) === needs(finder),
  );
  const unquoted = (token: string | null) => token?.replaceAll('"', "");
  const similar = ops.find((op) => unquoted(makes(op)) === unquoted(needs(finder)));
  if (refused === undefined && similar !== undefined)
    return contradiction(
      [similar.id, finder.id],
      `${describeForeignOp(finder)}: nobody wrote that value; the value of ${describeForeignOp(similar)} has a different type.`,
    );
  return refused === undefined
    ? contradiction([finder.id], `${describeForeignOp(finder)}: nobody wrote that value.`)
    : contradiction(
        [refused.id, finder.id],
        `${describeForeignOp(finder)}: that value comes from ${describeForeignOp(refused)}, which failed.`,
      );
}

/** Operations whose response reveals something about the state. */
const observingOps: ReadonlySet<string> = new Set(["read", "get", "cas", "acquire", "release", "reserve"]);

/** False for operations that did not happen or returned nothing, since they constrain nothing. */
function isEvidence({ casFail, nilRead, model }: ForeignHistory, op: ForeignOp): boolean {
  const isRead = op.f === "read" || op.f === "get";
  switch (op.status) {
    case "fail":
      return op.f === "cas" && casFail === "observed-mismatch";
    case "info":
      return !isRead;
    case "ok":
      if (model === "versioned-register") return !(isRead && valueIn(op.out) === null);
      return !(isRead && model === "cas-register" && nilRead === "wildcard" && op.out === null);
  }
}

function search(history: ForeignHistory, ops: readonly ForeignOp[], budget: number) {
  switch (history.model) {
    case "cas-register":
    case "register-unique":
      return searchOrder(ops, casRegister(history.initial), budget);
    case "versioned-register":
      return searchOrder(ops, versionedRegister, budget);
    case "kv-append":
      return searchOrder(ops, appendedText(history.initial), budget);
    case "mutex":
      return searchOrder(ops, mutex, budget);
    case "key-value":
      return searchOrder(ops, typedObject, budget);
  }
}

function casRegister(initial: Json): Model<ForeignOp, Json> {
  const pair = (op: ForeignOp) => op.in as readonly [Json, Json];
  const isMismatch = (op: ForeignOp) => op.status === "fail";
  return {
    initial,
    step(state, op) {
      if (op.f === "write") return op.in;
      if (op.f === "read") return isSame(state, op.out) ? state : undefined;
      const [from, to] = pair(op);
      if (isMismatch(op)) return isSame(state, from) ? undefined : state;
      return isSame(state, from) ? to : undefined;
    },
    nameOf: canonicalJson,
    isPureRead: (op) => op.f === "read" || isMismatch(op),
    needs(op) {
      if (op.f === "read") return canonicalJson(op.out);
      return op.f === "cas" && !isMismatch(op) ? canonicalJson(pair(op)[0]) : null;
    },
    makes(op) {
      if (op.f === "write") return canonicalJson(op.in);
      return op.f === "cas" && !isMismatch(op) ? canonicalJson(pair(op)[1]) : null;
    },
    tokenOf: canonicalJson,
  };
}

const valueIn = (pair: Json) => (pair as readonly Json[])[1] ?? null;

/** Values are `[version value]`. Each change increments the version; nil means that it is unknown. */
const versionedRegister = ((): Model<ForeignOp, Json> => {
  const register = casRegister(null);
  const plain = (op: ForeignOp) => ({ ...op, in: valueIn(op.in), out: valueIn(op.out) });
  return {
    initial: [0, null],
    step(state, op) {
      const value = register.step(valueIn(state), plain(op));
      const version = Number((state as readonly Json[])[0]) + (op.f === "read" ? 0 : 1);
      const [reported = null] = op.out as readonly Json[];
      return value === undefined || (reported !== null && reported !== version)
        ? undefined
        : [version, value];
    },
    nameOf: canonicalJson,
    isPureRead: register.isPureRead,
    needs: (op) => register.needs(plain(op)),
    makes: (op) => register.makes(plain(op)),
    tokenOf: (state) => register.tokenOf(valueIn(state)),
  };
})();

function appendedText(initial: Json): Model<ForeignOp, string> {
  return {
    initial: String(initial ?? ""),
    step(state, op) {
      if (op.f === "put") return String(op.in);
      if (op.f === "append") return state + String(op.in);
      return state === op.out ? state : undefined;
    },
    nameOf: (state) => state,
    isPureRead: (op) => op.f === "get",
    needs: () => null,
    makes: () => null,
    tokenOf: () => null,
  };
}

const mutex: Model<ForeignOp, boolean> = {
  initial: false,
  step: (isHeld, op) => (isHeld === (op.f === "release") ? op.f === "acquire" : undefined),
  nameOf: String,
  isPureRead: () => false,
  needs: () => null,
  makes: () => null,
  tokenOf: () => null,
};

/** Every value is written once, so that values serve as version ids. */
function byZones({ initial }: ForeignHistory, ops: readonly ForeignOp[]): Finding {
  const versioned = ops.map(({ id, key, f, in: arg, out, call, ret }): CheckOp => {
    const isRead = f === "read";
    const value = isRead ? out : arg;
    const version = isSame(value, initial) ? null : canonicalJson(value);
    return { id, session: "", key, f, arg, value, isRead, version, call, ret };
  });
  for (const [key, on] of byKey(versioned)) {
    const found = zoneContradiction(on);
    if (found !== null) return violated(`key ${key}`, found.ops, found.text, ops.length);
  }
  return holds("One order explains every response and respects real time.", ops.length);
}

function isSame(a: Json, b: Json): boolean {
  return a === b || (typeof a === "object" && canonicalJson(a) === canonicalJson(b));
}
