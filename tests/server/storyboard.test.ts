import { beforeAll, expect, test } from "vitest";
import { firstVotes } from "@/lib/teaching/lesson/acts/parts";
import { mismatchesIn } from "../storyboard/figures";
import { projectorText, storyboard } from "../storyboard/golden";

let played: Awaited<ReturnType<typeof storyboard>>;
beforeAll(async () => {
  played = await storyboard("hands-on");
});

const phonesIn = (id: string) => played.lines.filter(({ act, surface }) => act === id && surface === "phone");

test("the projector's text in hands-on matches its golden file", async () => {
  expect([played.status, played.stderr]).toEqual([0, ""]);
  await expect(projectorText(played.lines)).toMatchFileSnapshot("../golden/lessons/hands-on.txt");
});

test("the last live figure of each act is its result", () => {
  expect(mismatchesIn("hands-on", played.lines)).toEqual([]);
});

test("a phone remembers the previous primary", () => {
  expect(
    phonesIn("close-the-tab")
      .map(({ text }) => text)
      .join(),
  ).toContain("You took over from");
});

test("an offline phone counts its own votes, and gets its lazily loaded receipt and diagram", () => {
  const lines = phonesIn("offline-lww");
  const text = lines.map((line) => line.text).join();
  expect(text).toMatch(/[1-9]\d* votes saved on this device only/);
  expect(text).toMatch(/\d+ votes were saved, then lost/);
  expect(lines.find(({ screen }) => screen === "takeaway")).toMatchObject({ mechanism: "lww" });
});

test("at the result, a phone has the projector's headline and its own part instead of the button", () => {
  const result = played.lines.filter(({ act, screen }) => act === "offline-crdt" && screen === "result");
  const textOn = (page: string) => result.findLast(({ surface }) => surface === page)?.text ?? "";
  const [, headline = "no headline", kept] = /Result (.*?kept (\d+))/.exec(textOn("phone")) ?? [];
  expect(textOn("projector")).toContain(headline);
  expect(textOn("phone")).toMatch(
    new RegExp(`Your saved votes [1-9].* total now ${Number(kept) + firstVotes.length} Details$`),
  );
});
