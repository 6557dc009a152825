import { createElement } from "react";
import { expect, test } from "vitest";
import { MechanismDiagram } from "@/app/_shared/mechanisms/mechanism-diagram";
import { isAwaitingStudents, sceneOf } from "@/app/(class)/screen/_components/scene";
import { summaryOf } from "@/lib/analysis/watch/experiments/summary";
import { assert, must } from "@/lib/kernel/assert";
import { cityOf } from "@/lib/protocol/format";
import type { Command } from "@/lib/protocol/lab/command";
import { textOf } from "../soak/class/pages";
import { inOpenLab, type OpenLab } from "./open-lab";

/** The projector's result in words, or else the name of its scene. */
function projected(lab: OpenLab): string {
  const scene = sceneOf(lab.lab().snapshot());
  return scene.show === "experiment"
    ? [...scene.result.headline, scene.result.detail].join(" ").trim()
    : scene.show;
}

/** Everything that the projector shows during the next `ms`, in order. */
async function watch(lab: OpenLab, ms: number): Promise<readonly string[]> {
  const seen: string[] = [];
  for (let at = 0; at < ms; at += 100) {
    const now = projected(lab);
    if (now !== seen.at(-1)) seen.push(now);
    await lab.time.sleep(100);
  }
  return seen;
}

const split = { do: "partition", groups: [["mumbai", "frankfurt"]] } satisfies Command;
const kept = (cast: number, lww: number, winner: string) =>
  `The CRDT kept all ${cast} votes cast during the partition. Last-write-wins kept ${lww}. ${winner}’s total was written last.`;

async function splitVoteAndHeal(lab: OpenLab): Promise<void> {
  await lab.command(split, 1000);
  await lab.vote(0, 1, 0, 2, 3);
  await lab.command({ do: "repair" }, 0);
}

test("a snapshot has the result on show and the latest one, and only lists the others", () =>
  inOpenLab({ preset: "yjs", students: 4 }, async (lab) => {
    for (let n = 0; n < 3; n += 1) {
      await splitVoteAndHeal(lab);
      await lab.time.sleep(8000);
    }
    const carried = () =>
      lab
        .lab()
        .snapshot("room")
        .experiments?.map(({ id }) => id);
    expect(carried()).toEqual([3]);
    await lab.command({ do: "showResult", id: 1 });
    expect(carried()).toEqual([1, 3]);
    expect(sceneOf(lab.lab().snapshot("room"))).toMatchObject({ experiment: lab.experiments()[0] });
    expect(
      lab
        .lab()
        .snapshot()
        .experimentList?.map(({ id }) => id),
    ).toEqual([1, 2, 3]);

    await lab.command({ do: "reset" });
    expect(carried()).toEqual([3]);
    expect(lab.experiments()).toHaveLength(3);
  }));

test("[H19] a merge's result outlasts a bystander, more votes, a pause and a restart, until the next fault", () =>
  inOpenLab({ preset: "yjs", students: 5 }, async (lab) => {
    await lab.vote(0, 4);
    await splitVoteAndHeal(lab);
    expect(isAwaitingStudents(lab.lab().snapshot())).toBe(false);
    expect(await watch(lab, 8000)).toEqual(["connected", kept(5, 2, "The Lagos side")]);

    const final = lab.experiments();
    const seen = watch(lab, 30_000);
    lab.phone(4).setLocked(true);
    await lab.vote(1);
    for (const verb of ["freeze", "unfreeze", "repair"] as const) await lab.command({ do: verb });
    expect(await seen).toEqual([kept(5, 2, "The Lagos side")]);
    expect(lab.views()[0]?.podSnapshot?.result).toEqual(lab.pod().result);
    expect(lab.experiments()).toEqual(final);
    expect(final).toMatchObject([
      {
        result: { merge: { votes: { before: { crdt: 2, lww: 2 } } } },
        mechanisms: [{ kind: "lww-votes" }, { kind: "crdt-votes" }],
      },
    ]);
    expect(lab.currentMerge()?.after).toEqual({ crdt: 1, lww: 1 });

    lab.server.inject({ kind: "crash", forMs: 2000 });
    await lab.time.sleep(20_000);
    expect(projected(lab)).toBe(kept(5, 2, "The Lagos side"));
    expect(lab.experiments()).toHaveLength(1);

    await lab.command(split, 0);
    expect(projected(lab)).toBe("partition");
  }));

test("[H19] an absent phone's votes are listed apart, and its return updates its own experiment", () =>
  inOpenLab({ preset: "yjs", students: 4 }, async (lab) => {
    await lab.command(split, 0);
    await lab.command({ do: "isolate", site: "mumbai" }, 1000);
    await lab.vote(0, 0, 0);
    lab.phone(0).close(true);
    await lab.vote(1, 1, 2);
    await lab.command({ do: "repair" }, 8000);
    expect(projected(lab)).toBe(
      "The CRDT kept all 3 votes merged so far. Last-write-wins kept 1. 3 more votes are still on Mumbai.",
    );

    await lab.command(split, 1000);
    await lab.vote(2, 1, 1, 1);
    await lab.command({ do: "repair" }, 8000);
    await lab.phone(0).reopen();
    expect(await watch(lab, 15_000)).toEqual([kept(4, 3, "The Frankfurt side")]);
    await lab.command({ do: "showResult", id: 1 }, 0);
    expect(projected(lab)).toBe(kept(6, 1, "The rest"));
  }));

test("a vote between the heal and the merge counts for its side on both slides", () =>
  inOpenLab({ preset: "yjs", students: 2 }, async (lab) => {
    await lab.command({ do: "link", from: "mumbai", to: "frankfurt", delayMs: 800 }, 0);
    await lab.command({ do: "isolate", site: "frankfurt" }, 1000);
    await lab.vote(0, 0, 0, 1, 1);
    await lab.command({ do: "reconnect", site: "frankfurt" }, 200);
    await lab.vote(1);
    await lab.time.sleep(8000);
    expect(projected(lab)).toBe(kept(6, 3, "Frankfurt"));
    expect(lab.experiments()[0]?.mechanisms[0]).toMatchObject({ sides: [{ cast: 3 }, { cast: 3 }] });
  }));

test("votes that collide before the partition are left to the console and the report", () =>
  inOpenLab({ preset: "yjs", students: 4 }, async (lab) => {
    await Promise.all([0, 1, 2, 3].map((voter) => lab.vote(voter)));
    await splitVoteAndHeal(lab);
    await Promise.all([0, 1, 2, 3].map((voter) => lab.vote(voter)));
    await lab.time.sleep(8000);
    expect(projected(lab)).toBe(kept(5, 2, "The Tokyo side"));
    expect(summaryOf(must(lab.experiments()[0], "an experiment"), cityOf).aside).toBe(
      "Before the partition, last-write-wins dropped 3 concurrent votes.",
    );
  }));

test("losses within a side are told from the partition's own", () =>
  inOpenLab({ preset: "yjs", students: 4 }, async (lab) => {
    await lab.command(split, 1000);
    await Promise.all([0, 1].map((voter) => lab.vote(voter)));
    await lab.vote(2, 3);
    await lab.command({ do: "repair" });
    expect(projected(lab)).toBe(
      `${kept(4, 2, "The Tokyo side")} Simultaneous votes within a side caused 1 of the losses.`,
    );
  }));

test("a Raft result times its election, and calls only the vote of a term without commits uncommitted", () =>
  inOpenLab({ preset: "etcd-raft", students: 3 }, async (lab) => {
    await lab.vote(0, 0);
    await lab.command({ do: "crash", site: "mumbai" }, 10_000);
    await lab.command({ do: "repair" });
    const site = must(lab.pod().situation.primary, "a leader");
    await lab.command({ do: "isolate", site }, 0);
    await Promise.all([
      lab.vote(lab.phones.findIndex((phone) => phone.site === site)),
      lab.time.sleep(15_000),
    ]);
    const [first, logs] = lab.experiments().at(-1)?.mechanisms ?? [];
    assert(first?.kind === "timeline" && logs?.kind === "raft", "both slides have their pictures");
    expect(JSON.stringify(first)).not.toMatch(/coordinator|declared/);
    expect(
      logs.voters.flatMap(({ entries }) => entries).filter(({ state }) => state !== "committed"),
    ).toHaveLength(1);
  }));

test("elections with no votes between them keep the votes in every log, also once the class votes again", () =>
  inOpenLab({ preset: "etcd-raft", students: 3 }, async (lab) => {
    const diagrams = () =>
      lab.experiments().flatMap(({ mechanisms }) => mechanisms.filter((each) => each.kind === "raft"));
    const logs = () => diagrams().map(({ voters }) => voters.map(({ entries }) => entries));
    await lab.vote(0, 1);
    const held = lab
      .pod()
      .sites.map(({ holding }) => holding?.log?.epochs.map((term) => ({ term, state: "committed" })));
    for (let n = 0; n < 4; n += 1) {
      const site = must(lab.pod().situation.primary, "a leader");
      await lab.command({ do: "crash", site }, 10_000);
      await lab.command({ do: "restart", site });
    }
    expect(logs()).toEqual([held, held, held, held]);
    await lab.vote(0, 1);
    await lab.time.sleep(10_000);
    expect(logs()).toEqual([held, held, held, held]);
    const data = must(diagrams().at(-1), "a diagram");
    expect(textOf(createElement(MechanismDiagram, { data, nameOf: String }))).toContain(
      "up to the last write",
    );
  }));

test("a takeover's timeline calls no site cut off because its peer joined later, or is offline", () =>
  inOpenLab({ preset: "keepalived-pair", students: 1 }, async (lab) => {
    await lab.join(1);
    await lab.vote(0, 1);
    lab.phone(0).setOffline(true);
    await lab.time.sleep(15_000);
    const timeline = lab.experiments()[0]?.mechanisms[0];
    assert(timeline?.kind === "timeline", "a timeline");
    expect(timeline.lanes.slice(0, 2).map(({ spans }) => spans.map(({ label }) => label))).toEqual([
      ["primary", "offline"],
      ["replica", "primary"],
    ]);
  }));

test("overlapping absences are one experiment, and another is only listed while its result is up", () =>
  inOpenLab({ preset: "yjs", students: 4 }, async (lab) => {
    async function voteOffline(...voters: readonly number[]): Promise<void> {
      for (const voter of voters) lab.phone(voter).setOffline(true);
      await lab.time.sleep(5000);
      await lab.vote(0, 0, ...voters);
      for (const voter of voters) {
        lab.phone(voter).setOffline(false);
        await lab.time.sleep(15_000);
      }
    }
    await voteOffline(2, 3);
    expect(projected(lab)).toBe(kept(4, 1, "Tokyo"));
    await voteOffline(3);
    expect(lab.experiments()).toMatchObject([
      { result: { merge: { votes: { cast: 4 } } } },
      { isInjected: false, result: { merge: { votes: { cast: 3 } } } },
    ]);
    expect(projected(lab)).toBe(kept(4, 1, "Tokyo"));
    await lab.command({ do: "hideResult" });
    expect(projected(lab)).toBe("connected");
  }));

test("[H19] a failover's result survives a pause, and gives way to the next primary's failure", () =>
  inOpenLab({ preset: "postgres-async", students: 4 }, async (lab) => {
    await lab.vote(1);
    lab.phone(0).close(true);
    await lab.time.sleep(3000);
    const first = projected(lab);
    expect(first).toMatch(
      /^Frankfurt took over in \d+ ms\. No saved vote was lost\. Mumbai gave up its lease/,
    );
    const seen = watch(lab, 12_000);
    for (const verb of ["freeze", "unfreeze"] as const) await lab.command({ do: verb });
    expect(await seen).toEqual([first]);

    await lab.vote(2);
    lab.phone(1).setLocked(true);
    const [before, during, ...after] = await watch(lab, 10_000);
    expect([before, during]).toEqual([first, "outage"]);
    expect(after.filter((each) => each !== "connected")).toEqual([
      expect.stringMatching(/^Virginia took over in \d\.\d s/),
    ]);

    await lab.command({ do: "reset", cluster: { preset: "yjs" } });
    expect(lab.pod().result).toBeUndefined();
    await lab.command({ do: "showResult", id: 1 }, 0);
    expect(projected(lab)).toMatch(
      /^Frankfurt took over in \d+ ms\. No saved vote was lost\. This was an earlier cluster \(PostgreSQL/,
    );
  }));

test("a merge under quorums has a result although the class votes on before any repair", () =>
  inOpenLab({ preset: "cassandra-one", students: 3 }, async (lab) => {
    await lab.command({ do: "partition", groups: [["mumbai"]] } as Command, 1000);
    await lab.vote(0, 0, 0, 1, 2);
    await lab.command({ do: "repair" }, 200);
    await lab.vote(1, 2, 0, 1, 2, 0);
    await lab.time.sleep(3000);
    expect(lab.values()).toEqual([8, 8, 8]);
    expect(projected(lab)).toMatch(/^5 votes were cast during the partition\. Last-write-wins kept 2\./);
  }));

test("a merge under quorums shows what last-write-wins kept, and no CRDT, since none ran", () =>
  inOpenLab({ preset: "cassandra-one", students: 3 }, async (lab) => {
    await lab.vote(0, 1);
    await lab.command({ do: "partition", groups: [["mumbai"]] }, 1000);
    await lab.vote(0, 0, 0, 1, 1);
    await lab.command({ do: "repair" }, 70_000);
    expect(lab.values()).toEqual([4, 4, 4]);
    expect(projected(lab)).toBe(
      "5 votes were cast during the partition. Last-write-wins kept 2. The rest’s total was written last.",
    );
  }));
