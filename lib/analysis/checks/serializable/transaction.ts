import { canonicalJson, type Json } from "../../../kernel/json";
import { type ForeignOp, placeOf } from "../model";

/** One step of a transaction as Elle writes it: `[:append k v]`, `[:w k v]` or `[:r k v]`. */
type Step = {
  readonly f: "append" | "w" | "r";
  readonly key: string;
  /** The versions that it shows or adds, as canonical JSON: the elements of a list, the value of a register. */
  readonly versions: readonly string[];
};

/** A transaction that took effect, or may have. */
export type Transaction = {
  readonly op: ForeignOp;
  readonly steps: readonly Step[];
  /** External reads: what each key held before the transaction. */
  readonly externalReads: Map<string, readonly string[]>;
  /** Its final writes, per key. */
  readonly finalWrites: Map<string, readonly string[]>;
};

/** Something that no order of the transactions can explain. */
export type Anomaly = { readonly ops: readonly ForeignOp[]; readonly text: string };

const names: Readonly<Record<string, Step["f"]>> = {
  append: "append",
  w: "w",
  write: "w",
  r: "r",
  read: "r",
};

/** Parses a transaction's steps. Null if the value is not a list of steps. */
export function stepsOf(value: Json, isLists = true): readonly Step[] | null {
  if (!Array.isArray(value)) return null;
  const steps: Step[] = [];
  for (const step of value as readonly Json[]) {
    if (!Array.isArray(step)) return null;
    const [name, key = null, given = null] = step as readonly Json[];
    const f = typeof name === "string" ? names[name.replace(/^:/, "")] : undefined;
    if (f === undefined || step.length > 3) return null;
    const shown =
      f === "r" && isLists && Array.isArray(given)
        ? (given as readonly Json[])
        : given === null
          ? []
          : [given];
    const named = typeof key === "string" ? key.replace(/^:/, "") : canonicalJson(key);
    steps.push({ f, key: named, versions: shown.map(canonicalJson) });
  }
  return steps;
}

export function transactionOf(op: ForeignOp, isLists: boolean): Transaction {
  const steps = stepsOf(op.status === "ok" ? op.out : op.in, isLists) ?? [];
  return { op, steps, externalReads: new Map(), finalWrites: new Map() };
}

/** Checks that each read reflects the transaction's earlier steps. Fills in `externalReads` and `finalWrites`. */
export function checkInternalConsistency({
  op,
  steps,
  externalReads,
  finalWrites,
}: Transaction): Anomaly | null {
  for (const { f, key, versions } of steps) {
    const own = finalWrites.get(key) ?? [];
    if (f !== "r") {
      finalWrites.set(key, f === "append" ? [...own, ...versions] : versions);
      continue;
    }
    if (op.status !== "ok") continue;
    const isList = steps.some((step) => step.f === "append");
    const before = externalReads.get(key);
    // A register shows only what was written last; a list ends with it.
    const found = isList ? versions.slice(0, versions.length - own.length) : versions;
    const expected = isList ? [...(before ?? found), ...own] : own.length > 0 ? own : (before ?? versions);
    if (expected.join("\n") !== versions.join("\n")) {
      const text = `${placeOf(op)} read ${key} as ${shown(versions)}, although its own earlier operations imply ${shown(expected)}.`;
      return { ops: [op], text };
    }
    if (before === undefined && (isList || own.length === 0)) externalReads.set(key, found);
  }
  for (const { f, key, versions } of steps) {
    const early =
      f === "r" ? undefined : versions.find((version) => externalReads.get(key)?.includes(version));
    if (early !== undefined)
      return {
        ops: [op],
        text: `${placeOf(op)} read ${key} with ${early} before writing that value itself.`,
      };
  }
  return null;
}

/** Formats versions for a message, truncated to the last 60 characters. */
export function shown(versions: readonly string[]): string {
  const text = versions.length === 0 ? "nothing" : versions.join(" ");
  return text.length > 60 ? `… ${text.slice(-60)}` : text;
}

/** Summarises a transaction. Null if the value is not one. */
export function describeTransaction(value: Json): string | null {
  const steps = stepsOf(value);
  if (steps === null || steps.length === 0) return null;
  const verbs = { append: "appends", w: "writes", r: "reads" } as const;
  return steps.map(({ f, key, versions }) => `${verbs[f]} ${key} ${shown(versions)}`).join(", ");
}
