import type { RunEvidence, SiteAtEnd } from "../../cluster/trace/evidence";
import { isRead } from "../../cluster/trace/outcomes";
import { canonicalJson } from "../../kernel/json";
import { once } from "../../kernel/once";
import { type CheckName, type CheckResult, checkNames, type ReportOp } from "../../protocol/report";
import type { TraceEvent } from "../../protocol/trace";
import { operationsOf } from "../history/operations";
import { type Acknowledgement, acknowledgements, splitBrainOf } from "../history/outages/split-brain";
import { withPreResetKeysRenamed } from "../history/resets";
import { checkWrites, type JudgedWrites, keysOf, sitesShowing } from "../history/writes/data-check";
import { saw } from "../history/writes/write";
import { writesOf } from "../history/writes/write-log";
import { checkCausality } from "./causal";
import { type Finding, holds, noEvidence, unknown, violated } from "./finding";
import { beforeLastChange, type GuaranteeStatus, guaranteesByCheck } from "./guarantees";
import { checkLinearizable } from "./linearizable";
import { clockErrors, historyOf, lacksWrites, withUnreportedWrites } from "./record";
import { checkSequential } from "./sequential";
import { checkGuarantee, type Guarantee, sessionLogsOf } from "./sessions";
import { versionOrderOf } from "./version-order";

/** A verdict and what it cost. */
type Judgement = { readonly result: CheckResult; readonly steps: number };

/** The step limit per search in a report. Fixed, so that verdicts are reproducible. */
const reportBudget = 50_000;

/**
 * Runs the requested consistency checks in order (all by default). `ops` is `operationsOf(run.events)`. Shared inputs
 * are computed lazily, so unrequested checks cost nothing.
 *
 * Verdicts: `violated` if there is a counterexample, even to a property that the cluster does not guarantee (the text
 * then says so), so that a demonstration can expect it; `holds` if none can exist; `unknown` if the budget ran out;
 * `no-evidence` if nothing exercised the property; `not-promised` only if the property does not apply to the cluster.
 */
export function checksOf(
  run: CheckInput,
  ops: readonly ReportOp[],
  wanted: readonly CheckName[] = checkNames,
): CheckResult[] {
  return judgementsOf(run, ops, wanted, reportBudget).map(({ result }) => result);
}

export type CheckInput = Pick<RunEvidence, "events" | "sites" | "config" | "authority" | "isProvisional"> & {
  /** Saves a pass over the trace, if the caller needs them too. */
  readonly judgedWrites?: () => JudgedWrites;
};

/** Like `checksOf`, but limits each search to `budget` steps and returns each check's cost. */
export function judgementsOf(
  run: CheckInput,
  reportedOps: readonly ReportOp[],
  wanted: readonly CheckName[],
  budget: number,
): readonly Judgement[] {
  if (wanted.length === 0) return [];
  const { sites, config } = run;
  const events = withPreResetKeysRenamed(run.events);
  const ops = events === run.events ? reportedOps : operationsOf(events);
  const history = once(() =>
    historyOf(run.isProvisional ? withUnreportedWrites(ops, events) : ops, clockErrors(events)),
  );
  const order = once(() => versionOrderOf(events));
  const linearizable = once(() => checkLinearizable(history(), budget));
  const causality = once(() => checkCausality(history()));
  const sessionLogs = once(() => sessionLogsOf(history()));
  const guarantee = (name: Guarantee) => checkGuarantee(name, history(), order(), sessionLogs());
  const isIncomplete = once(() => run.isProvisional && lacksWrites(events));
  /** These checks explain each value by the writes before it, so a missing write looks like a violation. */
  function unlessIncomplete(finding: Finding): Finding {
    if (finding.verdict !== "violated" || !isIncomplete()) return finding;
    const text =
      "The trace lacks some writes that the sites have seen, as after a restore or in a very long lab.";
    return unknown(finding.scope, text, finding.steps);
  }
  const finders: Readonly<Record<CheckName, () => Finding>> = {
    linearizable: () => unlessIncomplete(linearizable()),
    sequential: () =>
      unlessIncomplete(checkSequential(history(), order(), linearizable(), budget, causality)),
    causal: () => causality().causal,
    "causal-convergence": () => causality().convergence,
    "read-your-writes": () => guarantee("read-your-writes"),
    "monotonic-reads": () => guarantee("monotonic-reads"),
    "monotonic-writes": () => guarantee("monotonic-writes"),
    "writes-follow-reads": () => guarantee("writes-follow-reads"),
    convergence: () => checkConvergence(ops, sites, sitesShowing(run), run.isProvisional),
    "split-brain": () => checkSplitBrain(acknowledgements(events, ops)),
    "lost-update": () => checkLostUpdate(ops, run.judgedWrites?.() ?? checkWrites(run, writesOf(events))),
  };
  return wanted.map((check): Judgement => {
    const promised = guaranteesByCheck[check](config);
    if (promised === "meaningless") return { result: notPromised(check, config.mode), steps: 0 };
    const finding = finders[check]();
    const { verdict, scope, text, steps } = finding;
    if (verdict !== "violated") return { result: { check, verdict, scope, witness: null, text }, steps };
    const shown = ops.filter(({ id }) => finding.ops.includes(id));
    const explanation = text + caveatOf(promised, shown, events);
    return {
      result: { check, verdict, scope, witness: { ops: [...finding.ops] }, text: explanation },
      steps,
    };
  });
}

/** A note for a violation that breaks no guarantee of the current configuration. */
function caveatOf(
  promised: GuaranteeStatus,
  shown: readonly ReportOp[],
  events: readonly TraceEvent[],
): string {
  if (promised !== "yes") return " (This cluster does not guarantee it.)";
  return shown.some(beforeLastChange(events)) ? " (It began before the cluster was last reconfigured.)" : "";
}

function notPromised(check: CheckName, mode: string): CheckResult {
  const text = `${check} does not apply to a cluster in ${mode} mode.`;
  return { check, verdict: "not-promised", scope: "all", witness: null, text };
}

/**
 * Eventual convergence: all replicas of a key (`showing`) end with the same value, written by some client. During a
 * run, replicas may still converge and writes older than the trace are unknown.
 */
function checkConvergence(
  ops: readonly ReportOp[],
  sites: readonly SiteAtEnd[],
  showing: (key: string) => readonly SiteAtEnd[],
  isProvisional: boolean,
): Finding {
  if (sites.length < 2) return noEvidence("There are fewer than two sites to compare.");
  const steps = sites.reduce((sum, { state }) => sum + Object.keys(state.keys).length, 0);
  if (!isProvisional) {
    const thin = thinAir(ops, sites);
    if (thin !== null) return violated(`key ${thin.key}`, [thin.version], thin.text, steps);
  }
  const divergence = firstDivergence(sites, showing);
  if (divergence !== null) {
    const { key, a, b } = divergence;
    if (isProvisional)
      return unknown(`key ${key}`, `${a.site} and ${b.site} differ on key ${key} at present.`, steps);
    const versions = [a.versions[key], b.versions[key]].flatMap((version) => version ?? []);
    const text = `${a.site} and ${b.site} end with different values of key ${key}.`;
    return violated(`key ${key}`, versions, text, steps);
  }
  const keys = keysOf(sites);
  if (keys.length > 0 && keys.every((key) => showing(key).length < 2))
    return noEvidence("No key is stored at more than one site.");
  return holds("All sites end with the same keys and values, all written by clients.", steps);
}

/** Two replicas that disagree on a key, or null. */
function firstDivergence(sites: readonly SiteAtEnd[], showing: (key: string) => readonly SiteAtEnd[]) {
  for (const key of keysOf(sites)) {
    const [a, ...rest] = showing(key);
    const b = rest.find(({ state }) => canonicalJson(state.keys[key]) !== canonicalJson(a?.state.keys[key]));
    if (a !== undefined && b !== undefined) return { key, a, b };
  }
  return null;
}

/** Finds a stored version that no client wrote, or whose write was rejected. */
function thinAir(ops: readonly ReportOp[], sites: readonly SiteAtEnd[]) {
  const status = new Map(ops.map((op) => [op.id, op.status]));
  for (const { site, versions } of sites) {
    for (const [key, version] of Object.entries(versions)) {
      if (version === null || (status.get(version) ?? "fail") !== "fail") continue;
      const why = status.has(version) ? "a write that had been rejected" : "which nobody wrote";
      return { key, version, text: `${site} ends with ${version} on key ${key}, ${why}.` };
    }
  }
  return null;
}

/**
 * Lost update: an acknowledged write was overwritten by one whose author had not seen it. Writes lost to a failover
 * or a lost disk are excluded; the ledger counts those as erased.
 */
function checkLostUpdate(ops: readonly ReportOp[], { writes, outcomes }: JudgedWrites): Finding {
  const acked = new Set(ops.filter((op) => op.status === "ok" && !isRead(op.f)).map((op) => op.id));
  if (![...acked].some((id) => writes.has(id)))
    return noEvidence("No acknowledged write was seen in a site's data.");
  for (const id of acked) {
    const write = writes.get(id);
    if (write === undefined || outcomes.get(id) !== "silentlyLost") continue;
    const by = [...write.lostTo].find((other) => acked.has(other)) ?? [...write.lostTo][0];
    const winner = by === undefined ? undefined : writes.get(by);
    const text =
      winner !== undefined && saw(write, winner)
        ? `${id} was acknowledged and its author had seen ${by}, but the merge rule ordered ${by} after it on key ${write.key}.`
        : `${id} was acknowledged and then overwritten by ${by ?? "another write"} on key ${write.key}, and neither author had seen the other's write.`;
    return violated(`key ${write.key}`, by === undefined ? [id] : [id, by], text, acked.size);
  }
  return holds(
    "Every acknowledged write survived, or was overwritten by a client that had seen it.",
    acked.size,
  );
}

/**
 * Split brain: two sites acknowledged writes at once, each as the only primary. Shown by an older epoch
 * that acknowledged after a newer one had begun to, or by two sites that did so in one epoch, which
 * breaks the election itself (Raft's Election Safety).
 */
function checkSplitBrain(acked: readonly Acknowledgement[]): Finding {
  if (acked.length === 0) return noEvidence("No primary acknowledged a write.");
  const steps = acked.length;
  const firstAckByEpoch = new Map<number, Acknowledgement>();
  for (const ack of acked) {
    const { epoch, servedBy } = ack.op;
    const first = firstAckByEpoch.get(epoch);
    if (first === undefined) firstAckByEpoch.set(epoch, ack);
    else if (first.op.servedBy !== servedBy) {
      const text = `${first.op.servedBy} acknowledged ${first.op.id} and ${servedBy} acknowledged ${ack.op.id}, both as the primary of epoch ${epoch}.`;
      return violated("all", [first.op.id, ack.op.id], text, steps);
    }
  }
  const found = splitBrainOf(acked);
  if (found === null)
    return holds("No primary acknowledged a write after its successor started acknowledging writes.", steps);
  const { newer, older, ms } = found;
  const text = `${older.servedBy} acknowledged ${older.id} in epoch ${older.epoch}, ${ms} ms after ${newer.servedBy} had acknowledged ${newer.id} in epoch ${newer.epoch}.`;
  return violated("all", [newer.id, older.id], text, steps);
}
