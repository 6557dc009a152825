import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { MechanismDiagram } from "@/app/_shared/mechanisms/mechanism-diagram";
import { accountOf } from "@/app/_shared/results/wording";
import { must } from "@/lib/kernel/assert";
import { isBackground } from "@/lib/protocol/seat-name";
import { figuresOf } from "@/lib/teaching/lesson/defaults";
import { headlineOf } from "@/lib/teaching/lesson/headline";
import type { Act } from "@/lib/teaching/lesson/schema";
import { playAct } from "@/lib/teaching/rehearsal/play";
import { lessonWith } from "../support/lessons";

/** Rehearses a bundled act, with changes. */
function rehearse(id: string, change: (act: Act) => Partial<Act> = () => ({}), students = 5) {
  const lesson = lessonWith(id);
  const original = must(
    lesson.acts.find((act) => act.id === id),
    "an act",
  );
  const act = { ...original, ...change(original) };
  const played = playAct({ ...lesson, acts: [act] }, 0, { seed: 1, students, isBrief: true });
  if (!played.ok) throw new Error(played.error);
  const { result, ops } = played.value.report;
  const asks = act.predict?.truth.metric ?? null;
  const { title, minutes, task, result: shows } = act;
  const shown = accountOf(
    {
      id,
      title,
      minutes,
      system: "",
      expected: null,
      shows,
      does: task.do,
      asks,
      figures: figuresOf(act),
      result,
    },
    String,
  );
  return { act, result, shown, own: ops.filter((op) => !isBackground(op.id)) };
}

const watching = ({ task }: Act): Partial<Act> => ({ task: { ...task, do: "none" } });

test.each(["leader-dies", "no-fencing", "gitlab-2017"])(
  "[L42] the logs of %s hold only the class's votes",
  (id) => {
    const { result, shown, own } = rehearse(id, () => ({ picture: "logs" }));
    const {
      mechanism,
      result: {
        writes: { lost: lostWrites },
      },
    } = shown;
    if (mechanism?.kind !== "logs") throw new Error("no logs were drawn");
    const [primary = 0, promoted = 0] = mechanism.logs.map(({ lsn }) => lsn);
    expect(result.writes.lost).toBeGreaterThan(lostWrites);
    expect([mechanism.missed, primary - promoted]).toEqual([lostWrites, lostWrites]);
    expect(primary).toBeLessThanOrEqual(own.filter(({ f }) => f === "increment").length);
  },
);

test("[L42] stale reads that only the traffic made are shown as the clients'", () => {
  const { result, shown } = rehearse("lost-upstream", watching);
  expect(result.verdict.truth).toBe(1);
  expect(shown.headline).toEqual([
    `${result.requests.staleReads} of ${result.requests.reads} client reads were stale.`,
  ]);
});

test("[L42] Raft's logs hold only the class's votes and each leader's empty entry", () => {
  const {
    result: {
      notes: { mechanism },
    },
    own,
  } = rehearse("five-lose-two");
  if (mechanism?.kind !== "raft") throw new Error("no logs were drawn");
  const longest = Math.max(
    ...mechanism.voters.map(({ entries, more }) => mechanism.firstIndex - 1 + entries.length + more),
  );
  expect(longest).toBeLessThanOrEqual(
    own.filter(({ f, status }) => f === "increment" && status !== "fail").length + 2,
  );
});

test.each(["missing", "reads-during-failover", "they-meet"])(
  "[L42] the counts of %s do not grow with the traffic",
  (id) => {
    const [light, heavy] = [1, 20].map((ratePerSec) =>
      rehearse(id, (act) => ({
        traffic: { ratePerSec },
        break: act.break.map((step) => ({ ...step, when: undefined })),
      })),
    );
    expect(heavy?.result.requests.reads).toBeGreaterThan(2 * (light?.result.requests.reads ?? 0));
    expect(heavy?.shown.result.requests.reads).toBe(light?.shown.result.requests.reads);
    expect(heavy?.shown.result.requests.atOnce).toEqual(light?.shown.result.requests.atOnce);
    expect(heavy?.shown.notes).toBe("");
  },
);

test("[L42] an act's scripted writes are counted, and the traffic beside them is not", () => {
  const { result, shown } = rehearse("old-price", () => ({ traffic: { ratePerSec: 5 } }));
  expect(result.writes.saved).toBeGreaterThan(2);
  expect(shown.result).toMatchObject({ writes: { saved: 2, lost: 1 } });
});

test("[L42] traffic that the class only watches is called clients", () => {
  const { result, shown } = rehearse("leader-dies", (act) => ({ ...watching(act), picture: "logs" }));
  expect(shown.headline).toContain(`${result.writes.lost} saved client writes are gone.`);
  expect(shown.mechanism).toMatchObject({ missed: result.writes.lost });
});

test("[L42] a headline about lost writes ignores those of background traffic", () => {
  const { act, result } = rehearse("leader-dies", () => ({
    headlines: [{ when: { lostWrites: true }, text: "Gone." }],
  }));
  expect(headlineOf(act, result)).toBe("Gone.");
  expect(
    headlineOf(act, {
      ...result,
      writes: { ...result.writes, lostBy: result.writes.lostBy.map((city) => ({ ...city, own: 0 })) },
    }),
  ).toBeUndefined();
});

test("the diagram of a clean failover gives the same time as the result, and no other", () => {
  const { headline, mechanism } = rehearse("close-the-tab").shown;
  const html = renderToStaticMarkup(
    createElement(MechanismDiagram, { data: must(mechanism, "a diagram"), nameOf: String }),
  );
  const text = `${headline.join(" ")} ${html.replace(/<[^>]+>/g, " ")}`;
  expect(text).toContain("promoted");
  const times = text.match(/[\d.]+\sm?s\b/g) ?? [];
  expect(times).toEqual([times[0], times[0]]);
});

test("a result warns if its quorums were smaller than those in the question", () => {
  expect(rehearse("they-meet", undefined, 3).shown.notes).toContain("This run had 3 sites instead of 5.");
});

// The other reasons need a teacher or a phone that departs from the script: see tests/server/unruly-class.test.ts.
test.each<[string, Parameters<typeof rehearse>]>([
  ["no-failover", ["close-the-tab", ({ cluster }) => ({ cluster: { ...cluster, failover: "manual" } })]],
  ["no-requests", ["distant-primary", watching]],
  ["too-few-cities", ["five-lose-two", undefined, 4]],
])("[L43] a rehearsal marks no answer for the reason %s", (inconclusive, args) => {
  expect(rehearse(...args).result).toMatchObject({ verdict: { truth: null, inconclusive } });
});
