import { expect, test } from "vitest";
import { cities } from "../../lib/cluster/presets/cities";
import { must } from "../../lib/kernel/assert";
import { authorOf } from "../../lib/protocol/seat-name";
import { planOf } from "../../lib/simulator/scenario/plan";
import { runPlan } from "../../lib/simulator/sim/run";
import { firstVotes } from "../../lib/teaching/lesson/acts/parts";
import { lessonNamed } from "../../lib/teaching/lesson/bundled/all";
import type { Act } from "../../lib/teaching/lesson/schema";
import { playAct } from "../../lib/teaching/rehearsal/play";

const lesson = must(lessonNamed("hands-on"), "a bundled lesson");
const offlineLww = must(
  lesson.acts.find(({ id }) => id === "offline-lww"),
  "its act",
);

function play(act: Act, students: number, delayMs: number) {
  const options = { seed: 1, students, tapsPerSec: 2, delayMs, isBrief: true };
  const played = playAct({ ...lesson, acts: [act] }, 0, options);
  if (!played.ok) throw new Error(played.error);
  return played.value;
}

test.each([30, 300])("%i students lose at most a quarter of their votes without a partition", (students) => {
  const task = { ...offlineLww.task, apartMs: undefined };
  const {
    writes: { saved, lost: lostWrites },
  } = play({ ...offlineLww, task, break: [], seeMs: 30_000 }, students, 20).report.result;
  expect(saved).toBeGreaterThan(300);
  expect(lostWrites / saved).toBeLessThanOrEqual(0.25);
});

test("each of 300 students votes during the partition, and no two taps collide", () => {
  const { events, report } = play(offlineLww, 300, 20);
  const timeOf = (verb: string) =>
    events.find((each) => each.kind === "fault" && each.verb === verb)?.atMs ?? 0;
  const [fromMs, toMs] = [timeOf("isolate"), timeOf("heal")];
  const voters = events.flatMap((each) =>
    each.kind === "invoke" && each.atMs > fromMs && each.atMs < toMs ? authorOf(each.id) : [],
  );
  expect(new Set(voters).size).toBe(300);
  const {
    writes: { saved, lost: lostWrites },
    merge: { votes: merges = null } = {},
  } = report.result;
  expect(merges?.bySide.filter(({ overwritten }) => overwritten)).toEqual([]);
  const cast = saved - firstVotes.length;
  expect(merges).toMatchObject({ cast, lww: cast - lostWrites });
});

function failPrimary(sites: number, graceful: boolean, atMs: number) {
  const plan = planOf({
    name: "a busy primary fails",
    durationMs: 8000,
    sites: cities.slice(0, sites).map(({ id }) => id),
    cluster: { preset: "postgres-async" },
    network: { delayMs: 2, jitterMs: 0 },
    traffic: [{ session: "c", site: "mumbai", everyMs: 10, toMs: 3000, mix: { put: 1 }, keys: ["x"] }],
    timeline: [{ atMs, do: "crash", site: "mumbai", graceful }],
  });
  if (!plan.ok) throw new Error(plan.error.expected);
  return runPlan(plan.value).report.metrics.lostWrites;
}

test("a large pod's crash loses the waiting batch, but its clean shutdown and a small pod's crash do not", () => {
  const lost = (sites: number, graceful: boolean) =>
    Math.max(...[2008, 2038, 2068].map((atMs) => failPrimary(sites, graceful, atMs)));
  expect(lost(13, false)).toBeGreaterThan(3);
  expect(lost(13, false)).toBeLessThanOrEqual(10);
  expect([lost(13, true), lost(12, false)]).toEqual([0, 0]);
});
