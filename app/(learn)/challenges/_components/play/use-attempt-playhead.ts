import { usePlayhead } from "@/app/_shared/player/use-playhead";
import { type Attempt, moveAtMs } from "@/lib/teaching/challenge/attempt";
import type { Simulation } from "./attempt-worker";

/** A turn takes this long on screen however long it is in the simulation, and so does the rest of the run. */
const shownTurnMs = 1200;

/** Plays an attempt from `startMs` to `untilMs`, once it has been simulated. */
export function useAttemptPlayhead(
  { challenge, moves }: Attempt,
  simulation: Simulation | null,
  startMs: number,
  untilMs: number,
) {
  const paceAt = (atMs: number) =>
    (atMs < moveAtMs(challenge, moves.length) ? challenge.turnMs : challenge.tailMs) / shownTurnMs;
  return usePlayhead(simulation?.frames ?? [], { startMs, untilMs, paceAt, isSkippable: true });
}
