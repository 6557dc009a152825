import { expect, test } from "vitest";
import { accountOf, isPlayed } from "@/app/_shared/results/wording";
import { citySituationOf } from "@/app/(class)/lab/_components/situation";
import { assert, must } from "@/lib/kernel/assert";
import type { SiteId } from "@/lib/protocol/ids";
import type { Command } from "@/lib/protocol/lab/command";
import { lessonOf } from "@/lib/teaching/lesson/read";
import { runCommand } from "@/server/lab/commands";
import { traceLines } from "@/server/store/lab-store";
import { inRoom, type Room } from "../soak/class/room";
import { obedient } from "../soak/class/student";
import { phoneOf, resultOf } from "./in-act";
import { inOpenLab, type OpenLab } from "./open-lab";

const [mumbai, frankfurt, virginia] = ["mumbai", "frankfurt", "virginia"] as [SiteId, SiteId, SiteId];
const toGalera = { do: "configure", cluster: { preset: "galera" } } as const;

async function tracedVerbs({ lab, server }: OpenLab): Promise<string[]> {
  const pod = must(lab().pods()[0], "a pod");
  await pod.trace.flush();
  let trace = "";
  for await (const lines of traceLines(server.store, lab().code, pod.id, [])) trace += lines;
  return trace.match(/(?<="verb":")(configure|recover)/g) ?? [];
}

test("a change that is cancelled after its pause is answered as refused, and is not traced", () =>
  inOpenLab({ preset: "yjs", students: 3 }, async (open) => {
    // The coordinator still hears Virginia, so only the pause shows that its data differs.
    for (const to of [mumbai, frankfurt]) await open.command({ do: "cut", from: virginia, to });
    await open.vote(2);
    expect(await runCommand(open.lab(), toGalera)).toMatchObject({
      ok: false,
      error: { message: expect.stringMatching(/^The change was cancelled\. Virginia may hold/) },
    });
    expect(open.pod()).toMatchObject({ preset: "yjs", blockedChange: { sites: [virginia] } });

    await open.command({ do: "configure", cluster: {} });
    expect(open.pod().blockedChange).toBeUndefined();
    expect(await runCommand(open.lab(), { do: "recover" })).toMatchObject({ ok: false });
    expect(await tracedVerbs(open)).toEqual([]);

    await open.command({ ...toGalera, force: true }, 0);
    expect(open.pod().preset).toBe("galera");
    expect(await tracedVerbs(open)).toEqual(["configure"]);
  }));

test("under quorums, a joining phone names the site that it waits for, and recovering loses nothing", () =>
  inOpenLab({ preset: "riak", students: 3, groupsOf: 3 }, async (open) => {
    await open.command({ do: "configure", cluster: { trustEmptyDisk: false } });
    await open.vote(0);
    open.phone(2).close(true);
    await open.command({ do: "crash", site: frankfurt, disk: "lost" });
    await open.command({ do: "restart", site: frankfurt }, 15_000);
    expect(open.pod().impasse).toEqual({ survivor: mumbai, awaited: [virginia] });
    expect(citySituationOf(open.pod(), frankfurt, false)).toMatchObject({
      obstacle: "Waiting for Virginia, which may have the latest data.",
    });

    await open.command({ do: "recover" });
    await open.vote(1);
    expect(open.pod().impasse).toBeUndefined();
    expect(open.values().slice(0, 2)).toEqual([2, 2]);
  }));

function inLesson(preset: string, act: object, script: (room: Room) => Promise<void>, students = 3) {
  const common = {
    id: "act",
    title: "An act",
    minutes: 5,
    cluster: { preset },
    task: { do: "vote", ask: "Tea or not?" },
    say: { predict: "Think.", break: "Vote.", see: "Watch.", explain: "Discuss." },
    predict: { ask: "Are votes lost?", answers: ["No", "Yes"], truth: { metric: "lostShare", upTo: [0, 1] } },
    seeMs: 8000,
    result: "failover",
  };
  const lesson = lessonOf({ name: "A lesson", minutes: 5, acts: [{ ...common, ...act }] });
  assert(lesson.ok, "the lesson is valid");
  return inRoom({ lesson: lesson.value, seed: 1, students, habits: obedient }, async (room) => {
    await room.press({ do: "next" });
    await room.time.sleep(5_000);
    await room.press({ do: "next" });
    await script(room);
  });
}

const labOf = (room: Room) => must(room.server.process(), "a running server").lab;
const podIn = (room: Room) => must(labOf(room).snapshot().pods[0], "a pod");
const send = async (room: Room, command: Command) =>
  expect(await runCommand(labOf(room), command)).toMatchObject({ ok: true });
const crashLeader = { afterMs: 15_000, do: "crash", site: "$leader" };

/** Of five voters, two leave and one restarts with an empty disk. Its leader then steps down. */
async function reachImpasse(room: Room): Promise<readonly SiteId[]> {
  await room.time.sleep(3_000);
  const { members, primary } = podIn(room).view;
  const [emptied, , ...away] = members.filter((site) => site !== primary) as [SiteId, ...SiteId[]];
  await send(room, { do: "crash", site: emptied, disk: "lost" });
  for (const site of away) phoneOf(room, site).close(true);
  await send(room, { do: "restart", site: emptied });
  return away;
}

const fiveVoters = { cities: 5, view: "board", break: [crashLeader] };

test("an act at an impasse offers the way out, and its result says that the operator took it", () =>
  inLesson(
    "etcd-raft",
    fiveVoters,
    async (room) => {
      const away = await reachImpasse(room);
      await room.time.sleep(10_000);
      expect(podIn(room).impasse?.awaited).toEqual(away);
      await send(room, { do: "recover" });
      expect(await room.until(() => room.result() !== null, 60_000)).toBe(true);
      const act = must(labOf(room).snapshot().lesson?.acts.find(isPlayed), "the played act");
      expect(act.result.verdict.truth).toBeNull();
      expect(accountOf(act, String).notes).toContain(`without waiting for ${away.join(" and ")}.`);
    },
    5,
  ));

test("an act in which no student has saved a write leaves an impasse by itself, with other sites", () =>
  inLesson(
    "etcd-raft",
    { ...fiveVoters, task: { do: "none" } },
    async (room) => {
      const away = await reachImpasse(room);
      expect(await room.until(() => room.result() !== null, 60_000)).toBe(true);
      expect(podIn(room).view.members.filter((site) => away.includes(site))).toEqual([]);
    },
    7,
  ));

test("an impasse after the act's fault still ends in a result", () =>
  inLesson(
    "etcd-raft",
    {
      break: [
        { afterMs: 3000, do: "crash", site: "$leader" },
        { afterMs: 0, do: "crash", site: "$replicas", disk: "lost" },
        { afterMs: 1000, do: "restart", site: "$replicas" },
      ],
    },
    async (room) => {
      expect(await room.until(() => podIn(room).impasse !== undefined, 30_000)).toBe(true);
      expect(await resultOf(room)).toMatchObject({ writes: { lost: 0 } });
    },
  ));

test("a scripted change that a student's absence prevents is named, and the act ends", () =>
  inLesson("yjs", { break: [{ afterMs: 15_000, ...toGalera }] }, async (room) => {
    await room.time.sleep(3_000);
    phoneOf(room, virginia).close(true);
    expect(await resultOf(room)).toMatchObject({
      verdict: { truth: null },
      notes: { refusal: expect.stringContaining("Virginia may hold saved writes") },
    });
    expect(podIn(room).preset).toBe("yjs");
  }));
