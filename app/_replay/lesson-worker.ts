import type { Lesson } from "@/lib/lesson/schema";
import { writers } from "@/lib/tools/export/formats";
import { playAct } from "@/lib/tools/lesson/play";
import { openForAct } from "./for-act";

export type ActAsked = { readonly lesson: Lesson; readonly act: number };

/** Enough to resemble a class, and few enough to simulate in a few seconds. */
const students = 8;

/** Simulates one act with bots and responds with its trace or an error. */
self.onmessage = async ({ data: { lesson, act } }: MessageEvent<ActAsked>) => {
  await openForAct(lesson.acts[act]);
  const played = playAct(lesson, act, { seed: 1, students });
  const read = played.ok ? { ok: true, value: new Blob([writers.trace(played.value)]) } : played;
  self.postMessage(read);
};
