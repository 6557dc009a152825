import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { checkCausality } from "../../lib/analysis/checks/causal";
import { checkForeign, type ForeignHistory } from "../../lib/analysis/checks/foreign";
import { checkLinearizable } from "../../lib/analysis/checks/linearizable";
import type { CheckOp, History } from "../../lib/analysis/checks/record";
import { checkSequential } from "../../lib/analysis/checks/sequential";
import { checkGuarantee } from "../../lib/analysis/checks/sessions";
import { noOrder } from "../../lib/analysis/checks/version-order";

/**
 * An external directory of histories with known verdicts; these tests are skipped without it. It contains
 * `expected.json` and the files listed there, `litmus/litmus.json` and `oracle/random-small.jsonl`.
 */
const corpus = process.env.FAULTLINE_CORPUS;
const read = (file: string) => readFileSync(`${corpus}/${file}`, "utf8");

type Guarantees = "ryw" | "mr" | "mw" | "wfr";
type Verdicts = Readonly<Partial<Record<"lin" | "sc" | "cc" | "ccv" | Guarantees, boolean>>>;

const guarantees = {
  ryw: "read-your-writes",
  mr: "monotonic-reads",
  mw: "monotonic-writes",
  wfr: "writes-follow-reads",
} as const;

function registerOp(
  session: number,
  f: "r" | "w",
  key: string,
  wid: string | null,
  call: number,
  ret: number | null,
  at: number,
): CheckOp {
  const isRead = f === "r";
  const id = isRead || wid === null ? `read-${at}` : wid;
  const common = { id, session: `s${session}`, key, f: isRead ? "get" : "put", arg: wid, value: wid };
  return { ...common, isRead, version: wid, call, ret: ret ?? Number.POSITIVE_INFINITY };
}

/**
 * The checks that disagree with the corpus. Sequential consistency is checked without the linearizability shortcut.
 */
function disagreements(ops: readonly CheckOp[], expected: Verdicts): readonly string[] {
  const history: History = { ops: [...ops].sort((a, b) => a.call - b.call), failed: new Set() };
  const linearizable = checkLinearizable(history, 100_000);
  const timeless = { ...linearizable, verdict: "unknown" } as const;
  const found = {
    lin: linearizable,
    sc: checkSequential(history, noOrder, timeless, 100_000),
    cc: checkCausality(history).causal,
    ccv: checkCausality(history).convergence,
    ryw: checkGuarantee(guarantees.ryw, history, noOrder),
    mr: checkGuarantee(guarantees.mr, history, noOrder),
    mw: checkGuarantee(guarantees.mw, history, noOrder),
    wfr: checkGuarantee(guarantees.wfr, history, noOrder),
  };
  const names = Object.keys(found) as (keyof typeof found)[];
  return names.filter((name) => {
    const { verdict, ops: witness } = found[name];
    const isShown = verdict !== "violated" || witness.length > 0;
    return expected[name] !== undefined && !(isShown && isHeld(verdict) === expected[name]);
  });
}

/** `no-evidence` counts as holding; `unknown` never matches an expected verdict. */
function isHeld(verdict: string): boolean | null {
  return verdict === "unknown" ? null : verdict !== "violated";
}

describe.skipIf(corpus === undefined)("a corpus of histories with known verdicts (FAULTLINE_CORPUS)", () => {
  type Listed = { readonly file: string; readonly expected: "ok" | "illegal" };
  type Recorded = Omit<ForeignHistory, "ops"> & {
    readonly ops: readonly (Omit<ForeignHistory["ops"][number], "id" | "ret" | "key"> & {
      readonly id: number;
      readonly key: string | null;
      readonly ret: number | null;
    })[];
  };

  test("every linearizability history gets the expected verdict and a witness within the step budget", () => {
    const listed = JSON.parse(read("expected.json")) as readonly Listed[];
    const wrong: string[] = [];
    for (const { file, expected } of listed) {
      const recorded = JSON.parse(read(file)) as Recorded;
      const ops = recorded.ops.map((op) => ({
        ...op,
        id: String(op.id),
        key: op.key ?? "",
        ret: op.ret ?? Number.POSITIVE_INFINITY,
      }));
      const { verdict, ops: witness, steps } = checkForeign({ ...recorded, ops }, 2_000_000);
      const isRight = isHeld(verdict) === (expected === "ok");
      // Half a million steps take well under a second, and a step limit is machine-independent.
      if (!isRight || steps > 500_000 || (verdict === "violated" && witness.length === 0)) wrong.push(file);
    }
    expect(listed.length).toBeGreaterThan(100);
    expect(wrong).toEqual([]);
  });

  test("every litmus case gets the expected verdict under every consistency model", () => {
    type Case = {
      readonly name: string;
      readonly expected: Verdicts;
      readonly ops: readonly {
        readonly id: number;
        readonly s: number;
        readonly i: number;
        readonly f: "r" | "w";
        readonly key: string;
        readonly wid: string | null;
        readonly call?: number;
        readonly ret?: number | null;
      }[];
    };
    const { cases } = JSON.parse(read("litmus/litmus.json")) as { readonly cases: readonly Case[] };
    const wrong = cases.flatMap(({ name, ops, expected }) => {
      const timed = ops.map(({ id, s, i, f, key, wid, call = 2 * i, ret = 2 * i + 1 }) =>
        registerOp(s, f, key, wid, call, ret, id),
      );
      return disagreements(timed, expected).map((check) => `${name}: ${check}`);
    });
    expect(cases.length).toBeGreaterThan(20);
    expect(wrong).toEqual([]);
  });

  test("verdicts on small random histories match a brute-force oracle", () => {
    type Line = {
      readonly n: number;
      readonly v: Verdicts;
      readonly ops: readonly [number, "r" | "w", string, string | null, number, number | null][];
    };
    const lines = read("oracle/random-small.jsonl").trim().split("\n");
    const wrong = lines.flatMap((line) => {
      const { n, v, ops } = JSON.parse(line) as Line;
      const timed = ops.map((op, at) => registerOp(...op, at));
      return disagreements(timed, v).map((check) => `${n}: ${check}`);
    });
    expect(lines.length).toBeGreaterThan(1000);
    expect(wrong).toEqual([]);
  });
});
