/**
 * The only place where the server reads a lab of an earlier format. Simple events are converted on every read. What
 * takes the whole log to work out is appended to it, once.
 */

import { z } from "zod";
import { restoreLabSettings } from "../../../lib/protocol/restore/settings";
import { type LabEvent, labEventSchema } from "../../lab/events";
import { renewalAt } from "../../lab/retention";
import { restoreExperiment } from "./experiment";
import { restoreLesson } from "./lesson";
import { oldEventSchema, textShownBy } from "./old-events";

/** The default life, from creation, up to format 8. */
const oldDefaultMs = 14 * 24 * 3_600_000;

/** Parses a lab's stored events. Throws if one is damaged. */
export async function restoreLab(
  rows: readonly string[],
  labTtlMs: number | null,
  append: (events: readonly LabEvent[]) => Promise<void>,
): Promise<readonly LabEvent[]> {
  const stored = rows.map((json) => storedSchema.parse(restoreLabSettings(JSON.parse(json))));
  const log = stored.map((row) => ({ old: oldEventSchema.safeParse(row).data, events: convertEvent(row) }));
  const isConverted = stored.some(({ type }) => type === "lesson-changed");
  const added = [
    ...(!isConverted && stored.some(({ type }) => type === "lesson") ? restoreLesson(log) : []),
    ...(labTtlMs === null && hasOldDefaultLife(stored) ? [renewalAt(Date.now())] : []),
  ];
  if (added.length > 0) await append(added);
  return [...log.flatMap(({ events }) => events), ...added];
}

const storedSchema = z.looseObject({ type: z.string() });
type Stored = z.infer<typeof storedSchema>;

/** What an absent field meant. */
const defaults: Readonly<Record<string, object>> = {
  created: { lesson: null, expiry: "fixed" },
  "pod-closed": { missing: [] },
  "seat-claimed": { number: 1, isBot: false, atMs: 0 },
  incarnated: { isClaim: true },
  fault: { resumeAtMs: null },
};

const record = z.looseObject({});

function convertEvent(row: Stored): readonly LabEvent[] {
  if (row.type === "lesson") return textShownBy(oldEventSchema.parse(row));
  const event = { ...defaults[row.type], ...row };
  if (row.type === "pod-opened") {
    event.act = row.act ? { runners: {}, ...record.parse(row.act) } : null;
    event.formation &&= { runners: {}, ...record.parse(row.formation) };
  }
  if (row.type === "remembered") event.memory = restoreMemory(row.memory);
  if (row.type === "experiment") event.experiment = restoreExperiment(row.experiment);
  return [labEventSchema.parse(event)];
}

const oldMemorySchema = z.looseObject({
  view: z.looseObject({ members: z.array(z.string()), generation: z.int() }),
  emptyDisks: z.array(z.tuple([z.string(), z.int()])).default([]),
});

/** Up to format 8, the coordinator knew only which sites had lost their disks, and in which incarnation. */
function restoreMemory(stored: unknown): object {
  const memory = oldMemorySchema.parse(stored);
  const { members, generation } = memory.view;
  const lost = new Map(memory.emptyDisks);
  const disks = members.map((site) => [
    site,
    { state: lost.has(site) ? "lost" : "member", since: lost.get(site) ?? 0, generation },
  ]);
  return { disks, ...memory };
}

/**
 * Up to format 8, a lab did not record where its life came from. `ttlMinutes` could only shorten the default. The life
 * can seem longer than it was, because the clock of `atMs` stops while the computer sleeps.
 */
function hasOldDefaultLife([created, ...later]: readonly Stored[]): boolean {
  if (created === undefined || "expiry" in created || "kind" in created) return false;
  const lifeMs = Number(created.expiresAtMs) - Number(created.atMs);
  return lifeMs > oldDefaultMs - 60_000 && !later.some(({ type }) => type === "renewed");
}
