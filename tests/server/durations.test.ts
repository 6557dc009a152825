import { createElement } from "react";
import { expect, test } from "vitest";
import { MechanismDiagram } from "@/app/_shared/mechanisms/mechanism-diagram";
import { isPlayed } from "@/app/_shared/results/wording";
import { sceneOf } from "@/app/(class)/screen/_components/scene";
import { findingsOf } from "@/lib/analysis/results/findings";
import { assert, must } from "@/lib/kernel/assert";
import { formatDuration } from "@/lib/protocol/format";
import { textOf } from "../soak/claims/lab";
import { inActOf, resultOf } from "./in-act";
import { inOpenLab, type OpenLab } from "./open-lab";

const activePassive = { preset: "postgres-async", students: 4 };

/** The intervals that the projector's clock shows from now on. */
async function watchClock({ lab, time }: OpenLab, forMs: number) {
  const shown = [];
  for (let ms = 0; ms < forMs; ms += 100) {
    await time.sleep(100);
    const scene = sceneOf(lab().snapshot());
    if (scene.show === "outage") shown.push(scene.outage);
  }
  return shown;
}

test.each([
  ["postgres-async", "setLocked"],
  ["postgres-async", "setOffline"],
  ["redis-sentinel", "setOffline"],
] as const)("[H18] the clock and the diagram time a %s failover only from the failure: %s", (preset, fail) =>
  inOpenLab({ preset, students: 4 }, async (lab) => {
    await lab.phone(0).tab()?.run({ f: "increment", key: "votes", by: 1 });
    await lab.time.sleep(700);
    lab.phone(0)[fail](true);
    const shown = await watchClock(lab, 9000);
    const { result, mechanisms } = must(lab.experiments()[0], "a result");
    const tookMs = Number(result.failover?.tookMs);
    expect(shown).not.toEqual([]);
    for (const { lastOkMs, firstOkMs } of shown) {
      expect(lastOkMs).toBe(result.untilMs - tookMs);
      expect(firstOkMs).toBeNull();
    }
    const mechanism = must(mechanisms[0], "a diagram");
    const text = textOf(createElement(MechanismDiagram, { data: mechanism, nameOf: String }));
    expect(text).toMatch(/failure.*promoted/s);
    expect([...new Set(text.match(/[\d.]+ m?s\b(?!\stimeout)/g))]).toEqual([formatDuration(tookMs)]);
  }),
);

test("[H12] the time that the server slept through has no duration", () =>
  inOpenLab(activePassive, async (lab) => {
    await lab.vote(0);
    lab.phone(0).setOffline(true);
    await lab.server.sleep(18_000);
    // The primary first gets its time to reconnect.
    expect(await watchClock(lab, 16_000)).toEqual([]);
    expect(lab.pod().figures.failovers).toBe(1);
    expect(lab.experiments()).toMatchObject([{ result: { failover: { tookMs: "not-measured" } } }]);
  }));

test("[H12] the time for which the room was empty has no duration", () =>
  inOpenLab(activePassive, async (lab) => {
    await lab.vote(0);
    for (const phone of lab.phones) phone.close(true);
    expect(await watchClock(lab, 10_000)).toEqual([]);
    await lab.phone(3).reopen();
    expect(await watchClock(lab, 3000)).toEqual([]);
    expect(lab.pod().situation.primary).toBe("tokyo");
    expect(lab.experiments()).toMatchObject([{ result: { failover: { tookMs: "not-measured" } } }]);
  }));

test("with 60 students, the wait for DNS ends once, with the figure that the result gives", () =>
  inActOf(
    "lecture-2",
    "by-name",
    async (room) => {
      const ended = new Set<number>();
      await room.press({ do: "next" });
      await room.until(() => {
        const outage = room.server.process()?.lab.snapshot().pods[0]?.live?.clientOutage;
        if (outage?.firstOkMs) ended.add(outage.firstOkMs - outage.lastOkMs);
        return room.result() !== null;
      }, 300_000);
      expect([...ended]).toEqual([(await resultOf(room)).waits.lastClientMs]);
    },
    60,
  ));

test("an act gives no downtime for an outage that the lab server missed a part of", () =>
  inActOf("lecture-1", "one-server", async (room) => {
    await room.press({ do: "next" });
    await room.until(() => room.snapshot().pods[0]?.situation.is === "outage", 60_000);
    room.server.inject({ kind: "crash", forMs: 10_000 });
    await room.until(() => room.result() !== null, 300_000);
    const act = room.snapshot().lesson?.acts[0];
    assert(isPlayed(act), "the act has a result");
    expect(findingsOf(act).hasFigures).toBe(false);
  }));
