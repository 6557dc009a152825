import type { JournalRecord } from "../../engine/types";
import { err, ok, type Result } from "../../kernel/result";
import { applyJournalChanges, type Disk, type JournalChange, type JournalFailure } from "../../runtime/disk";

/** The recovered records. `lost` is a user-facing explanation if stored records were lost, otherwise null. */
export type JournalContents = { readonly records: readonly JournalRecord[]; readonly lost: string | null };

/**
 * A site's write-ahead log. Calls must not overlap. The journal contract tests check every implementation: records
 * load in write order, and each `write` is atomic and is durable once it resolves successfully.
 */
export type Journal = {
  readonly load: () => Promise<JournalContents>;
  readonly write: (changes: readonly JournalChange[]) => Promise<Result<null, JournalFailure>>;
  /** Deletes all records, simulating a lost disk. */
  readonly wipe: () => Promise<void>;
  readonly close: () => void;
};

/** For tabs whose browser offers no storage: it lives as long as the page. */
export function createMemoryJournal(): Journal {
  const records: JournalRecord[] = [];
  let closed = false;
  return {
    load: async () => ({ records: [...records], lost: null }),
    write: async (changes) => {
      if (closed) return err({ code: "BROKEN", message: "The journal is closed." });
      applyJournalChanges(records, changes);
      return ok(null);
    },
    wipe: async () => {
      records.length = 0;
    },
    close: () => {
      closed = true;
    },
  };
}

/** Adapts a journal to the site host's `Disk` port. */
export function diskOf(journal: Journal): Disk {
  return { write: (changes, done) => void journal.write(changes).then(done) };
}
