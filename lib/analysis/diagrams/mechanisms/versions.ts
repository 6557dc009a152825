/** What became of the values that an act's script wrote. */

import { jsonBytes } from "../../../kernel/json";
import type { MechanismOf, WrittenValue } from "../../../protocol/lab/mechanism";
import { manualResolutionSession } from "../../../protocol/verb";
import type { CompletedOp } from "../../history/operations";
import { isLoss } from "../../history/writes/key-state";
import { saw, type Write } from "../../history/writes/write";
import { concurrentWritesOf } from "./concurrent-writes";
import type { RunRecord } from "./picture";

const maxValues = 4;
const maxValueBytes = 200;

function putsOf({ mechanisms }: RunRecord): readonly CompletedOp[] {
  const puts = mechanisms.scriptedPuts.latest().slice(-maxValues);
  return puts.every(({ call }) => jsonBytes(call.arg) <= maxValueBytes) ? puts : [];
}

/** Oldest first. */
export function valuesOf(run: RunRecord): WrittenValue[] {
  return putsOf(run).map((put) => writtenValueOf(put, run));
}

function writtenValueOf(put: CompletedOp, run: RunRecord): WrittenValue {
  const { call, end } = put;
  const site = call.site === "edge" ? (call.home ?? end.servedBy ?? call.site) : call.site;
  return { site, key: call.key, value: call.arg, outcome: outcomeOf(put, run) };
}

function outcomeOf({ call, end }: CompletedOp, run: RunRecord): WrittenValue["outcome"] {
  const { judge, rule } = run;
  if (end.kind === "fail") return "rejected";
  const write = judge.write(call.id);
  const outcome = judge.writeOutcomeOf(call.id);
  if (end.kind !== "ok" || write === undefined || outcome === undefined) return "unknown";
  if (isLoss(outcome)) return "lost";
  const others = putsOf(run).flatMap((put) => judge.write(put.call.id) ?? []);
  const keepsSiblings = rule === "siblings" || rule === "revision-tree";
  if (keepsSiblings && others.some((other) => areSiblings(write, other))) return "sibling";
  if (outcome === "overwrittenKnowingly") return "replaced";
  return call.session === manualResolutionSession ? "chosen" : "kept";
}

/** Neither had seen the other, and some site has held both. */
function areSiblings(a: Write, b: Write): boolean {
  return a !== b && !saw(a, b) && !saw(b, a) && [...a.holders].some((site) => b.holders.has(site));
}

/** Null unless two values were kept as siblings, or one was rejected because of the other. */
export function versionsOf(run: RunRecord): MechanismOf<"versions"> | null {
  const { mechanisms, result, rule } = run;
  const all = putsOf(run).map((put) => ({ ...put, written: writtenValueOf(put, run) }));
  const having = (outcome: WrittenValue["outcome"]) =>
    all.filter(({ written }) => written.outcome === outcome);
  const refused = all.findLast(
    ({ end }) =>
      end.kind === "fail" && (end.error === "CERTIFICATION_FAILED" || end.error === "REVISION_CONFLICT"),
  );
  const winner =
    refused && all.findLast(({ call, end }) => end.kind === "ok" && call.atMs < refused.end.atMs);
  const pair = refused ? all.filter((put) => put === refused || put === winner) : having("sibling");
  if (pair.length !== 2) return null;
  const saved = [...run.saved.keys()].flatMap((op) => run.judge.write(op) ?? []);
  const concurrent = rule === "siblings" && result.writes.lost === 0 ? concurrentWritesOf(saved) : undefined;
  const versions = pair.map(({ call, written }) => {
    const vector = concurrent?.siblings.find(({ value }) => value === written.value)?.vector;
    const isShown =
      rule === "revision-tree" && mechanisms.scriptedPuts.visibleSiblingOf(call.key) === call.id;
    return { ...written, ...(vector && { vector }), ...(isShown && { isShown }) };
  });
  const resolution = having("chosen").at(-1)?.written;
  return {
    kind: "versions",
    atMs: Math.max(...pair.map(({ end }) => end.atMs)),
    versions,
    ...(resolution && { resolution }),
    ...(concurrent && { vectors: { sites: concurrent.sites, ancestor: concurrent.ancestor } }),
  };
}

/** A write that replaced one with a later wall-clock time, because its hybrid logical clock had seen that time. */
export function hybridClockOf(run: RunRecord): MechanismOf<"lww"> | null {
  const { judge, mechanisms, result } = run;
  const later = judge.write(putsOf(run).at(-1)?.call.id ?? "");
  const older = judge.write(later?.over ?? "");
  if (!later?.author || !older?.author || older.f !== "put" || older.wallMs <= later.wallMs) return null;
  if (older.author !== result.fastClock?.site || isLoss(judge.writeOutcomeOf(later.op))) return null;
  const { originMs } = mechanisms.view();
  const copy = { name: null, stampMs: older.wallMs - originMs };
  return {
    kind: "lww",
    atMs: later.atMs,
    key: later.key,
    didRun: true,
    originMs,
    copies: [
      { ...copy, sites: [older.author], value: older.arg, skewMs: result.fastClock.aheadMs },
      { ...copy, sites: [later.author], value: later.arg, isAdjusted: true },
    ],
  };
}
