import * as z from "zod/mini";
import { checkCausality } from "../../../analysis/checks/causal";
import type { Finding } from "../../../analysis/checks/finding";
import { checkLinearizable } from "../../../analysis/checks/linearizable";
import type { CheckOp, History } from "../../../analysis/checks/record";
import { checkSequential } from "../../../analysis/checks/sequential";
import { checkGuarantee, type Guarantee } from "../../../analysis/checks/sessions";
import { noOrder } from "../../../analysis/checks/version-order";
import type { CheckName } from "../../../protocol/report";
import { type CheckableHistory, findingLine, historyOpLabel, searchBudget } from "./subject";

/** The format of `litmus.json`. Without timestamps, only the order within each session is known. */
export const litmusSchema = z.object({
  cases: z.array(
    z.object({
      name: z.string(),
      realtime: z.boolean(),
      ops: z.array(
        z.object({
          id: z.union([z.number(), z.string()]),
          s: z.number(),
          i: z.number(),
          f: z.enum(["r", "w"]),
          key: z.string(),
          wid: z.nullable(z.string()),
          call: z.optional(z.number()),
          ret: z.nullish(z.number()),
        }),
      ),
    }),
  ),
});

/** One line of `random-small.jsonl`. */
export const oracleSchema = z.object({
  n: z.number(),
  ops: z.array(
    z.tuple([
      z.number(),
      z.enum(["r", "w"]),
      z.string(),
      z.nullable(z.string()),
      z.number(),
      z.nullable(z.number()),
    ]),
  ),
});

const guarantees: readonly Guarantee[] = [
  "read-your-writes",
  "monotonic-reads",
  "monotonic-writes",
  "writes-follow-reads",
];

type RegisterOp = {
  readonly session: number;
  readonly f: "r" | "w";
  readonly key: string;
  readonly wid: string | null;
  readonly call: number;
  readonly ret: number | null;
  readonly id: string;
};

export function litmusSubjects({ cases }: z.infer<typeof litmusSchema>): readonly CheckableHistory[] {
  return cases.map(({ name, realtime, ops }) =>
    registerSubject(
      name,
      realtime,
      ops.map(({ s, i, call = 2 * i, ret = 2 * i + 1, id, ...op }) => ({
        ...op,
        session: s,
        call,
        ret,
        id: String(id),
      })),
    ),
  );
}

export function oracleSubject({ n, ops }: z.infer<typeof oracleSchema>): CheckableHistory {
  const registers = ops.map(([session, f, key, wid, call, ret], i) => ({
    session,
    f,
    key,
    wid,
    call,
    ret,
    id: String(i),
  }));
  return registerSubject(String(n), true, registers);
}

/** Builds every client-observable consistency check for a register history with unique version ids. */
function registerSubject(
  name: string,
  hasTimes: boolean,
  registers: readonly RegisterOp[],
): CheckableHistory {
  const ops = registers.map(toCheckOp).sort((a, b) => a.call - b.call);
  const history: History = { ops, failed: new Set() };
  const linearizable = () => checkLinearizable(history, searchBudget);
  /**
   * Without timestamps the order between sessions is synthetic, so the linearizability verdict must not be used to
   * decide sequential consistency.
   */
  const sequential = () => {
    const found = linearizable();
    const usable =
      hasTimes || found.verdict === "no-evidence" ? found : ({ ...found, verdict: "unknown" } as const);
    return checkSequential(history, noOrder, usable, searchBudget);
  };
  const idOf = new Map(registers.map((register) => [toCheckOp(register).id, register.id]));
  const line = (check: CheckName, find: () => Finding) => () => {
    const finding = find();
    return findingLine("register", check, { ...finding, ops: finding.ops.map((op) => idOf.get(op) ?? op) });
  };
  return {
    history: name,
    ops: registers.map(({ id, session, f, key, wid, call, ret }) => ({
      id,
      session: String(session),
      key,
      call,
      ret: ret ?? Number.POSITIVE_INFINITY,
      label: historyOpLabel(f, key, wid, wid),
      isFailed: false,
    })),
    checkers: [
      ...(hasTimes ? [line("linearizable", linearizable)] : []),
      line("sequential", sequential),
      line("causal", () => checkCausality(history).causal),
      line("causal-convergence", () => checkCausality(history).convergence),
      ...guarantees.map((each) => line(each, () => checkGuarantee(each, history, noOrder))),
    ],
  };
}

/** A write is identified by its version id, which reads refer to. */
function toCheckOp({ session, f, key, wid, call, ret, id }: RegisterOp): CheckOp {
  const isRead = f === "r";
  return {
    id: isRead || wid === null ? `op ${id}` : wid,
    session: String(session),
    key,
    f: isRead ? "get" : "put",
    arg: wid,
    value: wid,
    isRead,
    version: wid,
    call,
    ret: ret ?? Number.POSITIVE_INFINITY,
  };
}
