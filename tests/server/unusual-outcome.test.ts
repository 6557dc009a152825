import { createElement, type ReactNode } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test, vi } from "vitest";
import { ActNotices } from "@/app/_shared/lesson-controls/act-notices";
import { accountOf, isPlayed } from "@/app/_shared/results/wording";
import { ActsTable } from "@/app/(class)/_shared/report/tables";
import { ResultScene } from "@/app/(class)/lab/_components/result-scene";
import { ReviewScene } from "@/app/(class)/lab/_components/takeaway-scene";
import { ScreenView } from "@/app/(class)/screen/_components/screen-view";
import { assert, must } from "@/lib/kernel/assert";
import { lessonNamed } from "@/lib/teaching/lesson/bundled/all";
import { inRoom, type Room } from "../soak/class/room";
import { type Habits, obedient } from "../soak/class/student";
import { ownLesson } from "../support/lessons";
import { play } from "./in-act";

const leisurely: Habits = { ...obedient, reactionSeconds: [2, 8] };

const textOf = (page: ReactNode) => renderToStaticMarkup(page).replace(/(<.*?>|\s)+/g, " ");

/** Nobody is marked. Every page still gives the first figure, and says that the outcome is unusual. */
function expectUnmarked(room: Room, id: string): void {
  const lab = room.snapshot();
  const act = room.report().acts.find((each) => each.id === id);
  assert(isPlayed(act), "the act has a result");
  expect(act.result).toMatchObject({ verdict: { truth: null, inconclusive: "unexpected" } });
  expect([act.solution, act.whyNot]).toEqual([undefined, undefined]);
  const { sentence } = must(accountOf(act, String).figures[0], "a figure");
  const view = must(room.phones[0]?.tab()?.view(), "a phone's page");
  const controls = {
    lesson: must(lab.lesson, "the lesson"),
    teacher: lab.teacher,
    here: room.phones.length,
    nameOf: String,
    run: vi.fn(),
    runLessonCommand: vi.fn(),
  };
  const pages = {
    projector: textOf(
      createElement(ScreenView, { lab, server: "connected", origin: "http://lab.example.edu" }),
    ),
    phone: textOf(createElement(ResultScene, { view, sides: [], nameOf: String, footer: null })),
    phoneInReview: textOf(createElement(ReviewScene, { view, footer: null })),
    console: textOf(createElement(ActNotices, controls)),
    report: textOf(createElement(ActsTable, { acts: [act], nameOf: String })),
  };
  for (const [page, text] of Object.entries(pages)) {
    expect(text, page).toContain(textOf(sentence));
    expect(text, page).toContain("not the usual outcome");
  }
  expect(pages.console).toContain("Run this act again");
  expect(lab.teacher?.say).toMatch(/not the usual outcome.*run it again/);
}

test("[L43] “Yes, saved is saved” is not marked when the primary's student never votes", () =>
  inRoom(
    {
      lesson: must(lessonNamed("taster"), "a lesson"),
      seed: 1,
      students: 1,
      habits: obedient,
    },
    async (room) => {
      await room.addBot();
      await room.addBot();
      await room.press({ do: "act", id: "leader-dies", step: "predict" });
      await room.time.sleep(5000);
      expect(room.snapshot().pods[0]?.view.primary).toBe(room.phones[0]?.site);
      vi.spyOn(must(room.phones[0]?.tab(), "the student's tab"), "tap").mockImplementation(() => {});
      await play(room);
      expectUnmarked(room, "leader-dies");
    },
  ));

test("[L43] the primary is overloaded even if the class hardly votes", () =>
  inRoom(
    { lesson: must(lessonNamed("standbys"), "a lesson"), seed: 1, students: 3, habits: leisurely },
    async (room) => {
      await room.press({ do: "act", id: "busy-primary", step: "predict" });
      await room.time.sleep(5000);
      await play(room);
      const act = room.report().acts.find(({ id }) => id === "busy-primary");
      expect(act?.solution?.answer).toBe("They are rejected");
    },
  ));

test("a class that hardly votes still finds that a stale connection outlasts the DNS cache", () =>
  inRoom(
    { lesson: must(lessonNamed("routing"), "a lesson"), seed: 1, students: 13, habits: leisurely },
    async (room) => {
      await room.press({ do: "act", id: "open-connection", step: "predict" });
      await room.time.sleep(5000);
      await play(room);
      const act = room.report().acts.find(({ id }) => id === "open-connection");
      expect(act?.solution?.answer).toBe("Not until I reconnect");
    },
  ));

test.each([4, 6])(
  "seed %i: nobody sees “saved” in copy-first, although the primary's tab closes cleanly",
  (seed) => {
    const lesson = ownLesson;
    return inRoom({ lesson, seed, students: 13, habits: leisurely }, async (room) => {
      await room.press({ do: "act", id: "copy-first", step: "predict" });
      await room.time.sleep(5000);
      await play(room);
      expect(room.report().acts.find(({ id }) => id === "copy-first")?.solution?.answer).toBe("Nobody");
    });
  },
);
