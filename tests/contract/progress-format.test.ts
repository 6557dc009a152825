import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { submissionsInFile } from "@/app/(learn)/_shared/progress/submission-file";
import { answerTo } from "@/lib/teaching/challenge/homework/answer";
import { course } from "@/lib/teaching/challenge/homework/course";
import { markAnswer } from "@/lib/teaching/challenge/homework/mark";
import type { Submission } from "@/lib/teaching/challenge/homework/submission";
import { released, releasedFile } from "./released";

// Students keep these links and files. Add a fixture for a new version; never edit an old one.
const fixture = (name: string) => readFileSync(new URL(`progress/${name}`, import.meta.url), "utf8");
const saved = JSON.parse(fixture("version-1.json")) as Submission;

test.each(["version-1.json", "version-1-link.txt"])("%s opens whole", async (name) => {
  const found = await submissionsInFile(new File([fixture(name)], name), 2);
  expect(found.map(({ submission }) => submission)).toEqual([{ ok: true, value: saved }]);
});

test("a hand-in that names no set opens whole", async () => {
  const text = fixture("version-1-no-set.json");
  const [found] = await submissionsInFile(new File([text], "progress.json"), 1);
  expect(found?.submission).toEqual({ ok: true, value: JSON.parse(text) });
});

test("a file keeps the finished acts of the self-paced lectures", async () => {
  const [found] = await submissionsInFile(new File([fixture("version-1-acts.json")], "progress.json"), 1);
  expect(found?.submission).toMatchObject({ ok: true, value: { acts: ["one-server", "leader-dies"] } });
});

test.each(["progress.json", "progress-link.txt"])("%s from e1af89b0 keeps its finished act", async (name) => {
  const text = releasedFile("e1af89b0", name).toString("utf8");
  const found = await submissionsInFile(new File([text], name), 2);
  const value = { ...released<Submission>("e1af89b0", "progress"), acts: ["leader-dies"] };
  expect(found.map(({ submission }) => submission)).toEqual([{ ok: true, value }]);
});

test.each(["progress.json", "progress-link.txt"])("%s from 179875f8 keeps its homework", async (name) => {
  const text = releasedFile("179875f8", name).toString("utf8");
  const found = await submissionsInFile(new File([text], name), 2);
  const value = released<Submission>("179875f8", "progress");
  expect(found.map(({ submission }) => submission)).toEqual([{ ok: true, value }]);
  expect(value).toMatchObject({
    name: "Zoë 李",
    challenges: { "async-data-loss": { fix: "sync" } },
    designs: { payments: { passed: { sites: ["frankfurt", "london", "dublin"] } } },
    exercises: { trip: { solved: true } },
    acts: ["leader-dies", "one-server"],
  });
});

test.each(["progress.json", "progress-link.txt"])("%s from 4f7835f1 opens whole", async (name) => {
  const found = await submissionsInFile(new File([releasedFile("4f7835f1", name).toString("utf8")], name), 2);
  const value = released<Submission>("4f7835f1", "progress");
  expect(found.map(({ submission }) => submission)).toEqual([{ ok: true, value }]);
});

test("version 1 homework keeps its marks, or says why a design no longer passes", async () => {
  const outcomes: Record<string, string> = {};
  for (const answer of course.flatMap((item) => answerTo(item, saved) ?? [])) {
    const { outcome, remark } = await markAnswer(answer);
    outcomes[answer.id] = remark === undefined ? outcome : `${outcome}, ${remark}`;
  }
  expect(outcomes).toEqual({
    "single-point-of-failure": "revealed",
    "async-data-loss": "solved",
    "raft-durability": "solved",
    // Its replicas serve stale balances, which the first judge missed.
    payments: "unsolved, passed the earlier judge",
    trip: "solved",
    seat: "solved",
  });
});
