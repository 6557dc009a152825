import { canonicalJson, type Json, jsonBytes } from "../../kernel/json";
import type { SiteId } from "../../protocol/ids";
import type { Holding } from "../../protocol/lab/holding";
import { maxHeldValueBytes, maxNamedCounts, votesKey } from "../../protocol/lab/holding";
import type { ActTask } from "../../protocol/lab/lesson";
import { limits } from "../../protocol/limits";
import { siblingValuesOf } from "../../protocol/siblings";
import type { View } from "../../protocol/view";
import type { EngineSnapshot, Replication } from "../engine/types";

/** Summarises a site's data for its own page and for the board. A site without the `wanted` key shows its first one. */
export function holdingOf(engine: EngineSnapshot, wanted: string): Holding {
  const { keys, view, replication } = engine;
  const key = wanted in keys ? wanted : (firstKeyOf(keys) ?? wanted);
  const value = keys[key]?.value ?? null;
  const held = { key, ...(jsonBytes(value) <= maxHeldValueBytes && { value }) };
  if (replication !== undefined) return { ...held, log: logEndOf(engine, replication) };
  return view?.cluster.mode === "active-active" ? { ...held, ...mergeStateOf(engine, view, key) } : held;
}

/** The same during an act. Lines are counted, since they are unmoderated and may be spread over a page per student. */
export function taskHoldingOf(engine: EngineSnapshot, task: ActTask): Holding {
  const holding = holdingOf(engine, task.key || votesKey);
  if (task.do !== "write") return holding;
  const { log, writes } = holding;
  const value = Object.entries(engine.keys)
    .filter(([key]) => key.startsWith(task.key.replace("$city", "")))
    .reduce((sum, [, page]) => sum + lineCountOf(page.value), 0);
  return { key: "lines", value, ...(log && { log }), ...(writes !== undefined && { writes }) };
}

/** Siblings count their common lines once. */
function lineCountOf(page: Json): number {
  return Array.isArray(page) ? page.length : new Set(siblingValuesOf(page)?.flat().map(canonicalJson)).size;
}

/** Alphabetical, so that sites agree whatever order their writes arrived in. */
function firstKeyOf(keys: EngineSnapshot["keys"]): string | undefined {
  return Object.keys(keys).reduce<string | undefined>(
    (a, b) => (a === undefined || b < a ? b : a),
    undefined,
  );
}

export function logEndOf(
  { position, entries, ballot, reigns, site }: EngineSnapshot,
  { settledLsn }: Replication,
) {
  const tenure = reigns.at(-1);
  // A Raft position counts only what is on disk, and the entries may go further.
  const { epoch, lsn } = (ballot && entries.at(-1)) || position;
  return {
    end: { epoch, lsn },
    epochs: entries.slice(-limits.entriesShown).map((entry) => entry.epoch),
    ...(ballot && { committed: settledLsn }),
    ...(tenure?.by === site && { inherited: { epoch: tenure.epoch, lsn: Math.max(0, tenure.beginLsn - 1) } }),
  };
}

function mergeStateOf(engine: EngineSnapshot, { members, cluster }: View, key: string): Partial<Holding> {
  const { seen, keys } = engine;
  const stamp = cluster.merge === "lww" && engine.stamps?.find((each) => each.key === key);
  const state = {
    writes: Object.values(seen).reduce((sum, count) => sum + count, 0),
    ...(stamp && { stamp: { site: stamp.site as SiteId, wallMs: stamp.wallMs } }),
  };
  const isCounter = key === votesKey || (keys[key]?.type ?? "counter") === "counter";
  // Reading `merges` recomputes every changed key under every rule.
  if (!isCounter) return state;
  const { merges } = engine;
  const crdt = merges.crdt?.[key] ?? 0;
  const lww = merges.lww?.[key] ?? 0;
  if (typeof crdt !== "number" || typeof lww !== "number") return state;
  return {
    ...state,
    totals: { crdt, lww },
    ...(cluster.merge === "crdt" && { counts: countsOf(engine, key, members.slice(0, maxNamedCounts)) }),
  };
}

/** A CRDT counter's count for each of `sites`. The last includes those of all other sites. */
export function countsOf({ crdtEntries }: EngineSnapshot, key: string, sites: readonly SiteId[]): number[] {
  const counts = sites.map(() => 0);
  for (const { site, value } of crdtEntries.filter(
    (entry) => entry.key === key && entry.type === "counter",
  )) {
    const index = sites.findIndex((each, i) => each === site || i === counts.length - 1);
    counts[index] = (counts[index] ?? 0) + Number(value);
  }
  return counts;
}
