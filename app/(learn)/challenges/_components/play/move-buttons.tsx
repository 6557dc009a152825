import { isAway } from "@/app/_shared/board/rows";
import { nodeName } from "@/lib/protocol/format";
import type { SiteId } from "@/lib/protocol/ids";
import { frameAt } from "@/lib/simulator/playback/playhead";
import { moveAtMs } from "@/lib/teaching/challenge/attempt";
import type { AttemptFrame } from "@/lib/teaching/challenge/frames";
import { type Move, maxMoves } from "@/lib/teaching/challenge/schema";
import { Action } from "./board";
import type { Game } from "./use-game";

/** The coordinator has no row, so a move on its link belongs to the site at the other end. */
function targetsOf({ verb }: Move): readonly string[] {
  if ("from" in verb && "to" in verb) return [verb.from, verb.to].filter((node) => node !== "coordinator");
  return "site" in verb && verb.site !== undefined ? [verb.site] : [];
}

/** Crashing a site that is down, or restarting one that runs, would only use up a move. */
function isPointless({ verb }: Move, frame: AttemptFrame | undefined): boolean {
  const site = "site" in verb && frame?.pod.sites.find(({ id }) => id === verb.site);
  if (!site) return false;
  return isAway(site) ? verb.do === "crash" && verb.disk !== "lost" : verb.do === "restart";
}

type Props = {
  readonly game: Pick<Game, "challenge" | "state" | "play"> & {
    readonly playback: { readonly simulation: { readonly frames: readonly AttemptFrame[] } | null };
  };
  readonly sites: readonly SiteId[];
  readonly className: string;
};

/** The moves that act on exactly these sites: one site, the link between two or, with none, the whole cluster. */
export function MoveButtons({ game: { challenge, state, play, playback }, sites, className }: Props) {
  const frame = frameAt(playback.simulation?.frames ?? [], moveAtMs(challenge, state.moves.length));
  const isOwn = (move: Move) => String(targetsOf(move).toSorted()) === String(sites.toSorted());
  // A button's place shows its target, so only screen readers need these words.
  const place = new RegExp(`( (?:in|from|between) ${sites.map(nodeName).join(" and ")}(?! and))`);
  return challenge.moves.filter(isOwn).map((move) => {
    const [start, hidden, end] = move.label.split(place);
    return (
      <Action
        key={move.id}
        className={className}
        isEnabled={state.answer === null && state.moves.length < maxMoves && !isPointless(move, frame)}
        onClick={() => play(move)}
      >
        {start}
        <span className="sr-only">{hidden}</span>
        {end}
      </Action>
    );
  });
}
