import { useEffect, useEffectEvent, useMemo, useState } from "react";
import { useChallengeProgress } from "@/app/(learn)/_shared/progress/use-progress";
import { type Attempt, moveAtMs, movesOf, scenarioOf } from "@/lib/teaching/challenge/attempt";
import type { Challenge, Fix, Move } from "@/lib/teaching/challenge/schema";
import { freshState, loadPlayState, type PlayState, savePlayState } from "./play-state";
import { useAttemptPlayhead } from "./use-attempt-playhead";
import { useSimulation, useSimulator } from "./use-simulation";

export type Game = ReturnType<typeof useGame>;

/** One student's play of a challenge: the attack, its playback, and the actions that change it and record progress. */
export function useGame(challenge: Challenge) {
  const { progress, record } = useChallengeProgress(challenge.id);
  const [loaded] = useState(() => loadPlayState(challenge.id, progress));
  const [state, setState] = useState(loaded);
  useEffect(() => savePlayState(challenge.id, state), [challenge, state]);
  const update = (patch: Partial<PlayState>) => setState({ ...state, ...patch });

  const { moves, answer } = state;
  const attempt = useMemo<Attempt>(
    () => ({ challenge, moves: movesOf(challenge, moves), fix: null }),
    [challenge, moves],
  );
  const { simulate, error } = useSimulator();
  const { latest, current } = useSimulation(simulate, attempt);
  const untilMs = answer === "run" ? scenarioOf(attempt).durationMs : moveAtMs(challenge, moves.length);
  const { atMs, do: control } = useAttemptPlayhead(attempt, current, untilMs, untilMs);
  const result = answer === "run" && atMs === untilMs ? current : null;

  const recordResult = useEffectEvent((won: boolean) =>
    record({ attempted: true, ...(won && { moves: [...moves], revealed: state.isRevealed }) }),
  );
  useEffect(() => {
    if (result !== null) recordResult(result.verdict.won);
  }, [result]);

  const holds = challenge.answer === "holds";
  return {
    challenge,
    state,
    progress,
    error,
    hasPlayed: state !== loaded,
    simulate,
    playback: { simulation: latest, atMs },
    /** The attack, once it has played to the end. */
    result,
    play: (move: Move) => update({ moves: [...moves, move.id] }),
    undo: () => update({ moves: moves.slice(0, -1), answer: null, isRevealed: false }),
    run: () => update({ answer: "run" }),
    resume: () => update({ answer: null }),
    restart: () => update({ ...freshState, isHintShown: state.isHintShown }),
    showHint() {
      record({ hinted: true });
      update({ isHintShown: true });
    },
    answerHolds() {
      record({ attempted: true, ...(holds && { holds }) });
      update({ answer: "holds" });
    },
    reveal() {
      record({ revealed: true, ...(holds && { holds }) });
      update({ moves: challenge.solution ?? [], answer: holds ? "holds" : "run", isRevealed: true });
      control({ do: "go", atMs: moveAtMs(challenge, 0) });
    },
    chooseFix({ id, result }: Fix) {
      if (result === "stops") record({ fix: id });
      update({ fixes: [...state.fixes.filter((tried) => tried !== id), id] });
    },
  };
}
