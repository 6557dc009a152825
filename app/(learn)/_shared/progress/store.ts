import * as z from "zod/mini";
import {
  currentProgressVersion,
  type DraftKind,
  draftIds,
  draftKey,
  progressKinds,
  readItem,
  writeItem,
} from "@/app/_shared/drafts/storage";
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

const studentSchema = z.object({ name: z.string().check(z.maxLength(maxNameChars)) });

let snapshot: { readonly version: number; readonly progress: Progress } | null = null;

function read<Value>(kind: DraftKind, id: string, schema: z.ZodMiniType<Value>): Value | undefined {
  return schema.safeParse(readItem(draftKey(kind, id))).data;
}

function readAll<Value>(kind: DraftKind, schema: z.ZodMiniType<Value>): Record<string, Value> {
  return Object.fromEntries(
    draftIds(kind).flatMap((id) => {
      const value = read(kind, id, schema);
      return value === undefined ? [] : [[id, value]];
    }),
  );
}

function write(kind: DraftKind, id: string, value: object | null): void {
  writeItem(draftKey(kind, id), value);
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

/** The same object until the progress changes. */
export function currentProgress(): Progress {
  const version = currentProgressVersion();
  if (snapshot?.version !== version) snapshot = { version, progress: readProgress() };
  return snapshot.progress;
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

/** Fills the gaps in this browser's progress and replaces nothing. */
export function importProgress(imported: Progress, items: readonly { readonly id: string }[]): void {
  const local = readProgress();
  if (local.name === "") recordName(imported.name);
  for (const { id } of items) {
    if (imported.challenges[id]) recordChallenge(id, { ...imported.challenges[id], ...local.challenges[id] });
    const [theirs, ours] = [imported.designs[id], local.designs[id]];
    if (theirs) recordDesign(id, { ...(ours?.passed ? ours : theirs), draft: ours?.draft ?? theirs.draft });
  }
  importExercises(imported.exercises);
  for (const act of imported.acts ?? []) saveFinishedAct(act);
}

/** For the next student at a shared computer. */
export function deleteProgress(): void {
  for (const kind of progressKinds) for (const id of draftIds(kind)) write(kind, id, null);
}
