import { openDB } from "idb";
import { expect, test, vi } from "vitest";
import type { JournalRecord, SiteMeta } from "../../lib/cluster/engine/types";
import { ok } from "../../lib/kernel/result";
import type { OpId, SessionId, SiteId } from "../../lib/protocol/ids";
import type { Journal } from "../../lib/tab/disk/journal";
import { journalName, openIdbJournal } from "../../lib/tab/disk/journal-idb";

const by = "mumbai" as SiteId;
const meta: SiteMeta = {
  epochSeen: 2,
  generation: 0,
  disk: 1,
  joining: 0,
  history: [{ epoch: 2, by, beginLsn: 1 }],
  view: null,
};
const metaRecord: JournalRecord = { type: "meta", meta };

/** A primary-replica log entry. */
export function entryRecord(lsn: number): JournalRecord {
  const opId = `alice:${lsn}` as OpId;
  const op = { f: "put", key: "x", value: { deep: [lsn, null, "é"] } } as const;
  const session = "alice" as SessionId;
  return {
    type: "entry",
    entry: { epoch: 2, by, lsn, opId, session, op, wallMs: 17.5, shadow: { mumbai: lsn } },
  };
}

/** Contract tests for every journal. `open` opens the journal of the named disk. */
export function describeJournal(name: string, open: (disk: string) => Promise<Journal>): void {
  test(`${name}: a new disk is empty and nothing is lost`, async () => {
    const journal = await open("new");
    expect(await journal.load()).toEqual({ records: [], lost: null });
    journal.close();
  });

  test(`${name}: records round-trip in write order`, async () => {
    const journal = await open("order");
    await journal.write([{ records: [metaRecord, entryRecord(1)], replace: false }]);
    await journal.write([
      { records: [entryRecord(2)], replace: false },
      { records: [], replace: false },
      { records: [entryRecord(3)], replace: false },
    ]);
    expect(await journal.load()).toEqual({
      records: [metaRecord, entryRecord(1), entryRecord(2), entryRecord(3)],
      lost: null,
    });
    journal.close();
  });

  test(`${name}: a replace discards earlier records, even within one write`, async () => {
    const journal = await open("replace");
    await journal.write([{ records: [entryRecord(1)], replace: false }]);
    await journal.write([
      { records: [entryRecord(2)], replace: false },
      { records: [metaRecord], replace: true },
      { records: [entryRecord(3)], replace: false },
    ]);
    expect((await journal.load()).records).toEqual([metaRecord, entryRecord(3)]);
    await journal.write([{ records: [], replace: true }]);
    expect((await journal.load()).records).toEqual([]);
    journal.close();
  });

  test(`${name}: a wiped disk is empty and can be written again`, async () => {
    const journal = await open("wipe");
    await journal.write([{ records: [entryRecord(1)], replace: false }]);
    await journal.wipe();
    expect((await journal.load()).records).toEqual([]);
    expect(await journal.write([{ records: [entryRecord(7)], replace: false }])).toMatchObject({ ok: true });
    expect((await journal.load()).records).toEqual([entryRecord(7)]);
    journal.close();
  });

  test(`${name}: a thousand writes in a row keep their order`, async () => {
    const journal = await open("many");
    for (let lsn = 1; lsn <= 1000; lsn += 1) {
      await journal.write([{ records: [entryRecord(lsn)], replace: false }]);
    }
    const { records } = await journal.load();
    expect(records.map((record) => (record.type === "entry" ? record.entry.lsn : 0))).toEqual(
      Array.from({ length: 1000 }, (_, index) => index + 1),
    );
    journal.close();
  });

  test(`${name}: a closed journal rejects writes`, async () => {
    const journal = await open("closed");
    journal.close();
    expect(await journal.write([{ records: [metaRecord], replace: false }])).toMatchObject({
      ok: false,
      error: { code: "BROKEN" },
    });
  });
}

/**
 * Extra contract tests for IndexedDB journals: persistence and a single writer. `seatOf` maps a disk to its seat id.
 */
export function describeDisk(name: string, seatOf: (disk: string) => string): void {
  const open = (disk: string, incarnation: number) => openIdbJournal(seatOf(disk), incarnation);

  test(`${name}: records survive into the next incarnation`, async () => {
    const first = await open("next", 1);
    await first.write([{ records: [metaRecord, entryRecord(1)], replace: false }]);
    first.close();
    const second = await open("next", 2);
    expect((await second.load()).records).toEqual([metaRecord, entryRecord(1)]);
    second.close();
  });

  test(`${name}: a superseded tab cannot write`, async () => {
    const frozen = await open("taken", 1);
    await frozen.write([{ records: [entryRecord(1)], replace: false }]);
    const present = await open("taken", 2);
    for (const replace of [false, true]) {
      expect(await frozen.write([{ records: [entryRecord(2)], replace }])).toMatchObject({
        ok: false,
        error: { code: "TAKEN" },
      });
    }
    expect(await present.write([{ records: [entryRecord(3)], replace: false }])).toMatchObject({ ok: true });
    expect((await present.load()).records).toEqual([entryRecord(1), entryRecord(3)]);
    frozen.close();
    present.close();
  });

  test(`${name}: reopens a lost connection and stores each write exactly once`, async () => {
    const journal = await open("lost connection", 1);
    const { transaction } = IDBDatabase.prototype;
    const spy = vi.spyOn(IDBDatabase.prototype, "transaction");
    const lost = new DOMException("Connection to Indexed Database server lost.", "UnknownError");
    const beforeCommit = () => {
      throw lost;
    };
    const afterCommit = function (this: IDBDatabase, ...of: Parameters<typeof transaction>) {
      const tx = transaction.apply(this, of);
      Object.defineProperty(tx, "oncomplete", {
        set: () => tx.addEventListener("complete", (event) => tx.onabort?.(event)),
      });
      return tx;
    };
    for (const [n, failing] of [beforeCommit, afterCommit].entries()) {
      spy.mockImplementationOnce(failing);
      expect(await journal.write([{ records: [entryRecord(n + 1)], replace: false }])).toEqual(ok(null));
    }
    spy.mockImplementationOnce(beforeCommit);
    expect(await journal.load()).toEqual({ records: [entryRecord(1), entryRecord(2)], lost: null });
    spy.mockRestore();
    journal.close();
  });

  test(`${name}: a corrupt journal is reported, set aside and treated as a lost disk`, async () => {
    const first = await open("damaged", 1);
    await first.write([{ records: [metaRecord], replace: false }]);
    first.close();
    const db = await openDB(journalName(seatOf("damaged")), 1);
    await db.add("groups", [{ type: "entry", entry: { lsn: "not a number" } }], 1000);
    const second = await open("damaged", 2);
    const { records, lost } = await second.load();
    expect(records).toEqual([]);
    expect(lost).toMatch(/kept aside/);
    expect((await second.load()).lost).toBeNull();
    second.close();
    const aside = await db.getAll("owner", IDBKeyRange.bound("aside", "aside~"));
    expect(aside.flat(2)).toContainEqual(metaRecord);
    db.close();
  });
}
