import { useEffect, useMemo, useState } from "react";
import { WithTerms } from "@/app/_shared/glossary/term";
import { KeepProgress } from "@/app/(learn)/_shared/progress/keep-progress";
import { useCourse } from "@/app/(learn)/_shared/progress/use-course";
import { type Attempt, moveAtMs, scenarioOf } from "@/lib/teaching/challenge/attempt";
import type { Fix } from "@/lib/teaching/challenge/schema";
import { shownFixes } from "@/lib/teaching/challenge/wording";
import type { Simulation } from "./attempt-worker";
import {
  Board,
  Controls,
  choiceButton,
  countMoves,
  focusOnMount,
  headline,
  Intro,
  mainButton,
  plainButton,
  subheading,
  textButton,
} from "./board";
import { FixResult } from "./fix-result";
import type { RepairedRun } from "./repaired-run";
import { isRevealed, NextSteps } from "./solved";
import { Stage } from "./stage";
import { useAttemptPlayhead } from "./use-attempt-playhead";
import type { Game } from "./use-game";
import { type Simulate, useSimulation } from "./use-simulation";

/** After a successful attack, the student picks a setting to stop it. */
export function FixIt({
  game,
  attack,
  onExplain,
}: {
  readonly game: Game;
  readonly attack: Simulation;
  readonly onExplain: (run: RepairedRun) => void;
}) {
  const { challenge, state } = game;
  const { diagram } = attack;
  const chosen = challenge.fixes.find(({ id }) => id === state.fixes.at(-1));
  // A fix that was chosen before this page opened goes straight to its result.
  const [fixesAtMount] = useState(state.fixes);
  const isDone = challenge.fixes.some(({ id }) => id === game.progress.fix);
  return (
    <Board>
      <Intro
        challenge={challenge}
        step={isRevealed(game) ? "Fix it · Solution revealed" : isDone ? "Solved" : "Fix it"}
      >
        <h1 ref={focusOnMount} tabIndex={-1} className={headline}>
          {attack.verdict.headline}
        </h1>
        <p className="font-strong">{describeScore(game)}</p>
        <p className="text-muted">
          <WithTerms text={challenge.explanation} />
        </p>
      </Intro>
      {chosen === undefined ? (
        <Stage
          {...game.playback}
          banner={<p className={`${banner} max-lg:hidden`}>{attack.verdict.detail}</p>}
        />
      ) : (
        <FixTrial
          key={chosen.id}
          simulate={game.simulate}
          attack={attack.attempt}
          fix={chosen}
          isRevealed={isRevealed(game)}
          startsWithReplay={state.fixes !== fixesAtMount}
        />
      )}
      <Controls actions={isDone ? <NextSteps id={challenge.id} /> : <FixPrompt id={challenge.id} />}>
        <KeepProgress isItemDone={isDone} />
        {chosen === undefined && <p className="lg:hidden">{attack.verdict.detail}</p>}
        <h2 className={subheading}>
          {isDone && !isRevealed(game) && "Solved. "}
          {isDone
            ? "Compare the other changes."
            : `Which change stops ${state.isRevealed ? "this" : "your"} attack?`}
        </h2>
        <FixChoices game={game} chosen={chosen} />
        <div className="flex flex-wrap gap-x-5">
          {diagram && (
            <button type="button" className={textButton} onClick={() => onExplain(diagram)}>
              Why did it break?
            </button>
          )}
          <button type="button" className={textButton} onClick={game.restart}>
            Try another attack
          </button>
        </div>
      </Controls>
    </Board>
  );
}

const fixesId = "fixes";

function showFixes(): void {
  const fixes = document.getElementById(fixesId);
  fixes?.focus({ preventScroll: true });
  fixes?.scrollIntoView({ block: "center" });
}

/** An attack alone earns no mark, and a phone has the fixes below the screen. */
function FixPrompt({ id }: { readonly id: string }) {
  const { listHref, next } = useCourse(id);
  return (
    <>
      <a href={next?.href ?? listHref} className={plainButton}>
        Skip for now
      </a>
      <button type="button" className={mainButton} onClick={showFixes}>
        Choose a fix
      </button>
    </>
  );
}

function FixChoices({ game, chosen }: { readonly game: Game; readonly chosen: Fix | undefined }) {
  const { challenge, state } = game;
  return (
    <fieldset
      id={fixesId}
      aria-label="Fixes"
      tabIndex={-1}
      className="rounded-2xl outline-offset-4 outline-accent focus:outline-2 flex grow flex-col gap-1.5 lg:*:max-h-13.5 lg:*:min-h-9 lg:*:grow"
    >
      {shownFixes(challenge).map((fix) => (
        <button
          key={fix.id}
          type="button"
          aria-pressed={fix === chosen}
          className={choiceButton}
          onClick={() => game.chooseFix(fix)}
        >
          {fix.label}
          {fix !== chosen && state.fixes.includes(fix.id) && (
            <span className="font-normal text-muted">
              {" "}
              · {fix.result === "stops" ? "works" : "not enough"}
            </span>
          )}
        </button>
      ))}
    </fieldset>
  );
}

const banner = "border-b border-line bg-surface px-5 py-2 text-note lg:px-10 lg:py-3 lg:text-base";

function describeScore({ challenge: { par }, state }: Game): string {
  const moves = countMoves(state.moves.length);
  if (state.isRevealed) return `The solution takes ${moves}.`;
  return state.moves.length === par
    ? `You broke it in ${moves}, the fewest possible.`
    : `You broke it in ${moves}. It can be done in ${par}.`;
}

/** Replays the attack under a fix, then shows the result. From there it, or a counterexample, can be watched again. */
function FixTrial({
  simulate,
  attack,
  fix,
  isRevealed,
  startsWithReplay,
}: {
  readonly simulate: Simulate;
  readonly attack: Attempt;
  readonly fix: Fix;
  readonly isRevealed: boolean;
  readonly startsWithReplay: boolean;
}) {
  const attempt = useMemo(() => ({ ...attack, fix }), [attack, fix]);
  const { current } = useSimulation(simulate, attempt);
  const [isFirstReplay, setFirstReplay] = useState(startsWithReplay);
  const [watched, setWatched] = useState<Attempt | null>(null);
  const watchedSimulation = useSimulation(simulate, watched).current;
  if (watched !== null)
    return <Replay attempt={watched} simulation={watchedSimulation} onClose={() => setWatched(null)} />;
  if (isFirstReplay || !current?.fixVerdict)
    return (
      <Replay attempt={attempt} simulation={current} closesAtEnd onClose={() => setFirstReplay(false)} />
    );
  return (
    <FixResult attempt={attempt} verdict={current.fixVerdict} isRevealed={isRevealed} onWatch={setWatched} />
  );
}

function Replay({
  attempt,
  simulation,
  closesAtEnd = false,
  onClose,
}: {
  readonly attempt: Attempt;
  readonly simulation: Simulation | null;
  readonly closesAtEnd?: boolean;
  readonly onClose: () => void;
}) {
  const endMs = scenarioOf(attempt).durationMs;
  const { atMs } = useAttemptPlayhead(attempt, simulation, moveAtMs(attempt.challenge, 0), endMs);
  const isOver = atMs === endMs;
  useEffect(() => {
    if (isOver && closesAtEnd) onClose();
  }, [isOver, closesAtEnd, onClose]);
  const bar = (
    <div className={`${banner} flex items-center justify-between gap-3`}>
      <p role="status">
        <b className="block font-strong">{attempt.fix?.label}</b>{" "}
        {isOver ? simulation?.verdict.headline : "Replaying the attack…"}
      </p>
      <button ref={focusOnMount} type="button" className={plainButton} onClick={onClose}>
        Show the result
      </button>
    </div>
  );
  return <Stage simulation={simulation} atMs={atMs} banner={bar} />;
}
