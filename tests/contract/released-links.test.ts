import { expect, test } from "vitest";
import { decodeRunLink } from "../../app/_shared/player/decode-run-link";
import { findBundledScenario } from "../../lib/simulator/scenario/bundled/all";
import { replacements } from "../../lib/teaching/lesson/acts/replacements";
import { lessonNamed } from "../../lib/teaching/lesson/bundled/all";
import { linkedAct } from "../../lib/teaching/lesson/bundled/linked-act";
import { released, releasesSince } from "./released";

/** Resolves a `/solo` link; null if its target is not found. */
async function resolveLink(link: string): Promise<unknown> {
  const { hash, searchParams } = new URL(link, "http://lab.test");
  if (hash !== "") return (await decodeRunLink(hash.slice(1))).ok || null;
  const [scenario, lesson] = [searchParams.get("scenario"), searchParams.get("lesson")];
  return scenario === null ? lessonNamed(lesson ?? "") : (findBundledScenario(scenario) ?? null);
}

// Release 26d15ec had only seat and console links, which `released-seats.test.ts` covers.
test.each(releasesSince("a6d858f"))("/solo links from %s still open", async (release) => {
  for (const link of released<readonly string[]>(release, "links"))
    expect(await resolveLink(link), link).not.toBeNull();
});

function actOpenedBy(lesson: string, act: string | null): string | undefined {
  const linked = linkedAct(lesson, act);
  return linked?.lesson.acts[linked.index]?.id;
}

test("the glossary's links from 4f7835f1 open their act, or its replacement", () => {
  for (const link of released<readonly string[]>("4f7835f1", "act-links")) {
    const { lesson = "", act = "" } = Object.fromEntries(new URL(link, "http://lab.test").searchParams);
    expect(actOpenedBy(lesson, act), link).toBe(replacements[act] ?? act);
  }
});

test("every deleted act leads to its replacement, even from a lesson that lacks it", () => {
  for (const [deleted, replacement] of Object.entries(replacements))
    expect(actOpenedBy("offline-text", deleted), deleted).toBe(replacement);
});

test("a link to an unknown act opens its lesson at the start", () => {
  expect(actOpenedBy("hands-on", "constructor")).toBe("close-the-tab");
  expect(linkedAct("none", "close-the-tab")).toBeNull();
});
