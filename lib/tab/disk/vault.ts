import { type DBSchema, type IDBPDatabase, openDB } from "idb";
import * as z from "zod/mini";
import { labCodeSchema, podIdSchema, seatIdSchema } from "../../protocol/ids";
import { withOpenTimeout } from "./open-timeout";
import { disklessSlotOf, tabMemory } from "./tab-memory";

const seatSecretSchema = z.object({
  seatId: seatIdSchema,
  secret: z.string(),
  code: labCodeSchema,
  /** Id of the disk stored in this browser. Absent until one is opened. */
  disk: z.optional(z.string()),
  /** When that disk's pod opened. A server that was restored from a backup uses the same pod ids again. */
  openedAtMs: z.optional(z.number()),
  /** That disk was in a page's memory, or its student gave it up. Whatever IndexedDB holds is not that disk. */
  isInMemory: z.optional(z.boolean()),
  /** Assignments whose outcome the student has not seen: the current one, and acts that ended while they were away. */
  unsettled: z.optional(z.array(z.object({ pod: podIdSchema, part: z.enum(["site", "customer"]) }))),
});
export type SeatSecret = z.infer<typeof seatSecretSchema>;
type VaultDb = DBSchema & { seats: { key: string; value: SeatSecret } };

/**
 * This browser's seat secrets, stored in IndexedDB and never put in a URL or cross-tab message. Without IndexedDB a
 * secret lasts as long as its tab, and `all` omits it.
 */
export type Vault = {
  readonly find: (seatId: string) => Promise<SeatSecret | null>;
  readonly save: (seat: SeatSecret) => Promise<void>;
  readonly forget: (seatId: string) => Promise<void>;
  readonly all: () => Promise<readonly SeatSecret[]>;
};

/** In some private modes, IndexedDB never answers. A seat that the link names is worth a longer wait. */
const timeoutMs = 5_000;
const findTimeoutMs = 15_000;

type Work<T> = (db: IDBPDatabase<VaultDb>) => Promise<T>;

export function createVault(): Vault {
  /** After a timeout, requests are still made, but nobody waits for them until IndexedDB answers again. */
  let isSilent = false;

  async function run<T>(work: Work<T>): Promise<T> {
    const db = await openDB<VaultDb>("faultline-seats", 1, {
      upgrade: (fresh) => {
        fresh.createObjectStore("seats", { keyPath: "seatId" });
      },
    });
    isSilent = false;
    return work(db).finally(() => db.close());
  }

  function withDb<T>(fallback: T, work: Work<T>, ms = timeoutMs): Promise<T> {
    return withOpenTimeout(
      isSilent ? 0 : ms,
      run(work).catch(() => fallback),
    ).catch(() => {
      isSilent = true;
      return fallback;
    });
  }

  return {
    async find(seatId) {
      const stored: unknown =
        JSON.parse(tabMemory.find(disklessSlotOf(seatId)) ?? "null") ??
        (await withDb(undefined, (db) => db.get("seats", seatId), findTimeoutMs));
      return seatSecretSchema.safeParse(stored).data ?? null;
    },
    async save(seat) {
      const key = await withDb(null, (db) => db.put("seats", seat));
      if (key === null) tabMemory.save(disklessSlotOf(seat.seatId), JSON.stringify(seat));
      else tabMemory.forget(disklessSlotOf(seat.seatId));
    },
    forget(seatId) {
      tabMemory.forget(disklessSlotOf(seatId));
      return withDb(undefined, (db) => db.delete("seats", seatId));
    },
    all: () =>
      withDb<readonly SeatSecret[]>([], async (db) => {
        const seats = z.array(seatSecretSchema).safeParse(await db.getAll("seats"));
        return seats.success ? seats.data : [];
      }),
  };
}
