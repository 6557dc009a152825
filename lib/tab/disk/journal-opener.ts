import type { JournalFailure } from "../../cluster/runtime/disk";
import { err, ok, type Result } from "../../kernel/result";
import { takeSessionPages } from "../restore/pages";
import type { SiteClaim } from "./claim";
import { createMemoryJournal, type Journal, type JournalContents } from "./journal";
import {
  eraseJournal,
  openIdbJournal,
  openTimeoutMs,
  type TraceCarrier,
  toJournalFailure,
} from "./journal-idb";
import { withOpenTimeout } from "./open-timeout";
import type { StoredPages } from "./page-storage";
import type { SeatSecret } from "./vault";

type OpenedJournal = JournalContents & { readonly journal: Journal; readonly pages: StoredPages | null };

/** Opens a site's disk for each of its incarnations. */
export type JournalOpener = {
  readonly open: (incarnation: number) => Promise<Result<OpenedJournal, JournalFailure>>;
  /** Simulates a lost disk. */
  readonly wipe: () => Promise<void>;
};

type DiskFields = Pick<SeatSecret, "disk" | "openedAtMs" | "isInMemory">;
/** What the seat's vault entry says about the disk that this browser last opened. */
export type DiskRecord = {
  readonly get: () => DiskFields;
  readonly set: (fields: DiskFields) => Promise<void>;
};

const inMemoryNotice =
  "Browser storage is unavailable, perhaps because this is a private window. Closing or reloading this tab will lose the site's data.";
/** A disk that holds data is worth a longer wait than a new one. */
const storedOpenTimeoutMs = 60_000;

/**
 * A disk stays where it began. Only a new one may fall back to memory, where data survives a simulated crash but not
 * the page. If a stored one cannot be read, `open` fails and leaves it untouched.
 */
export function createJournalOpener(
  { seatId, disk, openedAtMs }: Pick<SiteClaim, "seatId" | "disk" | "openedAtMs">,
  record: DiskRecord,
  notice: (text: string) => void,
  trace: TraceCarrier,
): JournalOpener {
  const last = record.get();
  // The record has no id until a disk has been opened.
  const isSameDisk = (last.disk ?? disk) === disk && (last.openedAtMs ?? openedAtMs) === openedAtMs;
  const wasInMemory = isSameDisk && last.isInMemory === true;
  /** The coordinator counts on what an earlier page held, so it must be told that this is gone. */
  let lost = wasInMemory ? "This site had no storage, so it starts with an empty disk." : null;
  /** `obsolete` means that the database may hold another disk's records. */
  let place: "stored" | "new" | "obsolete" | Journal =
    !isSameDisk || wasInMemory ? "obsolete" : last.disk === undefined ? "new" : "stored";

  // A deletion that times out stays queued ahead of the next opening.
  const erase = () => trace.unload().then(() => withOpenTimeout(openTimeoutMs, eraseJournal(seatId)));

  async function openJournal(incarnation: number): Promise<Journal> {
    if (typeof place === "object") return place;
    if (place === "stored")
      return withOpenTimeout(storedOpenTimeoutMs, openIdbJournal(seatId, incarnation, trace));
    let journal: Journal;
    try {
      if (place === "obsolete") await erase();
      journal = await withOpenTimeout(openTimeoutMs, openIdbJournal(seatId, incarnation, trace));
      place = "stored";
    } catch {
      notice(inMemoryNotice);
      journal = { ...createMemoryJournal(), close: () => {} };
      place = journal;
    }
    await record.set({ disk, openedAtMs, isInMemory: place !== "stored" });
    return journal;
  }

  return {
    async open(incarnation) {
      try {
        const journal = await openJournal(incarnation);
        const contents = await journal.load();
        const pages = takeSessionPages(seatId, disk) ?? (await journal.loadPages());
        const opened = { journal, pages, records: contents.records, lost: contents.lost ?? lost };
        lost = null;
        return ok(opened);
      } catch (thrown) {
        return err(toJournalFailure(thrown));
      }
    },
    async wipe() {
      place = "obsolete";
      // The next opening tries again.
      await erase().catch(() => {});
    },
  };
}
