/** Converts earlier results and diagrams. What they left out is filled in only where the rest of the record tells. */

import { z } from "zod";
import { everySiteWrites, mayAcknowledgeAlone } from "../../../lib/protocol/deciders";
import { type SiteId, siteIdSchema } from "../../../lib/protocol/ids";
import { type ActResult, actResultSchema } from "../../../lib/protocol/lab/lesson";
import { groupSides, type Merge, mergeSchema } from "../../../lib/protocol/lab/merge";
import { notMeasured } from "../../../lib/protocol/lab/result/parts";
import type { View } from "../../../lib/protocol/view";

const oldSide = z.looseObject({ cast: z.int() }).transform((side) => ({ crdt: side.cast, ...side }));
export const oldMerge = z
  .looseObject({ bySide: z.array(oldSide) })
  .transform((merge) => mergeSchema.parse(merge))
  .nullable();
const oldLosses = z.array(
  z.looseObject({ count: z.int() }).transform((loss) => ({ own: loss.count, ...loss })),
);

const oldDiagram = z.looseObject({
  kind: z.string(),
  votes: z.looseObject({ sides: z.array(oldSide) }).optional(),
  copies: z.array(z.looseObject({ sides: z.int().default(1) })).default([]),
  counts: z.array(z.unknown()).default([]),
  omitsEarlier: z.boolean().optional(),
  originMs: z.number().default(0),
});

/** Returns none if the diagram cannot be drawn truthfully. The merge's own bars still have its figures. */
export function restoreDiagram(stored: unknown, merge: Merge | null): readonly unknown[] {
  const { kind } = z.object({ kind: z.string() }).parse(stored);
  if (kind !== "lww" && kind !== "crdt") return [stored];
  const { votes, counts, copies, ...diagram } = oldDiagram.parse(stored);
  if (votes !== undefined) return [{ ...diagram, ...votes, kind: `${kind}-votes` }];
  if (counts.length > 0)
    return merge === null
      ? []
      : [{ ...diagram, kind: "crdt-votes", sides: groupSides(merge.bySide), before: merge.before?.crdt }];
  if (diagram.omitsEarlier) return [];
  // A row that summed up several sides had no value.
  const single = copies.filter(({ sides }) => sides === 1);
  const sampledFrom = copies.reduce((sum, { sides }) => sum + sides, 0);
  return [{ ...(single.length < copies.length && { sampledFrom }), ...diagram, copies: single }];
}

const sites = z.array(siteIdSchema);
const count = z.int();
const ms = z.number();
const move = z.object({ from: siteIdSchema, to: siteIdSchema });

/** The flat record of formats 2 to 8, with what each absent field meant. */
const oldResult = z.looseObject({
  saved: count,
  lostBy: oldLosses,
  undelivered: oldLosses.default([]),
  merges: oldMerge,
  downMs: ms,
  isStillDown: z.boolean().default(false),
  wasInterrupted: z.boolean().default(false),
  lostWithBots: count.default(0),
  missing: sites.default([]),
  gone: sites,
  sides: z.array(z.looseObject({})),
  failover: move.extend({ tookMs: ms, timedOut: z.boolean() }).optional(),
  leaderChanges: count,
  unplannedFailovers: z.array(move).default([]),
  foreground: z.looseObject({}).optional(),
  fastClock: z.looseObject({}).optional(),
  merged: z.looseObject({}).optional(),
});
type OldResult = z.infer<typeof oldResult>;

const noNotes = { system: null, shortfall: null, skippedFault: null, refusal: null };

type LastView = Pick<View, "cluster" | "primary">;

/** `untilMs` is the end of the run on its pod's clock. */
export function restoreResult(stored: unknown, view: LastView, untilMs: number): ActResult {
  const old = oldResult.parse(stored);
  const { foreground, downMs, phases, isStillDown, failover, merges, sides, gone, fastClock, merged } = old;
  const [mechanism = null] = old.mechanism === undefined ? [] : restoreDiagram(old.mechanism, merges);
  // Format 5 began to count the class's requests apart, and to measure their waits.
  const absent = foreground ? null : notMeasured;
  const requestsIn = (counts: Readonly<Record<string, unknown>>) => ({
    ownStaleReads: notMeasured,
    readWaitMs: absent,
    // Format 4 began to count these, and the students' writes.
    readsWhileDown: old.savedByStudents === undefined ? notMeasured : 0,
    unknownWrites: 0,
    ...counts,
  });
  const isAutomatic = view.cluster.mode === "active-passive" && view.cluster.failover !== "manual";
  const parts = {
    // It is never measured again, so it waits for no site.
    missing: [],
    writes: {
      savedByStudents: old.saved,
      mayHaveSaved: unheardWritersIn(old, view),
      ...old,
      failed: old.refused,
      lost: old.lostWrites,
    },
    requests: requestsIn(old),
    foreground: foreground
      ? { ...foreground, failed: foreground.refused, requests: requestsIn(foreground) }
      : notMeasured,
    waits: { lastClientMs: absent, latencies: [], ...old },
    readings: notMeasured,
    outage: (downMs > 0 || isStillDown) && { downMs, phases, isStillDown },
    failover: failover && {
      ...failover,
      trigger: failover.timedOut && isAutomatic ? "timeout" : notMeasured,
    },
    recovery: old.recovery,
    partition: sides.length > 0 && { sides: sides.map((side) => ({ ...side, service: notMeasured })) },
    merge: merges && { rule: old.mergeRule ?? view.cluster.merge, votes: merges },
    crash: gone.length > 0 && { sites: gone },
    primaryChanges: primaryChangesIn(old),
    fastClock: fastClock && { learned: null, ...fastClock },
    load: old.load,
    values: old.values,
    merged: merged && { takenOut: null, ...merged },
    sentence: old.sentence,
    verdict: { requirements: null, inconclusive: old.isTooShort ? "cut-short" : null, ...old },
    notes: { ...noNotes, decidedByLab: [], returned: [], ...old, mechanism },
  };
  const present = Object.fromEntries(Object.entries(parts).filter(([, part]) => part));
  // The schema keeps only each part's own fields of the old record.
  return actResultSchema.parse({ untilMs: old.untilMs ?? untilMs, ...present });
}

function primaryChangesIn(old: OldResult): object | null {
  const { leaderChanges: count, unplannedFailovers: unplanned } = old;
  if (!(count || unplanned.length || old.failover || old.operatorMs || old.failbackMs)) return null;
  const unmeasured = { failovers: notMeasured, falseFailovers: notMeasured, twoPrimariesMs: notMeasured };
  return { ...unmeasured, operatorMs: null, failbackMs: null, ...old, count, unplanned };
}

/** If a site that the result waited for could acknowledge writes alone, the count of lost writes is a lower bound. */
function unheardWritersIn(old: OldResult, { cluster, primary }: LastView): readonly SiteId[] {
  if (!mayAcknowledgeAlone(cluster)) return [];
  const primaries = [primary, old.failover?.from, ...old.unplannedFailovers.map(({ from }) => from)];
  return old.missing.filter((site) => everySiteWrites(cluster.mode) || primaries.includes(site));
}
