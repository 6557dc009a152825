import { expect, test } from "vitest";
import { cities } from "@/lib/cluster/presets/cities";
import { must } from "@/lib/kernel/assert";
import type { LessonEvent } from "@/lib/teaching/lesson/events";
import { limitedTurnMsOf } from "@/lib/teaching/lesson/load";
import { actOf } from "@/lib/teaching/lesson/runs";
import { lessonSchema } from "@/lib/teaching/lesson/schema";
import { teacherSnapshot } from "@/lib/teaching/lesson/teacher-snapshot";
import { applyTick } from "@/lib/teaching/lesson/tick";
import { foldLesson } from "./fold-lesson";

const here = cities.slice(0, 20).map(({ id, lat, lon }) => ({ site: id, lat, lon, isBot: false }));
const start = { type: "act", id: "first", step: "predict", atMs: 0, here };
const congested = { type: "congested", site: "mumbai" };

/** Reads the events as a restarted server does. */
function fold(fields: object, ...events: readonly object[]) {
  const say = { predict: "Guess.", break: "Vote.", see: "Watch.", explain: "Discuss." };
  const acts = ["first", "second"].map((id) => ({
    id,
    title: id,
    minutes: 1,
    task: { do: "vote" },
    say,
    ...fields,
  }));
  const lesson = lessonSchema.parse({ name: "Weak Wi-Fi", minutes: 2, acts });
  const state = foldLesson(lesson, events as LessonEvent[]);
  return { lesson, state };
}

function replay(fields: object, ...events: readonly object[]) {
  const { lesson, state } = fold(fields, ...events);
  const { sites, customers } = state.run?.formation ?? {};
  return {
    sites: sites?.length,
    clients: customers?.length,
    notice: teacherSnapshot(lesson, state).slowNetwork,
  };
}

test.each(["postgres-async", "etcd-raft", "yjs", "cassandra-one"])(
  "[L58] a slow run of %s can be repeated with five sites",
  (preset) => {
    const act = { cluster: { preset } };
    expect(replay(act, start, congested, congested).notice).toEqual({ sites: ["mumbai"], maxSites: 5 });
    const rerun = [start, congested, { ...start, maxSites: 5 }];
    for (const after of [[], [start], [{ ...start, type: "regroup" }]])
      expect(replay(act, ...rerun, ...after)).toEqual({ sites: 5, clients: 15, notice: undefined });
    expect(replay(act, ...rerun, congested).notice?.maxSites).toBe(3);
    expect(replay(act, ...rerun, { ...start, id: "second" }).sites).toBe(20);
  },
);

test("[L58] no offer is below the size that the act was written for, and no limit below what its system needs", () => {
  const cluster = { preset: "etcd-raft" };
  expect(replay({ cluster, cities: 5 }, { ...start, maxSites: 5 }, congested).notice).toEqual({
    sites: ["mumbai"],
  });
  expect(replay({ cluster }, { ...start, maxSites: 1 }).sites).toBe(3);
});

const limited = { ...start, maxSites: 5 };

test.each([
  { name: "five sites", events: [limited], turnMs: 4000, ratePerSec: 5 },
  { name: "three sites", events: [{ ...start, maxSites: 3 }], turnMs: 6667, ratePerSec: 3 },
  { name: "five sites in a hall", events: [limited], seats: 300, turnMs: 20_000, ratePerSec: 5 },
  { name: "a lifted limit", events: [limited, { ...start, maxSites: 20 }] },
  { name: "the next act", events: [limited, { ...start, id: "second" }] },
  { name: "an act with its own budget", events: [limited], fields: { writesPerSec: 150 } },
  { name: "an act about capacity", events: [limited], fields: { cluster: { capacity: { opsPerSec: 10 } } } },
])("[L58] the load of $name", ({ events, fields, seats = 20, turnMs, ratePerSec = 10 }) => {
  const act = { cluster: { preset: "postgres-async" }, traffic: { ratePerSec: 10 }, ...fields };
  const { lesson, state } = fold(act, ...events);
  expect(limitedTurnMsOf(must(actOf(lesson, state.run), "an act"), state, seats)).toBe(turnMs);
  const progress = { leader: null, isReady: true, savedBy: {} };
  const { commands } = applyTick(lesson, state, { type: "tick", atMs: 0, progress });
  expect(commands).toMatchObject([{ do: "traffic", ratePerSec }]);
});

test("[L58] the offer stays beside the result", () => {
  const next = { type: "next", atMs: 0, here };
  const { notice } = replay({ cluster: { preset: "postgres-async" } }, start, congested, next, next, next);
  expect(notice).toEqual({ sites: ["mumbai"], maxSites: 5 });
});
