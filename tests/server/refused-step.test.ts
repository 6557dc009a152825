import { expect, test } from "vitest";
import { accountOf, isPlayed } from "@/app/_shared/results/wording";
import { assert } from "@/lib/kernel/assert";
import { lessonOf } from "@/lib/teaching/lesson/read";
import { inRoom, type Room } from "../soak/class/room";
import { obedient } from "../soak/class/student";
import { resultOf } from "./in-act";

const predict = {
  ask: "Are votes lost?",
  answers: ["No", "Yes"],
  truth: { metric: "lostShare", upTo: [0, 1] },
};
const refusal =
  "The step “Promote Frankfurt” was refused. In this model only the sites choose their primary, so you cannot promote one.";

function inHandover(preset: string, question: object | null, script: (room: Room) => Promise<void>) {
  const act = {
    id: "handover",
    title: "The operator moves the primary",
    minutes: 5,
    cluster: { preset },
    task: { do: "vote", ask: "Tea or not?" },
    say: { predict: "Think.", break: "Vote.", see: "Watch.", explain: "Discuss." },
    predict: question,
    break: [{ afterMs: 3000, do: "promote", site: "frankfurt" }],
    seeMs: 8000,
    result: "failover",
  };
  const lesson = lessonOf({ name: "A planned handover", minutes: 5, acts: [act] });
  assert(lesson.ok, "the lesson is valid");
  return inRoom({ lesson: lesson.value, seed: 1, students: 3, habits: obedient }, async (room) => {
    await room.press({ do: "next" });
    await room.time.sleep(5_000);
    await room.press({ do: "next" });
    await script(room);
  });
}

const snapshotOf = (room: Room) => room.server.process()?.lab.snapshot();

test.each([
  ["with", predict],
  ["without", null],
])("[L43] an act %s a prediction has no result if its step is refused, and names the step", (_, question) =>
  inHandover("redis-sentinel", question, async (room) => {
    await room.until(() => room.act()?.step === "see", 30_000);
    await room.time.sleep(500);
    expect(snapshotOf(room)?.teacher?.say).toBe(refusal);
    room.server.inject({ kind: "crash", forMs: 1_000 });
    expect(await resultOf(room)).toMatchObject({ verdict: { truth: null, inconclusive: "refused" } });
    const shown = snapshotOf(room)?.lesson?.acts[0];
    assert(isPlayed(shown), "the act has a result");
    const { headline, figures, notes } = accountOf(shown, String);
    expect([headline, figures, notes]).toEqual([["No result this time."], [], refusal]);
    expect(room.report().acts[0]?.result).toMatchObject({ verdict: { truth: null }, notes: { refusal } });
  }),
);

test("[L43] the same step marks an answer in a system that accepts it", () =>
  inHandover("postgres-async", predict, async (room) => {
    expect(await resultOf(room)).toMatchObject({ verdict: { truth: 0 } });
    expect(snapshotOf(room)?.pods[0]?.view.primary).toBe("frankfurt");
  }));
