/** A lab's live figures, its report and its replay read the same events in different orders, and must agree. */

import { expect, test } from "vitest";
import { inCausalOrder } from "@/lib/analysis/history/causal-order";
import { createPodPlayback } from "@/lib/analysis/snapshot/recorded";
import { every } from "@/lib/cluster/net/timing";
import { presets } from "@/lib/cluster/presets/all";
import { assert, must } from "@/lib/kernel/assert";
import { everySiteWrites } from "@/lib/protocol/deciders";
import type { PodSnapshot } from "@/lib/protocol/lab/snapshot";
import type { Report } from "@/lib/protocol/report";
import { readRecording } from "@/lib/simulator/formats/histories/read-histories";
import { createRecordedRun } from "@/lib/simulator/playback/recorded-run";
import { cityById } from "@/server/catalogue";
import { runCommand } from "@/server/lab/commands";
import { podOf } from "@/server/lab/state";
import { inspectSites } from "@/server/pod/connections";
import { createReportBuilder } from "@/server/report/judge";
import { metadataOf } from "@/server/report/live-report";
import { traceLines } from "@/server/store/lab-store";
import { sharedFiguresOf } from "../sim/live-metrics";
import { parseCase, randomCase } from "../soak/claims/case";
import { playInLab, type Room, writeAt } from "../soak/claims/lab";
import type { Phone } from "../soak/class/phone";
import { isFullRun, seedRange } from "../support/seeds";
import { inOpenLab } from "./open-lab";

const snapshotsOf = (recording: Parameters<typeof createRecordedRun>[0]) =>
  createRecordedRun(recording)
    .frames()
    .map(({ snapshot }) => snapshot);

const hasVoteButton = (phone: Phone) => phone.tab()?.site()?.process().running()?.isPaused() === false;

/** Every phone writes at its own site, even while it is offline. Then everything is repaired. */
function figuresAfter(text: string, afterwards: readonly object[]) {
  let stopWriting = () => {};
  const written = new Map<string, () => boolean>();
  function startWriting({ phones, time }: Room): void {
    stopWriting = every(time, 700, () => {
      for (const phone of phones.filter(hasVoteButton)) {
        const key = `${phone.site}-${Math.round(time.now())}`;
        written.set(key, writeAt(phone, key));
      }
    });
  }
  async function finish(room: Room) {
    for (const command of afterwards) {
      expect(await runCommand(room.lab, command)).toMatchObject({ ok: true });
      await room.time.sleep(10_000);
    }
    await runCommand(room.lab, { do: "repair" });
    await room.time.sleep(12_000);
    stopWriting();
    await runCommand(room.lab, { do: "traffic", ratePerSec: 0 });
    await room.time.sleep(8_000);
    const readings = await read(room);
    if (afterwards.length > 0) return readings;
    expectFailoversTookPlace(room, readings.report);
    expectLossesTookPlace(room, written);
    return readings;
  }
  return playInLab(parseCase(`${text} | 10s | heal`), finish, startWriting);
}

/** The three readings share one history, so the phones' own record of their promotions is the independent witness. */
function expectFailoversTookPlace({ lab, ledger }: Room, { config, metrics, incidents }: Report): void {
  const { promotions } = ledger.of(must(lab.pods()[0], "a pod").id);
  // A restarted Redis primary resumes its old epoch, which is a split brain and no failover.
  const tenures = promotions.filter(
    (each) => each === promotions.find(({ site, epoch }) => site === each.site && epoch === each.epoch),
  );
  const changes = tenures.slice(1).filter(({ site }, i) => site !== tenures[i]?.site);
  if (!everySiteWrites(config.mode)) expect(metrics.failovers).toBeGreaterThanOrEqual(changes.length);
  for (const promotedMs of incidents.flatMap((incident) => incident.promotedMs ?? []))
    expect(promotions.map(({ atMs }) => atMs)).toContainEqual(expect.closeTo(promotedMs, -2));
}

/** The sites' own data is the witness for lost writes. A replica that has diverged does not keep one. */
function expectLossesTookPlace({ lab, phones }: Room, written: ReadonlyMap<string, () => boolean>): void {
  const engines = phones.flatMap((phone) => phone.tab()?.site()?.runtime()?.snapshot() ?? []);
  // A closed tab's disk may hold any write, and the lab cannot know either.
  if (engines.length < phones.length) return;
  const kept = new Set(engines.flatMap(({ diverged, keys }) => (diverged ? [] : Object.keys(keys))));
  const gone = [...written].flatMap(([key, isAcked]) => (isAcked() && !kept.has(key) ? key : []));
  const told = must(lab.pods()[0], "a pod")
    .trackers()
    .judge.lost()
    .map(({ key }) => key);
  expect(new Set(told.filter((key) => written.has(key)))).toEqual(new Set(gone));
}

async function read({ lab, store }: Pick<Room, "lab" | "store">) {
  const [pod] = lab.pods();
  assert(pod !== undefined, "the lab has a pod");
  const { sites, cluster: config } = podOf(lab.state(), pod.id);
  const atEnd = await inspectSites(pod, sites);
  await pod.trace.flush();
  const builder = createReportBuilder();
  const lines: unknown[] = [];
  for await (const page of traceLines(store, lab.code, pod.id, sites)) {
    builder.read(page);
    lines.push(
      ...page
        .trim()
        .split("\n")
        .map((line) => JSON.parse(line)),
    );
  }
  const metadata = metadataOf(lab, pod, atEnd, {});
  const { virtualMs } = metadata;
  const header = { v: "faultline-trace/1", lab: null, pod: pod.id, seed: 1, config, sites, startedAt: "" };
  const recording = readRecording([header, ...lines]);
  assert(recording.ok, "the trace can be read");
  const playback = createPodPlayback(
    pod.id,
    sites.map(cityById),
    config,
    inCausalOrder(recording.value.events),
  );
  playback.advanceTo(virtualMs);
  return {
    recording: recording.value,
    live: sharedFiguresOf(pod.act().result),
    replay: sharedFiguresOf(playback.watch.act(virtualMs).result),
    report: JSON.parse(builder.report(metadata)) as Report,
  };
}

async function agreedFiguresAfter(text: string, ...afterwards: object[]) {
  const { live, replay, report } = await figuresAfter(text, afterwards);
  expect(replay).toEqual(live);
  expect(report.metrics).toMatchObject(live);
  return live;
}

const some = expect.toSatisfy((value: number) => value > 0);
const known = [
  ["postgres-async 3 | slow A", { downMs: 0, failovers: 0 }],
  ["postgres-async 3 | offline A", { downMs: some, failovers: 1, falseFailovers: 0, lostWrites: some }],
  ["postgres-async 3 | lose-server A", { failovers: 1, falseFailovers: 1 }],
  ["postgres-async 3 | slow-beats A", { failovers: 1, falseFailovers: 1 }],
  ["redis-sentinel 3 | offline A", { splitBrainMs: some, lostWrites: some, falseFailovers: 0 }],
  ["redis-sentinel 3 | crash A | 8s | cut AB | 1.5s | slow A", { failovers: 1, splitBrainMs: some }],
  [
    "keepalived-pair 3 | isolate C | 1.5s | crash A | 8s | offline B | 1.5s | slow-beats A",
    { lostWrites: 56 },
  ],
  ["kafka 3 | isolate A", { failovers: 2, falseFailovers: 0 }],
  ["yjs 2 | offline A | offline B", { downMs: 0, lostWrites: 0 }],
] as const;

test.each(known)("[H13] the live figures, report and replay are right after %s", async (text, expected) => {
  expect(await agreedFiguresAfter(text)).toMatchObject(expected);
});

test.each([
  "postgres-async 3 | isolate A | 10s | heal",
  "postgres-async 3 | slow-beats A",
  "redis-sentinel 3 | isolate A | 10s | heal",
  "redis-sentinel 3 | offline A",
  "etcd-raft 3 | crash A | crash B",
  "yjs 2 | offline A",
])("[H13] a reset restarts all three after %s", async (text) => {
  expect(await agreedFiguresAfter(text, { do: "reset" })).toMatchObject({ lostWrites: 0, splitBrainMs: 0 });
});

test("[H13] all three count what follows a reset", async () => {
  const afterwards = [{ do: "reset" }, { do: "isolate", site: "mumbai" }];
  const figures = await agreedFiguresAfter(
    "postgres-async 2 | isolate A | 10s | heal | 10s | isolate B | 10s | heal",
    ...afterwards,
  );
  expect(figures).toMatchObject({ failovers: 1, lostWrites: some });
});

test.each(["1s", "2.5s"])(
  "[H12] a primary offline %s before a server outage keeps its role and incident",
  (lead) =>
    playInLab(parseCase(`postgres-async 3 | offline A | ${lead}`), async (room) => {
      room.server.inject({ kind: "crash", forMs: 20_000 });
      await room.time.sleep(60_000);
      const { lab } = must(room.server.process(), "the server has restarted");
      expect
        .soft(lab.snapshot().pods[0]?.sites[0])
        .toMatchObject({ role: "primary", epoch: 1, presence: "unreachable" });
      const { incidents } = (await read({ ...room, lab })).report;
      expect(incidents).toMatchObject([{ site: "mumbai" }]);
      expect(incidents[0]?.rtoMs).toBeGreaterThan(20_000);
    }),
);

const extras = ["slow A", "slow AB", "slow-beats A", "offline A", "offline B"];
const random = seedRange(isFullRun ? presets.length : 6).map(
  (seed) => `${randomCase(seed)} | 1.5s | ${extras[seed % extras.length]}`,
);

test.each(random)("[H13] they agree after %s", async (text) => {
  await agreedFiguresAfter(text);
});

test.each([
  ["postgres-async", "yjs"],
  ["yjs", "etcd-raft"],
  ["dynamodb-global-tables", "postgres-async"],
])(
  "the replay of a growing %s cluster has its live board and figures, also after a reset to %s",
  (preset, next) =>
    inOpenLab({ preset, students: 3 }, async (lab) => {
      async function agreedSnapshots() {
        const { live, replay, report, recording } = await read({ lab: lab.lab(), store: lab.server.store });
        expect(replay).toEqual(live);
        expect(report.metrics).toMatchObject(live);
        const snapshots = snapshotsOf(recording);
        expect(snapshots.at(-1)?.sites.map(({ holding }) => holding)).toEqual(
          lab.pod().sites.map(({ holding }) => holding),
        );
        return snapshots;
      }
      await lab.vote(0, 1);
      await lab.command({ do: "partition", groups: [["mumbai"], ["frankfurt", "virginia"]] }, 0);
      await lab.vote(0, 0, 1);
      await lab.time.sleep(5_000);
      await lab.command({ do: "heal" });
      await lab.join(2);
      await lab.vote(4, 1);
      const snapshots = await agreedSnapshots();
      const split = snapshots.filter(({ sides }) => sides.length > 0);
      const shapes = split.map(
        ({ sites, sides }) => `${sites.length}: ${sides.map(({ cities }) => cities.length).sort()}`,
      );
      expect(new Set(shapes)).toEqual(new Set(["3: 1,2"]));
      expect(new Set(snapshots.map(({ sites }) => sites[0]?.holding)).size).toBeLessThan(12);
      await lab.command({ do: "reset", cluster: { preset: next } }, 10_000);
      await lab.vote(0, 1);
      await agreedSnapshots();
    }),
);

test.each([
  ["postgres-sync", { do: "configure", cluster: { preset: "postgres-async" } }],
  ["postgres-async", { do: "configure", cluster: { preset: "postgres-sync" } }],
  ["postgres-async", { do: "reset", cluster: { preset: "cassandra-one" } }],
] as const)("the replay of %s follows %j, also in an older trace", (preset, command) =>
  inOpenLab({ preset, students: 3 }, async (lab) => {
    await lab.command(command, 10_000);
    await lab.command({ do: "partition", groups: [["mumbai"], ["frankfurt", "virginia"]] });
    await lab.vote(0, 1);
    const { header, events } = (await read({ lab: lab.lab(), store: lab.server.store })).recording;
    const older = events.map((event) => (event.kind === "view" ? { ...event, cluster: undefined } : event));
    const shown = ({ view, sides }: PodSnapshot) => [view.cluster, sides.map(({ why }) => why)];
    for (const each of [events, older]) {
      const recording = readRecording([header, ...each]);
      assert(recording.ok, "the trace is valid");
      const { checked } = createRecordedRun(recording.value);
      expect(snapshotsOf(recording.value).map(shown).at(-1)).toEqual(shown(lab.pod()));
      expect(checked().config).toEqual(lab.pod().view.cluster);
    }
  }),
);

test("a replay ignores a change of settings that was cancelled", () =>
  inOpenLab({ preset: "postgres-async", students: 3 }, async (lab) => {
    await lab.command({ do: "pause", site: "mumbai" }, 0);
    const change = { do: "configure", cluster: { preset: "postgres-sync" } };
    expect(await runCommand(lab.lab(), change)).toMatchObject({ ok: false });
    await lab.time.sleep(10_000);
    const { recording } = await read({ lab: lab.lab(), store: lab.server.store });
    const replayed = snapshotsOf(recording).at(-1);
    expect([lab.pod().preset, replayed?.preset]).toEqual(["postgres-async", "postgres-async"]);
  }));

test("[H12] a replay gives the server's sleep no clock and no availability", () =>
  inOpenLab({ preset: "postgres-async", students: 3 }, async ({ vote, phone, server, time, lab }) => {
    await vote(0);
    phone(0).setOffline(true);
    await server.sleep(18_000);
    await time.sleep(8_000);
    await vote(1);
    const { recording } = await read({ lab: lab(), store: server.store });
    const { result, endMs } = createRecordedRun(recording).replay;
    const snapshots = snapshotsOf(recording);
    const running = snapshots.flatMap(({ outage }) => (outage?.firstOkMs === null ? outage : []));
    expect(new Set(running.map(({ wasInterrupted }) => wasInterrupted))).toEqual(new Set([true]));
    const blankMs = (endMs * result.served.filter(Number.isNaN).length) / result.served.length;
    expect(Math.abs(blankMs - 18_000)).toBeLessThan(2_000);
  }));

test("the monitors are credited with a failover, but not with the first primary", () =>
  inOpenLab({ preset: "redis-sentinel", students: 3, groupsOf: 3 }, async (lab) => {
    expect(lab.pod().view.reason).not.toContain("monitors promoted");
    await lab.command({ do: "crash", site: lab.phone(0).site, disk: "kept" }, 15_000);
    expect(lab.pod().view.reason).toContain("monitors promoted");
  }));
