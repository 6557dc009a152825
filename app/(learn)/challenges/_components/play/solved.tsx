import { WithTerms } from "@/app/_shared/glossary/term";
import { KeepProgress } from "@/app/(learn)/_shared/progress/keep-progress";
import { ShareProgress } from "@/app/(learn)/_shared/progress/share-progress";
import { useCourse } from "@/app/(learn)/_shared/progress/use-course";
import { Board, Controls, focusOnMount, headline, Intro, mainButton, plainButton, textButton } from "./board";
import { Stage } from "./stage";
import type { Game } from "./use-game";

export const isRevealed = ({ state, progress }: Game) => state.isRevealed || progress.revealed === true;

/** The ways on from a finished challenge or brief. After the last item of a set, the main one is to hand in. */
export function NextSteps({ id }: { readonly id: string }) {
  const { listHref, next, isLastInSet } = useCourse(id);
  return (
    <>
      {!isLastInSet && <ShareProgress className={plainButton} />}
      <a href={next?.href ?? listHref} className={isLastInSet ? plainButton : mainButton}>
        {next !== null ? "Next challenge" : isLastInSet ? "Back to the homework" : "All challenges"}
      </a>
      {isLastInSet && <ShareProgress className={mainButton} />}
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
      <Controls actions={<NextSteps id={challenge.id} />}>
        <KeepProgress isItemDone />
        <p>{game.playback.simulation?.holdsReply}</p>
        <button type="button" className={textButton} onClick={game.restart}>
          Try another attack
        </button>
      </Controls>
    </Board>
  );
}
