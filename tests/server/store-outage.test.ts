import { createElement } from "react";
import { expect, test } from "vitest";
import { ConsoleStatus } from "@/app/(class)/console/_components/console-status";
import { summaryOf } from "@/lib/analysis/watch/experiments/summary";
import { must } from "@/lib/kernel/assert";
import { cityOf } from "@/lib/protocol/format";
import { describeInconclusive } from "@/lib/teaching/lesson/inconclusive";
import { runCommand } from "@/server/lab/commands";
import { textOf } from "../soak/class/pages";
import { diskFull } from "../soak/class/server";
import { askedTo, inActOf, resultOf } from "./in-act";
import { inOpenLab, type OpenLab } from "./open-lab";

const cluster = { preset: "postgres-async", students: 3 };

function consoleOf(lab: OpenLab): string {
  const status = {
    lab: lab.lab().snapshot(),
    pod: lab.pod(),
    server: "connected",
    latest: undefined,
  } as const;
  return textOf(createElement(ConsoleStatus, status));
}

test("the console names a full disk before any command is refused, and until there is space again", () =>
  inOpenLab(cluster, async (lab) => {
    lab.server.inject({ kind: "store outage", forMs: 10_000 });
    await lab.vote(0);
    await lab.time.sleep(3_000);
    expect(consoleOf(lab)).toContain("disk is full");
    await lab.time.sleep(10_000);
    expect(consoleOf(lab)).not.toContain("disk is full");
  }));

test("a command or a seat that a full disk refuses has no effect, then or later", () =>
  inOpenLab(cluster, async (lab) => {
    const before = lab.lab().state();
    lab.server.inject({ kind: "store outage", forMs: 5_000 });
    await expect(lab.lab().seating.claim({})).rejects.toBe(diskFull);
    for (const command of [
      { do: "crash", site: "mumbai" },
      { do: "isolate", site: "frankfurt" },
      { do: "lock" },
      { do: "addBots", count: 1 },
      { do: "reset" },
      { do: "op", session: "script", site: "mumbai", op: { f: "put", key: "motto", value: "Never mind" } },
    ])
      await expect(runCommand(lab.lab(), command)).rejects.toBe(diskFull);
    await lab.time.sleep(15_000);
    expect(lab.lab().state()).toEqual(before);
    expect(lab.pod().sites.map(({ role }) => role)).toEqual(["primary", "replica", "replica"]);
    expect(lab.pod().figures).toMatchObject({ writesOk: 0, failovers: 0 });
  }));

test("a student who returns while the disk is full gets their own site once there is space", () =>
  inOpenLab(cluster, async (lab) => {
    const phone = lab.phone(1);
    phone.close(true);
    await lab.time.sleep(10_000);
    lab.server.inject({ kind: "store outage", forMs: 2_000 });
    const claim = () => lab.lab().seating.claim({ held: [phone.proof] });
    await expect(claim()).rejects.toBe(diskFull);
    await lab.time.sleep(3_000);
    expect(await claim()).toMatchObject({ value: { site: phone.site, resumed: true } });
  }));

test("a command during which the disk fills up is not said to be refused", () =>
  inOpenLab(cluster, async (lab) => {
    const answer = runCommand(lab.lab(), { do: "rename", title: "Tuesday" });
    await lab.lab().checkStore();
    lab.server.inject({ kind: "store outage", forMs: 2_000 });
    expect(await answer).toMatchObject({
      error: { message: expect.stringContaining("may have taken effect") },
    });
    expect(lab.lab().state().title).toBe("Tuesday");
    expect(consoleOf(lab)).toContain("disk is full");
  }));

test("a failover that waited for a full disk is not timed, or blamed on the heartbeat timeout", () =>
  inOpenLab(cluster, async (lab) => {
    await lab.vote(0);
    await lab.command({ do: "crash", site: "mumbai" }, 0);
    lab.server.inject({ kind: "store outage", forMs: 12_000 });
    await lab.time.sleep(25_000);
    const experiment = must(lab.experiments()[0], "a result");
    const { headline, detail } = summaryOf(experiment, cityOf);
    expect(headline[0]).toBe("Frankfurt took over from Mumbai.");
    expect(detail).toMatch(/^The promotion had to wait, because the lab server could not write to its disk/);
    expect(experiment.mechanisms.map(({ kind }) => kind)).not.toContain("heartbeats");
  }));

test.each([
  ["ends during the act", 12_000],
  ["outlasts the act", 600_000],
])("an act marks nobody, and names a full disk that %s", (_, forMs) =>
  inActOf("hands-on", "primary-offline", async (room) => {
    await room.press({ do: "next" });
    const primary = await askedTo(room, "isolate");
    primary.setOffline(true);
    room.server.inject({ kind: "store outage", forMs });
    const { verdict, waits } = await resultOf(room);
    expect(verdict.truth).toBeNull();
    expect(describeInconclusive(must(verdict.inconclusive, "a reason"), waits)).toBe(
      "The lab server could not write to its disk during this act.",
    );
  }),
);
