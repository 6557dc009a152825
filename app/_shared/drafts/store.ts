import * as z from "zod/mini";
import { type DraftKind, draftIds, draftKey, readItem, writeItem } from "./storage";

/** A draft and the revision that a tab last read or wrote; null before the first save. */
export type DraftRef = { readonly id: string; readonly revision: string | null };

const headerSchema = z.object({ revision: z.string(), savedAt: z.number() });

/** `crypto.randomUUID` is not available on plain http. */
const randomId = () => crypto.getRandomValues(new Uint32Array(2)).join("-");

export const newDraftRef = (): DraftRef => ({ id: randomId(), revision: null });

/** Newest first. Unreadable drafts are skipped but stay in storage: a later version may have written them. */
export function listDrafts<Value>(
  kind: DraftKind,
  schema: z.ZodMiniType<Value>,
): readonly (DraftRef & Value)[] {
  const recordSchema = z.extend(headerSchema, { value: z.unknown() });
  return draftIds(kind)
    .flatMap((id) => {
      const record = recordSchema.safeParse(readItem(draftKey(kind, id))).data;
      const value = schema.safeParse(record?.value);
      return record !== undefined && value.success ? [{ ...record, id, value: value.data }] : [];
    })
    .sort((a, b) => b.savedAt - a.savedAt)
    .map(({ id, revision, value }) => ({ ...value, id, revision }));
}

/**
 * Returns the reference for the next save, or null if the write is lost. If another tab has saved the draft since
 * `ref` was read, the value gets a new id, so both versions survive.
 *
 * Plain http has no Web Locks, so the check and the write are not atomic. Call this only in response to user input,
 * which reaches one tab at a time, and never from a timer or on unload.
 */
export function saveDraft(kind: DraftKind, ref: DraftRef, value: object): DraftRef | null {
  const stored = readItem(draftKey(kind, ref.id));
  const isStale = stored !== null && headerSchema.safeParse(stored).data?.revision !== ref.revision;
  const id = isStale ? randomId() : ref.id;
  const revision = randomId();
  return writeItem(draftKey(kind, id), { revision, savedAt: Date.now(), value }) ? { id, revision } : null;
}

export function deleteDraft(kind: DraftKind, id: string): void {
  writeItem(draftKey(kind, id), null);
}
