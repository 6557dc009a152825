import { deepEqual, ok } from "node:assert/strict";
import type { SiteAtEnd } from "@/lib/cluster/trace/evidence";
import { must } from "@/lib/kernel/assert";
import type { SeatId } from "@/lib/protocol/ids";
import type { FullReport } from "@/lib/protocol/report";
import type { Lesson } from "@/lib/teaching/lesson/schema";
import { runCommand } from "@/server/lab/commands";
import { podOf } from "@/server/lab/state";
import { inspectSites } from "@/server/pod/connections";
import { createReportBuilder } from "@/server/report/judge";
import { metadataOf } from "@/server/report/live-report";
import { traceLines } from "@/server/store/lab-store";
import type { Command } from "../../lib/protocol/lab/command";
import { createLedger } from "../soak/class/ledger";
import { createMesh } from "../soak/class/mesh";
import { runBot } from "../soak/class/open-class";
import type { Phone } from "../soak/class/phone";
import { seat } from "../soak/class/room";
import { type Seating, takeSides } from "../soak/class/seating";
import { startServer } from "../soak/class/server";
import type { Surroundings } from "../soak/class/tab";
import { createDice, createTime, type Time } from "../soak/class/time";

export type OpenLab = ReturnType<typeof openLabIn>;

/** Runs the production server and real engines in virtual time. The lab has one cluster, unless `groupsOf` is given. */
export function inOpenLab<Result>(
  {
    preset = "",
    lesson,
    students,
    groupsOf,
    latencyMs,
    seating = "none",
    isWatched = true,
    serverTime = (time) => time,
  }: {
    readonly preset?: string;
    /** In place of a preset, for a "What if?". */
    readonly lesson?: Lesson;
    readonly students: number;
    readonly groupsOf?: number;
    readonly latencyMs?: number;
    readonly seating?: Seating;
    readonly isWatched?: boolean;
    /** Wraps the timers on which all of the server's work runs. */
    readonly serverTime?: (time: Time) => Time;
  },
  play: (lab: OpenLab) => Promise<Result>,
): Promise<Result> {
  const time = createTime();
  const ledger = createLedger(time);
  async function run(): Promise<Result> {
    const request = groupsOf ? { preset, sites: groupsOf } : { preset, latencyMs, oneCluster: true as const };
    const server = await startServer(
      lesson ? { lesson } : request,
      serverTime(time),
      createDice(1, "server"),
      ledger,
      (sent) => runBot(lab, sent),
    );
    const lab: OpenLab = openLabIn({ time, server, ledger, isWatched, mesh: createMesh(time, 1) });
    await lab.join(students);
    await takeSides(lab.phones, seating);
    const result = await play(lab);
    deepEqual([...ledger.errors, ...ledger.violations], []);
    return result;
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
    bots: new Map<SeatId, Phone>(),
    admit: (phone: Phone) => void phones.push(phone),
    lab,
    pod,
    experiments: () => lab().allExperiments() ?? [],
    /** The last merge as it would be derived now. A stored one counts no later votes. */
    currentMerge: () => lab().pods()[0]?.experiments().at(-1)?.derive()?.figures.result.merge?.votes ?? null,
    phone: (index: number) => must(phones[index], "a phone"),
    views: () => phones.map((phone) => must(phone.tab()?.view(), "a running seat")),
    values: () => pod().sites.map(({ holding }) => holding?.value),
    async join(count: number): Promise<void> {
      for (let n = 0; n < count; n += 1) phones.push(await seat(around, false));
      await time.sleep(5_000);
    },
    async command(command: Command, settleMs = 5_000): Promise<void> {
      const result = await runCommand(lab(), command);
      ok(result.ok, JSON.stringify(result));
      await time.sleep(settleMs);
    },
    /** What `GET /report` answers, built on this thread. `alter` changes what the sites say that they hold. */
    async report(alter = (site: SiteAtEnd) => site): Promise<FullReport> {
      const own = must(lab().pods()[0], "a pod");
      const { sites } = podOf(lab().state(), own.id);
      const inspected = await inspectSites(own, sites);
      await own.trace.flush();
      const builder = createReportBuilder();
      for await (const lines of traceLines(server.store, lab().code, own.id, sites)) builder.read(lines);
      return JSON.parse(builder.report(metadataOf(lab(), own, inspected.map(alter), {})));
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
