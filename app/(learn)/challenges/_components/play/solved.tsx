import { WithTerms } from "@/app/_shared/glossary/term";
import { ShareProgress } from "@/app/(learn)/_shared/progress/share-progress";
import { useCourse } from "@/app/(learn)/_shared/progress/use-course";
import { Board, Controls, focusOnMount, headline, Intro, mainButton, plainButton, textButton } from "./board";
import { Stage } from "./stage";
import type { Game } from "./use-game";

export const isRevealed = ({ state, progress }: Game) => state.isRevealed || progress.revealed === true;

/** The ways on from an answered challenge. Moving on is the main action only when nothing is left to do here. */
export function NextSteps({ game, isDone }: { readonly game: Game; readonly isDone: boolean }) {
  const { listHref, next } = useCourse(game.challenge.id);
  return (
    <>
      {game.hasSaveFailed && (
        <p role="alert" className="w-full text-note">
          This browser could not save your progress. Copy it before you leave the page.
        </p>
      )}
      <ShareProgress className={plainButton} />
      <a href={next?.href ?? listHref} className={isDone ? mainButton : `${plainButton} grow`}>
        {next === null ? "All challenges" : "Next challenge"}
      </a>
    </>
  );
}

/** The end of a challenge whose claim is true, and so needs no fix. */
export function ClaimHolds({ game }: { readonly game: Game }) {
  const { challenge } = game;
  return (
    <Board>
      <Intro challenge={challenge} step={isRevealed(game) ? "Solution revealed" : "Solved"}>
        <h1 ref={focusOnMount} tabIndex={-1} className={headline}>
          {game.state.isRevealed ? "The claim is true." : "You’re right: the claim is true."}
        </h1>
        <p className="font-strong">“{challenge.claim}”</p>
        <p className="text-muted">
          <WithTerms text={challenge.explanation} />
        </p>
      </Intro>
      <Stage {...game.playback} />
      <Controls actions={<NextSteps game={game} isDone />}>
        <p>{game.playback.simulation?.holdsReply}</p>
        <button type="button" className={textButton} onClick={game.restart}>
          Try another attack
        </button>
      </Controls>
    </Board>
  );
}
