import { expect, test } from "vitest";
import { must } from "@/lib/kernel/assert";
import {
  chooseArchitecture,
  chooseForShop,
  chooseQuorums,
  chooseTimeout,
} from "@/lib/teaching/lesson/acts/choices";
import { withMinutes } from "@/lib/teaching/lesson/bundled/bundled-lesson";
import { lessonSchema } from "@/lib/teaching/lesson/schema";
import { resultOf } from "../server/in-act";
import { playClass } from "../soak/class/play";
import { inRoom } from "../soak/class/room";
import { obedient } from "../soak/class/student";
import { isFullRun } from "../support/seeds";

const acts = [chooseTimeout, chooseQuorums, chooseArchitecture, chooseForShop];
const lesson = lessonSchema.parse({ name: "Choices", minutes: 50, acts: withMinutes(acts) });

/** For each option, the requirements that it must fail. */
const failures: Readonly<Record<string, readonly (readonly string[])[]>> = {
  "choose-a-timeout": [["falseFailovers"], [], ["downMs"]],
  "choose-quorums": [["staleShare"], ["servedShare"], ["servedShare"], []],
  "choose-an-architecture": [["lostShare"], [], ["lostShare"], []],
  "choose-for-a-shop": [["refusedWrites"], ["refusedWrites"], [], ["refusedWrites"]],
};

type Class = { name: string; students: number; abstains?: number; bots?: number };
const slowClasses: readonly Class[] = [
  { name: "nobody tapping", students: 5, abstains: 1 },
  { name: "30 students", students: 30 },
  { name: "300 students", students: 300 },
  { name: "only bots", students: 0, bots: 5 },
];
const classes: readonly Class[] = [
  { name: "4 students", students: 4 },
  ...(isFullRun || process.env.FAULTLINE_ALL_CLASSES === "1" ? slowClasses : []),
];

const cases = classes.flatMap((room) =>
  lesson.acts.flatMap(({ id, choice }) =>
    must(choice, "a choice").options.map((each, option) => ({ ...room, ...each, id, option, choice })),
  ),
);

test.each(cases)(
  "with $name, $id: $label",
  async ({ id, option, passes, choice, students, abstains = 0, bots = 0 }) => {
    const habits = { ...obedient, abstains };
    await inRoom({ lesson, seed: 1 + option, students, habits }, async (room) => {
      for (let n = 0; n < bots; n += 1) await room.addBot();
      await room.time.sleep(1000);
      await room.press({ do: "act", id, step: "predict" });
      await room.press({ do: "closeChoice", option });
      if (room.act()?.step === "predict") await room.press({ do: "next" });
      const {
        verdict: { requirements },
        primaryChanges: { unplanned = [] } = {},
        foreground,
      } = await resultOf(room);
      if (id === chooseForShop.id && students > 0 && abstains === 0)
        expect(foreground, "the students' orders count").not.toMatchObject({ saved: 0 });
      expect(unplanned).toEqual([]);
      if (id !== "choose-quorums") expect(room.snapshot().pods[0]?.sites).toHaveLength(3);
      const failed = choice?.requirements.filter((_, i) => requirements?.[i]?.passed === false);
      expect(failed?.map(({ metric }) => metric)).toEqual(
        expect.arrayContaining([...must(failures[id]?.[option], id)]),
      );
      if (id === "choose-quorums" && !passes && option > 0)
        expect(requirements?.[1]?.requests).toBe(option === 1 ? "writes" : "reads");
      expect(room.report().acts.find((act) => act.id === id)?.attempts).toMatchObject([
        { option, passed: passes },
      ]);
    });
  },
);

test("an unruly class picks, chooses again, discusses and answers checks while the server fails", async () => {
  const check = { ask: "Why?", answers: ["This", "That"], right: 1, why: ["Not this.", "That."] };
  const predict = {
    ask: "Is every write kept?",
    answers: ["Yes", "No"],
    truth: { metric: "lostShare", upTo: [0, 1] },
  };
  const checked = lessonSchema.parse({
    ...lesson,
    acts: lesson.acts.map((act) => ({ ...act, check, ...(act.id === chooseArchitecture.id && { predict }) })),
  });
  const unseen = new Set(["choice", "revote", "check"]);
  const onStory = (line: string) => unseen.delete(/in the (\w+)$/.exec(line)?.[1] ?? "");
  // Whether a teacher calls for a discussion is chance, which any change in timing alters.
  for (let seed = 4; unseen.size > 0 && seed < 14; seed += 1) {
    const played = await playClass({ lesson: checked, seed, students: 5, hasServerFaults: true, onStory });
    expect(played.violations).toEqual([]);
    expect(played.verdicts.length).toBeGreaterThan(acts.length);
  }
  expect([...unseen]).toEqual([]);
});
