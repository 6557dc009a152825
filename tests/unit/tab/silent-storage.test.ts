import "fake-indexeddb/auto";
import { afterEach, assert, beforeEach, expect, test, vi } from "vitest";
import { createJournalOpener, type DiskRecord } from "@/lib/tab/disk/journal-opener";
import { createVault, type SeatSecret } from "@/lib/tab/disk/vault";

const seat = { seatId: "0123456789abcdef", secret: "secret", code: "ABCDEF" } as SeatSecret;

beforeEach(() => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  for (const method of ["open", "deleteDatabase"] as const)
    vi.spyOn(indexedDB, method).mockImplementation(() => new IDBOpenDBRequest());
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
});

async function after(ms: number, work: Promise<unknown>): Promise<unknown> {
  await vi.advanceTimersByTimeAsync(ms);
  return Promise.race([work, "waiting"]);
}

test("the vault waits only once for an IndexedDB that does not answer, and uses it once it does", async () => {
  const vault = createVault();
  expect(await after(5_000, vault.all())).toEqual([]);
  expect(await after(0, vault.save(seat))).toBeUndefined();
  vi.restoreAllMocks();
  await vault.save(seat);
  vi.useRealTimers();
  expect(await vault.all()).toEqual([seat]);
});

test("the vault waits longer for a seat that the link names", async () => {
  const finding = createVault().find(seat.seatId);
  expect(await after(10_000, finding)).toBe("waiting");
  expect(await after(5_000, finding)).toBeNull();
});

/** Each call of the result is another page of one browser. */
function browserFor(seatId: string) {
  let fields: ReturnType<DiskRecord["get"]> = {};
  const record: DiskRecord = {
    get: () => fields,
    async set(next) {
      fields = next;
    },
  };
  const trace = { carry: (commit: (changes: null) => Promise<void>) => commit(null), unload: async () => {} };
  return (disk: string) =>
    createJournalOpener(
      { seatId: seatId as SeatSecret["seatId"], disk, openedAtMs: 0 },
      record,
      () => {},
      trace,
    );
}

function denyStorage(): void {
  for (const method of ["open", "deleteDatabase"] as const)
    vi.spyOn(indexedDB, method).mockImplementation(() => {
      throw new Error("Access is denied");
    });
}

const stamps = { type: "stamps", wallMs: 1 } as const;

async function storeStamps(opener: ReturnType<typeof createJournalOpener>): Promise<void> {
  vi.restoreAllMocks();
  const opened = await opener.open(1);
  assert(opened.ok);
  await opened.value.journal.write([{ records: [stamps], replace: false }]);
  opened.value.journal.close();
}

test("a wipe does not wait for ever", async () => {
  expect(await after(3_000, browserFor("silent")("act-1").wipe())).toBeUndefined();
});

test("a disk in memory is reported lost once by the next page, even if storage has returned", async () => {
  const page = browserFor("memory");
  denyStorage();
  expect(await page("act-1").open(1)).toMatchObject({ value: { lost: null } });
  vi.restoreAllMocks();
  const next = page("act-1");
  expect(await next.open(2)).toMatchObject({ value: { lost: expect.any(String) } });
  expect(await next.open(3)).toMatchObject({ value: { lost: null } });
});

test("a stored disk that cannot be opened is left whole", async () => {
  const page = browserFor("stored");
  await storeStamps(page("act-1"));
  denyStorage();
  expect(await page("act-1").open(2)).toMatchObject({ error: { code: "BROKEN" } });
  vi.restoreAllMocks();
  expect(await page("act-1").open(3)).toMatchObject({ value: { records: [stamps], lost: null } });
});

test("an earlier act's journal that could not be erased is never taken for this act's", async () => {
  const page = browserFor("two-acts");
  await storeStamps(page("act-1"));
  denyStorage();
  expect(await page("act-2").open(2)).toMatchObject({ value: { records: [] } });
  vi.restoreAllMocks();
  expect(await page("act-2").open(3)).toMatchObject({ value: { records: [] } });
});
