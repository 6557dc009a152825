import { expect, test } from "vitest";
import type { SiteId } from "../../../../lib/protocol/ids";
import { bundledLessons, importableActs, lessonNamed } from "../../../../lib/teaching/lesson/bundled/all";
import { lessonOf } from "../../../../lib/teaching/lesson/read";
import type { Act, MeasureExpectation } from "../../../../lib/teaching/lesson/schema";
import { actSystemLabel } from "../../../../lib/teaching/lesson/system-label";
import { botOperation } from "../../../../lib/teaching/lesson/task-actions";

test.each(bundledLessons.map(({ id, lesson }) => [id, lesson] as const))(
  "%s is valid, and its acts fit its duration",
  (id, input) => {
    const read = lessonOf(JSON.parse(JSON.stringify(input)));
    if (!read.ok) throw new Error(`${read.error.path}: ${read.error.expected}`);
    const { acts, minutes } = read.value;
    expect(acts.reduce((sum, act) => sum + act.minutes, 0)).toBeLessThanOrEqual(minutes);
    expect(lessonNamed(id)).toEqual(read.value);
  },
);

test("lesson names match their cards, and classroom text is within the length limits", () => {
  for (const { card, lesson } of bundledLessons) expect(lesson.name).toBe(card.title);
  for (const { acts } of importableActs()) {
    for (const { say, predict, title } of acts) {
      for (const line of Object.values(say)) expect(line.length, line).toBeLessThanOrEqual(130);
      expect(title.length, title).toBeLessThanOrEqual(28);
      for (const answer of predict?.answers ?? []) expect(answer.length, answer).toBeLessThanOrEqual(34);
      expect(predict?.ask.length ?? 0, predict?.ask).toBeLessThanOrEqual(110);
    }
  }
});

/** The answers that are consistent with the act's expectations. */
function correctAnswersIn({ predict, expect: expectations }: Act): readonly number[] {
  const metric = predict?.truth.metric;
  const bounds = expectations.find(
    (each): each is MeasureExpectation => "metric" in each && each.metric === metric,
  );
  const { equals, atLeast = equals ?? 0, atMost = equals ?? Number.POSITIVE_INFINITY } = bounds ?? {};
  const upTo = predict?.truth.upTo ?? [];
  return upTo.flatMap((bound, i) => (bound >= atLeast && (upTo[i - 1] ?? -1) < atMost ? [i] : []));
}

test("every question has one right answer, and a short sentence says why each other one is wrong", () => {
  for (const { acts } of importableActs()) {
    for (const act of acts) {
      if (act.predict === null) continue;
      const { answers, whyNot = [] } = act.predict;
      const right = correctAnswersIn(act);
      expect(right, act.id).toHaveLength(1);
      for (const [i, answer] of answers.entries()) {
        const why = whyNot[i] ?? "";
        if (!right.includes(i)) expect(why, `${act.id}: ${answer}`).toMatch(/^[A-Z“].+[.]$/);
        expect(why.split(" ").length, why).toBeLessThanOrEqual(12);
        expect(why.length, why).toBeLessThanOrEqual(66);
      }
    }
  }
});

test("a lesson that names a product cites a source", () => {
  const products = /MongoDB|Patroni|PostgreSQL|etcd|Riak|Cassandra|Redis|Yjs|Kafka|Cosmos/g;
  for (const { lesson, facts = [] } of bundledLessons) {
    const lines = lesson.acts.flatMap(({ say, predict }) => [...Object.values(say), predict?.ask ?? ""]);
    const written = facts.map(({ says }) => says).join(" ");
    for (const name of lines.join(" ").match(products) ?? []) expect(written, lesson.name).toContain(name);
    for (const { source } of facts) expect(source).toMatch(/documentation|manual|source|guide|report/);
  }
});

test.each([
  ["gitlab-2017", "GitLab", "10 February 2017", "six-hour-old snapshot"],
  ["stripe-2019", "Stripe", "12 July 2019", "27 minutes"],
  ["github-2018", "GitHub", "30 October 2018", "954 writes"],
])("%s names the company, and says what happened and who reported it", (id, company, date, impact) => {
  const act = lessonNamed("they-made-the-news")?.acts.find((each) => each.id === id);
  expect(act?.title).toContain(company);
  expect(act?.remedy?.heading).toContain(`${company}’s report, ${date}`);
  expect(act?.remedy?.text).toContain(impact);
});

test("an ack override replaces the preset's qualifier in the system label", () => {
  expect(actSystemLabel({ preset: "mysql-semisync", ack: "async" })).toBe("MySQL, asynchronous");
});

test("bots mostly write when voting and mostly read when booking", () => {
  const readCount = (task: "vote" | "book") => {
    const actTask = { do: task, ask: "", key: "x", by: "site" } as const;
    const operations = [1, 2, 3, 4, 5, 6, 7, 8].map((n) =>
      botOperation(actTask, "mumbai" as SiteId, { n, draw: () => 0.5, find: null }),
    );
    return operations.filter((operation) => operation?.f === "get").length;
  };
  expect([readCount("vote"), readCount("book")]).toEqual([2, 6]);
});
