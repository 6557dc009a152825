import { createElement } from "react";
import { describe, expect, test, vi } from "vitest";
import { commentaryOf } from "@/app/_shared/site/commentary";
import { ConsoleFooter } from "@/app/(class)/console/_components/console-footer";
import { ScreenView } from "@/app/(class)/screen/_components/screen-view";
import { every } from "@/lib/cluster/net/timing";
import { must } from "@/lib/kernel/assert";
import { createDeltaDecoder } from "@/lib/kernel/changes";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { lessonNamed } from "@/lib/teaching/lesson/bundled/all";
import { textOf } from "../soak/class/pages";
import type { Phone } from "../soak/class/phone";
import { inRoom, seat } from "../soak/class/room";
import { obedient } from "../soak/class/student";
import type { Surroundings } from "../soak/class/tab";
import { inAct, inActOf, play, resultOf } from "./in-act";
import { inOpenLab, type OpenLab } from "./open-lab";

type Class = Surroundings & { readonly phones: readonly Phone[] };
type Absence = (room: Class) => Promise<void>;

function cutOff({ phones }: Class): void {
  for (const phone of phones) phone.setNetwork({ hasServer: false });
}

async function dropConnections({ phones, time }: Class): Promise<void> {
  for (const phone of phones) phone.tab()?.uplink.drop();
  await time.sleep(10);
}

/** Each takes the lab server away, and resolves when it is back but no phone has found it yet. */
const absences = {
  // On waking, it first reads the heartbeats that the tabs sent before they gave up their connections.
  async "the server sleeps"(room) {
    room.time.after(7_000, () => void dropConnections(room));
    await room.server.sleep(18_000);
    await room.time.sleep(10);
    cutOff(room);
  },
  async "the server restarts"(room) {
    // A busy machine takes seconds to read the stored trace.
    const { readTrace } = room.server.store;
    vi.spyOn(room.server.store, "readTrace").mockImplementation((...args) =>
      room.time.sleep(100).then(() => readTrace(...args)),
    );
    room.server.inject({ kind: "crash", forMs: 8_000 });
    cutOff(room);
    await room.time.sleep(8_100);
  },
  async "the tunnel stalls"(room) {
    cutOff(room);
    await room.time.sleep(18_000);
  },
  async "the tunnel closes"(room) {
    await dropConnections(room);
    cutOff(room);
    await room.time.sleep(18_000);
  },
} satisfies Record<string, Absence>;

/** Each phone returns its own number of seconds after the absence. */
async function suffer(room: Class, absence: Absence, late: readonly number[]): Promise<void> {
  await absence(room);
  for (const [i, phone] of room.phones.entries())
    room.time.after(1000 * (late[i] ?? 0), () => phone.setNetwork({ hasServer: true }));
  await room.time.sleep(1000 * Math.max(...late) + 8_000);
}

/** A stall is known only once every site has missed a heartbeat. */
const noticedMs = 2_700;

/** Everything distinct that is read from the snapshots sent to a console, which reconnects at once. */
function watch({ time, server }: Class, read: (lab: LabSnapshot) => string): ReadonlySet<string> {
  const seen = new Set<string>();
  const fromMs = time.now() + noticedMs;
  let connected: unknown = null;
  every(time, 1, () => {
    const process = server.process();
    if (process === null || process === connected) return;
    connected = process;
    const decode = createDeltaDecoder();
    function snapshot(changes: unknown): void {
      const lab = decode(changes) as LabSnapshot;
      if (time.now() >= fromMs) seen.add(read(lab));
    }
    process.connect().open<"control">({ snapshot }, (socket) => process.lab.subscribe(socket, "console"));
  });
  return seen;
}

const podIn = ({ pods }: LabSnapshot) => must(pods[0], "a pod");
const projectorOf = (lab: LabSnapshot) =>
  textOf(createElement(ScreenView, { lab, server: "connected", origin: "http://lab.test" }));
const failoversIn = (lab: OpenLab) => lab.experiments().map(({ result }) => result.failover);
const lostContact = "The lab server lost contact with the students’ sites";

const inActWithClients = (script: Parameters<typeof inAct>[1]) =>
  inAct(
    "choose-for-a-shop",
    async (room) => {
      expect(podIn(room.snapshot()).view.members.length).toBeLessThan(room.phones.length);
      await script(room);
    },
    5,
  );

describe.each(Object.entries(absences))("when %s", (_, absence) => {
  test.each([0, 2])("[C14] a primary that is the last to reconnect keeps its role, beside %i bots", (bots) =>
    inOpenLab({ preset: "postgres-async", students: 3 }, async (lab) => {
      for (let n = 0; n < bots; n += 1) await seat(lab, true);
      await lab.vote(0, 1);
      const { primary, epoch } = lab.pod().view;
      const screens = watch(lab, projectorOf);
      await suffer(lab, absence, [8, 0, 1]);
      expect(lab.pod().view).toMatchObject({ primary, epoch });
      expect(failoversIn(lab)).toEqual([]);
      expect(
        [...screens].filter((text) => /not responding|silent|unreachable|last heard|counting/i.test(text)),
      ).toEqual([]);
      expect([...screens].join()).toContain(lostContact);
      expect(projectorOf(lab.lab().snapshot())).not.toContain(lostContact);
    }),
  );

  test("[H12] a primary that stays away is replaced, and the result names the lab server", () =>
    inOpenLab({ preset: "postgres-async", students: 3 }, async (lab) => {
      await lab.vote(0, 1);
      await suffer(lab, absence, [25, 0, 1]);
      expect(failoversIn(lab)).toMatchObject([
        { from: "mumbai", trigger: "lab-server", tookMs: "not-measured" },
      ]);
      expect(commentaryOf(lab.pod()).detail).toBe(
        `${lostContact}, and Mumbai was replaced before it had reconnected. The outage was not timed, because the lab server could not observe all of it.`,
      );
      const pictures = lab.experiments()[0]?.mechanisms;
      expect(pictures?.[0]).toMatchObject({
        kind: "timeline",
        caption: expect.stringContaining(lostContact),
      });
      expect(JSON.stringify(pictures)).not.toMatch(/heartbeats|silent|dead|down|offline|link cut/);
    }));

  test("the board does not count from a site that is back, while another stays away", () =>
    inOpenLab({ preset: "yjs", students: 3 }, async (lab) => {
      await lab.vote(0, 1);
      const screens = watch(lab, projectorOf);
      await suffer(lab, absence, [0, 1, 25]);
      expect([...screens].join()).not.toMatch(/Since (Mumbai|Frankfurt) was last heard/);
    }));

  test("a primary that fails afterwards is replaced after its own timeout, and is named as the cause", () =>
    inOpenLab({ preset: "postgres-async", students: 3 }, async (lab) => {
      await suffer(lab, absence, [0, 0, 0]);
      lab.phone(0).setOffline(true);
      await lab.time.sleep(4_500);
      expect(failoversIn(lab)).toMatchObject([{ trigger: "timeout", tookMs: expect.closeTo(3_000, -3) }]);
    }));

  test("a partition stays on screen, with its sides' votes", () =>
    inOpenLab({ preset: "dynamodb-global-tables", students: 4 }, async (lab) => {
      const groups = [lab.phones.slice(0, 2).map(({ site }) => site)];
      for (const isSplit of [true, false, true]) {
        await lab.command(isSplit ? { do: "partition", groups } : { do: "heal" });
        await lab.vote(0, 1, 2);
      }
      function read(snapshot: LabSnapshot): string {
        const { sides, isMerging, since } = podIn(snapshot);
        return JSON.stringify([
          isMerging,
          since !== undefined,
          sides.map(({ cities, saved }) => [cities, saved]),
        ]);
      }
      const before = read(lab.lab().snapshot());
      const seen = watch(lab, read);
      await suffer(lab, absence, [0, 1, 6, 7]);
      expect([...seen]).toEqual([before]);
    }));

  test("the console keeps its count of those who have voted, and calls no phone asleep", () =>
    inActOf("hands-on", "primary-offline", async (room) => {
      await room.press({ do: "next" });
      await room.until(() => room.snapshot().teacher?.quiet.length === 0, 20_000);
      await room.press({ do: "stop" });
      await room.time.sleep(3_000);
      const run = async () => true;
      const seen = watch(room, (lab) =>
        textOf(ConsoleFooter({ lab, pod: podIn(lab), run, onDetails: run, children: null }))
          .replace(/^\d+ students? here /, "")
          .replace(/ (How it|Details).*/, ""),
      );
      await suffer(room, absence, [0, 1, 5, 6]);
      expect([...seen]).toEqual(["4 have voted"]);
    }));

  test("an act that is about to begin waits, asks nobody to unlock a phone, and then runs as planned", () =>
    inActOf("hands-on", "primary-offline", async (room) => {
      await room.press({ do: "next" });
      const seen = watch(room, (lab) => `${lab.teacher?.say} ${projectorOf(lab)}`);
      await suffer(room, absence, [6, 6, 0, 0]);
      expect([...seen].filter((text) => /unlock/i.test(text))).toEqual([]);
      expect([...seen].join()).toContain(lostContact);
      const {
        failover,
        primaryChanges,
        verdict: { inconclusive },
      } = await resultOf(room);
      expect([failover?.trigger, primaryChanges?.unplanned, inconclusive]).toEqual(["timeout", [], null]);
    }));

  test("clients that only seem connected do not end the wait for the sites", () =>
    inActWithClients(async (room) => {
      const { primary, epoch } = podIn(room.snapshot()).view;
      await absence(room);
      await room.time.sleep(20_000);
      expect(projectorOf(room.snapshot())).toContain(lostContact);
      await suffer(room, async () => {}, [0]);
      expect(podIn(room.snapshot()).view).toMatchObject({ primary, epoch });
    }));
});

test("sites that all fall silent while the clients stay are named, and not waited for long", () =>
  inActWithClients(async (room) => {
    const { members } = podIn(room.snapshot()).view;
    for (const phone of room.phones) if (members.includes(phone.site)) phone.setOffline(true);
    await room.time.sleep(5_000);
    expect(projectorOf(room.snapshot())).toContain(lostContact);
    await room.time.sleep(10_000);
    expect(projectorOf(room.snapshot())).not.toContain(lostContact);
  }));

test.each([1, 2])(
  "the primary of %i students and a bot gets no extra time if it goes offline alone",
  (students) =>
    inOpenLab({ preset: "postgres-async", students }, async (lab) => {
      await seat(lab, true);
      await lab.time.sleep(5_000);
      lab.phone(0).setOffline(true);
      await lab.time.sleep(4_500);
      expect(failoversIn(lab)).toMatchObject([{ from: "mumbai", trigger: "timeout" }]);
    }),
);

test("[C14] without bots, the primary keeps its role however long the tunnel is down", () =>
  inOpenLab({ preset: "postgres-async", students: 2 }, async (lab) => {
    await absences["the tunnel closes"](lab);
    await suffer(lab, () => lab.time.sleep(200_000), [5, 0]);
    expect(lab.pod().view).toMatchObject({ primary: "mumbai", epoch: 1 });
  }));

test("[C14] bots wait a minute for a class that has gone, and then carry on", () =>
  inOpenLab({ preset: "postgres-async", students: 2 }, async (lab) => {
    const bot = await seat(lab, true);
    await lab.time.sleep(5_000);
    cutOff(lab);
    await lab.time.sleep(55_000);
    expect(lab.pod().view.primary).toBe("mumbai");
    await lab.time.sleep(15_000);
    expect(failoversIn(lab)).toMatchObject([{ to: bot.site, trigger: "lab-server" }]);
  }));

test("a primary that has lost only the lab server is not drawn in a role that it may have given up", () =>
  inOpenLab({ preset: "postgres-async", students: 2 }, async (lab) => {
    await seat(lab, true);
    await lab.time.sleep(5_000);
    cutOff(lab);
    await lab.time.sleep(75_000);
    const drawn = () => JSON.stringify(lab.experiments()[0]?.mechanisms[0]);
    expect(drawn()).toContain('"no contact"');
    expect(drawn()).not.toMatch(/two primaries|"primary, cut off"/);
    await suffer(lab, async () => {}, [0]);
    expect(drawn()).toContain('"fenced');
  }));

test("an act that stops every student's site is marked, although the paused ones take a moment to resume", () => {
  const lesson = must(lessonNamed("they-made-the-news"), "a lesson");
  return inRoom({ lesson, seed: 1, students: 3, habits: obedient, isWatched: true }, async (room) => {
    await room.addBot();
    await room.addBot();
    await room.press({ do: "act", id: "stripe-2019", step: "predict" });
    await room.time.sleep(5_000);
    const {
      verdict: { truth },
      waits: { wasInterrupted },
    } = await play(room);
    expect([truth, wasInterrupted]).toEqual([1, false]);
  });
});

test("a restarted server does not wait for a student who had already left", () =>
  inOpenLab({ preset: "postgres-async", students: 3 }, async (lab) => {
    lab.phone(2).close(true);
    await lab.time.sleep(5_000);
    const screens = watch(lab, (snapshot) => String(podIn(snapshot).situation.reason?.sites));
    lab.server.inject({ kind: "crash", forMs: 3_000 });
    await lab.time.sleep(7_000);
    expect([...screens].join()).toContain("mumbai");
    expect(projectorOf(lab.lab().snapshot())).not.toContain(lostContact);
  }));

test("a side of bots stays on screen until the restarted server has started them again", () =>
  inOpenLab({ preset: "dynamodb-global-tables", students: 2 }, async (lab) => {
    const bot = await seat(lab, true);
    await lab.time.sleep(5_000);
    await lab.command({ do: "partition", groups: [[bot.site]] });
    const seen = watch(lab, (snapshot) => `${podIn(snapshot).sides.length} sides`);
    lab.server.inject({ kind: "crash", forMs: 3_000 });
    bot.close(false);
    await lab.time.sleep(14_000);
    expect([...seen]).toEqual(["2 sides"]);
  }));

test("an election that the blackout caused is put down to the lab server", () =>
  inOpenLab({ preset: "etcd-raft", students: 3 }, async (lab) => {
    const leader = lab.phones.find(({ site }) => site === lab.pod().view.primary);
    // The access point restarts, so the sites also lose each other.
    for (const phone of lab.phones) phone.setOffline(true);
    await lab.time.sleep(15_000);
    for (const phone of lab.phones)
      lab.time.after(phone === leader ? 9_000 : 0, () => phone.setOffline(false));
    await lab.time.sleep(20_000);
    expect(failoversIn(lab)).toMatchObject([{ from: leader?.site, trigger: "lab-server" }]);
  }));

test("an act's result names the lab server beside the unplanned failover that it caused", () =>
  inActOf("hands-on", "primary-offline", async (room) => {
    const primary = podIn(room.snapshot()).view.primary;
    const late = room.phones.map(({ site }) => (site === primary ? 20 : 0));
    await suffer(room, absences["the tunnel closes"], late);
    await room.press({ do: "next" });
    await resultOf(room);
    expect(projectorOf(room.snapshot())).toMatch(/lab server lost contact.*1 unplanned failover/);
  }));

test("a bot that a busy server holds up is no side of a partition", () =>
  inOpenLab({ preset: "yjs", students: 2 }, async (lab) => {
    const bot = await seat(lab, true);
    await lab.time.sleep(5_000);
    await lab.command({ do: "partition", groups: [[lab.phone(0).site]] });
    bot.setOffline(true);
    await lab.vote(0, 1);
    await bot.tab()?.run({ f: "increment", key: "votes", by: 1 });
    await lab.time.sleep(2_500);
    bot.setOffline(false);
    await lab.time.sleep(5_000);
    expect(lab.pod().since?.sides).toEqual(lab.pod().sides.map(({ name }) => name));
  }));
