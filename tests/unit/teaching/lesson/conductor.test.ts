import { expect, test } from "vitest";
import { must } from "../../../../lib/kernel/assert";
import type { SeatId, SiteId } from "../../../../lib/protocol/ids";
import { lessonSnapshotSchema } from "../../../../lib/protocol/lab/lesson";
import { teacherSnapshotSchema } from "../../../../lib/protocol/lab/teacher";
import type { Progress } from "../../../../lib/teaching/lesson/events";
import { lessonSnapshot } from "../../../../lib/teaching/lesson/snapshot";
import { lobby } from "../../../../lib/teaching/lesson/state";
import { teacherSnapshot } from "../../../../lib/teaching/lesson/teacher-snapshot";
import { aResult } from "../../../pictures/lab-builders";
import { createClass, here, lesson, read, result, tallies } from "./two-acts";

const traffic = { do: "traffic", ratePerSec: 5, keys: ["order-$client"] };
const performCommand = (verb: object) => ({ do: "perform", verb });

test("[L10] Next starts an act, and ticks advance it to the result", () => {
  const room = createClass();
  room.send({ type: "next", atMs: 0, here });
  expect(room.state().run).toMatchObject({
    pod: "pod-1",
    formation: { sites: here.map(({ site }) => site) },
  });
  expect(room.tick(60_000)).toEqual([]);
  room.send({ type: "next", atMs: 60_000, here });
  expect(room.tick(60_100)).toEqual([traffic, performCommand({ do: "partition", groups: [["mumbai"]] })]);
  expect(room.tick(63_200, { mumbai: 4, lagos: 9 })).toEqual([]);
  expect(room.tick(64_000, { mumbai: 4, lagos: 9, tokyo: 1 })).toEqual([
    performCommand({ do: "crash", site: "mumbai", disk: "kept" }),
  ]);
  expect(room.step()).toBe("see");
  expect(room.tick(83_000)).toEqual([]);
  expect(room.tick(84_100)).toEqual([{ do: "heal" }]);
  expect(room.step()).toBe("explain");
});

test("the snapshot has the next transition time, except while waiting for writes or paused", () => {
  const room = createClass();
  const goesOnMs = (savedBy: Progress["savedBy"] = {}) => {
    const progress = { leader: "mumbai" as SiteId, isReady: true, savedBy };
    return lessonSnapshot(lesson, room.state(), { progress }).act?.goesOnMs;
  };
  room.send({ type: "act", atMs: 0, here, id: "leader-dies", step: "break" });
  room.tick(10_000);
  expect(goesOnMs()).toBeNull();
  const enough = { mumbai: 4, lagos: 9, tokyo: 1 };
  expect(goesOnMs(enough)).toBe(13_000);
  room.tick(14_000, enough);
  expect(goesOnMs(enough)).toBe(34_000);
  room.send({ type: "stop", atMs: 15_000 });
  expect(goesOnMs(enough)).toBeNull();
});

test("[L11] a write gate times out if nobody votes", () => {
  const room = createClass();
  room.send({ type: "next", atMs: 0, here });
  room.send({ type: "next", atMs: 10_000, here });
  room.tick(10_000);
  expect(room.tick(24_900)).toEqual([]);
  expect(room.tick(25_000)).toHaveLength(1);
});

test("[L11] faults wait until the pod is ready, and start-up time does not count", () => {
  const [first, ...others] = lesson.acts.map((act) => ({ ...act, break: act.break.slice(1) }));
  const gated = read({ ...lesson, acts: [first, ...others] });
  const room = createClass(gated);
  const tickWithReadiness = (atMs: number, isReady: boolean) =>
    room.send({ type: "tick", atMs, progress: { leader: "mumbai" as SiteId, isReady, savedBy: {} } });
  room.send({ type: "next", atMs: 0, here });
  room.send({ type: "next", atMs: 10_000, here });
  expect(tickWithReadiness(10_100, false)).toEqual([traffic]);
  expect(tickWithReadiness(28_000, false)).toEqual([]);
  expect(tickWithReadiness(29_000, true)).toEqual([]);
  expect(tickWithReadiness(43_900, true)).toEqual([]);
  expect(tickWithReadiness(44_000, true)).toEqual([
    performCommand({ do: "crash", site: "mumbai", disk: "kept" }),
  ]);
});

test("[L3] each Next advances one step and triggers the pending fault", () => {
  const room = createClass();
  const done: string[] = [];
  for (const [i, step] of ["predict", "break", "see", "explain", "predict"].entries()) {
    room.send({ type: "next", atMs: i * 5000, here });
    expect(room.step()).toBe(step);
    const commands = room.tick(i * 5000 + 100);
    if (typeof commands === "string") throw new Error(commands);
    done.push(...commands.map((each) => (each.do === "perform" ? each.verb.do : each.do)));
  }
  expect(done).toEqual(["traffic", "partition", "crash", "heal"]);
});

test("[L3] skipping ahead triggers one fault early but keeps the delay before the next", () => {
  const room = createClass();
  room.send({ type: "act", atMs: 0, here, id: "leader-dies", step: "see" });
  expect(room.tick(100)).toEqual([traffic, performCommand({ do: "partition", groups: [["mumbai"]] })]);
  expect(room.tick(3000, { lima: 50, lagos: 1, tokyo: 1 })).toEqual([]);
  expect(teacherSnapshot(lesson, room.state()).say).toBe("Break.");
  expect(room.tick(3100, { lima: 50, lagos: 1, tokyo: 1 })).toMatchObject([{ verb: { do: "crash" } }]);
  expect(teacherSnapshot(lesson, room.state()).say).toBe("See.");
});

test("[L3] a bare Next advances even just after a scripted fault", () => {
  const room = createClass();
  room.send({ type: "act", atMs: 0, here, id: "leader-dies", step: "break" });
  room.tick(900);
  room.press("next");
  expect(room.step()).toBe("see");
});

test("[L5] Back returns to the prediction, then to an act that was skipped, then to the lobby", () => {
  const room = createClass();
  room.send({ type: "act", atMs: 0, here, id: "one-server", step: "see" });
  room.send({ type: "back", atMs: 1000, here });
  expect(room.state().run).toMatchObject({ index: 1, step: "predict", pod: "pod-2" });
  room.send({ type: "back", atMs: 2000, here });
  expect(room.state().run).toMatchObject({ index: 0, step: "predict" });
  room.send({ type: "back", atMs: 4000, here });
  expect(room.state().run).toBeNull();
});

test.each(["one-server", "the end"])("[L5] reviewing a result from %s changes nothing", (from) => {
  const room = createClass(from === "the end" ? { ...lesson, acts: lesson.acts.slice(0, 1) } : lesson);
  room.send({ type: "act", atMs: 0, here, id: "leader-dies", step: "see" });
  room.tick(100);
  room.send({ type: "measured", tallies, round: 1, result });
  room.press("skip");
  const before = room.state();
  room.press("back");
  expect(lessonSnapshot(lesson, room.state(), { progress: null })).toMatchObject({
    act: { id: "leader-dies", step: "explain", isReview: true },
    isOver: false,
  });
  room.press("next");
  expect(room.state()).toEqual(before);
});

test("skipping after the last act does nothing", () => {
  const room = createClass();
  for (let presses = 0; presses < 4; presses += 1) room.press("skip");
  expect(room.state()).toMatchObject({ run: null, isOver: true, rounds: 2 });
});

test("[L13] an act starts while phones sleep, and those who wake before the voting get a site", () => {
  const room = createClass();
  const asleep = here.map((city) => (city.site === "virginia" ? city : { ...city, isAsleep: true as const }));
  room.send({ type: "next", atMs: 0, here: asleep });
  expect(room.state().run?.formation.sites).toEqual(["virginia", "mumbai"]);
  room.press("next");
  room.send({ type: "regroup", atMs: 1000, here });
  const { run, past } = room.state();
  expect(run).toMatchObject({ step: "break", pod: "pod-2" });
  expect([run?.formation.sites[0], run?.sites.length, past]).toEqual(["virginia", 5, []]);
  room.send({ type: "regroup", atMs: 2000, here });
  expect(room.state().run).toBe(run);
});

test("[L6] pausing suspends automatic steps and preserves the remaining time", () => {
  const room = createClass();
  room.send({ type: "act", atMs: 0, here, id: "one-server", step: "break" });
  room.tick(100);
  room.send({ type: "stop", atMs: 10_000 });
  expect(room.tick(300_000)).toEqual([]);
  room.send({ type: "go", atMs: 400_000 });
  expect(room.tick(410_000)).toEqual([]);
  expect(room.tick(410_100)).toEqual([{ do: "heal" }]);
});

test("[L7] prediction counts are visible only to the teacher until the result", () => {
  const room = createClass();
  const answer = (seat: string, index: number) => room.send({ type: "answer", seat: seat as SeatId, index });
  const published = () => lessonSnapshot(lesson, room.state(), { progress: null }).acts[0];
  room.send({ type: "next", atMs: 0, here });
  for (const [seat, index] of Object.entries({ aaaaaaaa: 0, bbbbbbbb: 0, cccccccc: 1, dddddddd: 2 }))
    answer(seat, index);
  answer("aaaaaaaa", 1);
  answer("aaaaaaaa", 7);
  room.send({ type: "removed", seats: ["dddddddd" as SeatId] });
  expect(teacherSnapshot(lesson, room.state())).toEqual({
    say: "Ask.",
    next: "Close predictions and start",
    position: "leader-dies/predict",
    forward: { do: "next", position: "leader-dies/predict", showTerms: true },
    backward: { do: "back", position: "leader-dies/predict" },
    discussion: "suggested",
    counts: [1, 2, 0],
    isStopped: false,
  });
  expect(published()?.expected).toBeNull();
  room.send({ type: "next", atMs: 5000, here });
  answer("bbbbbbbb", 2);
  room.tick(5100);
  room.send({ type: "measured", tallies, round: 1, result });
  expect(published()?.expected).toBeNull();
  expect(published()?.whyNot).toBeUndefined();
  room.send({ type: "next", atMs: 6000, here });
  room.tick(6100);
  room.send({ type: "next", atMs: 9000, here });
  expect(published()).toMatchObject({ expected: [1, 2, 0], result: { writes: { lost: 80 } } });
  // The correct answer's whyNot text is blanked.
  expect(published()?.whyNot).toEqual(["Not copied.", "", "Copied before."]);
});

test("wrong-answer explanations are omitted after an unexpected outcome", () => {
  const [act] = lesson.acts;
  const whyNot = ["The last ones were not copied.", "", "What was copied is there."];
  const own = {
    ...lesson,
    acts: [{ ...must(act, "an act"), predict: { ...must(act?.predict, "its question"), whyNot } }],
  };
  const room = createClass(own);
  const published = (truth: number) => {
    room.send({ type: "act", atMs: 0, here, id: "leader-dies", step: "see" });
    room.tick(100);
    const round = room.state().run?.round ?? 0;
    room.send({ type: "measured", tallies, round, result: aResult({ ...result, verdict: { truth } }) });
    room.send({ type: "next", atMs: 30_000, here });
    return lessonSnapshot(own, room.state(), { progress: null }).acts[0];
  };
  expect(published(1)).toMatchObject({ result: { verdict: { truth: 1 } }, whyNot });
  expect(published(0)).toMatchObject({ result: { verdict: { truth: 0 } }, expected: [0, 0, 0] });
  expect(published(0)?.whyNot).toBeUndefined();
});

test("the teacher's break script appears only after the first fault", () => {
  const room = createClass();
  const teacherView = () => teacherSnapshot(lesson, room.state());
  room.send({ type: "next", atMs: 0, here });
  room.tick(100);
  room.send({ type: "next", atMs: 5000, here });
  expect(teacherView()).toMatchObject({
    say: "Vote, and keep voting. In a moment we isolate the primary.",
    next: "Isolate the primary",
  });
  room.tick(5100);
  expect(teacherView()).toMatchObject({ say: "Break.", next: "Crash the primary" });
});

test("the previous result is hidden while an act is replayed", () => {
  const room = createClass();
  const published = () => lessonSnapshot(lesson, room.state(), { progress: null }).acts[0]?.result;
  room.send({ type: "act", atMs: 0, here, id: "leader-dies", step: "see" });
  room.tick(100);
  room.send({ type: "measured", tallies, round: 1, result });
  expect(published()).toEqual(result);
  room.send({ type: "back", atMs: 5000, here });
  expect(published()).toBeNull();
  room.send({ type: "measured", tallies, round: 2, result: aResult({ ...result, writes: { lost: 0 } }) });
  expect(published()).toBeNull();
  // Going back from the next act reviews the result rather than replaying the act.
  room.send({ type: "act", atMs: 6000, here, id: "one-server", step: "predict" });
  room.send({ type: "back", atMs: 7000, here });
  expect(published()).toEqual(result);
});

test("[L2] an act with too few cities is rejected and leaves the state unchanged", () => {
  const room = createClass();
  expect(room.send({ type: "next", atMs: 0, here: here.slice(0, 1) })).toMatch(
    /needs 2 sites, and 1 is here/,
  );
  expect(room.state()).toBe(lobby);
});

test("lesson and teacher snapshots match their schemas at every step", () => {
  const room = createClass();
  const progress: Progress = { leader: "mumbai" as SiteId, isReady: true, savedBy: { mumbai: 8 } };
  for (let i = 0; i < 12; i += 1) {
    const snapshot = lessonSnapshot(lesson, room.state(), { progress });
    if (i === 1) expect(snapshot.act?.question?.soon).toBe("In a moment we crash the primary.");
    expect(lessonSnapshotSchema.parse(snapshot)).toEqual(snapshot);
    expect(teacherSnapshotSchema.parse({ ...teacherSnapshot(lesson, room.state()), quiet: [] })).toBeTruthy();
    room.send({ type: "next", atMs: i * 5000, here });
    if (i === 1) {
      room.tick(5100);
      const waiting = lessonSnapshot(lesson, room.state(), { progress }).act;
      expect(waiting).toMatchObject({ step: "break", waitingFor: "Waiting for 2 more writes." });
    }
  }
  expect(lessonSnapshot(lesson, room.state(), { progress })).toMatchObject({
    isOver: true,
    act: null,
  });
});

test("a class too small for a write gate sees its timeout instead", () => {
  const room = createClass();
  for (const atMs of [0, 5000]) room.send({ type: "next", atMs, here: here.slice(0, 2) });
  room.tick(5100);
  const progress: Progress = { leader: null, isReady: true, savedBy: { mumbai: 8, frankfurt: 8 } };
  const { act } = lessonSnapshot(lesson, room.state(), { progress });
  expect(act).toMatchObject({ waitingFor: null, goesOnMs: 20_100 });
});

test("removing a seat withdraws both of its predictions, until the result is shown", () => {
  const room = createClass();
  const seats = ["aaaaaaaa", "bbbbbbbb", "cccccccc"] as SeatId[];
  function countsWithout(index: number) {
    room.send({ type: "removed", seats: seats.slice(index, index + 1) });
    return teacherSnapshot(lesson, room.state()).counts;
  }
  room.send({ type: "next", atMs: 0, here });
  for (const seat of seats) room.send({ type: "answer", seat, index: 0 });
  room.send({ type: "discuss" });
  for (const seat of seats) room.send({ type: "answer", seat, index: 1 });
  expect(countsWithout(0)).toEqual([0, 2, 0]);
  room.send({ type: "next", atMs: 5_000, here });
  expect(countsWithout(1)).toEqual([0, 1, 0]);
  for (const atMs of [10_000, 15_000]) room.send({ type: "next", atMs, here });
  expect(room.step()).toBe("explain");
  expect(countsWithout(2)).toEqual([0, 1, 0]);
});
