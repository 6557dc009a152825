import { expect, test } from "vitest";
import { must } from "@/lib/kernel/assert";
import { lessonNamed } from "@/lib/lesson/bundled/all";
import { playClass } from "../soak/class/play";

const lesson = must(lessonNamed("hands-on"), "a bundled lesson");

test.each([8, 10])("unruly class %i survives store failures and restarts", async (seed) => {
  expect((await playClass({ lesson, seed, hasServerFaults: true })).violations).toEqual([]);
});

test("a seed always tells the same story", async () => {
  const stories: string[][] = [[], []];
  for (const story of stories)
    await playClass({ lesson, seed: 2, hasServerFaults: true, onStory: (line) => story.push(line) });
  expect(stories[0]).toEqual(stories[1]);
  expect(stories[0]?.join()).toContain("server: crash");
});
