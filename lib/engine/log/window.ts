import { immutableBytes } from "../../kernel/json";
import { limits } from "../../protocol/limits";
import { copyPatienceMs, type Site } from "../site";

/** How long what was sent to a replica or to the primary stays unanswered before it is sent again, in ms; then twice that. */
export const firstWaitMs = 500;
/** Entries on their way to one replica at once. */
const windowEntries = 8 * limits.entriesPerMessage;

/** What shipping a log to one replica needs to know, whatever the protocol. */
export type SendWindow = {
  /** True once the two logs are known to agree up to `next`. */
  matched: boolean;
  /** The first entry not yet sent. */
  next: number;
  /** When anything was last sent to it. */
  sentMono: number;
  /** How long what is unanswered may wait before it is sent again. */
  waitMs: number;
  copySentMono: number | null;
};

/** True while an entry may follow those that are on their way; `arrivedLsn` is the last that has arrived for certain. */
export function hasRoom({ next }: SendWindow, arrivedLsn: number): boolean {
  return next - arrivedLsn <= windowEntries;
}

/**
 * True where what was sent at `sinceMono` has stayed unanswered too long and is to be sent again. From then on
 * it may take twice as long, at most one timeout.
 */
export function timesOut(sent: SendWindow, sinceMono: number, { now, view }: Site): boolean {
  if (now.mono - sinceMono < sent.waitMs) return false;
  sent.waitMs = Math.min(2 * sent.waitMs, view?.cluster.detector.timeoutMs ?? 0);
  return true;
}

/** True where a copy is to be sent now: none is on its way. Notes that one is. */
export function beginCopy(sent: SendWindow, site: Site): boolean {
  const { mono } = site.now;
  if (sent.copySentMono !== null && mono - sent.copySentMono < copyPatienceMs(site)) return false;
  sent.copySentMono = mono;
  return true;
}

/** Bytes of entries in one message: with its envelope it is one frame. */
const messageBytes = 40 * 1024;

/** As many of the entries as one message carries; at least one. The largest, a `cas` of two full values, fits. */
export function batch<Entry extends object>(entries: readonly Entry[]): readonly Entry[] {
  if (entries.length < 2) return entries;
  let bytes = 0;
  const cut = entries.findIndex((entry, i) => {
    bytes += immutableBytes(entry);
    return i > 0 && bytes > messageBytes;
  });
  return cut === -1 ? entries : entries.slice(0, cut);
}
