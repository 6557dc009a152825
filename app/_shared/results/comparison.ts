import type { ActSnapshot } from "@/lib/protocol/lab/lesson";
import type { NameOf } from "../site/names";
import { accountOf, isPlayed, type PlayedAct, type ShownFigure } from "./wording";

export type ComparedAct = { readonly act: PlayedAct; readonly figures: readonly ShownFigure[] };

/** More rows would crowd out the predictions. */
const maxEarlier = 3;

/** The chain of earlier acts that an act is compared with, oldest first. */
function chainBefore(acts: readonly ActSnapshot[], act: ActSnapshot): readonly ActSnapshot[] {
  const others = acts.filter(({ id }) => id !== act.id);
  const earlier = others.find(({ id }) => id === act.compareWith);
  return earlier === undefined ? [] : [...chainBefore(others, earlier), earlier];
}

/** The act after those that it is compared with, each with the figures that all share. Empty if there are none. */
export function comparisonOf(
  acts: readonly ActSnapshot[],
  act: PlayedAct,
  nameOf: NameOf,
): readonly ComparedAct[] {
  const own = accountOf(act, nameOf).figures;
  const comparesAll = act.shows === "systems" && act.compareWith === undefined;
  const before = acts.slice(
    0,
    acts.findIndex(({ id }) => id === act.id),
  );
  const earlier = (comparesAll ? before : chainBefore(acts, act))
    .filter(isPlayed)
    // Beside another run, its figures would pass for the usual ones.
    .filter(({ result }) => result.verdict.inconclusive === null)
    .map((each) => ({ act: each, figures: accountOf(each, nameOf).figures }))
    .filter(({ figures }) => figures.some(({ name }) => own.some((each) => each.name === name)))
    .slice(-maxEarlier);
  const shared = own.filter(({ name }) =>
    earlier.every(({ figures }) => figures.some((each) => each.name === name)),
  );
  if (earlier.length === 0 || shared.length === 0) return [];
  const rows = earlier.map((row) => ({
    ...row,
    figures: shared.flatMap(({ name }) => row.figures.filter((each) => each.name === name)),
  }));
  return [...rows, { act, figures: shared }];
}
