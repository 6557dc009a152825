import { expect, test } from "vitest";
import { createEngine } from "@/lib/cluster/engine/all-parts";
import type { EngineInput, JournalRecord } from "@/lib/cluster/engine/types";
import { presets } from "@/lib/cluster/presets/all";
import { resolveCluster } from "@/lib/cluster/presets/cluster";
import type { OpId, SessionId, SiteId } from "@/lib/protocol/ids";
import type { View } from "@/lib/protocol/view";
import { journalRecordSchema } from "@/lib/tab/disk/journal-idb";

const me = "mumbai" as SiteId;

/** Everything that a lone site writes to its disk under a preset, from its first view to its first writes. */
function writtenUnder(preset: string): readonly JournalRecord[] {
  const cluster = resolveCluster({ preset });
  if (!cluster.ok) throw new Error(cluster.error.expected);
  const engine = createEngine({ site: me, index: 0, seed: 1, incarnation: 1 });
  const written: JournalRecord[] = [];
  const now = { mono: 0, wall: 0 };
  const step = (input: EngineInput) => {
    for (const output of engine.step(input)) {
      if (output.type !== "persist") continue;
      written.push(...output.records);
      step({ type: "persisted", seq: output.seq, now });
    }
  };
  const numbers = { number: 1, epoch: 1, generation: 1 };
  const view: View = {
    ...numbers,
    primary: me,
    members: [me],
    cluster: cluster.value,
    seed: null,
    lastReset: numbers.generation,
    phase: "serving",
    change: null,
    reason: "It begins.",
  };
  step({ type: "start", journal: [], now });
  step({ type: "coordination", message: { type: "view", view }, now });
  const op = { f: "put", key: "x", value: "A" } as const;
  const opId = "alice:1" as OpId;
  step({ type: "client", opId, session: "alice" as SessionId, op, deadlineMs: 5_000, now });
  return written;
}

test("the journal schema preserves every record under every preset, including votes", () => {
  for (const { name } of presets) {
    const written = writtenUnder(name);
    expect(written.length, name).toBeGreaterThan(0);
    for (const record of written) {
      const onDisk: unknown = structuredClone(record);
      expect(journalRecordSchema.parse(onDisk), name).toEqual(record);
    }
  }
  const isDecided = (record: JournalRecord) => record.type === "meta" && record.meta.decided !== undefined;
  expect(writtenUnder("redis-sentinel").some(isDecided)).toBe(true);
});
