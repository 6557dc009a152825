import { expect, test } from "vitest";
import { must } from "@/lib/kernel/assert";
import { lessonNamed } from "@/lib/teaching/lesson/bundled/all";
import { playClass } from "../soak/class/play";

const lesson = must(lessonNamed("hands-on"), "a bundled lesson");

test.each([1, 4, 5, 6].map((seed) => ({ seed, hasServerFaults: seed === 6 })))(
  "unruly class $seed keeps every invariant (server faults: $hasServerFaults)",
  async (options) => {
    const { violations, verdicts } = await playClass({ lesson, ...options });
    expect(violations).toEqual([]);
    expect(verdicts.some(({ inconclusive }) => inconclusive === null)).toBe(true);
  },
);

test("a class goes on after its teacher jumps to the result on screen (seed 771217)", async () => {
  expect((await playClass({ lesson, seed: 771217 })).violations).toEqual([]);
});

async function play(seed: number) {
  const story: string[] = [];
  const { violations } = await playClass({
    lesson,
    seed,
    hasServerFaults: true,
    onStory: (line) => story.push(line),
  });
  return { violations, story };
}

test("unruly class 8 survives store failures and restarts", async () => {
  expect((await play(8)).violations).toEqual([]);
});

test("unruly class 10 survives them too, and always tells the same story", async () => {
  const { violations, story } = await play(10);
  expect(violations).toEqual([]);
  expect(story.join()).toContain("server: crash");
  expect((await play(10)).story).toEqual(story);
});

test("a lesson goes on, and its clusters heal, while students lose their storage and are replaced", async () => {
  const story: string[] = [];
  const onStory = (line: string) => story.push(line);
  const { violations } = await playClass({ lesson, seed: 2, hasTurnover: true, onStory });
  expect(violations).toEqual([]);
  for (const verb of ["allowSeat", "kick", "repair"]) expect(story.join()).toContain(`{"do":"${verb}"`);
});
