import { expect } from "vitest";
import { must } from "@/lib/kernel/assert";
import { runCommand } from "@/server/lab/commands";
import type { Command } from "../../lib/protocol/lab/command";
import { createLedger } from "../soak/class/ledger";
import { createMesh } from "../soak/class/mesh";
import type { Phone } from "../soak/class/phone";
import { seat } from "../soak/class/room";
import { startServer } from "../soak/class/server";
import type { Surroundings } from "../soak/class/tab";
import { createDice, createTime } from "../soak/class/time";

export type OpenLab = ReturnType<typeof openLabIn>;

/** Runs the production server and real engines in virtual time. The lab has one cluster, unless `groupsOf` is given. */
export function inOpenLab(
  {
    preset,
    students,
    groupsOf,
    latencyMs,
  }: {
    readonly preset: string;
    readonly students: number;
    readonly groupsOf?: number;
    readonly latencyMs?: number;
  },
  play: (lab: OpenLab) => Promise<void>,
): Promise<void> {
  const time = createTime();
  const ledger = createLedger(time);
  async function run(): Promise<void> {
    const request = groupsOf ? { preset, sites: groupsOf } : { preset, latencyMs, oneCluster: true as const };
    const server = await startServer(request, time, createDice(1, "server"), ledger);
    const lab = openLabIn({ time, server, ledger, isWatched: true, mesh: createMesh(time, 1) });
    await lab.join(students);
    await play(lab);
    expect([...ledger.errors, ...ledger.violations]).toEqual([]);
  }
  return time.run(run());
}

function openLabIn(around: Surroundings) {
  const { time, server } = around;
  const phones: Phone[] = [];
  const lab = () => must(server.process(), "the server is running").lab;
  const pod = () => must(lab().snapshot().pods[0], "a pod");
  return {
    ...around,
    phones,
    lab,
    pod,
    phone: (index: number) => must(phones[index], "a phone"),
    views: () => phones.map((phone) => must(phone.tab()?.view(), "a running seat")),
    values: () => pod().sites.map(({ holding }) => holding?.value),
    async join(count: number): Promise<void> {
      for (let n = 0; n < count; n += 1) phones.push(await seat(around, false));
      await time.sleep(5_000);
    },
    async command(command: Command, settleMs = 5_000): Promise<void> {
      expect(await runCommand(lab(), command)).toMatchObject({ ok: true });
      await time.sleep(settleMs);
    },
    /** One after another, each once the one before has replicated. */
    async vote(...voters: readonly number[]): Promise<void> {
      for (const voter of voters) {
        await phones[voter]?.tab()?.run({ f: "increment", key: "votes", by: 1 });
        await time.sleep(300);
      }
      await time.sleep(2_500);
    },
  };
}
