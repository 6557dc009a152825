import { expect, test } from "vitest";
import { follow } from "@/app/_shared/messages/routes";
import { electionTimerOf, failureTimerOf, movingFlights } from "@/app/_shared/messages/traffic";
import { createFlightLog } from "@/app/(sandbox)/try/_components/flight-log";
import { createFlightReader, type Flight, type Transmission } from "@/lib/cluster/runtime/flights";
import { must } from "@/lib/kernel/assert";
import { noFaults } from "@/lib/protocol/faults";
import type { SiteId } from "@/lib/protocol/ids";
import { createSoloRun } from "@/lib/simulator/playback/solo";
import { architectures, scenarioOf } from "@/lib/teaching/compare/situations";

function play(scenario: Parameters<typeof createSoloRun>[0]) {
  const flights: Flight[] = [];
  const events = createSoloRun(scenario, scenario.durationMs, undefined, flights).events();
  return { flights, events, at: (nowMs: number) => ({ flights, nowMs, untilMs: nowMs, speed: 1 }) };
}

test.each(architectures)(
  "%s: the marks are exactly the messages that the trace has as received or dropped",
  (half) => {
    const { flights, events, at } = play(scenarioOf("network-splits", half));
    const marks = new Set(Array.from({ length: 151 }, (_, i) => movingFlights(at(100 * i))).flat());
    const drawn = [...marks].map(({ from, to, isLost, sentMs, tookMs }) =>
      [from, to, isLost, (sentMs + tookMs).toFixed(2)].join(),
    );
    const traced = events.flatMap((event) =>
      (event.kind === "recv" || event.kind === "drop") && event.atMs > 0 && event.msg !== "beat-reply"
        ? [event.from, event.to, event.kind === "drop", event.atMs.toFixed(2)].join()
        : [],
    );
    expect(drawn.sort()).toEqual(traced.sort());
    expect(movingFlights(at(20_000))).toEqual([]);
    const writers = new Set(flights.filter(({ kind }) => kind === "write").map(({ from }) => from));
    expect([...writers]).toEqual(half === "active-passive" ? ["mumbai"] : ["mumbai", "lima"]);
  },
);

const mumbai = "mumbai" as SiteId;
const isolating = (preset: string) =>
  play({
    name: "Silence",
    seed: 1,
    durationMs: 15_000,
    sites: [mumbai, "pune" as SiteId, "lima" as SiteId],
    cluster: { preset },
    timeline: [{ atMs: 4500, do: "isolate", site: mumbai }],
  });

test("a lost heartbeat does not restart the timeout, and only the coordinator says that it has run out", () => {
  const { flights, at } = isolating("postgres-async");
  const { sentMs } = must(
    flights.find(({ kind }) => kind === "promotion"),
    "a promotion",
  );
  const id = mumbai;
  expect(failureTimerOf({ id }, at(sentMs - 1000), 3000).text).toMatch(/^2.. s silent/);
  expect(failureTimerOf({ id }, at(sentMs + 1000), 3000)).toEqual({
    share: 1,
    text: expect.stringMatching(/^4.. s silent/),
  });
  expect(failureTimerOf({ id, isDeclaredDead: true }, at(sentMs), 3000).text).toBe("timed out");
  expect(failureTimerOf({ id: "pune" as SiteId }, at(sentMs), 3000).text).toBe("");
});

test("an election begins as its candidate's timer fills", () => {
  const { flights, at } = isolating("etcd-raft");
  const { from, sentMs } = must(
    flights.find((each) => each.kind === "election" && each.sentMs > 4500),
    "an election",
  );
  const site = { id: from as SiteId, role: "replica" } as const;
  expect(electionTimerOf(site, at(sentMs - 1)).share).toBeCloseTo(1, 1);
  expect(electionTimerOf(site, at(sentMs - 1000)).text).toMatch(/^(0.9|1.0) s left/);
});

test("a leader that has stepped down, and sent nothing since, is not called the leader", () => {
  const { flights, at } = isolating("etcd-raft");
  const { from, sentMs } = must(
    flights.findLast(({ election }) => election === null),
    "a leader's message",
  );
  const id = from as SiteId;
  expect(electionTimerOf({ id, role: "primary" }, at(sentMs)).text).toBe("leader");
  expect(electionTimerOf({ id, role: "replica" }, at(sentMs)).text).toBe("follower");
});

test("a lost write is news only the first time that it is sent", () => {
  const read = createFlightReader();
  const flights = [4, 5, 5, 5].map((lsn) => {
    const message = { type: "append", entries: [{ lsn }] } as Transmission["message"];
    return read({ from: mumbai, to: "pune" as SiteId, message, tookMs: 1, isLost: true }, 0);
  });
  expect(flights.map((flight) => flight?.isRoutine)).toEqual([false, false, true, true]);
});

test("a mark follows the corners of its wire, and stops part of the way", () => {
  expect(
    follow(
      [
        [0, 0],
        [0, 10],
        [30, 10],
      ],
      0.5,
    ).map(({ at, share }) => `${at} ${share}`),
  ).toEqual(["0,0 0", "0,10 0.25", "10,10 0.5"]);
});

test("a live heartbeat restarts its timeout only once the coordinator has answered it", () => {
  const log = createFlightLog();
  const observed = (type: string) => ({
    faults: noFaults,
    up: [],
    message: { type } as Transmission["message"],
  });
  log.add({ ...observed("heartbeat"), from: mumbai, to: "coordinator" }, 0);
  log.add({ ...observed("beat-reply"), from: "coordinator", to: mumbai }, 5);
  log.add({ ...observed("heartbeat"), from: mumbai, to: "coordinator" }, 1000);
  expect(log.flights()).toMatchObject([{ kind: "heartbeat", from: mumbai, sentMs: 5 }]);
});
