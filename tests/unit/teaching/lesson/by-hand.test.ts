import { expect, test } from "vitest";
import { cities } from "../../../../lib/cluster/presets/cities";
import { must } from "../../../../lib/kernel/assert";
import type { SiteId } from "../../../../lib/protocol/ids";
import { conduct } from "../../../../lib/teaching/lesson/conductor";
import type { LessonEvent, Progress } from "../../../../lib/teaching/lesson/events";
import { ifPlaying } from "../../../../lib/teaching/lesson/phases";
import { lessonOf } from "../../../../lib/teaching/lesson/read";
import { lobby } from "../../../../lib/teaching/lesson/state";
import { teacherSnapshot } from "../../../../lib/teaching/lesson/teacher-snapshot";

const [mumbai, frankfurt] = ["mumbai", "frankfurt"] as [SiteId, SiteId];
const byHand = { withinMs: 20_000 };
const say = { predict: "Ask.", break: "Break.", see: "See.", explain: "Explain." };

const lessonWith = (lines: readonly object[]) =>
  lessonOf({
    name: "L",
    minutes: 5,
    acts: [
      {
        id: "a",
        title: "A",
        minutes: 5,
        cluster: { preset: "postgres-async" },
        task: { do: "vote" },
        say,
        break: lines,
      },
    ],
  });

/** An act of six cities at its first step. Each call returns the verbs that the lab injects. */
function play(lines: readonly object[], { isBot = false, step = "break" as "break" | "predict" } = {}) {
  const read = lessonWith(lines);
  const lesson = must(read.ok ? read.value : null, "a valid lesson");
  const here = cities.slice(0, 6).map(({ id, lat, lon }) => ({ site: id, lat, lon, isBot }));
  let state = lobby;
  function send(event: LessonEvent) {
    const turn = conduct(lesson, state, event);
    const { commands, state: next } = must(turn.ok ? turn.value : null, "an accepted event");
    state = next;
    return commands.flatMap((command) => (command.do === "perform" ? [command.verb] : []));
  }
  send({ type: "act", atMs: 0, here, id: "a", step });
  return {
    send,
    run: () => must(ifPlaying(state.run), "an act under way"),
    say: () => teacherSnapshot(lesson, state).say,
    next: (atMs: number) => send({ type: "next", atMs, here }),
    tick: (
      atMs: number,
      failed: Partial<Progress["failed"]> = {},
      leader = mumbai,
      phones: Partial<Progress["phones"]> | null = {},
    ) =>
      send({
        type: "tick",
        atMs,
        progress: {
          leader,
          isReady: true,
          savedBy: {},
          failed: { unreachable: [], crashed: [], isolated: [], ...failed },
          ...(phones && {
            phones: {
              awake: here.flatMap(({ site }) => (failed.unreachable?.includes(site) ? [] : site)),
              isPrimaryAwake: !failed.unreachable?.includes(leader),
              shutDown: [],
              gone: [],
              needsWrites: false,
              ...phones,
            },
          }),
        },
      }),
  };
}

const closeTab = { do: "crash", site: "$leader", byHand };
const crashed = [{ do: "crash", site: mumbai, disk: "kept" }];

test("[L20] the act waits for the student, and injects nothing once the tab is closed", () => {
  const act = play([closeTab]);
  expect(act.tick(0)).toEqual([]);
  expect(act.run().manualStep).toMatchObject({ do: "crash", sites: [mumbai], done: [] });
  expect(act.tick(5_000, { unreachable: [mumbai] })).toEqual([]);
  expect(act.run()).toMatchObject({ step: "see", manualStep: null, deviations: [] });
});

test("the teacher's line stops describing a closed tab once its owner has come back unasked", () => {
  const act = play([closeTab]);
  act.tick(0);
  act.tick(1_000, { unreachable: [mumbai] });
  expect(act.say()).toContain(say.see);
  act.tick(6_000);
  expect(act.say()).toContain("came back at an unplanned time");
});

test("[L21] the lab injects the step at the timeout, which does not run while the clock is stopped", () => {
  const act = play([closeTab]);
  act.tick(0);
  act.send({ type: "stop", atMs: 1_000 });
  act.send({ type: "go", atMs: 11_000 });
  expect(act.tick(29_999)).toEqual([]);
  expect(act.tick(30_000)).toEqual(crashed);
});

test("[L21] the lab injects the step when the teacher presses Next, and at once for a bot", () => {
  const act = play([closeTab]);
  act.tick(0);
  act.next(2_000);
  expect(act.tick(2_100)).toEqual(crashed);
  expect(play([closeTab], { isBot: true }).tick(0)).toEqual(crashed);
});

test("[L21] the button works once, and only for the student and the step concerned", () => {
  const act = play([closeTab]);
  act.tick(0);
  expect(act.send({ type: "assist", site: frankfurt, do: "crash" })).toEqual([]);
  expect(act.send({ type: "assist", site: mumbai, do: "heal" })).toEqual([]);
  expect(act.send({ type: "assist", site: mumbai, do: "crash" })).toEqual(crashed);
  expect(act.send({ type: "assist", site: mumbai, do: "crash" })).toEqual([]);
});

test.each([{ byHand }, {}])(
  "in a log of format 3, any early failure of the primary counts as the step: %j",
  (how) => {
    const act = play([{ afterMs: 6_000, do: "crash", site: "$leader", ...how }], { step: "predict" });
    act.tick(0);
    act.tick(1_000, { unreachable: [mumbai] }, frankfurt, null);
    act.next(2_000);
    expect(act.tick(2_100, { unreachable: [mumbai] }, frankfurt, null)).toEqual([]);
    expect(act.run()).toMatchObject({ step: "see", places: { $leader: [mumbai] } });
  },
);

test("after a primary has merely reloaded during the question, its successor is asked", () => {
  const act = play([closeTab], { step: "predict" });
  act.tick(0);
  act.tick(1_000, { unreachable: [mumbai] }, frankfurt);
  act.tick(2_000, {}, frankfurt);
  act.next(3_000);
  act.tick(3_100, {}, frankfurt);
  expect(act.run().manualStep?.sites).toEqual([frankfurt]);
});

test("each member of a group ends up alone, and all of them are asked to reconnect", () => {
  const act = play([
    { do: "isolate", site: "$few", byHand },
    { afterMs: 1_000, do: "heal", byHand },
  ]);
  act.tick(0);
  const few = act.run().manualStep?.sites ?? [];
  expect(few).toHaveLength(3);
  const [unreachable, isolated] = [few.slice(0, 1), few.slice(1)];
  expect(act.tick(20_000, { unreachable })).toEqual(few.map((site) => ({ do: "isolate", site })));
  act.tick(21_000, { unreachable, isolated });
  expect(act.run().manualStep?.sites.toSorted()).toEqual(few.toSorted());
  expect(act.tick(41_000, { isolated: few })).toEqual([{ do: "reconnect", site: few[0] }, { do: "heal" }]);
});

test("[L20] a tab that closes just before it is asked to counts as the step", () => {
  const act = play([{ ...closeTab, afterMs: 6_000 }]);
  act.tick(0);
  expect(act.tick(1_000, { unreachable: [mumbai] }, frankfurt, { shutDown: [mumbai] })).toEqual([]);
  expect(act.run()).toMatchObject({ step: "see", steps: [{ do: "crash", sites: [mumbai] }] });
});

test("[L13] nobody is asked while the primary sleeps, and then its successor is", () => {
  const act = play([closeTab]);
  act.tick(0, { unreachable: [mumbai] });
  expect(act.run()).toMatchObject({ blockedBy: "primary-asleep", manualStep: null });
  act.tick(3_000, { unreachable: [mumbai] }, frankfurt);
  expect(act.run()).toMatchObject({ blockedBy: null, manualStep: { sites: [frankfurt] } });
});

test("[L20] a request for a clean shutdown passes to the successor of a primary that goes silent", () => {
  const act = play([{ ...closeTab, graceful: true }]);
  act.tick(0);
  act.tick(4_000, { unreachable: [mumbai] }, frankfurt);
  act.tick(4_200, { unreachable: [mumbai] }, frankfurt);
  expect(act.run().steps).toMatchObject([{ sites: [frankfurt], toMs: null }]);
});

test("[L23] a phone that returns early stays cut off until the heal, and until both sides have written", () => {
  const act = play([
    { do: "isolate", site: "$leader", byHand },
    { afterMs: 10_000, do: "heal", byHand },
  ]);
  const isolated = [mumbai];
  act.tick(0);
  expect(act.tick(4_000, { unreachable: isolated })).toEqual([{ do: "isolate", site: mumbai }]);
  expect(act.tick(6_000, { isolated })).toEqual([]);
  expect(act.tick(14_000, { isolated }, frankfurt, { needsWrites: true })).toEqual([]);
  expect(act.run().blockedBy).toBe("needs-writes");
  expect(act.tick(15_000, { isolated })).toEqual([{ do: "reconnect", site: mumbai }, { do: "heal" }]);
});

test("[L43] a crash misses its target only if the act has not sent that site offline itself", () => {
  const crash = { afterMs: 5_000, do: "crash", site: "$leader" };
  const deviationsAfter = (first: object) => {
    const act = play([first, crash]);
    act.tick(0);
    for (const atMs of [1_000, 7_000]) act.tick(atMs, { unreachable: [mumbai] });
    return act.run().deviations;
  };
  expect(deviationsAfter({ do: "isolate", site: "$leader", byHand })).toEqual([]);
  expect(deviationsAfter({ do: "clock", site: "$leader", skewMs: 1 })).toEqual(["missed-target"]);
});

test("a step that no student can carry out is refused", () => {
  expect(lessonWith([{ ...closeTab, do: "pause" }]).ok).toBe(false);
  expect(lessonWith([{ ...closeTab, disk: "lost" }])).toMatchObject({
    error: { path: "$.acts[0].break[0].disk" },
  });
});

test("[L21] a clean shutdown stays clean when the lab does it for the student", () => {
  const act = play([{ ...closeTab, graceful: true }]);
  act.tick(0);
  expect(act.tick(byHand.withinMs)).toEqual([{ ...crashed[0], graceful: true }]);
});

const comeBack = { afterMs: 5_000, do: "restart", site: "$leader", byHand };

test("[L20] everybody who was told to close a tab is asked back", () => {
  const act = play([{ ...closeTab, graceful: true }, comeBack]);
  act.tick(0);
  for (const atMs of [4_000, 4_200]) act.tick(atMs, { unreachable: [mumbai] }, frankfurt);
  for (const atMs of [5_000, 10_000])
    act.tick(atMs, { unreachable: [mumbai, frankfurt] }, frankfurt, { shutDown: [frankfurt] });
  expect(act.run().manualStep).toMatchObject({ do: "restart", sites: [mumbai, frankfurt] });
});

test("[L20] two consecutive restarts ask both students at once", () => {
  const act = play([
    { do: "crash", site: "$random" },
    { do: "crash", site: "$leader" },
    comeBack,
    { do: "restart", site: "$random", byHand },
  ]);
  act.tick(0);
  act.tick(5_000, { unreachable: act.run().steps.flatMap(({ sites }) => sites) }, mumbai, { gone: [] });
  expect(act.run().manualStep?.sites).toHaveLength(2);
  act.tick(6_000, {}, mumbai, { gone: [] });
  expect(act.run()).toMatchObject({ step: "see", deviations: [] });
});
