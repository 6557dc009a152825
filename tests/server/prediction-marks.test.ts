import { createElement } from "react";
import { expect, test } from "vitest";
import { OwnPrediction } from "@/app/(class)/lab/_components/open-lab/prediction";
import { sceneOf } from "@/app/(class)/screen/_components/scene";
import { must } from "@/lib/kernel/assert";
import type { SiteId } from "@/lib/protocol/ids";
import type { Command } from "@/lib/protocol/lab/command";
import { predictionTopicSchema } from "@/lib/protocol/lab/prediction";
import { markPrediction } from "@/lib/teaching/lesson/mark-prediction";
import { textOf } from "../soak/class/pages";
import { inOpenLab, type OpenLab } from "./open-lab";

const [mumbai, frankfurt, virginia] = ["mumbai", "frankfurt", "virginia"] as [SiteId, SiteId, SiteId];
const afterFailover = "Whoever reaches a primary after a failover";
const everybody = [0, 1, 2, 3, 4];

const primaryOf = (lab: OpenLab) => must(lab.pod().view.primary, "a primary");
const replicasOf = (lab: OpenLab) => lab.pod().view.members.filter((site) => site !== primaryOf(lab));

/** Two sites against three. */
async function split(lab: OpenLab, voters: readonly number[], few = [mumbai, frankfurt]): Promise<void> {
  await lab.command({ do: "partition", groups: [few] }, 10_000);
  for (const _ of [1, 2]) await lab.vote(...voters);
  await lab.command({ do: "repair" }, 15_000);
}

async function crash(lab: OpenLab, site: SiteId, voters: readonly number[]): Promise<void> {
  await lab.command({ do: "crash", site }, 15_000);
  await lab.vote(...voters);
  await lab.command({ do: "repair" }, 15_000);
}

const stories: Record<string, { preset: string; play: (lab: OpenLab) => Promise<void>; marks: string[] }> = {
  "a primary crashes once its votes have replicated": {
    preset: "postgres-async",
    play: (lab) => lab.vote(0, 1).then(() => crash(lab, mumbai, [])),
    marks: ["No, none", afterFailover],
  },
  "a primary crashes before anybody has voted": {
    preset: "postgres-async",
    play: (lab) => crash(lab, mumbai, []),
    marks: ["No vote was saved", afterFailover],
  },
  "a primary saves a vote while it is cut off": {
    preset: "postgres-async",
    async play(lab) {
      await lab.command({ do: "isolate", site: mumbai }, 100);
      await lab.vote(0);
      await lab.time.sleep(10_000);
      await lab.command({ do: "repair" }, 10_000);
    },
    marks: ["Yes, at least one", afterFailover],
  },
  "a primary's phone goes offline and stays away": {
    preset: "postgres-async",
    async play(lab) {
      await lab.vote(0, 1);
      lab.phone(0).setOffline(true);
      await lab.time.sleep(30_000);
    },
    marks: ["An absent site", afterFailover],
  },
  "a replica crashes": {
    preset: "postgres-async",
    play: (lab) => crash(lab, virginia, [0, 1, 3]),
    marks: ["No, none", "Every running site"],
  },
  "Raft's leader is split from the majority": {
    preset: "etcd-raft",
    play: (lab) => split(lab, everybody, [primaryOf(lab), ...replicasOf(lab).slice(0, 1)]),
    marks: ["No, none", afterFailover],
  },
  "Raft's leader keeps the majority": {
    preset: "etcd-raft",
    play: (lab) => split(lab, everybody, replicasOf(lab).slice(0, 2)),
    marks: ["No, none", "Only some sites"],
  },
  "the primary crashes during a split": {
    preset: "postgres-async",
    async play(lab) {
      await lab.command({ do: "partition", groups: [[mumbai, frankfurt]] });
      await crash(lab, mumbai, everybody);
    },
    marks: ["No vote was saved", afterFailover],
  },
  "Raft loses its majority, one crash after the other": {
    preset: "etcd-raft",
    async play(lab) {
      for (const site of replicasOf(lab).slice(0, 3)) await lab.command({ do: "crash", site }, 0);
      await lab.vote(...everybody, ...everybody);
      await lab.command({ do: "repair" }, 15_000);
    },
    marks: ["No vote was saved", "Nobody, until it is repaired"],
  },
  "a CRDT is split": {
    preset: "yjs",
    play: (lab) => split(lab, everybody),
    marks: ["No, none", "Every running site"],
  },
  "last-write-wins is split": {
    preset: "cassandra-one",
    play: (lab) => split(lab, everybody),
    marks: ["Yes, at least one", "Every running site"],
  },
  "only one side votes": {
    preset: "yjs",
    play: (lab) => split(lab, [0, 1]),
    marks: ["No, none", "Not every side voted"],
  },
  "nobody votes during a split": {
    preset: "yjs",
    play: (lab) => lab.vote(0).then(() => split(lab, [])),
    marks: ["No vote was saved", "Nobody voted"],
  },
};

test.for(Object.entries(stories))("the marks when %s", ([, { preset, play, marks }]) =>
  inOpenLab({ preset, students: everybody.length }, async (lab) => {
    // A system of a fixed size takes the whole class only when it starts again.
    await lab.command({ do: "reset" }, 8000);
    await lab.command({ do: "ask", topic: "loss" }, 0);
    await play(lab);
    const experiment = must(lab.experiments()[0], "an experiment");
    const all = predictionTopicSchema.options.map((topic) => markPrediction(topic, experiment));
    expect(all.map(({ verdict }) => verdict)).toEqual(marks.map((mark) => expect.stringContaining(mark)));
    expect(experiment.prediction).toMatchObject(must(all[0], "the mark"));
    expect(lab.pod().question).toBeUndefined();
  }),
);

/** Resolves to whether the answer counts. */
function answer(lab: OpenLab, student: number, index: number): Promise<boolean> {
  const tab = must(lab.phone(student).tab(), "an open tab");
  const poll = must(tab.view()?.podSnapshot?.question, "a question on the phone").poll;
  return new Promise((resolve) => tab.uplink.emit("answer", [{ act: "", index, poll }], resolve));
}

test("a student's own fault closes the question, and the mark waits for their return", () =>
  inOpenLab({ preset: "postgres-async", students: 3 }, async (lab) => {
    await lab.vote(0);
    await lab.command({ do: "ask", topic: "loss" }, 1000);
    expect(await answer(lab, 1, 0)).toBe(true);
    lab.phone(0).setOffline(true);
    await lab.vote(0);
    const scenes = new Set<string>();
    while (sceneOf(lab.lab().snapshot()).show === "prediction") await lab.time.sleep(100);
    expect(await answer(lab, 2, 0)).toBe(false);
    while (lab.experiments().length === 0) {
      scenes.add(sceneOf(lab.lab().snapshot()).show);
      await lab.time.sleep(100);
    }
    expect(scenes).not.toContain("prediction");
    expect(lab.experiments()[0]?.prediction).toMatchObject({ counts: [1, 0], truth: null });

    lab.phone(0).setOffline(false);
    await lab.time.sleep(15_000);
    expect(lab.views()[1]?.podSnapshot?.marked).toMatchObject({ truth: 0 });
  }));

test("a phone that locks and merges again does not answer the question", () =>
  inOpenLab({ preset: "yjs", students: 3 }, async (lab) => {
    await lab.command({ do: "ask", topic: "writers" }, 1000);
    lab.phone(0).setOffline(true);
    await lab.time.sleep(10_000);
    await lab.vote(0, 1);
    lab.phone(0).setOffline(false);
    await lab.time.sleep(15_000);
    expect(lab.experiments().map(({ kind, prediction }) => [kind, prediction])).toEqual([
      ["merge", undefined],
    ]);
    expect(sceneOf(lab.lab().snapshot()).show).toBe("prediction");
  }));

test("a reload while the restarted server still waits for its class does not answer the question", () =>
  inOpenLab({ preset: "postgres-async", students: 4 }, async (lab) => {
    await lab.vote(3);
    await lab.command({ do: "ask", topic: "loss" }, 1000);
    lab.server.inject({ kind: "crash", forMs: 2500 });
    lab.phone(3).setNetwork({ hasServer: false });
    await lab.time.sleep(6000);
    lab.phone(0).close(false);
    await lab.time.sleep(1300);
    await lab.phone(0).reopen();
    await lab.time.sleep(5000);
    lab.phone(3).setNetwork({ hasServer: true });
    await lab.time.sleep(10_000);
    expect(lab.experiments()).toEqual([]);

    await lab.command({ do: "crash", site: primaryOf(lab) }, 15_000);
    expect(lab.experiments()).toMatchObject([{ kind: "failover", prediction: { truth: 1 } }]);
  }));

test.for<[string, Command[]]>([
  ["a reset", [{ do: "reset" }]],
  ["another setting", [{ do: "configure", cluster: { writeAt: "reject" } }]],
  ["a reset during a fault", [{ do: "crash", site: virginia }, { do: "reset" }]],
])(
  "after %s, those who answered are told what became of the question, until the next fault",
  ([, commands]) =>
    inOpenLab({ preset: "postgres-async", students: 3 }, async (lab) => {
      await lab.command({ do: "ask", topic: "loss" }, 1000);
      await answer(lab, 1, 0);
      for (const command of commands) await lab.command(command);
      const told = () => textOf(createElement(OwnPrediction, { view: must(lab.views()[1], "a phone") }));
      const isMarked = lab.experiments().some(({ prediction }) => prediction);
      expect(told()).toMatch(isMarked ? /No answer is marked/ : /The question was withdrawn/);
      expect(lab.pod().question).toBeUndefined();

      await lab.command({ do: "crash", site: mumbai }, 15_000);
      expect(told()).toBe("");
      expect(lab.experiments().at(-1)?.prediction).toBeUndefined();
    }),
);

test("each group's own experiment marks its students", () =>
  inOpenLab({ preset: "postgres-async", students: 4, groupsOf: 2 }, async (lab) => {
    await lab.vote(0, 2);
    await lab.command({ do: "ask", topic: "loss" }, 1000);
    expect([await answer(lab, 0, 1), await answer(lab, 2, 0)]).toEqual([true, true]);
    const { id, view } = lab.pod();
    await lab.command({ do: "crash", site: must(view.primary, "a primary"), pod: id }, 15_000);
    expect(lab.experiments()).toMatchObject([{ pod: id, prediction: { counts: [0, 1], truth: 1 } }]);
    expect(await answer(lab, 3, 0)).toBe(true);
  }));
