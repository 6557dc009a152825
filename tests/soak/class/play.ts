import { cities } from "@/lib/cluster/presets/cities";
import { openMergeCalls } from "@/lib/cluster/quickjs/for-rules";
import { limits } from "@/lib/protocol/limits";
import { withOption } from "@/lib/teaching/lesson/choice";
import type { Lesson } from "@/lib/teaching/lesson/schema";
import { sitesFor } from "./invariants";
import { playRoom, type RoomOptions } from "./room";
import { unruly } from "./student";
import { type Troubles, teach, type Verdict } from "./teacher";
import { createDice } from "./time";
import { turnOver } from "./turnover";

type ClassOptions = Pick<RoomOptions, "lesson" | "seed" | "onStory"> &
  Troubles & {
    /** By default the seed decides. */
    readonly students?: number | undefined;
  };

export const maxStudents = limits.sitesPerPod;

/** The smallest class that can play every act without bots. */
export function minStudentsFor({ acts }: Lesson): number {
  const sites = cities.map(({ id }) => id);
  const variants = acts.flatMap((act) => act.choice?.options.map((_, i) => withOption(act, i)) ?? act);
  let count = 2;
  while (count < maxStudents && variants.some((act) => sitesFor(act, sites.slice(0, count)) === 0))
    count += 1;
  return count;
}

/** Most classes are small: they cost far less to simulate, and one phone matters more in them. */
function classSizeOf(seed: number): number {
  const dice = createDice(seed, "class size");
  const size = dice.pick({ large: 0.03, medium: 0.12 });
  if (size === null) return 2 + dice.below(5);
  return size === "medium" ? 7 + dice.below(8) : 15 + dice.below(maxStudents - 14);
}

/** Plays a whole lesson with an unruly class. The same options always give the same story. */
export async function playClass(options: ClassOptions) {
  const { lesson, seed } = options;
  const students = options.students ?? Math.max(minStudentsFor(lesson), classSizeOf(seed));
  await openMergeCalls();
  let verdicts: readonly Verdict[] = [];
  const { violations } = await playRoom({ ...options, students, habits: unruly }, async (room) => {
    if (options.hasTurnover)
      turnOver(room, createDice(seed, "turnover"), room.isHealing).catch(room.ledger.threw);
    verdicts = await teach(room, createDice(seed, "teacher"), options);
  });
  return { students, verdicts, violations: [...violations] };
}
