import { expect, test } from "vitest";
import { foldLesson } from "@/lib/lesson/conductor";
import { lessonSchema } from "@/lib/lesson/schema";
import { lessonEventSchema } from "@/lib/lesson/state";
import { teacherSnapshot } from "@/lib/lesson/teacher-snapshot";
import { cities } from "@/lib/scenario/cities";

const here = cities.slice(0, 20).map(({ id, lat, lon }) => ({ site: id, lat, lon, isBot: false }));
const start = { type: "act", id: "first", step: "predict", atMs: 0, here };
const congested = { type: "congested", site: "mumbai" };

/** Reads the events as a restarted server does. */
function replay(fields: object, ...events: readonly object[]) {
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
  const state = foldLesson(
    lesson,
    events.map((event) => lessonEventSchema.parse(event)),
  );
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

test("[L58] the offer stays beside the result", () => {
  const next = { type: "next", atMs: 0, here, isExact: true };
  const { notice } = replay({ cluster: { preset: "postgres-async" } }, start, congested, next, next, next);
  expect(notice).toEqual({ sites: ["mumbai"], maxSites: 5 });
});
