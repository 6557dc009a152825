/** Fills in what earlier results and diagrams left out, where the rest of the record tells. */

import { z } from "zod";
import { everySiteWrites, mayAcknowledgeAlone } from "../../../lib/protocol/deciders";
import { type ActResult, actResultSchema } from "../../../lib/protocol/lab/lesson";
import { groupSides, type Merge, mergeSchema } from "../../../lib/protocol/lab/merge";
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

const oldResult = z.looseObject({
  saved: z.int(),
  lostBy: oldLosses,
  undelivered: oldLosses.optional(),
  merges: oldMerge,
});

type LastView = Pick<View, "cluster" | "primary">;

/** `untilMs` is the end of the run on its pod's clock. */
export function restoreResult(stored: unknown, view: LastView, untilMs: number): ActResult {
  const { mechanism, isTooShort, ...result } = oldResult.parse(stored);
  const [diagram] = mechanism === undefined ? [] : restoreDiagram(mechanism, result.merges);
  const restored = actResultSchema.parse({
    untilMs,
    savedByStudents: result.saved,
    ...(result.merges && { mergeRule: view.cluster.merge }),
    ...result,
    ...(isTooShort === true && { inconclusive: "cut-short" }),
    mechanism: diagram,
  });
  return finalise(restored, view);
}

/**
 * A converted result is never measured again, so it waits for no site. If one that it waited for could acknowledge
 * writes alone, the count of lost writes is a lower bound.
 */
function finalise({ missing = [], ...result }: ActResult, { cluster, primary }: LastView): ActResult {
  if (!mayAcknowledgeAlone(cluster)) return result;
  const primaries = [
    primary,
    result.failover?.from,
    ...(result.unplannedFailovers ?? []).map(({ from }) => from),
  ];
  const writers = missing.filter((site) => everySiteWrites(cluster.mode) || primaries.includes(site));
  return writers.length === 0 ? result : { mayHaveSaved: writers, ...result };
}
