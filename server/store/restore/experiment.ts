/** Converts an experiment of format 7 or 8, which was either a failover or a merge. */

import { z } from "zod";
import { notMeasured } from "../../../lib/protocol/lab/result/parts";
import { oldMerge, restoreDiagram } from "./results";

const orNotMeasured = z.unknown().transform((value) => value ?? notMeasured);

const oldExperiment = z.looseObject({
  toMs: z.number(),
  lostWrites: z.int(),
  mechanisms: z.array(z.unknown()),
  isInjected: z.boolean().default(false),
  isByUpdates: z.boolean().default(false),
  merges: oldMerge.default(null),
  undelivered: z.array(z.unknown()).default([]),
  missing: z.array(z.string()).default([]),
  concurrent: z.object({ outside: z.int() }).default({ outside: 0 }),
});

const oldFailover = z.object({
  from: z.string(),
  to: z.string(),
  tookMs: orNotMeasured,
  trigger: orNotMeasured,
});

export function restoreExperiment(stored: unknown): unknown {
  if (z.object({ result: z.object({}) }).safeParse(stored).success) return stored;
  const old = oldExperiment.parse(stored);
  const { merges, isByUpdates, undelivered, missing } = old;
  const votes = merges && { isByUpdates, ...merges };
  const writes = {
    saved: notMeasured,
    failed: notMeasured,
    lost: old.lostWrites,
    lostBy: [],
    lostWithBots: 0,
    mayHaveSaved: old.isLowerBound ? [old.from] : [],
    undelivered,
  };
  const part =
    old.kind === "failover" ? { failover: oldFailover.parse(old) } : { merge: { rule: notMeasured, votes } };
  return {
    ...old,
    faults: [],
    unit: "write",
    hadSavedWrites: notMeasured,
    droppedBefore: old.concurrent.outside,
    result: { untilMs: old.toMs, missing, writes, ...part },
    mechanisms: old.mechanisms.flatMap((each) => restoreDiagram(each, votes)),
  };
}
