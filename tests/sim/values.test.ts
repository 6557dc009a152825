/** The board's values are read from the trace. These tests hold them against the sites' own data and the clients' ledger. */

import { beforeAll, describe, expect, test } from "vitest";
import { outcomeOf } from "@/app/_shared/results/value-text";
import { openMergeCalls } from "@/lib/cluster/quickjs/for-rules";
import { must } from "@/lib/kernel/assert";
import type { Json } from "@/lib/kernel/json";
import type { PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { type ValueItem, valuesSchema } from "@/lib/protocol/lab/values";
import { siblingValuesOf } from "@/lib/protocol/siblings";
import { bundledLessons, lessonNamed } from "@/lib/teaching/lesson/bundled/all";
import type { Act } from "@/lib/teaching/lesson/schema";
import { playAct } from "@/lib/teaching/rehearsal/play";

beforeAll(async () => {
  await openMergeCalls();
});

const heldIn = (items: readonly ValueItem[] | null | undefined) =>
  (items ?? [])
    .flatMap(({ value, state }) => (["removed", "lost", "hidden"].includes(state) ? [] : [value]))
    .sort();

const valuesAt = (held: Json | undefined) => [...(siblingValuesOf(held) ?? [held ?? []].flat())].sort();

/** `apart` is the pod just before the partition heals. */
function play(id: string, seed = 1, students = 3, change: (act: Act) => Partial<Act> = () => ({})) {
  const bundled = must(
    bundledLessons.find((each) => each.lesson.acts.some((act) => act.id === id)),
    id,
  );
  const lesson = must(lessonNamed(bundled.id), bundled.id);
  const acts = lesson.acts.map((act) => (act.id === id ? { ...act, ...change(act) } : act));
  let apart: PodSnapshot | undefined;
  const played = playAct(
    { ...lesson, acts },
    acts.findIndex((act) => act.id === id),
    {
      seed,
      students,
      isBrief: true,
      tapsPerSec: id === "one-cart-two-halves" ? 6 / Math.max(6, students) : 1,
      look(state, snapshot) {
        if (state.run?.step === "explain") apart ??= snapshot();
      },
    },
  );
  if (!played.ok) throw new Error(played.error);
  const { report } = played.value;
  const { predict } = must(
    acts.find((act) => act.id === id),
    id,
  );
  expect(report.result.verdict.inconclusive).toBeNull();
  expect(predict?.whyNot?.[report.result.verdict.truth ?? -1], "the answer that needs no correction").toBe(
    predict ? "" : undefined,
  );
  const sites = Object.values(report.final).map(({ keys }) => keys);
  expect(sites.length).toBeGreaterThan(1);
  return { ...report, sites, apart, values: valuesSchema.parse(report.result.notes.mechanism) };
}

describe.each([
  [11, 3],
  [12, 13],
  [13, 60],
])("seed %i with %i students", (seed, students) => {
  test.each(["one-cart-two-halves", "the-tent-is-back", "the-tent-stays-out", "your-merge-runs"])(
    "%s draws each side's cart, and the one that every site ends with",
    (id) => {
      const { values, sites, apart } = play(id, seed, students);
      for (const keys of sites) expect(heldIn(values.merged)).toEqual(valuesAt(keys.cart));
      const live = must(apart?.live?.versions, "the live board");
      expect(live.versions).toHaveLength(2);
      expect(live.merged).toBeNull();
      for (const version of live.versions) {
        const held = apart?.sites
          .filter(({ id }) => version.sites.includes(id))
          .map(({ holding }) => valuesAt(holding?.value));
        // A side's latest write may still be on its way to the rest of it.
        expect(held).toContainEqual(heldIn(version.items));
      }
    },
  );

  test.each([
    ["one-seat-two-owners", true],
    ["booking-with-consensus", false],
  ])("%s draws every confirmed booking, and each seat's final owner", (id, oversells) => {
    const { values, sites, ops } = play(id, seed, students);
    const confirmed = ops.filter(({ f, status }) => f === "cas" && status === "ok").map(({ key }) => key);
    const merged = must(values.merged, "the merged seats");
    expect(merged.map(({ key }) => key).sort()).toEqual(confirmed.sort());
    const owners = merged.filter(({ state }) => state !== "lost").map(({ key, value }) => [key, value]);
    expect(owners).toHaveLength(new Set(confirmed).size);
    for (const keys of sites) expect(keys).toEqual(Object.fromEntries(owners));
    const oversold = new Set(confirmed.filter((key, i) => confirmed.indexOf(key) !== i));
    expect(outcomeOf(values)).toMatchObject({ value: String(oversold.size), isLoss: oversells });
  });

  test.each(["old-price", "clocks-that-learn", "version-vectors", "kept-conflict", "rejected-conflict"])(
    "%s draws the price that every site shows",
    (id) => {
      const { values, sites } = play(id, seed, students, (act) => ({
        break: act.break.filter((step) => step.do !== "resolve"),
      }));
      for (const keys of sites) expect(heldIn(values.merged)).toEqual(valuesAt(keys.price));
    },
  );
});

test.each([
  ["the-tent-is-back", "“Tent” is back."],
  ["the-tent-stays-out", "“Tent” stays out."],
])("the headline of %s says what became of the tent", (id, sentence) => {
  expect(outcomeOf(play(id).values)?.sentence).toBe(sentence);
});

test("a fast clock gives the older price the later timestamp", () => {
  const [older, newer] = play("old-price").values.versions.map(({ stamp }) => must(stamp, "a timestamp"));
  expect(older?.skewMs).toBeCloseTo(45_000, -3);
  expect(older?.wallMs).toBeGreaterThan(must(newer, "a second write").wallMs);
});

test("each sibling's version vector is ahead on one counter", () => {
  const { versions } = play("version-vectors").values;
  expect(versions.map(({ vector }) => vector?.map(({ count }) => count).join())).toEqual([
    "1,0",
    "2,0",
    "1,1",
  ]);
});

test("CouchDB hides one sibling until somebody decides", () => {
  const { merged, resolution } = play("kept-conflict").values;
  expect(merged?.map(({ state }) => state).sort()).toEqual(["hidden", "kept"]);
  expect(resolution?.value).toBe(14);
});
