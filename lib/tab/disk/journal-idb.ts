import { type DBSchema, deleteDB, type IDBPDatabase, openDB, unwrap } from "idb";
import * as z from "zod/mini";
import type { JournalRecord } from "../../cluster/engine/types";
import type { JournalChange, JournalFailure } from "../../cluster/runtime/disk";
import { err, ok, type Result } from "../../kernel/result";
import { opIdSchema, type PodId, siteIdSchema } from "../../protocol/ids";
import { operationSchema } from "../../protocol/operation";
import { positionSchema, tenureSchema } from "../../protocol/position";
import { consensusEntrySchema } from "../../protocol/site/consensus";
import { logEntrySchema } from "../../protocol/site/log-entry";
import { fullSyncSchema } from "../../protocol/site/message";
import { quorumJournalSchema } from "../../protocol/site/quorum";
import { replicatedOpSchema } from "../../protocol/site/replicated-op";
import { viewSchema } from "../../protocol/view";
import { restoreRecord } from "../restore/journal";
import type { Journal, JournalContents } from "./journal";
import { withOpenTimeout } from "./open-timeout";
import { type StoredPages, storedPagesSchema } from "./page-storage";

const epochSchema = z.int().check(z.gte(0));
const leadershipSchema = z.object({
  epoch: epochSchema,
  primary: z.nullable(siteIdSchema),
  reason: z.string(),
});

const metaSchema = z.object({
  epochSeen: epochSchema,
  generation: z.int().check(z.gte(0)),
  disk: z.int().check(z.gte(0)),
  joining: z.nullable(z.int().check(z.gte(0))),
  history: z.array(tenureSchema),
  view: z.nullable(viewSchema),
  diskEpoch: z.exactOptional(epochSchema),
  decided: z.exactOptional(
    z.object({
      leadership: leadershipSchema,
      vote: z.nullable(z.object({ epoch: epochSchema, leader: siteIdSchema })),
      configuration: z.nullable(leadershipSchema),
    }),
  ),
});

const discardedSchema = z.object({
  opId: opIdSchema,
  op: operationSchema,
  position: positionSchema,
  acknowledged: z.boolean(),
  why: z.string(),
});

/** Validates stored records. A mismatch is treated as a corrupt disk. */
export const journalRecordSchema: z.ZodMiniType<JournalRecord> = z.discriminatedUnion("type", [
  z.object({ type: z.literal("meta"), meta: metaSchema }),
  z.object({ type: z.literal("entry"), entry: logEntrySchema }),
  z.object({ type: z.literal("truncate"), after: positionSchema, discarded: z.array(discardedSchema) }),
  z.object({
    type: z.literal("ballot"),
    ballot: z.object({ epoch: epochSchema, votedFor: z.nullable(siteIdSchema) }),
  }),
  z.object({ type: z.literal("consensus-entry"), entry: consensusEntrySchema }),
  z.object({ type: z.literal("op"), op: replicatedOpSchema }),
  z.object({ type: z.literal("life"), incarnation: z.int().check(z.gte(1)) }),
  z.object({ type: z.literal("forget"), keys: z.array(z.string()) }),
  z.object({ type: z.literal("stamps"), wallMs: z.number() }),
  z.object({ type: z.literal("quorum"), record: quorumJournalSchema }),
  z.object({ type: z.literal("copy"), copy: fullSyncSchema, generation: z.int().check(z.gte(0)) }),
]);

type JournalDb = DBSchema & {
  /** One row per committed group, numbered without gaps, and an empty one where an incarnation took over. */
  groups: { key: number; value: readonly JournalRecord[] };
  /**
   * `incarnation` is the highest that has opened this disk. `aside …` keys preserve unreadable rows. Array keys are
   * rows of the trace outbox that were committed with a group. Number keys hold the shared page by incarnation, so
   * that a superseded tab cannot overwrite it.
   */
  owner: { key: number | string | TraceKey; value: unknown };
};

export type TraceKey = [pod: PodId, lastEvent: number];

/** The trace outbox's part in the journal's transactions, which saves it a transaction of its own for each write. */
export type TraceCarrier = {
  /** Runs `commit` with the outbox's pending changes, if it has any. */
  readonly carry: (commit: (changes: TraceChanges | null) => Promise<void>) => Promise<void>;
  /** Moves the carried rows to the outbox, where they survive the journal. */
  readonly unload: () => Promise<void>;
};
export type TraceChanges = (store: IDBObjectStore) => void;

const noTrace: TraceCarrier = { carry: (commit) => commit(null), unload: async () => {} };

/** A record as any release may have stored it. */
export const storedRecordSchema = z.pipe(z.transform(restoreRecord), journalRecordSchema);
const rowsSchema = z.array(z.array(storedRecordSchema));

/**
 * A `relaxed` commit has reached the operating system, so it survives a tab, renderer or browser crash, which is all
 * that a class can cause. `strict` would also survive a power cut, but costs a disk flush per commit.
 */
const durability = "relaxed";

/** In some private modes, opening a database hangs. */
export const openTimeoutMs = 3_000;

/** Each seat has its own database, so that it can be deleted completely. */
export function journalName(seatId: string): string {
  return `faultline-journal-${seatId}`;
}

/** Succeeds even if the journal does not exist. */
export async function eraseJournal(seatId: string): Promise<void> {
  await deleteDB(journalName(seatId));
}

function openDatabase(seatId: string, blocking: () => void): Promise<IDBPDatabase<JournalDb>> {
  return openDB<JournalDb>(journalName(seatId), 1, {
    upgrade: (fresh) => {
      fresh.createObjectStore("groups");
      fresh.createObjectStore("owner");
    },
    blocking,
  });
}

/** Hands the trace rows in a seat's journal to `keep`, and then deletes them there. */
export async function takeCarriedTrace(
  seatId: string,
  keep: (rows: readonly (readonly [TraceKey, string])[]) => Promise<void>,
): Promise<void> {
  const db = await withOpenTimeout(
    openTimeoutMs,
    openDatabase(seatId, () => db.close()),
  );
  try {
    // Arrays sort after all other keys.
    const carried = IDBKeyRange.lowerBound([]);
    const { store } = db.transaction("owner");
    const [keys, rows] = await Promise.all([store.getAllKeys(carried), store.getAll(carried)]);
    if (keys.length === 0) return;
    await keep(keys.map((key, n) => [key as TraceKey, String(rows[n])]));
    const tx = db.transaction("owner", "readwrite");
    await Promise.all([...keys.map((key) => tx.store.delete(key)), tx.done]);
  } finally {
    db.close();
  }
}

/**
 * Opens a seat's journal and fences all earlier incarnations. Rows are numbered consecutively, and both opening and
 * committing add the next one. A superseded tab's next row therefore already exists, and its commit fails with
 * `TAKEN` without needing an ownership check. Rejects if IndexedDB is unavailable.
 */
export async function openIdbJournal(seatId: string, incarnation: number, trace = noTrace): Promise<Journal> {
  let closed = false;
  // Do not block another tab that deletes this database after the lab has ended.
  const open = () => openDatabase(seatId, close);
  let db: IDBPDatabase<JournalDb> = await open().catch(open);
  const fenceRow = await takeOver(db, incarnation);
  let next = fenceRow + 1;

  function close(): void {
    closed = true;
    db.close();
  }

  /** Safari drops IndexedDB connections while a phone sleeps. The data is intact, so reconnect and retry once. */
  async function withReconnect<T>(
    work: (db: IDBPDatabase<JournalDb>) => Promise<T>,
    retry = work,
  ): Promise<T> {
    try {
      return await work(db);
    } catch (thrown) {
      if (closed || toJournalFailure(thrown).code !== "BROKEN") throw thrown;
      db.close();
      db = await withOpenTimeout(openTimeoutMs, open());
      return retry(db);
    }
  }

  async function write(changes: readonly JournalChange[]): Promise<Result<null, JournalFailure>> {
    const replaced = changes.findLastIndex((change) => change.replace);
    const records = changes.slice(Math.max(0, replaced)).flatMap((change) => change.records);
    // Keep `fenceRow`: it is what makes an older incarnation's commit fail.
    const old =
      replaced < 0
        ? []
        : [IDBKeyRange.upperBound(fenceRow, true), IDBKeyRange.bound(fenceRow, next, true, true)];
    try {
      await trace.carry((carried) => {
        const add = (to: IDBPDatabase<JournalDb>) => commit(unwrap(to), next, records, old, carried);
        return withReconnect(add, async (to) => {
          if (!(await isCommitted(to, next, incarnation))) await add(to);
        });
      });
      next += 1;
      return ok(null);
    } catch (thrown) {
      return err(toJournalFailure(thrown));
    }
  }

  return {
    load: () => withReconnect(load),
    write,
    loadPages: () => withReconnect(loadPages).catch(() => null),
    // The next edit saves the whole page again, and `write` reports a disk that stays broken.
    savePages: (pages) => withReconnect((to) => savePages(to, incarnation, pages)).catch(() => {}),
    wipe: () =>
      withReconnect(async (all) => {
        await all.delete("owner", pageKeys());
        await all.delete("groups", IDBKeyRange.lowerBound(fenceRow, true));
        await all.delete("groups", IDBKeyRange.upperBound(fenceRow, true));
      }),
    close,
  };
}

/** Numbers sort before all other keys. */
const pageKeys = (upTo = Number.POSITIVE_INFINITY) => IDBKeyRange.upperBound(upTo);

async function loadPages(db: IDBPDatabase<JournalDb>): Promise<StoredPages | null> {
  const rows = await db.getAll("owner", pageKeys());
  return storedPagesSchema.safeParse(rows.at(-1)).data ?? null;
}

async function savePages(
  db: IDBPDatabase<JournalDb>,
  incarnation: number,
  pages: StoredPages,
): Promise<void> {
  const tx = db.transaction("owner", "readwrite", { durability });
  const requests = [tx.store.delete(pageKeys(incarnation)), tx.store.put(pages, incarnation)];
  tx.commit();
  await Promise.all([...requests, tx.done]);
}

/** Whether an unconfirmed commit reached the disk. Throws if the database was deleted along with the earlier rows. */
async function isCommitted(db: IDBPDatabase<JournalDb>, row: number, incarnation: number): Promise<boolean> {
  const owner = await db.get("owner", "incarnation");
  if (owner === undefined) throw new Error("the disk was deleted");
  return owner === incarnation && (await db.getKey("groups", row)) !== undefined;
}

/**
 * Atomically adds one row and deletes the `old` ranges. This hot path uses raw IndexedDB, because a promise per
 * request would cost as much as the request.
 */
function commit(
  db: IDBDatabase,
  key: number,
  records: readonly JournalRecord[],
  old: readonly IDBKeyRange[],
  carried: TraceChanges | null,
): Promise<void> {
  return new Promise((resolve, reject) => {
    const tx = db.transaction(["groups", "owner"], "readwrite", { durability });
    tx.oncomplete = () => resolve();
    // A request that fails aborts the transaction, so its error arrives here, too.
    tx.onabort = () => reject(tx.error);
    const groups = tx.objectStore("groups");
    groups.add(records, key);
    for (const range of old) groups.delete(range);
    carried?.(tx.objectStore("owner"));
    // Auto-commit would wait until the page had handled the result of every request.
    tx.commit();
  });
}

/**
 * Adds this incarnation's first row and returns its number. Where a later incarnation has opened the disk, the row
 * after the returned number exists already, so that every write fails.
 */
async function takeOver(db: IDBPDatabase<JournalDb>, incarnation: number): Promise<number> {
  const tx = db.transaction(["groups", "owner"], "readwrite");
  const groups = tx.objectStore("groups");
  const last = (await groups.openKeyCursor(null, "prev"))?.key ?? 0;
  const owner = z.number().safeParse(await tx.objectStore("owner").get("incarnation")).data ?? 0;
  if (owner < incarnation) {
    await tx.objectStore("owner").put(incarnation, "incarnation");
    await groups.put([], last + 1);
  }
  await tx.done;
  return owner < incarnation ? last + 1 : last - 1;
}

/**
 * Loads the journal. Unreadable rows may come from another version, so they are backed up under an `aside …` key, and
 * the site starts with an empty disk.
 */
async function load(db: IDBPDatabase<JournalDb>): Promise<JournalContents> {
  const rows = rowsSchema.safeParse(await db.getAll("groups"));
  if (rows.success) return { records: rows.data.flat(), lost: null };
  const tx = db.transaction(["groups", "owner"], "readwrite");
  const groups = tx.objectStore("groups");
  await tx.objectStore("owner").put(await groups.getAll(), `aside ${Date.now()}`);
  await groups.clear();
  await tx.objectStore("owner").delete(pageKeys());
  await tx.done;
  return {
    records: [],
    lost: "This site's stored data cannot be read. It is kept aside, and the site starts with an empty disk.",
  };
}

export function toJournalFailure(thrown: unknown): JournalFailure {
  const name = thrown instanceof DOMException || thrown instanceof Error ? thrown.name : "";
  if (name === "ConstraintError")
    return { code: "TAKEN", message: "This site is now running in another tab." };
  if (name === "QuotaExceededError")
    return { code: "FULL", message: "The browser's storage for this page is full." };
  return { code: "BROKEN", message: `The browser's storage failed (${name || String(thrown)}).` };
}
