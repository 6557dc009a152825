import * as z from "zod/mini";
import { type DraftKind, draftIds, draftKey, readItem, writeItem } from "@/app/_shared/drafts/storage";
import { finishedActs, saveFinishedAct } from "@/app/(learn)/_shared/drafts/finished-acts";
import {
  type ChallengeProgress,
  challengeProgressSchema,
  type DesignProgress,
  designProgressSchema,
  mergeChallengeProgress,
} from "@/lib/teaching/challenge/homework/progress";
import { maxNameChars, type Progress } from "@/lib/teaching/challenge/homework/submission";
import { importExercises, readExercises } from "./exercise-progress";

// Each item has its own key, and every write merges with what is stored, so tabs keep each other's progress.

type Entry = { readonly kind: DraftKind; readonly id: string; readonly value: object };
type Snapshot = { readonly progress: Progress; readonly hasSaveFailed: boolean };

const studentSchema = z.object({ name: z.string().check(z.maxLength(maxNameChars)) });

/** What the browser refused to store, by key. It can still be handed in from this page. */
const unsaved = new Map<string, Entry>();
const listeners = new Set<() => void>();
let snapshot: Snapshot | null = null;

function read<Value>(kind: DraftKind, id: string, schema: z.ZodMiniType<Value>): Value | undefined {
  const key = draftKey(kind, id);
  return schema.safeParse(unsaved.get(key)?.value ?? readItem(key)).data;
}

function readAll<Value>(kind: DraftKind, schema: z.ZodMiniType<Value>): Record<string, Value> {
  const unsavedIds = [...unsaved.values()].filter((entry) => entry.kind === kind).map(({ id }) => id);
  return Object.fromEntries(
    [...draftIds(kind), ...unsavedIds].flatMap((id) => {
      const value = read(kind, id, schema);
      return value === undefined ? [] : [[id, value]];
    }),
  );
}

function write(kind: DraftKind, id: string, value: object): void {
  const key = draftKey(kind, id);
  if (writeItem(key, value)) unsaved.delete(key);
  else unsaved.set(key, { kind, id, value });
  notify();
}

function notify(): void {
  snapshot = null;
  for (const listener of listeners) listener();
}

function readProgress(): Progress {
  const acts = [...finishedActs()];
  return {
    name: read("student", "profile", studentSchema)?.name ?? "",
    challenges: readAll("challenge", challengeProgressSchema),
    designs: readAll("design", designProgressSchema),
    exercises: readExercises(),
    ...(acts.length > 0 && { acts }),
  };
}

export function progressSnapshot(): Snapshot {
  snapshot ??= { progress: readProgress(), hasSaveFailed: unsaved.size > 0 };
  return snapshot;
}

export function subscribeToProgress(listener: () => void): () => void {
  // These outlive the subscription, as the snapshot does. A page in the back-forward cache misses `storage` events.
  addEventListener("storage", notify);
  addEventListener("pageshow", notify);
  listeners.add(listener);
  return () => listeners.delete(listener);
}

export function recordChallenge(id: string, added: ChallengeProgress): void {
  write("challenge", id, mergeChallengeProgress(read("challenge", id, challengeProgressSchema) ?? {}, added));
}

export function recordDesign(id: string, added: DesignProgress): void {
  const old = read("design", id, designProgressSchema);
  const { passed, searched } = added.passed === undefined ? (old ?? {}) : added;
  write("design", id, { draft: added.draft ?? old?.draft, passed, searched });
}

export const recordName = (name: string) => write("student", "profile", { name });

/** Fills the gaps in this browser's progress and replaces nothing. Returns false if the browser refused to store it. */
export function importProgress(imported: Progress, items: readonly { readonly id: string }[]): boolean {
  const local = readProgress();
  if (local.name === "") recordName(imported.name);
  for (const { id } of items) {
    if (imported.challenges[id]) recordChallenge(id, { ...imported.challenges[id], ...local.challenges[id] });
    const [theirs, ours] = [imported.designs[id], local.designs[id]];
    if (theirs) recordDesign(id, { ...(ours?.passed ? ours : theirs), draft: ours?.draft ?? theirs.draft });
  }
  const areExercisesSaved = importExercises(imported.exercises);
  const areActsSaved = (imported.acts ?? []).every(saveFinishedAct);
  notify();
  return areExercisesSaved && areActsSaved && unsaved.size === 0;
}

/** For the next student at a shared computer. */
export function deleteProgress(): void {
  for (const kind of ["challenge", "design", "student", "solved", "merge", "act"] as const)
    for (const id of draftIds(kind)) writeItem(draftKey(kind, id), null);
  unsaved.clear();
  notify();
}
