/** Records an act for a reader, who plays it back and causes each fault with a button. */

import { findWording } from "../../cluster/faults/describe";
import type { Flight } from "../../cluster/runtime/flights";
import { assert, must } from "../../kernel/assert";
import { listOf, nodeName } from "../../protocol/format";
import type { ActSnapshot } from "../../protocol/lab/lesson";
import type { PodSnapshot } from "../../protocol/lab/snapshot";
import type { Verb } from "../../protocol/verb";
import type { Frame } from "../../simulator/playback/playhead";
import { citiesWantedFor } from "../lesson/formation";
import type { Lesson } from "../lesson/schema";
import { lessonSnapshot } from "../lesson/snapshot";
import type { ActRun } from "../lesson/state";
import { lobby } from "../lesson/state";
import { resultIn, simulateAct } from "./play";

/** Playback waits at a frame with an `action`, which is what happens next. */
export type ActFrame = Frame & {
  readonly pod: PodSnapshot;
  readonly step: "break" | "see";
  readonly action?: string;
};
export type RecordedAct = {
  readonly frames: readonly ActFrame[];
  readonly flights: readonly Flight[];
  readonly run: ActRun;
};

/** As many as the largest cluster in the course needs. */
const minStudents = 5;
const ticksPerFrame = 3;

export function recordAct(lesson: Lesson, id: string, option = 0, seed = 1): RecordedAct {
  const index = lesson.acts.findIndex((act) => act.id === id);
  const act = must(lesson.acts[index], "the act");
  const frames: ActFrame[] = [];
  const flights: Flight[] = [];
  let ticks = 0;
  const simulation = simulateAct(lesson, index, {
    seed,
    students: Math.max(minStudents, citiesWantedFor(act)),
    option,
    isBrief: true,
    flights,
    look({ run }, snapshot, verbs) {
      ticks += 1;
      if (verbs.length === 0 && ticks % ticksPerFrame > 0 && run?.step !== "explain") return;
      // A frame is taken before its verbs are performed, so the last fault still belongs to the break.
      const step = run?.step === "break" || verbs.length > 0 ? "break" : "see";
      const pod = snapshot();
      frames.push({ atMs: pod.nowMs, pod, step, ...(verbs.length > 0 && { action: actionLabel(verbs) }) });
    },
  });
  assert(simulation.ok, "an act runs with the class that it was written for");
  const result = resultIn(act, simulation.value);
  const last = withFinalStaleReads(simulation.value.snapshot(), must(frames.pop(), "a frame").pod);
  return {
    frames: [...frames, { atMs: last.nowMs, pod: last, step: "see" }],
    flights: flights.flatMap(asShownInAct),
    run: { ...simulation.value.run, result },
  };
}

/** Clients' requests would bury the heartbeats. A whole class writes, so only the rare messages have room for a label. */
function asShownInAct(flight: Flight): readonly Flight[] {
  const { kind } = flight;
  if (kind === "request" || kind === "reply") return [];
  const isRare = !flight.isLost && ["election", "release", "promotion"].includes(kind);
  return [isRare ? flight : { ...flight, label: "" }];
}

/** A read is judged some time after it ends, so the live count lacks the last ones. */
function withFinalStaleReads({ live }: PodSnapshot, pod: PodSnapshot): PodSnapshot {
  return live?.stale ? { ...pod, live } : pod;
}

/** The lesson's acts, as a class would see them after these runs. */
export function actsAfter(lesson: Lesson, past: readonly ActRun[]): readonly ActSnapshot[] {
  return lessonSnapshot(lesson, { ...lobby, past, isOver: true }, { progress: null }).acts;
}

/** Verbs that are due together are one action, named after the first. Its site or link end stands for all of theirs. */
function actionLabel(verbs: readonly Verb[]): string {
  const verb = must(verbs[0], "a verb");
  const targets = new Set(verbs.filter((each) => each.do === verb.do).flatMap(findTarget));
  const sites = targets.size > 2 ? `${targets.size} sites` : listOf([...targets].map(nodeName));
  if (verb.do === "op" && verb.op.f === "increment" && verbs.length > 1)
    return `Cast ${verbs.length} votes at ${sites}`;
  return findWording(verb.do).actionLabel(verb, (place) => (targets.has(place) ? sites : nodeName(place)));
}

function findTarget(verb: Verb): readonly string[] {
  if ("site" in verb) return [verb.site];
  return "to" in verb ? [verb.to] : [];
}
