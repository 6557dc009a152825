import { formatValueForDisplay, type NameOf } from "@/app/_shared/site/names";
import { formatTimestamp } from "@/app/_shared/ui/format";
import type { ClassWrites, EngineSnapshot, Replication } from "@/lib/cluster/engine/types";
import { countsOf, logEndOf } from "@/lib/cluster/runtime/holding";
import { isCertified, isDecidedBySites } from "@/lib/protocol/deciders";
import { formatCount } from "@/lib/protocol/format";
import type { ActTask } from "@/lib/protocol/lab/lesson";
import type { SiteLoad } from "@/lib/protocol/load";
import type { RunningSeat, SiteSeat } from "@/lib/tab/view-model";
import { isAbout } from "../scene";

export type Cell = { readonly name?: string; readonly value: number | null; readonly isPending?: boolean };

/** One line about the site, with cells or a bar to illustrate it. */
export type Reading = {
  readonly label: string;
  readonly status: string;
  readonly cells?: readonly Cell[];
  /** From 0 to 1. */
  readonly bar?: number;
};

/** At most two readings. A site's come from its own engine, so they hold offline and say only what it can know. */
export function readingsOf(view: RunningSeat, task: ActTask, nameOf: NameOf): readonly Reading[] {
  if (view.part !== "site" || view.engine.view?.members.includes(view.site) === false)
    return [servingSite(view, nameOf)];
  const { engine } = view;
  const { load, replication } = engine;
  // An act about conflicting values is taught before logs and terms are.
  if (engine.ballot && isAbout(view, "values")) return [];
  const readings = replication
    ? [logReading(view, replication, nameOf), leadershipReading(engine, nameOf)]
    : [valueReading(engine, task, nameOf), timestampReading(engine, task.key)];
  if (load && !isAbout(view, "lag")) readings.unshift(loadReading(load));
  return readings.filter((reading) => reading !== null).slice(0, 2);
}

/** Gives no percentage: the projector gets each sample later, and would show a different one while load rises. */
function loadReading({ offered, rejected }: SiteLoad): Reading {
  const status = rejected > 0 ? "rejecting requests" : `${offered > 1 ? "over" : "within"} capacity`;
  return { label: "Your site:", status, bar: offered };
}

/** A client learns where it is routed only from the answers that it gets. */
function servingSite(view: RunningSeat, nameOf: NameOf): Reading {
  const answered = view.ops.filter(({ outcome }) => outcome?.status === "ok");
  const isRead = isAbout(view, "stale-reads", "own-stale-reads");
  const site = (answered.find(({ op }) => (op.f === "get") === isRead) ?? answered[0])?.outcome?.servedBy;
  return {
    label: isRead ? "You read from" : "Last served by",
    status: site == null ? "no site yet" : nameOf(site),
  };
}

const logCells = 6;

function logReading(view: SiteSeat, replication: Replication, nameOf: NameOf): Reading {
  const { engine } = view;
  const { lsn } = logEndOf(engine, replication).end;
  // In an act about lag, the simulated clients' writes are the subject.
  const countsAll = view.act === null || isAbout(view, "lag");
  const { count, pending, isExact } = (countsAll ? undefined : engine.classWrites) ?? {
    count: lsn,
    pending: Math.max(0, lsn - replication.settledLsn),
    isExact: true,
  };
  const length = Math.min(logCells, count);
  return {
    label: "Your log",
    status:
      countsAll && engine.lagOps && replication.inContact > 0 && engine.diverged === null
        ? `${formatCount(engine.lagOps, "write")} behind`
        : describeLog(engine, replication, { count, pending, isExact }, nameOf),
    cells: Array.from({ length }, (_, i) => ({
      value: isExact ? count - length + i + 1 : null,
      isPending: length - i <= pending,
    })),
  };
}

function describeLog(
  { ballot, view, diverged }: EngineSnapshot,
  { replicas, upstream, inContact }: Replication,
  { count, pending, isExact }: ClassWrites,
  nameOf: NameOf,
): string {
  if (view === null) return "waiting for the coordinator";
  if (view.cluster.mode === "single" && replicas === null) return "the only copy";
  if (replicas === null) {
    if (diverged !== null) return "diverged";
    if (upstream === null) return "following nobody";
    if (inContact === 0) return `nothing from ${nameOf(upstream)}`;
    return pending > 0 ? `${pending} not applied` : `following ${nameOf(upstream)}`;
  }
  if (isExact && count === 0 && (ballot || inContact >= replicas)) return "empty";
  // Only a leader can tell. A follower hears of commits later, and forgets them when it restarts.
  if (ballot) return pending > 0 ? `${pending} not committed` : "committed";
  if (replicas === 0) return "the only copy";
  if (pending > 0) return `${pending} not replicated`;
  return inContact < replicas ? `reaches ${inContact} of ${formatCount(replicas, "replica")}` : "replicated";
}

function leadershipReading(
  { view, site, primary, ballot, lease, monitor, unansweredSec }: EngineSnapshot,
  nameOf: NameOf,
): Reading | null {
  if (view === null || view.cluster.mode === "single" || isCertified(view.cluster)) return null;
  if (ballot) {
    const { epoch, votedFor } = ballot;
    const candidate = votedFor && (votedFor === site ? "itself" : nameOf(votedFor));
    return {
      label: `Term ${epoch}`,
      status: candidate ? `your site backed ${candidate}` : "your site backed nobody",
    };
  }
  if (isDecidedBySites(view.cluster)) {
    const opinion = monitor?.opinions.find((each) => each.site === primary && each.site !== site);
    if (opinion === undefined) return null;
    return {
      label: `${nameOf(opinion.site)}’s heartbeat`,
      status: opinion.state === "up" ? "in time" : "timed out",
    };
  }
  // Neither decides anything where an operator does.
  if (view.cluster.failover === "manual") return null;
  if (lease) {
    const { leftSec, fullSec } = lease;
    return {
      label: "Your lease",
      status: leftSec > 0 ? `expires in ${leftSec} s` : "expired",
      bar: leftSec / fullSec,
    };
  }
  if (unansweredSec === undefined) return null;
  return {
    label: "Coordinator",
    status: unansweredSec > 0 ? `no answer for ${unansweredSec} s` : "answers heartbeats",
  };
}

function valueReading(engine: EngineSnapshot, task: ActTask, nameOf: NameOf): Reading | null {
  // Other tasks already show the site's data, if it has any.
  if (task.do !== "vote") return null;
  const status = `total ${formatValueForDisplay(engine.keys[task.key]?.value ?? 0, nameOf, 16)}`;
  return engine.view?.cluster.merge === "crdt"
    ? { label: "Your copy, by site", status, cells: crdtCounts(engine, task.key, nameOf) }
    : { label: "Your copy", status };
}

const countCells = 3;

/** Only a site that has saved a vote has a count. This site's comes first, and the last cell sums up the rest. */
function crdtCounts(engine: EngineSnapshot, key: string, nameOf: NameOf): readonly Cell[] {
  const sites = [...new Set([engine.site, ...(engine.view?.members ?? [])])].filter((site) =>
    engine.crdtEntries.some((entry) => entry.key === key && entry.site === site),
  );
  const names = sites.map((site) => (site === engine.site ? "Your site" : nameOf(site)));
  if (sites.length > countCells) names[countCells - 1] = "Others";
  return countsOf(engine, key, sites.slice(0, countCells)).map((value, i) => ({
    name: names[i] ?? "",
    value,
  }));
}

function timestampReading({ stamps, view }: EngineSnapshot, key: string): Reading | null {
  const stamp = view?.cluster.merge === "lww" && stamps?.find((each) => each.key === key);
  return stamp ? { label: "Its timestamp", status: `${formatTimestamp(stamp.wallMs)} UTC` } : null;
}
