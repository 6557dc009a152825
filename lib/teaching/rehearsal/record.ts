/** Records an act for a reader, who plays it back and causes each fault with a button. */

import type { Flight } from "../../cluster/runtime/flights";
import { assert, must } from "../../kernel/assert";
import { cityOf, listOf } from "../../protocol/format";
import type { SiteId } from "../../protocol/ids";
import type { ActSnapshot } from "../../protocol/lab/lesson";
import type { PodSnapshot } from "../../protocol/lab/snapshot";
import type { Verb } from "../../protocol/verb";
import { describeAction } from "../lesson/labels";
import type { Lesson } from "../lesson/schema";
import { lessonSnapshot } from "../lesson/snapshot";
import type { ActRun } from "../lesson/state";
import { lobby } from "../lesson/state";
import { resultIn, simulateAct } from "./play";

/** Playback waits at a frame with an `action`, which is what happens next. */
export type ActFrame = {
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
const students = 5;
const ticksPerFrame = 3;

export function recordAct(lesson: Lesson, id: string, option = 0, seed = 1): RecordedAct {
  const index = lesson.acts.findIndex((act) => act.id === id);
  const act = must(lesson.acts[index], "the act");
  const frames: ActFrame[] = [];
  const flights: Flight[] = [];
  let ticks = 0;
  const simulation = simulateAct(lesson, index, {
    seed,
    students,
    option,
    isBrief: true,
    flights,
    look({ run }, snapshot, verbs) {
      ticks += 1;
      if (verbs.length === 0 && ticks % ticksPerFrame > 0 && run?.step !== "explain") return;
      // A frame is taken before its verbs are performed, so the last fault still belongs to the break.
      const step = run?.step === "break" || verbs.length > 0 ? "break" : "see";
      frames.push({ pod: snapshot(), step, ...(verbs.length > 0 && { action: actionLabel(verbs) }) });
    },
  });
  assert(simulation.ok, "every act of the course runs with this class");
  const result = resultIn(act, simulation.value);
  const last = withStaleReadsOf(simulation.value.snapshot(), must(frames.pop(), "a frame").pod);
  return {
    frames: [...frames, { pod: last, step: "see" }],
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
function withStaleReadsOf({ live }: PodSnapshot, pod: PodSnapshot): PodSnapshot {
  return live?.stale ? { ...pod, live } : pod;
}

/** The lesson's acts, as a class would see them after these runs. */
export function actsAfter(lesson: Lesson, past: readonly ActRun[]): readonly ActSnapshot[] {
  return lessonSnapshot(lesson, { ...lobby, past, isOver: true }, { progress: null }).acts;
}

const nameOf = (node: string) => (node === "coordinator" ? "the coordinator" : cityOf(node as SiteId));

/** Verbs that are due together are one action, named after the first. */
function actionLabel(verbs: readonly Verb[]): string {
  const verb = must(verbs[0], "a verb");
  const targets = [
    ...new Set(verbs.flatMap((each) => (each.do === verb.do && "site" in each ? nameOf(each.site) : []))),
  ];
  const sites = targets.length > 2 ? `${targets.length} sites` : listOf(targets);
  if (verb.do === "crash" && verb.graceful) return `Shut ${sites} down`;
  if (verb.do === "partition") return `Cut off ${listOf(verb.groups[0]?.map(nameOf) ?? [])}`;
  if (verb.do === "cut" && verbs.length === 1) return `Cut ${nameOf(verb.from)}’s link to ${nameOf(verb.to)}`;
  if (verb.do === "link" && verbs.length === 1) return `Slow the link to ${nameOf(verb.to)}`;
  if (verb.do === "resolve") return `Settle on ${verb.value}`;
  if (verb.do === "op" && verb.op.f === "put")
    return `Set the ${verb.op.key} to ${verb.op.value} at ${sites}`;
  if (verb.do === "op" && verb.op.f === "increment")
    return verbs.length > 1 ? `Cast ${verbs.length} votes at ${sites}` : `Vote at ${sites}`;
  return describeAction(verb, () => sites);
}
