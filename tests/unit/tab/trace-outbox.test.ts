import "fake-indexeddb/auto";
import { assert, expect, test } from "vitest";
import type { RecordedEvent } from "@/lib/cluster/runtime/trace-batch";
import type { PodId, SeatId } from "@/lib/protocol/ids";
import { createJournalOpener } from "@/lib/tab/disk/journal-opener";
import { openTraceOutbox } from "@/lib/tab/disk/trace-outbox";

const pod = "pod-1" as PodId;
const note = (e: number) => ({ event: { e, kind: "note", text: `event ${e}` }, row: "" }) as RecordedEvent;
const change = { seq: 1, replace: false, records: [{ type: "stamps", wallMs: 1 }] } as const;

/** A page that dies without flushing: events 1 and 3 went with the journal, and 2 by itself. */
async function record(seatId: string) {
  const outbox = openTraceOutbox(seatId, pod);
  const claim = { seatId: seatId as SeatId, disk: pod, openedAtMs: 0 };
  const opener = createJournalOpener(claim, { get: () => ({}), set: async () => {} }, () => {}, outbox);
  const opened = await opener.open(1);
  assert(opened.ok);
  const { journal } = opened.value;
  outbox.add(note(1));
  await journal.write([change]);
  outbox.add(note(2));
  await outbox.flush();
  outbox.add(note(3));
  await journal.write([change]);
  return { outbox, opener, journal };
}

const restored = (seatId: string, received = 0) => openTraceOutbox(seatId, pod).restore(received);

test("events committed with the journal and by themselves come back in order", async () => {
  await record("in-order");
  expect(await restored("in-order")).toEqual([1, 2, 3].map(note));
  expect(await restored("in-order", 2)).toEqual([note(3)]);
});

test("a site that loses its disk keeps its record", async () => {
  const { opener } = await record("wiped");
  await opener.wipe();
  expect(await opener.open(2)).toMatchObject({ value: { records: [] } });
  expect(await restored("wiped")).toEqual([1, 2, 3].map(note));
});

test("events are saved although the journal's commit fails", async () => {
  const { outbox, opener, journal } = await record("fenced");
  await opener.open(2);
  outbox.add(note(4));
  expect(await journal.write([change])).toMatchObject({ error: { code: "TAKEN" } });
  await outbox.flush();
  expect(await restored("fenced")).toEqual([1, 2, 3, 4].map(note));
});
