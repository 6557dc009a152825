/** Derives the mechanism diagrams from a pod's trace. A trace that lacks the evidence for one yields none. */

import { everySiteWrites } from "../../../protocol/deciders";
import type { Mechanism } from "../../../protocol/lab/mechanism";
import type { Merge } from "../../../protocol/lab/merge";
import type { TraceEvent } from "../../../protocol/trace";
import type { ExplainedChange } from "../../history/cluster/causes";
import type { ClusterHistory } from "../../history/cluster/history";
import type { CompletedOp } from "../../history/operations";
import type { StaleRead } from "../../history/reads/stale-reads";
import type { OpFilter } from "../../history/uncounted-requests";
import type { Judge } from "../../history/writes/judge";
import type { Divergence } from "../../history/writes/sides";
import { mayHaveLostMore } from "../../history/writes/unseen-writes";
import type { Write } from "../../history/writes/write";
import type { Attribution } from "../../results/attribution";
import type { FreeRun } from "../timelines/free-play";
import { createCopyTracker } from "./copies";
import { versionsApart, versionsInConflict } from "./divergence";
import { createExplanations, type Explanations } from "./explanations";
import { createLostConflicts } from "./lost-conflict";
import { drawCrdt, drawLww, drawVotes } from "./merges";
import { createPrimaryReplicaTracker, heartbeatsOf } from "./primary-replica";
import { createQuorumTracker } from "./quorum";
import { createRaftTracker } from "./raft";
import { createScriptedPuts } from "./scripted-puts";

/** The pod's other trackers. */
type Sources = {
  readonly nameOf: FreeRun["nameOf"];
  readonly history: ClusterHistory;
  readonly changes: (endMs: number) => readonly ExplainedChange[];
  readonly judge: Judge;
  readonly isUncounted: OpFilter;
  readonly isOffTask: (write: Pick<Write, "op" | "key">) => boolean;
  readonly divergence: () => Divergence | null;
  readonly staleReads: (isWanted: OpFilter) => readonly StaleRead[];
};

/** `originMs` is the wall-clock time at which the pod's clock reads 0. */
type View = {
  readonly mode: string;
  readonly rule: string;
  readonly primary: string | null;
  readonly originMs: number;
};

export type Mechanisms = {
  readonly add: (event: TraceEvent) => void;
  readonly ended: (operation: CompletedOp) => void;
  readonly view: () => View;
  readonly quorum: ReturnType<typeof createQuorumTracker>;
  readonly scriptedPuts: ReturnType<typeof createScriptedPuts>;
  /** Every diagram of the run or, given an `attribution`, only those of the faults that its act planned. */
  readonly all: (
    nowMs: number,
    merges: Merge | null,
    attribution?: Attribution,
    isShown?: OpFilter,
  ) => readonly Mechanism[];
  readonly ofPartition: (apart: Divergence, merges: Merge | null) => readonly Mechanism[];
  readonly explain: (nowMs: number, merges: Merge | null) => Explanations;
};

const maxPromotions = 20;

export function createMechanisms(sources: Sources): Mechanisms {
  const { nameOf, history, changes, judge, isUncounted, isOffTask, divergence, staleReads } = sources;
  const conflicts = createLostConflicts(judge);
  const primaryReplica = createPrimaryReplicaTracker(judge);
  const raft = createRaftTracker();
  const quorum = createQuorumTracker();
  const copies = createCopyTracker(judge.write);
  const scriptedPuts = createScriptedPuts();
  const parts = [scriptedPuts, primaryReplica, raft, quorum, copies, conflicts];
  let view: View = { mode: "", rule: "", primary: null, originMs: 0 };

  const versionsOnTask = (apart: Divergence) =>
    versionsApart(
      apart,
      copies.all().filter((write) => !isOffTask(write)),
    );

  /** Only a promotion by the coordinator has heartbeats and logs to show. */
  function ofPromotions(all: readonly ExplainedChange[], isShown?: OpFilter): readonly (Mechanism | null)[] {
    const promotions = all.filter(({ handover }) => handover !== undefined).slice(-maxPromotions);
    return promotions.flatMap((each) => {
      const logs = primaryReplica.failoverLogs(each, isShown);
      return [
        heartbeatsOf(each),
        logs && mayHaveLostMore(each, history) ? { ...logs, isLowerBound: true } : logs,
      ];
    });
  }

  function ofMerges(merges: Merge | null, apart: Divergence | null): readonly Mechanism[] {
    const { rule, originMs } = view;
    if (rule !== "lww" && rule !== "crdt") return [];
    const healedMs = apart?.partition.healedMs;
    if (merges !== null) return drawVotes(merges, healedMs ?? apart?.partition.sinceMs ?? 0, rule, originMs);
    const lost = () =>
      judge.lost().filter(({ op, outcome }) => outcome === "silentlyLost" && !isUncounted(op));
    const versions = apart ? versionsOnTask(apart) : versionsInConflict(lost(), judge.write);
    const past = versions[0] && copies.historyOf(versions[0].write.key);
    if (!past || versions.some(({ write }) => !past.writes.includes(write))) return [];
    // A put replaces whatever was there.
    if (past.hasEarlierData && past.writes.some(({ f }) => f !== "put")) return [];
    const atMs = healedMs ?? Math.max(...versions.map(({ write }) => write.atMs));
    return [
      drawLww(versions, past, { atMs, didRun: rule === "lww", originMs }),
      apart && drawCrdt(versions, past, { atMs, didRun: rule === "crdt" }),
    ].filter(isDrawn);
  }

  /** A lost write has its own picture, which takes precedence. */
  function ofSiblings(apart: Divergence): readonly Mechanism[] {
    const { sinceMs, healedMs } = apart.partition;
    if (judge.lost().some((write) => write.atMs >= sinceMs && !isOffTask(write))) return [];
    const writes = versionsOnTask(apart).map(({ write }) => write);
    return [conflicts.siblings(writes, healedMs ?? 0)].filter(isDrawn);
  }

  function ofPartition(apart: Divergence, merges: Merge | null): readonly Mechanism[] {
    const keepsSiblings = view.rule === "revision-tree" || view.rule === "siblings";
    return keepsSiblings ? ofSiblings(apart) : ofMerges(merges, apart);
  }

  return {
    add(event) {
      if (event.kind === "view") {
        // Ordering by update count is not what the diagram of timestamps shows.
        const rule = event.mode === "active-active" && !event.byUpdates ? event.merge : "";
        const primary = event.mode === "active-passive" ? event.primary : null;
        view = { mode: event.mode, rule, primary, originMs: event.wallMs - event.atMs };
      }
      for (const part of parts) part.add(event);
    },
    ended(operation) {
      scriptedPuts.ended(operation);
      if (everySiteWrites(view.mode)) conflicts.ended(operation);
      if (view.mode === "quorum") quorum.ended(operation);
    },
    view: () => view,
    quorum,
    scriptedPuts,
    ofPartition,
    all(nowMs, merges, attribution, isShown = (op) => !isUncounted(op)) {
      const logFilter = attribution && isShown;
      const run = { history, nameOf, endMs: nowMs };
      const apart = divergence();
      const failed = attribution
        ? null
        : raft.failedElection(run, changes(nowMs).at(-1)?.decidedMs ?? 0, nowMs);
      const stale = staleReads(isShown);
      const planned = attribution?.subject ? [attribution.subject] : attribution?.planned.slice(0, 1);
      return [
        ...ofPromotions(planned ?? changes(nowMs), logFilter),
        view.mode === "active-passive" ? primaryReplica.staleReadLogs(stale, logFilter) : null,
        ...ofMerges(merges, apart),
        failed ?? raft.diagram(run, apart?.partition ?? null, attribution !== undefined, isShown),
        quorum.diagram(stale, isShown),
      ].filter(isDrawn);
    },
    explain(nowMs, merges) {
      const apart = divergence();
      return createExplanations({
        run: { history, nameOf, endMs: nowMs },
        judge,
        raft,
        conflicts,
        apart,
        changes: changes(nowMs).filter(({ promotedMs }) => promotedMs !== null),
        ofPromotion: (promotion) => ofPromotions([promotion]).filter(isDrawn),
        merged: apart?.partition.healedMs == null ? [] : ofPartition(apart, merges),
      });
    },
  };
}

const isDrawn = <Diagram>(diagram: Diagram | null): diagram is Diagram => diagram !== null;
