import { must } from "../../../lib/kernel/assert";
import { challenges } from "../../../lib/teaching/challenge/bundled/all";
import { briefs } from "../../../lib/teaching/challenge/design/briefs/all";
import { exercises } from "../../../lib/teaching/exercise/exercises";
import { linkWith } from "../../support/submissions";

const distinctFunctions = 24;

/** Equal answers are replayed only once, so the students differ in their last move, fix, design and code. */
export function linkOfStudent(n: number): Promise<string> {
  const pick = <Item>(items: readonly Item[]) => must(items[n % items.length], "a list with items");
  const exercise = pick(exercises.filter(({ remedy }) => remedy === null));
  return linkWith({
    name: `Student ${n}`,
    challenges: Object.fromEntries(
      challenges.map(({ id, solution, moves, fixes }) => [
        id,
        solution === null
          ? { holds: true }
          : { moves: [...solution, pick(moves).id].slice(0, 4), fix: pick(fixes).id },
      ]),
    ),
    designs: Object.fromEntries(
      briefs.map(({ id, start, solutions }) => [id, { draft: pick([start, ...solutions]) }]),
    ),
    exercises: {
      [exercise.id]: { versions: [`// Variant ${n % distinctFunctions}\n${exercise.answers[0]?.code}`] },
    },
  });
}
