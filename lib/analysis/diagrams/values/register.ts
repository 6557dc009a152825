/** What became of the values that an act's script wrote. */

import { jsonBytes } from "../../../kernel/json";
import type { WrittenValue } from "../../../protocol/lab/mechanism";
import type { ValueItem, ValueVersion } from "../../../protocol/lab/values";
import { manualResolutionSession } from "../../../protocol/verb";
import type { CompletedOp } from "../../history/operations";
import { isLoss } from "../../history/writes/key-state";
import { haveMet, saw, siteOf, stampOf, type Write } from "../../history/writes/write";
import type { ValueSources, Versions } from "./sources";

const maxValues = 4;
const maxValueBytes = 200;

export function putsOf({ mechanisms }: ValueSources): readonly CompletedOp[] {
  const puts = mechanisms.scriptedPuts.latest().slice(-maxValues);
  return puts.every(({ call }) => jsonBytes(call.arg) <= maxValueBytes) ? puts : [];
}

/** Oldest first. */
export function writtenValuesOf(sources: ValueSources): WrittenValue[] {
  return putsOf(sources).map((put) => writtenValueOf(put, sources));
}

function writtenValueOf(put: CompletedOp, sources: ValueSources): WrittenValue {
  const { call, end } = put;
  const site = call.site === "edge" ? (call.home ?? end.servedBy ?? call.site) : call.site;
  return { site, key: call.key, value: call.arg, outcome: outcomeOf(put, sources) };
}

function outcomeOf({ call, end }: CompletedOp, sources: ValueSources): WrittenValue["outcome"] {
  const { judge, rule } = sources;
  if (end.kind === "fail") return "rejected";
  const write = judge.write(call.id);
  const outcome = judge.writeOutcomeOf(call.id);
  if (end.kind !== "ok" || write === undefined || outcome === undefined) return "unknown";
  if (isLoss(outcome)) return "lost";
  const others = putsOf(sources).flatMap((put) => judge.write(put.call.id) ?? []);
  const keepsSiblings = rule === "siblings" || rule === "revision-tree";
  if (keepsSiblings && others.some((other) => areSiblings(write, other))) return "sibling";
  if (outcome === "overwrittenKnowingly") return "replaced";
  return call.session === manualResolutionSession ? "chosen" : "kept";
}

/** Neither had seen the other, and some site has held both. */
function areSiblings(a: Write, b: Write): boolean {
  return a !== b && !saw(a, b) && !saw(b, a) && haveMet(a, b);
}

/** A hybrid logical clock stamps a write just after the one that it replaces, if its own time is behind that. */
function timestampOf(write: Write, { judge, rule, mechanisms }: ValueSources): ValueVersion["stamp"] {
  const replaced = judge.write(write.over ?? "");
  if (rule === "lww-hlc" && replaced && replaced.wallMs > write.wallMs)
    return { wallMs: replaced.wallMs, isAdjusted: true };
  const { skewMs } = stampOf(write, mechanisms.view().originMs);
  return { wallMs: write.wallMs, ...(skewMs && { skewMs }) };
}

/** The counters of the other sites are all zero. */
function vectorOf({ shadow }: Write, writes: readonly Write[]): ValueVersion["vector"] {
  const streams = new Map(writes.map((write) => [write.dot?.stream ?? "", siteOf(write)]));
  return [...streams].map(([stream, site]) => ({ site, count: shadow[stream] ?? 0 }));
}

export function registerVersionsOf(sources: ValueSources): Versions {
  const { judge, rule, mechanisms, divergence } = sources;
  const all = putsOf(sources).map((put) => ({
    ...writtenValueOf(put, sources),
    call: put.call,
    write: judge.write(put.call.id),
  }));
  const chosen = all.findLast(({ outcome }) => outcome === "chosen");
  const puts = all.filter(({ outcome }) => outcome !== "chosen" && outcome !== "unknown");
  // Certification rejects the later write in the agreed order, whichever was sent first.
  if (rule === "certify")
    puts.sort((a, b) => Number(a.outcome === "rejected") - Number(b.outcome === "rejected"));
  const writes = puts.flatMap(({ write, outcome }) => (outcome === "rejected" ? [] : (write ?? [])));
  const versions = puts.map(({ site, value, outcome, write }, i): ValueVersion => {
    const apart = write && divergence?.sideOf(write);
    // Each write takes its side's colour, as the phones do, or else one of its own.
    const side = divergence === null ? i : apart && divergence.sides.indexOf(apart);
    return {
      name: apart?.name ?? null,
      ...(side !== undefined && { side }),
      sites: [site],
      items: [{ value, state: outcome === "rejected" ? outcome : side === undefined ? "shared" : "added" }],
      ...(write && rule.startsWith("lww") && { stamp: timestampOf(write, sources) }),
      ...(write && rule === "siblings" && { vector: vectorOf(write, writes) }),
    };
  });
  const isApart = divergence !== null && divergence.partition.healedMs === null;
  const haveAllMet = writes.every(({ holders }) => puts.every(({ site }) => holders.has(site)));
  const merged = puts.flatMap(({ value, outcome, call }, i): ValueItem | [] => {
    if (outcome === "replaced" || outcome === "rejected") return [];
    if (outcome === "lost") return { value, state: "lost" };
    const isHidden =
      outcome === "sibling" &&
      rule === "revision-tree" &&
      mechanisms.scriptedPuts.visibleSiblingOf(call.key) !== call.id;
    const from = versions[i]?.side;
    return from === undefined
      ? { value, state: "shared" }
      : { value, state: isHidden ? "hidden" : "kept", from };
  });
  return {
    versions,
    merged: puts.length > 1 && haveAllMet && !isApart ? merged : null,
    ...(chosen && { resolution: { site: chosen.site, value: chosen.value } }),
  };
}
