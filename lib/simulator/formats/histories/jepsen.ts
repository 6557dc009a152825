import { checkCounter, checkQueue, checkSet, checkTotalQueue } from "../../../analysis/checks/collections";
import type { Finding } from "../../../analysis/checks/finding";
import { checkForeign } from "../../../analysis/checks/foreign";
import { absent } from "../../../analysis/checks/model";
import { byKey } from "../../../analysis/checks/record";
import { checkSerializable } from "../../../analysis/checks/serializable/serializable";
import { stepsOf } from "../../../analysis/checks/serializable/transaction";
import type { Json } from "../../../kernel/json";
import { err, ok, type Result } from "../../../kernel/result";
import { siblingValuesOf } from "../../../protocol/siblings";
import type { LocatedValue } from "../parse/edn";
import { type JepsenCall, jepsenCalls } from "./jepsen-calls";
import {
  type CheckableHistory,
  findingLine,
  type HistoryCheckName,
  searchBudget,
  toObservedOp,
} from "./subject";

type Calls = readonly JepsenCall[];

/** A supported workload: its operation names and its checks. */
type Workload = {
  readonly model: string;
  /** Whether the values match this workload. Called only after the operation names have matched. */
  readonly fits: (calls: Calls) => boolean;
  readonly names: readonly string[];
  readonly checks: Readonly<Partial<Record<HistoryCheckName, (calls: Calls) => Finding>>>;
};

const isFinal = ({ isFinal: isMarked }: JepsenCall) => isMarked;
const resultsOf = (calls: Calls, f: string) =>
  calls.filter((call) => call.f === f && call.status === "ok" && call.out !== null).map(({ out }) => out);

const isCollection = (value: Json) => typeof value === "object" && value !== null;
const isMap = (value: Json) => isCollection(value) && !Array.isArray(value);
const readsScalars = (calls: Calls) => !resultsOf(calls, "read").some(isCollection);

const linearizable = (model: "mutex" | "versioned-register" | "key-value", initial: Json = null) => ({
  linearizable: (ops: Calls) => checkForeign({ ...knossosSemantics, model, initial, ops }, searchBudget),
});

const workloads: readonly Workload[] = [
  {
    model: "versioned-register",
    names: ["read", "write", "cas"],
    // The version is always nil at invocation.
    fits: (calls) =>
      calls.every(
        ({ f, in: given }) =>
          Array.isArray(given) &&
          given.length === 2 &&
          given[0] === null &&
          (f !== "cas" || Array.isArray(given[1])),
      ),
    checks: linearizable("versioned-register"),
  },
  {
    model: "cas-register",
    names: ["read", "write", "cas"],
    // A register returns only what was written, so collections in reads but not in writes indicate another data type.
    // The exception is Faultline's siblings.
    fits: (calls) =>
      calls.every(({ f, in: given }) => f !== "cas" || Array.isArray(given)) &&
      (resultsOf(calls, "read").every((value) => !isCollection(value) || siblingValuesOf(value) !== null) ||
        calls.some(({ f, in: given }) => f === "write" && isCollection(given))),
    checks: { linearizable: checkRegister },
  },
  {
    model: "mutex",
    names: ["acquire", "release"],
    fits: () => true,
    checks: linearizable("mutex", false),
  },
  {
    model: "set",
    names: ["add", "remove", "read"],
    fits: (calls) =>
      resultsOf(calls, "read").some(Array.isArray) ||
      calls.some(({ f, in: given }) => f === "remove" || (f === "add" && typeof given !== "number")),
    checks: { "set-full": checkSet },
  },
  {
    model: "counter",
    names: ["add", "read"],
    fits: (calls) => calls.some(({ f }) => f === "add") && readsScalars(calls),
    // Maelstrom marks the final reads of an eventually consistent counter; other reads are not checked.
    checks: {
      counter: (ops) =>
        checkCounter(ops.some(isFinal) ? ops.filter((op) => op.f === "add" || isFinal(op)) : ops),
    },
  },
  {
    model: "queue",
    names: ["enqueue", "dequeue", "drain"],
    fits: () => true,
    checks: { queue: checkQueue, "total-queue": checkTotalQueue },
  },
  {
    model: "key-value",
    names: ["read", "write", "cas", "add", "remove", "patch", "insert", "erase", "reserve"],
    // Faultline's own export: named keys with operations beyond those of a register.
    fits: (calls) =>
      calls.some(({ f }) => !["read", "write", "cas"].includes(f)) &&
      calls.every(
        ({ f, key, in: given }) =>
          key !== "" &&
          (f !== "cas" || Array.isArray(given)) &&
          (!["patch", "insert", "erase"].includes(f) || isMap(given)),
      ),
    checks: linearizable("key-value"),
  },
];

/** Transactions are detected by the shape of their values, regardless of `:f`. */
const transactions = (model: string): Workload => ({
  model,
  names: [],
  fits: () => true,
  checks: { serializable: (ops) => checkSerializable(ops, searchBudget * 30) },
});

/** Unsupported Jepsen and Maelstrom workloads, keyed by an operation that identifies each. */
const unsupportedWorkloads: Readonly<Record<string, string>> = {
  transfer: "bank",
  generate: "unique-ids",
  echo: "echo",
  insert: "adya",
  "read-init": "causal",
  send: "kafka",
  poll: "kafka",
  ts: "lin-tso",
};

/** A read of nil is a wildcard and a failed operation did not happen, as in Knossos. */
const knossosSemantics = { nilRead: "wildcard", casFail: "did-not-happen" } as const;

/**
 * The initial value of a register is not in the file: Knossos starts with nil, many tests with 0. The history holds
 * if it does with nil, or with another usual initial value that some operation saw.
 */
function checkRegister(ops: Calls): Finding {
  const found = new Set(
    ops.flatMap(({ f, in: given, out }) =>
      f === "cas" ? [(given as readonly Json[])[0]] : f === "read" ? [out] : [],
    ),
  );
  const starts = [null, ...[0, absent].filter((start) => found.has(start))];
  const findings = starts.map((initial) =>
    checkForeign({ ...knossosSemantics, model: "cas-register", initial, ops }, searchBudget),
  );
  const best = findings.find(({ verdict }) => verdict !== "violated" && verdict !== "unknown");
  return best ?? findings.find(({ verdict }) => verdict === "unknown") ?? (findings.at(-1) as Finding);
}

/** Detects the workload of each key in a Jepsen history and selects its checks. Errors are user-facing. */
export function jepsenSubject(placed: readonly LocatedValue[]): Result<CheckableHistory, string> {
  const calls = jepsenCalls(placed);
  if (!calls.ok) return calls;
  const found = new Map<Workload, JepsenCall[]>();
  for (const own of byKey(calls.value).values()) {
    const workload = workloadOf(own);
    if (workload === null) return err(unsupportedError(own));
    const others = found.get(workload);
    if (others === undefined) found.set(workload, [...own]);
    else for (const call of own) others.push(call);
  }
  const checkers = [...found].flatMap(([{ model, checks }, own]) =>
    Object.entries(checks).map(
      ([check, find]) =>
        () =>
          findingLine(model, check as HistoryCheckName, find(own)),
    ),
  );
  return ok({ history: null, ops: calls.value.map(toObservedOp), checkers });
}

function workloadOf(calls: Calls): Workload | null {
  const steps = calls
    .flatMap(({ in: given, out }) => [given, out].filter((value) => value !== null))
    .map((value) => stepsOf(value));
  if (steps.some((each) => each !== null && each.length > 0) && !steps.includes(null))
    return steps.some((each) => each?.some(({ f }) => f === "append")) ? listAppend : rwRegister;
  return (
    workloads.find(({ names, fits }) => calls.every(({ f }) => names.includes(f)) && fits(calls)) ?? null
  );
}

const listAppend = transactions("list-append");
const rwRegister = transactions("rw-register");

const supportedText =
  "the supported workloads are registers, locks, sets, counters, queues and transactions (list-append, rw-register)";

function unsupportedError(calls: Calls): string {
  const functions = new Set(calls.map(({ f }) => f));
  const name = resultsOf(calls, "read").some(isMap)
    ? "bank"
    : [...functions].map((f) => unsupportedWorkloads[f]).find((each) => each !== undefined);
  if (name !== undefined) return `this is the ${name} workload: ${supportedText}`;
  const known = new Set(workloads.flatMap(({ names }) => names));
  const unknownCall = calls.find(({ f }) => !known.has(f));
  if (unknownCall !== undefined)
    return `no known workload has :${unknownCall.f} (${unknownCall.place}): ${supportedText}`;
  const together = [...functions].map((f) => `:${f}`).join(" ");
  return `no known workload has ${together} with these values: ${supportedText}`;
}
