import { type DBSchema, type IDBPDatabase, openDB } from "idb";
import * as z from "zod/mini";
import { labCodeSchema, podIdSchema, seatIdSchema } from "../../protocol/ids";

const seatSecretSchema = z.object({
  seatId: seatIdSchema,
  secret: z.string(),
  code: labCodeSchema,
  /** Id of the disk stored in this browser. Absent until one is opened. */
  disk: z.optional(z.string()),
  /** Assignments whose outcome the student has not seen: the current one, and acts that ended while they were away. */
  unsettled: z.optional(z.array(z.object({ pod: podIdSchema, part: z.enum(["site", "customer"]) }))),
});
export type SeatSecret = z.infer<typeof seatSecretSchema>;
type VaultDb = DBSchema & { seats: { key: string; value: SeatSecret } };

/**
 * This browser's seat secrets, stored in IndexedDB and never put in a URL or cross-tab message. Without IndexedDB the
 * vault is empty, and a reload gets a new seat.
 */
export type Vault = {
  readonly find: (seatId: string) => Promise<SeatSecret | null>;
  readonly save: (seat: SeatSecret) => Promise<void>;
  readonly forget: (seatId: string) => Promise<void>;
  readonly all: () => Promise<readonly SeatSecret[]>;
};

export function createVault(): Vault {
  async function withDb<T>(fallback: T, work: (db: IDBPDatabase<VaultDb>) => Promise<T>): Promise<T> {
    try {
      const db = await openDB<VaultDb>("faultline-seats", 1, {
        upgrade: (fresh) => {
          fresh.createObjectStore("seats", { keyPath: "seatId" });
        },
      });
      try {
        return await work(db);
      } finally {
        db.close();
      }
    } catch {
      return fallback;
    }
  }

  return {
    find: (seatId) =>
      withDb<SeatSecret | null>(null, async (db) => {
        const seat = seatSecretSchema.safeParse(await db.get("seats", seatId));
        return seat.success ? seat.data : null;
      }),
    save: (seat) => withDb(undefined, async (db) => void (await db.put("seats", seat))),
    forget: (seatId) => withDb(undefined, (db) => db.delete("seats", seatId)),
    all: () =>
      withDb<readonly SeatSecret[]>([], async (db) => {
        const seats = z.array(seatSecretSchema).safeParse(await db.getAll("seats"));
        return seats.success ? seats.data : [];
      }),
  };
}
