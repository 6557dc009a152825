import { type DBSchema, deleteDB, type IDBPDatabase, openDB } from "idb";
import type { PodId } from "../../protocol/ids";
import type { RecordedEvent } from "../../runtime/trace-batch";
import { withOpenTimeout } from "./journal-idb";

/**
 * A site's trace events that the server has not stored yet, kept in IndexedDB so that the record of a write survives
 * the page just as the write does. It is separate from the journal: a site that loses its disk keeps its record.
 * Without IndexedDB it stores nothing, and neither does the journal.
 */
export type TraceOutbox = {
  /** Events from earlier page loads that come after number `received`, renumbered to follow it. */
  readonly restore: (received: number) => Promise<readonly RecordedEvent[]>;
  readonly add: (recorded: RecordedEvent) => void;
  /** Resolves when everything added so far is on disk. */
  readonly flush: () => Promise<void>;
  /** The server has stored the events up to this number. */
  readonly stored: (upTo: number) => void;
  readonly close: () => Promise<void>;
};

/** One row per commit: its events as JSON, under the pod and the number of the last one. */
type OutboxDb = DBSchema & { events: { key: [PodId, number]; value: string } };

const outboxName = (seatId: string) => `faultline-trace-${seatId}`;
/** In some private modes, opening a database hangs. */
const openMs = 10_000;

export async function eraseOutbox(seatId: string): Promise<void> {
  await deleteDB(outboxName(seatId));
}

export function openTraceOutbox(seatId: string, pod: PodId): TraceOutbox {
  const upTo = (e: number) => IDBKeyRange.bound([pod, 0], [pod, e]);
  let database = open();
  let pending: RecordedEvent[] = [];
  let storedUpTo = 0;
  let deletedUpTo = 0;
  let isQueued = false;
  let isClosed = false;
  let committed: Promise<void> = Promise.resolve();

  async function open(): Promise<IDBPDatabase<OutboxDb> | null> {
    try {
      const opening = openDB<OutboxDb>(outboxName(seatId), 1, {
        upgrade: (fresh) => void fresh.createObjectStore("events"),
        blocking: () => void close(),
      });
      return await withOpenTimeout(openMs, opening);
    } catch {
      return null;
    }
  }

  async function write(events: readonly RecordedEvent[], deleteUpTo: number | null): Promise<void> {
    const tx = (await database)?.transaction("events", "readwrite", { durability: "relaxed" });
    if (tx === undefined) return;
    const last = events.at(-1)?.event;
    const requests = [
      deleteUpTo !== null && tx.store.delete(upTo(deleteUpTo)),
      last !== undefined && tx.store.put(JSON.stringify(events), [pod, last.e]),
    ];
    tx.commit();
    await Promise.all([...requests, tx.done]);
  }

  async function commit(): Promise<void> {
    const events = pending;
    const deleteUpTo = storedUpTo > deletedUpTo ? storedUpTo : null;
    pending = [];
    deletedUpTo = storedUpTo;
    isQueued = false;
    try {
      await write(events, deleteUpTo);
    } catch {
      // Safari drops the connection while a phone sleeps. Any other failure also hits the journal, which reports it.
      (await database)?.close();
      database = open();
      await write(events, deleteUpTo).catch(() => {});
    }
  }

  /** Group commit: whatever is added while one transaction is under way goes into the next. */
  function flush(): Promise<void> {
    if (!isQueued && !isClosed && (pending.length > 0 || storedUpTo > deletedUpTo)) {
      isQueued = true;
      committed = committed.then(commit);
    }
    return committed;
  }

  async function close(): Promise<void> {
    const flushed = flush();
    isClosed = true;
    await flushed;
    (await database)?.close();
  }

  return {
    async restore(received) {
      try {
        const rows = (await (await database)?.getAll("events", upTo(Number.POSITIVE_INFINITY))) ?? [];
        // The server validates every event, so a phone need not load their schemas.
        const unsent = renumberAfter(
          received,
          rows.flatMap((row) => JSON.parse(row) as RecordedEvent[]),
        );
        if (rows.length > 0) await write(unsent, Number.POSITIVE_INFINITY);
        return unsent;
      } catch {
        return [];
      }
    },
    add: (recorded) => void pending.push(recorded),
    flush,
    stored(e) {
      storedUpTo = Math.max(storedUpTo, e);
      pending = pending.filter(({ event }) => event.e > e);
    },
    close,
  };
}

/** The server rejects gaps in event numbers, which arise if it lost its latest events in a power cut. */
function renumberAfter(received: number, all: readonly RecordedEvent[]): readonly RecordedEvent[] {
  const unsent = new Map(all.filter(({ event }) => event.e > received).map((each) => [each.event.e, each]));
  return [...unsent.values()].map(({ event, row }, i) => ({ event: { ...event, e: received + 1 + i }, row }));
}
