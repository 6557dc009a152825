import { type ReactNode, useState } from "react";
import { WithTerms } from "@/app/_shared/glossary/term";
import { Modal } from "@/app/_shared/ui/modal";
import { type Challenge, maxMoves } from "@/lib/teaching/challenge/schema";
import {
  Action,
  Board,
  Controls,
  choiceButton,
  countMoves,
  focusOnMount,
  headline,
  Intro,
  mainButton,
  moveButton,
  plainButton,
  subheading,
  textButton,
} from "./board";
import { MoveButtons } from "./move-buttons";
import type { RepairedRun } from "./repaired-run";
import { Stage } from "./stage";
import type { Game } from "./use-game";

type Props = { readonly game: Game; readonly onExplain: (run: RepairedRun) => void };

/** The student plays moves against the claim, or answers that it is true. */
export function BreakIt({ game, onExplain }: Props) {
  const isRefuted = game.result !== null || game.state.answer === "holds";
  return (
    <Board>
      <Claim challenge={game.challenge}>{!isRefuted && <Goal game={game} />}</Claim>
      <Stage
        {...game.playback}
        renderMoves={(...sites) =>
          !isRefuted && <MoveButtons game={game} sites={sites} className={moveButton} />
        }
      />
      {isRefuted ? <FailedAttempt game={game} onExplain={onExplain} /> : <MovePicker game={game} />}
    </Board>
  );
}

export function Claim({
  challenge,
  children,
}: {
  readonly challenge: Challenge;
  readonly children?: ReactNode;
}) {
  return (
    <Intro challenge={challenge} step="Break it">
      <h1 className={headline}>“{challenge.claim}”</h1>
      <p className="text-muted">
        <WithTerms text={challenge.setup} />
      </p>
      {children}
    </Intro>
  );
}

function Goal({ game }: { readonly game: Game }) {
  const { challenge, state } = game;
  // When the goal replaces a result, the focused button has gone with it.
  const [takesFocus] = useState(game.hasPlayed);
  return (
    <>
      <h2 ref={takesFocus ? focusOnMount : null} tabIndex={-1} className={subheading}>
        {challenge.goalText} <span className="block text-muted">{describeBudget(game)}</span>
      </h2>
      {state.isHintShown && (
        <p ref={focusOnMount} tabIndex={-1} className="rounded-2xl bg-sunken px-4.5 py-2.5 outline-none">
          <b className="font-strong">Hint:</b> {challenge.hint}
        </p>
      )}
    </>
  );
}

function MovePicker({ game }: { readonly game: Game }) {
  const { state } = game;
  const isOpen = state.answer === null;
  const hasMoves = state.moves.length > 0;
  const actions = (
    <>
      <Action className={plainButton} isEnabled={isOpen && hasMoves} onClick={game.undo}>
        Undo
      </Action>
      <Action className={plainButton} isEnabled={isOpen && !state.isHintShown} onClick={game.showHint}>
        Hint
      </Action>
      <Action className={mainButton} isEnabled={isOpen && hasMoves} onClick={game.run}>
        {isOpen ? "Run to the end" : "Running…"}
      </Action>
    </>
  );
  return (
    <Controls actions={actions}>
      <p className="text-muted max-lg:hidden">Choose a move on a site or link of the board, or:</p>
      <div className="flex gap-1.5 *:w-auto *:grow">
        <MoveButtons game={game} sites={[]} className={choiceButton} />
      </div>
      <p className="mt-2 text-muted">Do you think that no attack can work?</p>
      <Action className={choiceButton} isEnabled={isOpen} onClick={game.answerHolds}>
        The claim is true
      </Action>
      {game.progress.attempted && <RevealButton game={game} />}
    </Controls>
  );
}

/** Par is hidden until the first attempt, or a claim that holds would give itself away by having none. */
function describeBudget({ challenge: { par }, state, progress }: Game): string {
  const left = maxMoves - state.moves.length;
  if (left === 0) return "You have no moves left.";
  if (progress.attempted && par !== null) return `It can be done in ${countMoves(par)}.`;
  return left === maxMoves ? `You have up to ${maxMoves} moves.` : `You have ${countMoves(left)} left.`;
}

/** Follows an attack that missed the goal, or a wrong "The claim is true". */
function FailedAttempt({ game, onExplain }: Props) {
  const { challenge, state, result } = game;
  const diagram = result?.diagram;
  const actions = (
    <>
      {state.moves.length > 0 && (
        <button type="button" className={plainButton} onClick={game.resume}>
          Edit my moves
        </button>
      )}
      {result !== null && (
        <button type="button" className={plainButton} onClick={game.answerHolds}>
          The claim is true
        </button>
      )}
      <button type="button" className={mainButton} onClick={game.restart}>
        Try again
      </button>
    </>
  );
  return (
    <Controls actions={actions}>
      <section
        key={state.answer}
        ref={focusOnMount}
        tabIndex={-1}
        aria-labelledby="verdict"
        className="space-y-2 outline-none"
      >
        <h2 id="verdict" className={subheading}>
          {result === null ? "This claim can be broken." : "The claim survived this attack."}{" "}
          <span className="block text-muted">{result?.verdict.headline}</span>
        </h2>
        {result !== null && <p>{result.verdict.detail}</p>}
        {result !== null && (
          <p>
            <b className="font-strong">After your last move:</b> {result.verdict.ending}
          </p>
        )}
        {result?.verdict.aside && <p>{result.verdict.aside}</p>}
        <p className="text-muted">
          Your goal: {challenge.goalText}{" "}
          {challenge.par !== null && `It can be done in ${countMoves(challenge.par)}.`}
        </p>
      </section>
      <div className="flex flex-wrap gap-x-5">
        {diagram && (
          <button type="button" className={textButton} onClick={() => onExplain(diagram)}>
            Why?
          </button>
        )}
        <RevealButton game={game} />
      </div>
    </Controls>
  );
}

function RevealButton({ game }: { readonly game: Game }) {
  const [isAsking, setAsking] = useState(false);
  const isAnswered = game.progress.moves !== undefined || game.progress.holds === true;
  function close(choice: string): void {
    setAsking(false);
    if (choice === "reveal") game.reveal();
  }
  return (
    <div>
      <button type="button" className={textButton} onClick={isAnswered ? game.reveal : () => setAsking(true)}>
        Show the solution
      </button>
      {isAsking && (
        <Modal title="Show the solution?" onClose={close}>
          <p className="mt-2 text-muted">
            Your progress will mark this challenge as revealed instead of solved.
          </p>
          <form method="dialog" className="mt-5 flex gap-2">
            <button type="submit" className={plainButton}>
              Keep trying
            </button>
            <button type="submit" value="reveal" className={mainButton}>
              Show it
            </button>
          </form>
        </Modal>
      )}
    </div>
  );
}
