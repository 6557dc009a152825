/** Judges a run's writes against what its sites hold, which is evidence independent of the trace. */

import type { RunEvidence, SiteAtEnd } from "../../../cluster/trace/evidence";
import { changesData } from "../../../cluster/trace/outcomes";
import { canonicalJson, type Json } from "../../../kernel/json";
import { groupBy } from "../../../kernel/lists";
import { everySiteWrites } from "../../../protocol/deciders";
import { placementOf } from "../../../protocol/ring";
import { type FinalKey, inferKeyState, isLoss, type LedgerOutcome } from "./key-state";
import type { Writes } from "./write";
import { outcomesForKey } from "./write-outcomes";

type Run = Pick<RunEvidence, "sites" | "authority" | "events" | "config" | "isProvisional">;

export type JudgedWrites = {
  readonly writes: Writes;
  /** A write is left out if a class's trace and its sites' data disagree on whether it is lost. */
  readonly outcomes: ReadonlyMap<string, LedgerOutcome>;
  /** The version that each written key ends with. */
  readonly versions: ReadonlyMap<string, string | null>;
};

/** The trace alone decides for a key that cannot be checked. A simulation's data overrules its trace. */
export function checkWrites(run: Run, writes: Writes): JudgedWrites {
  const byKey = groupBy(writes.values(), ({ key }) => key);
  const witnessesOf = witnessesIn(run);
  const outcomes = new Map<string, LedgerOutcome>();
  const versions = new Map<string, string | null>();
  for (const [key, keyWrites] of byKey) {
    const witnesses = witnessesOf(key);
    const inferred = inferKeyState(keyWrites);
    const state = witnesses[0] === undefined ? inferred : stateAt(witnesses[0], key);
    const traced = outcomesForKey(keyWrites, inferred);
    const held = state === inferred ? traced : outcomesForKey(keyWrites, state);
    versions.set(key, state.version);
    for (const { op, era, holders } of keyWrites) {
      // Without a log, a write that only absent sites have may still be delivered.
      const isElsewhere = era !== null && !witnesses.some(({ site }) => holders.has(site));
      const outcome = isElsewhere && isLoss(held.get(op)) ? traced.get(op) : held.get(op);
      if (outcome !== undefined && (!run.isProvisional || isLoss(outcome) === isLoss(traced.get(op))))
        outcomes.set(op, outcome);
    }
  }
  return { writes, outcomes, versions };
}

function stateAt({ state, versions, beside }: SiteAtEnd, key: string): FinalKey {
  return {
    version: versions[key] ?? null,
    value: (state.keys[key] ?? null) as Json,
    beside: beside?.[key] ?? [],
  };
}

/**
 * The sites whose copy of a key is the cluster's: the primary, or else all that should hold it. There are none unless
 * they agree, and the trace ends at the state in which they were inspected.
 */
function witnessesIn(run: Run): (key: string) => readonly SiteAtEnd[] {
  const { config, authority, isProvisional } = run;
  const showing = sitesShowing(run);
  const lastChange = new Map<string, number>();
  for (const event of run.events) if (changesData(event)) lastChange.set(event.site, event.e);
  const isTraced = ({ site, lastChangeE }: SiteAtEnd) =>
    !isProvisional || lastChange.get(site) === lastChangeE;
  // A replaced primary can outlast all who know of its successor, but its data is still not the cluster's.
  const lastEpoch = run.events.reduce(
    (last, event) => (event.kind === "role" && event.role === "primary" ? Math.max(last, event.epoch) : last),
    0,
  );
  // Under VRRP the sites choose the primary, and the view only follows.
  const isAuthority = ({ site, state }: SiteAtEnd) =>
    everySiteWrites(config.mode) ||
    config.failover === "peer" ||
    (site === authority && state.epoch >= lastEpoch);
  return (key) => {
    const sites = showing(key).filter((each) => each.state.role === "primary" && isAuthority(each));
    const isAgreed = new Set(sites.map((each) => canonicalJson(stateAt(each, key)))).size === 1;
    const isSettled = everySiteWrites(config.mode) ? isAgreed : sites.length === 1;
    return isSettled && sites.every(isTraced) ? sites : [];
  };
}

/**
 * The sites that should hold each key at the end: its owners in quorum mode, otherwise all members. With a single
 * server, the other cities are only clients.
 */
export function sitesShowing({
  sites,
  events,
  config,
}: Pick<RunEvidence, "sites" | "events" | "config">): (key: string) => readonly SiteAtEnd[] {
  const view = events.findLast((event) => event.kind === "view");
  if (view === undefined) return () => sites;
  if (config.mode !== "quorum") {
    const members = sites.filter(({ site }) => view.members.some((id) => id === site));
    return () => members;
  }
  const owners = placementOf({ members: view.members, cluster: config, phase: "serving" });
  return (key) => {
    const of: readonly string[] = owners(key);
    return sites.filter(({ site }) => of.includes(site));
  };
}

/** The keys that any of the sites shows. */
export function keysOf(sites: readonly SiteAtEnd[]): readonly string[] {
  return [...new Set(sites.flatMap(({ state }) => Object.keys(state.keys)))];
}
