import { readFileSync } from "node:fs";
import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { describe, expect, test } from "vitest";
import { LessonPlan } from "@/app/(teach)/lessons/_components/lesson-plan";
import { must } from "@/lib/kernel/assert";
import { displayedAnswers } from "@/lib/protocol/lab/answer-order";
import { expectedAnswers } from "@/lib/teaching/lesson/answers";
import { bundledLessons, lessonNamed } from "@/lib/teaching/lesson/bundled/all";
import { taster } from "@/lib/teaching/lesson/bundled/introductions";
import { lectures } from "@/lib/teaching/lesson/bundled/lectures";
import { describeUpcomingFault } from "@/lib/teaching/lesson/labels";
import type { Act } from "@/lib/teaching/lesson/schema";
import { allowances, runSeconds, scheduleOf, secondsOf } from "@/lib/teaching/lesson/timing";
import { minutesNeeded } from "../../../../lib/teaching/lesson/timing";
import { actNumber } from "../../../../lib/teaching/lesson/upcoming";

const lessonOf = (id: string) => must(lessonNamed(id), id);
const lectureIds = lectures.map(({ id }) => id);

function rightAnswers(act: Act, kind: "predict" | "check") {
  const question = act[kind];
  const right = kind === "check" ? [act.check?.right] : expectedAnswers(act);
  return question ? displayedAnswers(question).filter(({ index }) => right.includes(index)) : [];
}

describe.each([...lectureIds, "hands-on"])("%s", (id) => {
  const { acts } = lessonOf(id);

  test("no letter is right in more than half of the questions", () => {
    for (const played of [acts, acts.filter(({ optional }) => !optional)]) {
      const predictions = played.flatMap((act) => rightAnswers(act, "predict"));
      for (const right of [
        predictions,
        [...predictions, ...played.flatMap((act) => rightAnswers(act, "check"))],
      ])
        for (const guess of "ABCD")
          expect(right.filter(({ letter }) => letter === guess).length, guess).toBeLessThanOrEqual(
            right.length / 2,
          );
    }
  });

  test("scales stay in order", () => {
    // Its answers are different outcomes, not amounts.
    for (const { predict, check } of acts.filter((act) => act.id !== "leader-with-the-few"))
      for (const order of [predict?.order, check?.order])
        expect([order, order?.toReversed()]).toContainEqual(order?.toSorted());
  });

  test("nothing before a vote echoes a word that only the right answer has", () => {
    const stems = (text: string) => text.toLowerCase().match(/\b[a-z]{5}/g) ?? [];
    const echoes = acts.flatMap((act) =>
      (["predict", "check"] as const).flatMap((kind) => {
        const before = kind === "predict" ? [act.say.predict, describeUpcomingFault(act)] : [];
        const heard = new Set(stems([act.title, ...before, act[kind]?.ask].join(" ")));
        const echoing = act[kind]?.answers.filter((text) => stems(text).some((stem) => heard.has(stem)));
        return rightAnswers(act, kind).filter(({ text }) => echoing?.length === 1 && echoing[0] === text);
      }),
    );
    expect(echoes).toEqual([]);
  });

  test("every option of a choice is explained", () => {
    for (const act of acts)
      expect(act.choice?.options.filter(({ why }) => why).length, act.id).toBe(act.choice?.options.length);
  });

  test("there are three checks, none of them in an optional act", () => {
    expect(acts.filter(({ check, optional }) => check && !optional)).toHaveLength(3);
  });
});

describe("the default path", () => {
  const path = lectureIds.flatMap((id) => {
    const screens = readFileSync(new URL(`../../../golden/lessons/${id}.txt`, import.meta.url), "utf8").split(
      /^# /m,
    );
    return lessonOf(id)
      .acts.filter(({ optional }) => !optional)
      .map((act) => ({
        ...act,
        lecture: id,
        screens: screens.filter((screen) => screen.startsWith(`${act.id} /`)),
      }));
  });
  const definedIn = ({ terms = [], takeaway, remedy }: Act) =>
    [...terms, takeaway, remedy].flatMap((each) => each ?? []);

  test.each(lectureIds)("%s has at most seven acts and 40 still slides", (id) => {
    const acts = path.filter(({ lecture }) => lecture === id);
    expect(acts).toHaveLength(id === "lecture-4" ? 6 : 7);
    const still = /^\S+ \/ (terms|choice|question|discuss|result|takeaway|remedy|check|answer)\b/;
    const slides = acts.flatMap(({ screens }) => screens.filter((screen) => still.test(screen)));
    expect(slides.length).toBeGreaterThan(21);
    expect(["lobby", "opening", ...slides, "conclusion"].length).toBeLessThanOrEqual(40);
  });

  test("every prediction has premises", () => {
    expect(path.filter(({ predict, premises }) => predict && !premises).map(({ id }) => id)).toEqual([]);
  });

  test.each([
    "Availability:",
    "Consistency:",
    "Eventual consistency:",
    "Linearizability:",
    "RTO",
    "RPO",
    "(C:",
  ])("one definition introduces “%s”", (word) => {
    expect(
      path.flatMap(definedIn).filter(({ term, text }) => `${term}: ${text}`.includes(word)),
    ).toHaveLength(1);
  });

  test("no term is defined twice", () => {
    const terms = path.flatMap(definedIn).map(({ term }) => term);
    expect(terms).toEqual([...new Set(terms)]);
  });

  test.each(["coordinator", "lease", "log", "term", "stale read", "active-passive", "quorum", "consistency"])(
    "“%s” is defined before it is said or projected",
    (word) => {
      const mention = new RegExp(`\\b${word}s?\\b`, "i");
      const defined = path.findIndex(({ terms }) => terms?.some(({ term }) => mention.test(term)));
      expect(defined).not.toBe(-1);
      const early = path.slice(0, defined).filter((act) => {
        const script = [
          act.title,
          act.say,
          act.premises,
          act.choice?.ask,
          act.predict,
          act.check,
          definedIn(act).map(({ text }) => text),
        ];
        return mention.test(
          [JSON.stringify(script), ...act.screens.map((screen) => screen.replace(/.*/, ""))].join(" "),
        );
      });
      expect(early.map(({ id }) => id)).toEqual([]);
    },
  );
});

test.each(lectureIds)("%s fills 30 minutes or more, and leaves time for two discussions", (id) => {
  const { spare, framing } = scheduleOf(lessonOf(id));
  expect(framing).toBeGreaterThan(0);
  expect(spare).toBeGreaterThanOrEqual(2 * allowances.discussion);
  expect(spare).toBeLessThanOrEqual(20 * 60);
});

test("every bundled act leaves time to talk after running and voting", () => {
  for (const act of bundledLessons.flatMap(({ id }) => lessonOf(id).acts))
    expect(secondsOf([act]).talking, act.id).toBeGreaterThanOrEqual(30);
});

test.each([
  ["lecture-2", "no-fencing", 6 + 18],
  ["hands-on", "offline-lww", 3 + 2 + 4 + 21 + 3 + 2 * allowances.byHand],
])("the running time of %s, %s follows from its script", (lesson, act, seconds) => {
  expect(
    lessonOf(lesson)
      .acts.filter(({ id }) => id === act)
      .map(runSeconds),
  ).toEqual([seconds]);
});

test("the plan explains the answers under the projector's letters", () => {
  const html = renderToStaticMarkup(createElement(LessonPlan, { lesson: lessonOf("lecture-1") }));
  const text = html.replace(/(<[^>]+>|\s)+/g, " ");
  expect(text).toContain("A. Until an operator steps in (expected) B. There is none A replica has the data");
  expect(text).toContain("B. About 200 (right) The lag decides the loss");
  expect(text).toContain("B. 8 seconds (passes) It rides out the gap");
});

test("the plan lists each act's faults, and says which of them students cause", () => {
  const html = renderToStaticMarkup(createElement(LessonPlan, { lesson: lessonOf(taster.id) }));
  const text = html.replace(/(<[^>]+>|\s)+/g, " ");
  expect(text).toMatch(
    /Steps Isolate the primary\. Crash the primary\..*Steps .*Ask .* to go offline\..* Students do/,
  );
  // The first act has no step by hand.
  expect(text.match(/Students do what you ask/g)).toHaveLength(1);
});

test("the lectures' own wording fits the console and the projector", () => {
  for (const { say, predict, check } of lectureIds.flatMap((id) => lessonOf(id).acts)) {
    for (const line of [...Object.values(say), check?.ask ?? ""])
      expect(line.length, line).toBeLessThanOrEqual(130);
    expect(predict?.ask.length ?? 0, predict?.ask).toBeLessThanOrEqual(110);
  }
});

test("hands-on fits its advertised length, with joining and one discussion", () => {
  const lesson = lessonOf("hands-on");
  for (const act of lesson.acts) expect(minutesNeeded(act), act.id).toBeLessThanOrEqual(act.minutes);
  expect(scheduleOf(lesson).spare).toBeGreaterThanOrEqual(allowances.discussion);
});

test("optional acts leave no gap in the numbers", () => {
  const { acts } = lessonOf("lecture-3");
  expect(acts.map((_, i) => actNumber(acts, i)).join(" ")).toBe("1 2 3 4 5 5a 6 6a 6b 6c 7");
});
