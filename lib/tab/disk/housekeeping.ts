import { errorBodySchema } from "./claim";
import { clearFunctionDraft } from "./function-draft";
import { eraseJournal } from "./journal-idb";
import { eraseOutbox } from "./trace-outbox";
import type { Vault } from "./vault";

/** Per page load. Lab lookups are rate-limited per IP address, which a class may share. */
const maxLabsChecked = 5;

/** Deletes the journals and secrets of all this lab's seats from the browser. */
export async function eraseLab(vault: Vault, code: string): Promise<void> {
  for (const seat of await vault.all()) {
    if (seat.code === code) await eraseSeat(vault, seat.seatId);
  }
}

/** Deletes a seat's data. The vault entry goes last, so that an interrupted clean-up can be retried. */
export async function eraseSeat(vault: Vault, seatId: string): Promise<void> {
  clearFunctionDraft(seatId);
  await Promise.allSettled([eraseJournal(seatId), eraseOutbox(seatId)]);
  await vault.forget(seatId);
}

/** Deletes the data of labs that have ended, skipping this page's own lab. */
export async function eraseEndedLabs(vault: Vault, currentCode: string): Promise<void> {
  const codes = new Set((await vault.all()).map((seat) => seat.code as string));
  codes.delete(currentCode);
  for (const code of [...codes].slice(0, maxLabsChecked)) {
    if (await hasEnded(code)) await eraseLab(vault, code);
  }
}

/** An unknown lab has not necessarily ended: it may be on another server, or the data folder may be missing. */
async function hasEnded(code: string): Promise<boolean> {
  try {
    const response = await fetch(`/api/labs/${code}/exists`);
    return errorBodySchema.safeParse(await response.json()).data?.error.ended === true;
  } catch {
    return false;
  }
}
