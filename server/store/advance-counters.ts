/**
 * Tabs outlive a restore, and remember incarnations, views and epochs that the backup has not issued. They would ignore
 * lower numbers, and a reused epoch could hide a diverged log. So a restore moves each counter past any that a tab can
 * hold, as etcd's `--bump-revision` does. It works on the stored JSON, so that the backup's own version still reads it.
 */

import { copyFileSync, existsSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";
import { z } from "zod";
import { clusterSchema } from "../../lib/protocol/cluster";
import { isDecidedBySites } from "../../lib/protocol/deciders";
import { replaceSwim } from "../../lib/protocol/restore/settings";
import { tryParseJson } from "./lab-store";
import { eventsIn } from "./lab-tables.js";
import { type Database, withAttached } from "./sqlite.js";

/** For numbers that neither database records, as after the loss of a disk. Students see only the epoch. */
const margins = { incarnation: 1_000, view: 1_000, epoch: 100 };

const rememberedSchema = z.looseObject({
  type: z.literal("remembered"),
  pod: z.string(),
  memory: z.looseObject({ view: z.looseObject({ number: z.int(), epoch: z.int() }) }),
});
const claimSchema = z.looseObject({ type: z.literal("seat-claimed"), seatId: z.string() });
const eventSchema = z.discriminatedUnion("type", [
  rememberedSchema,
  claimSchema,
  z.object({ type: z.literal("pod-closed"), pod: z.string() }),
  z.object({ type: z.literal("incarnated"), seatId: z.string(), incarnation: z.int() }),
  z.object({ type: z.literal("seat-freed"), seatId: z.string() }),
]);

/** The latest stored numbers of one lab. */
type Counters = {
  readonly claims: Map<string, z.infer<typeof claimSchema>>;
  readonly seats: Map<string, number>;
  readonly pods: Map<string, z.infer<typeof rememberedSchema>>;
  /** Freed seats and closed pods. */
  readonly ended: Set<string>;
};

/**
 * Appends the events to `copy`, which waits in a temporary folder to take the place of `replaced`. A lab that has
 * issued nothing since the backup stays as it is.
 */
export function advanceCounters(copy: string, replaced: string): void {
  const issued = countersIfReadable(replaced, `${copy}.replaced`);
  withAttached(copy, (database) => {
    const { append } = eventsIn(database);
    const rows = [...countersIn(database)]
      .filter(([lab, counters]) => !isDeepStrictEqual(counters, issued.get(lab)))
      .flatMap(([lab, counters]) => eventsPast(counters, issued.get(lab)).map((event) => ({ lab, event })));
    // The copy is synced once it is complete.
    database.exec("PRAGMA attached.synchronous = OFF");
    for (const { lab, event } of rows) append(lab, JSON.stringify(event));
  });
}

function eventsPast({ seats, pods, ended }: Counters, issued: Counters | undefined): readonly object[] {
  function incarnate(seatId: string) {
    const last = Math.max(seats.get(seatId) ?? 0, issued?.seats.get(seatId) ?? 0);
    return { type: "incarnated", seatId, incarnation: last + margins.incarnation, isClaim: false };
  }
  const incarnations = [...seats.keys()].filter((seatId) => !ended.has(seatId)).map(incarnate);
  // The peers of a later seat hold its writes, so whoever takes its place must not number theirs alike.
  const retired = [...(issued?.claims ?? [])].flatMap(([seatId, claim]) =>
    seats.has(seatId) ? [] : [claim, incarnate(seatId), { type: "seat-freed", seatId }],
  );
  const open = [...pods.values()].filter(({ pod }) => !ended.has(pod));
  const views = open.map((event) => {
    const { view } = event.memory;
    const later = issued?.pods.get(event.pod)?.memory.view ?? view;
    const number = Math.max(view.number, later.number) + margins.view;
    const cluster = clusterSchema.safeParse(replaceSwim(Object(view.cluster))).data;
    // Where the sites number the epochs, the view only repeats their claims.
    const isCounted = cluster === undefined || !isDecidedBySites(cluster);
    const epoch = isCounted ? Math.max(view.epoch, later.epoch) + margins.epoch : view.epoch;
    return { ...event, memory: { ...event.memory, view: { ...view, number, epoch } } };
  });
  return [...incarnations, ...views, ...retired];
}

function countersIn(database: Database): ReadonlyMap<string, Counters> {
  const { labs, read } = eventsIn(database);
  return new Map(labs().map((lab) => [lab, countersOf(read(lab))]));
}

function countersOf(events: readonly string[]): Counters {
  const counters: Counters = { claims: new Map(), seats: new Map(), pods: new Map(), ended: new Set() };
  for (const json of events) {
    const event = eventSchema.safeParse(tryParseJson(json)).data;
    if (event?.type === "remembered") counters.pods.set(event.pod, event);
    else if (event?.type === "pod-closed") counters.ended.add(event.pod);
    else if (event?.type === "incarnated") counters.seats.set(event.seatId, event.incarnation);
    else if (event?.type === "seat-freed") counters.ended.add(event.seatId);
    else if (event?.type === "seat-claimed") {
      counters.claims.set(event.seatId, event);
      counters.ended.delete(event.seatId);
    }
  }
  return counters;
}

/** A damaged database is the usual reason for a restore. Opening it could change it, so this reads a copy. */
function countersIfReadable(file: string, scratch: string): ReadonlyMap<string, Counters> {
  try {
    copyFileSync(file, scratch);
    if (existsSync(`${file}-wal`)) copyFileSync(`${file}-wal`, `${scratch}-wal`);
    return withAttached(scratch, countersIn);
  } catch {
    return new Map();
  }
}
