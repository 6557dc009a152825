import * as z from "zod/mini";
import type { Finding } from "../../history/checks/finding";
import { checkForeign, foreignModels } from "../../history/checks/foreign";
import type { ForeignOp } from "../../history/checks/model";
import { transactionWords } from "../../history/checks/serializable/transaction";
import { canonicalJson, type Json } from "../../kernel/json";
import type { CheckName, VerdictName } from "../../protocol/report";

/** What a recorded history is asked: what runs of the lab are, or what the checkers of Jepsen and Elle ask. */
export type CheckedFor = CheckName | "serializable" | "set-full" | "counter" | "queue" | "total-queue";

/** One line of the answer, apart from where it came from and how long it took. */
export type Line = {
  readonly model: string;
  readonly check: CheckedFor;
  readonly verdict: VerdictName;
  readonly witness: { readonly ops: readonly string[]; readonly cycle?: Finding["cycle"] } | null;
  readonly text: string;
  readonly steps: number;
};

/** An operation as its client saw it. */
type SeenOp = {
  readonly id: string;
  /** Null where a history does not say whose it was. */
  readonly session: string | null;
  readonly key: string;
  /** What was asked and answered, in a few words. */
  readonly words: string;
  /** It did not happen. */
  readonly isRefused: boolean;
  readonly call: number;
  /** Infinite where nobody knows how it ended. */
  readonly ret: number;
};

/** One history of a file, with the questions it can be asked; each is answered when it is called. */
export type Subject = {
  /** Its name in a file that holds several; null where the file is the history. */
  readonly history: string | null;
  readonly ops: readonly SeenOp[];
  readonly questions: readonly (() => Line)[];
};

/** Steps one search may take on the command line: some seconds. */
export const searchBudget = 3_000_000;

const reads: ReadonlySet<string> = new Set(["get", "read", "r"]);
const writes: ReadonlySet<string> = new Set(["put", "write", "w"]);

/** An operation in a few words, whatever its history calls it. */
export function seenWords(f: string, key: string, given: Json, answer: Json): string {
  const verb = reads.has(f) ? "reads" : writes.has(f) ? "writes" : f;
  const value = reads.has(f) ? answer : given;
  const absent = reads.has(f) ? "nothing" : "";
  const shown = value === null ? absent : canonicalJson(value);
  return [verb, key, shown].filter((part) => part !== "").join(" ");
}

const json = z.json();
/** The one format of the linearizability histories: times are numbers, null is never. */
export const foreignSchema = z.object({
  model: z.enum(foreignModels),
  initial: json,
  nilRead: z._default(z.enum(["initial", "wildcard"]), "initial"),
  casFail: z._default(z.enum(["observed-mismatch", "did-not-happen"]), "observed-mismatch"),
  ops: z
    .array(
      z
        .object({
          id: z.pipe(z.union([z.number(), z.string()]), z.transform(String)),
          f: z.enum(["read", "write", "cas", "get", "put", "append", "acquire", "release"]),
          key: z.pipe(
            z.nullish(z.string()),
            z.transform((key) => key ?? ""),
          ),
          in: json,
          out: json,
          call: z.number(),
          ret: z.pipe(
            z.nullable(z.number()),
            z.transform((ret) => ret ?? Number.POSITIVE_INFINITY),
          ),
          status: z.enum(["ok", "fail", "info"]),
        })
        .check(
          z.refine(({ f, in: given }) => f !== "cas" || Array.isArray(given), "expected in: [from, to]"),
        ),
    )
    .check(z.minLength(1, "expected at least one operation")),
});

/** One history of another object, which can be asked one thing. */
export function foreignSubject(history: z.infer<typeof foreignSchema>): Subject {
  return {
    history: null,
    ops: history.ops.map(seenOp),
    questions: [() => findingLine(history.model, "linearizable", checkForeign(history, searchBudget))],
  };
}

/** Such histories rarely name the session of an operation. */
export function seenOp({ id, key, f, in: given, out, call, ret, status }: ForeignOp): SeenOp {
  return {
    id,
    session: null,
    key,
    call,
    ret,
    words: transactionWords(status === "ok" ? out : given) ?? seenWords(f, key, given, out),
    isRefused: status === "fail",
  };
}

export function findingLine(model: string, check: CheckedFor, finding: Finding): Line {
  const { verdict, ops, text, steps, cycle } = finding;
  const witness = verdict !== "violated" ? null : cycle === undefined ? { ops } : { ops, cycle };
  return { model, check, verdict, witness, text, steps };
}

/** An operation on a sheet on which time runs along the columns. */
type Bar = Pick<SeenOp, "id" | "words"> & {
  /** False for what only went on beside the proof. */
  readonly isProof: boolean;
  /** The first column that it takes, and the one after its last. */
  readonly from: number;
  readonly to: number;
};

/** Each row holds operations of one client that do not overlap; concurrent ones have rows of their own. */
export type Proof = {
  readonly columns: number;
  readonly rows: readonly { readonly session: string | null; readonly bars: readonly Bar[] }[];
};

/** More than this nobody reads. */
const barsMost = 14;

/**
 * The operations that show a violation, with those on the same keys that went on meanwhile. A column begins wherever
 * one begins or ends: what came before what is all that counts.
 */
export function proofOf(ops: readonly SeenOp[], witness: readonly string[]): Proof | null {
  const named = new Set(witness);
  const proof = ops.filter(({ id }) => named.has(id));
  if (proof.length === 0) return null;
  const shown = [...proof, ...besides(ops, proof).slice(-Math.max(1, barsMost - proof.length))];
  const times = [...new Set(shown.flatMap(({ call, ret }) => [call, ret]))].sort((a, b) => a - b);
  const column = new Map(times.map((time, i) => [time, i]));
  const rows: { readonly session: string | null; readonly bars: Bar[]; end: number }[] = [];
  for (const { id, session, words, call, ret } of shown.toSorted((a, b) => a.call - b.call)) {
    let row = rows.find((each) => each.session === session && each.end <= call);
    if (row === undefined) {
      row = { session, bars: [], end: 0 };
      rows.push(row);
    }
    row.end = ret;
    row.bars.push({
      id,
      words,
      isProof: named.has(id),
      from: column.get(call) ?? 0,
      to: column.get(ret) ?? 0,
    });
  }
  return { columns: times.length - 1, rows: rows.map(({ session, bars }) => ({ session, bars })) };
}

/** What else was done to the same keys: all of a short history, else what went on between the first and the last. */
function besides(ops: readonly SeenOp[], proof: readonly SeenOp[]): readonly SeenOp[] {
  const own = new Set(proof.map(({ id }) => id));
  const keys = new Set(proof.map(({ key }) => key));
  const others = ops.filter(({ id, key, isRefused }) => !isRefused && !own.has(id) && keys.has(key));
  if (others.length + proof.length <= barsMost) return others;
  const from = Math.min(...proof.map(({ call }) => call));
  const to = Math.max(...proof.map(({ call }) => call));
  return others.filter(({ call, ret }) => ret >= from && call <= to);
}
