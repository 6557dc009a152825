import { every, type Timing } from "../../lib/cluster/net/timing";
import { rateLimitOf, trafficCommands } from "../../lib/teaching/lesson/load";
import { ifPlaying } from "../../lib/teaching/lesson/phases";
import { actOf } from "../../lib/teaching/lesson/runs";
import { nextTransitionAt } from "../../lib/teaching/lesson/tick";
import type { Pod } from "../pod/pod";
import { progressOf } from "./class/progress";
import { activeLesson, type LabState, podOf, runnersOf } from "./state";

/** `draining`: bots and background traffic send no new requests, so that none is in flight when the timers stop. */
export type Phase = "awake" | "draining" | "resting";

export const drainAfterMs = 4 * 60_000;
/** Draining lasts from one check to the next, so this is well above a request's timeout. */
export const checkEveryMs = 20_000;

export type Rest = ReturnType<typeof createRest>;

/** Decides when a lab that nobody has open rests. See `lib/decisions/resting-labs.md`. */
export function createRest(
  timing: Timing,
  isBusy: (idleMs: number) => boolean,
  onPhase: (phase: Phase) => void,
) {
  let phase: Phase = "awake";
  let idleMs = 0;
  let sockets = 0;

  function enter(next: Phase): void {
    if (next === phase) return;
    phase = next;
    onPhase(phase);
  }

  function wake(): void {
    idleMs = 0;
    enter("awake");
  }

  function check(): void {
    idleMs = sockets > 0 ? 0 : idleMs + checkEveryMs;
    if (idleMs <= drainAfterMs || isBusy(idleMs)) enter("awake");
    else enter(phase === "awake" ? "draining" : "resting");
  }

  return {
    isAwake: () => phase === "awake",
    /** Whether any page has the lab open. */
    isHeld: () => sockets > 0,
    wake,
    /** Keeps the lab awake until the returned function is called. */
    hold() {
      sockets += 1;
      wake();
      return () => void sockets--;
    },
    /** For a lab that has just been loaded, and so has nothing to drain. */
    beginNow: () => enter(isBusy(Infinity) ? "awake" : "resting"),
    close: every(timing, checkEveryMs, check),
  };
}

/** Whether bots are serving traffic that a command asked for, or a countdown is running that a rest would prolong. */
export function hasWork(lab: LabState, pod: Pod, wallMs: number, idleMs: number): boolean {
  const { traffic, resumesAtMs } = podOf(lab, pod.id);
  if (Object.values(resumesAtMs).some((atMs) => atMs > wallMs)) return true;
  const { ratePerSec, unattendedMinutes = Infinity } = traffic;
  const isWanted = ratePerSec > 0 && idleMs <= unattendedMinutes * 60_000;
  const hasTraffic = isWanted && !lab.frozen && runnersOf(lab, pod.id).some(({ isBot }) => isBot);
  const classState = activeLesson(lab);
  if (classState === null) return hasTraffic;
  const { lesson, lessonState } = classState;
  const { run } = lessonState;
  const act = actOf(lesson, run);
  if (run === null || act === undefined) return false;
  // The log does not say who set the traffic, so any rate but the act's own counts as a command's.
  const [own] = trafficCommands(act, run.formation.cluster, rateLimitOf(act, lessonState));
  if (hasTraffic && ratePerSec !== own?.ratePerSec) return true;
  const playing = pod.isComplete() && lessonState.stoppedAtMs === null ? ifPlaying(run) : null;
  return playing !== null && (nextTransitionAt(act, playing, progressOf(pod, lab)) ?? 0) > wallMs;
}
