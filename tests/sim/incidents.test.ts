import { expect, test } from "vitest";
import { createPodWatch } from "@/lib/analysis/watch/pod-watch";
import { presets } from "@/lib/cluster/presets/all";
import { cities } from "@/lib/cluster/presets/cities";
import { must } from "@/lib/kernel/assert";
import type { Run } from "@/lib/simulator/sim/run";
import { createDice } from "../soak/class/time";
import { simulate } from "./simulate";

type Timeline = { readonly atMs: number; readonly [field: string]: unknown }[];

const sites = ["frankfurt", "montreal", "lagos", "mumbai", "tokyo"] as const;
const [a, b, c] = sites;
const durationMs = 32_000;

/** A client at each site votes on one key. */
function run(preset: string, count: number, timeline: Timeline): Run {
  const used = sites.slice(0, count);
  return simulate({
    durationMs,
    sites: used,
    cluster: { preset },
    traffic: used.map((site) => ({
      session: site,
      site,
      everyMs: 700,
      mix: { increment: 1 },
      keys: ["votes"],
    })),
    timeline,
  });
}

function watch({ events, report }: Run) {
  const watched = createPodWatch(cities.filter(({ id }) => id in report.final));
  for (const event of events) watched.add(event);
  return watched;
}

test("a replica's crash during a failover takes over neither the failover nor its losses", () => {
  const incidentsAfter = (...more: Timeline) =>
    simulate({
      durationMs: 15_000,
      sites: ["mumbai", "frankfurt", "virginia"],
      cluster: { preset: "postgres-async" },
      traffic: [
        { session: "ann", site: "mumbai", everyMs: 100, toMs: 6000, mix: { increment: 1 }, keys: ["votes"] },
        { session: "bob", site: "route", everyMs: 100, mix: { increment: 1 }, keys: ["votes"] },
      ],
      timeline: [{ atMs: 5050, do: "isolate", site: "mumbai" }, ...more],
    }).report.incidents;
  const expected = [{ fault: "isolate", rtoMs: 3051, rpoOps: 2, rpoMs: 49, zombieOps: 9 }];
  expect(incidentsAfter()).toMatchObject(expected);
  expect(incidentsAfter({ atMs: 6500, do: "crash", site: "virginia" })).toMatchObject(expected);
});

test("writes that lose an ordinary conflict belong to no incident", () => {
  const { incidents, ledger } = run("couchbase-xdcr", 3, [{ atMs: 5000, do: "pause", site: c }]).report;
  expect(ledger.silentlyLost).toBeGreaterThan(0);
  expect(incidents).toMatchObject([{ fault: "pause", lostOps: [], rpoOps: 0, rpoMs: 0 }]);
});

const put = (atMs: number, session: string, site: string) =>
  ({ atMs, do: "op", session, site, op: { f: "put", key: "seat", value: atMs } }) as const;

test("a former primary's crash is no incident for a client that last wrote before the switchover", () => {
  const { report } = simulate({
    durationMs: 20_000,
    sites: [a, b, c],
    cluster: { preset: "postgres-async" },
    timeline: [
      put(3000, "ann", "route"),
      { atMs: 4000, do: "promote", site: b },
      { atMs: 7000, do: "crash", site: a },
      { atMs: 7500, do: "pause", site: c },
      { atMs: 8000, do: "crash", site: b },
      put(8500, "ann", "route"),
    ],
  });
  expect(report.incidents).toMatchObject([{ fault: "crash", site: b }]);
});

test("a revision conflict during a partition is no incident", () => {
  const { report } = simulate({
    durationMs: 10_000,
    sites: [a, b, c],
    cluster: { preset: "couchdb" },
    timeline: [
      put(3000, "ann", b),
      { atMs: 4000, do: "partition", groups: [[a]] },
      { atMs: 4500, do: "op", session: "bob", site: b, op: { f: "get", key: "seat" } },
      put(5000, "bob", b),
      put(6000, "ann", b),
    ],
  });
  expect(report.ops.at(-1)?.error).toBe("REVISION_CONFLICT");
  expect(report.incidents).toEqual([]);
});

test("cutting a link that is already cut is no incident", () => {
  const { report } = run("postgres-async", 3, [
    { atMs: 5000, do: "isolate", site: b },
    { atMs: 13_000, do: "cut", from: b, to: c },
    { atMs: 20_000, do: "heal" },
  ]);
  expect(report.incidents).toMatchObject([{ fault: "isolate" }]);
});

test.each(["rds-multi-az", "postgres-async"])(
  "%s: a failover is timed from the pause, not from fencing",
  (preset) => {
    const paused = run(preset, 2, [{ atMs: 5000, do: "pause", site: a }]);
    const { incidents } = paused.report;
    expect(incidents).toMatchObject([{ fault: "pause" }]);
    const promotedMs = must(incidents[0]?.promotedMs, "a replica is promoted");
    expect(watch(paused).experiments(durationMs)[0]?.derive()?.figures.result.failover?.tookMs).toBe(
      promotedMs - 5000,
    );
  },
);

test("two cities are on different sides only from the fault that separated them", () => {
  const votes = [8000, 15_000].flatMap((atMs) =>
    [a, b].map(
      (site, i) =>
        ({
          atMs: atMs + i,
          do: "op",
          session: site,
          site,
          op: { f: "put", key: `at-${atMs}`, value: site },
        }) as const,
    ),
  );
  const split = simulate({
    durationMs: 20_000,
    sites: [a, b, c],
    cluster: { preset: "dynamodb-global-tables" },
    timeline: [
      { atMs: 5000, do: "partition", groups: [[c]] },
      { atMs: 13_000, do: "cut", from: a, to: b },
      ...votes,
    ],
  });
  expect(
    watch(split)
      .losses(durationMs)
      .map(({ why }) => why.kind),
  ).toEqual(["overwritten", "other-side"]);
});

function randomCase(seed: number) {
  const dice = createDice(seed, "faults");
  const { name, sites: usual } = must(presets[seed % presets.length], "a preset");
  const count = Math.min(sites.length, Math.max(2, usual) + dice.below(2));
  let atMs = 5050;
  const timeline = Array.from({ length: 2 + dice.below(2) }, (): Timeline[number] => {
    // The first site starts as the primary, so it is picked more often.
    const i = dice.below(count + 1) % count;
    const site = must(sites[i], "a site");
    const steps: Timeline = [
      { atMs, do: "crash", site },
      { atMs, do: "crash", site, graceful: true },
      { atMs, do: "pause", site },
      { atMs, do: "isolate", site },
      { atMs, do: "partition", groups: [[site]] },
      { atMs, do: "cut", from: site, to: must(sites[(i + 1) % count], "a site") },
      { atMs, do: "restart", site },
      { atMs, do: "heal" },
    ];
    atMs += dice.below(2) === 0 ? 1500 : 8000;
    return must(steps[dice.below(steps.length)], "a step");
  });
  return { name, count, timeline };
}

/** The primaries that were replaced, in order. */
function deposedIn({ events }: Run) {
  const views = events.filter((event) => event.kind === "view").filter(({ primary }) => primary !== null);
  return views.flatMap(({ primary, atMs }, i) => {
    const from = views[i - 1]?.primary ?? primary;
    return from === primary ? [] : { from, atMs };
  });
}

const unservedIn = ({ report }: Run) =>
  report.ops
    .filter(({ status, callMs, retMs }) => status !== "ok" || (retMs ?? 0) - callMs > 1000)
    .map(({ id }) => id);

/** Judges each incident by experiment: the run is repeated up to just before its fault, up to just after it, and without it. */
function misattributionsIn(seed: number): readonly (string | null)[] {
  const { name, count, timeline } = randomCase(seed);
  const whole = run(name, count, timeline);
  const only = (keeps: (atMs: number) => boolean) =>
    run(
      name,
      count,
      timeline.filter(({ atMs }) => keeps(atMs)),
    );
  return whole.report.incidents.map(({ atMs, decidedMs, lostOps }) => {
    const wrong = (why: string) =>
      `seed ${seed}, ${name} ${count}, at ${atMs}: ${why} ${JSON.stringify(timeline)}`;
    if (!timeline.some((step) => step.atMs === atMs)) return wrong("nobody injected it");
    if (lostOps.length > whole.report.ledger.erased) return wrong("conflicts count as lost");
    const before = only((ms) => ms < atMs);
    const failover = deposedIn(whole).find((each) => each.atMs === decidedMs);
    if (failover === undefined) {
      const anyway = new Set(unservedIn(before));
      return unservedIn(whole).every((id) => anyway.has(id))
        ? wrong("the same writes fail without it")
        : null;
    }
    const deposes = (other: Run, byMs: number) =>
      deposedIn(other).some((each) => each.from === failover.from && each.atMs >= atMs && each.atMs <= byMs);
    if (deposes(before, failover.atMs + 200)) return wrong("an earlier fault causes the failover");
    const isCause =
      deposes(
        only((ms) => ms <= atMs),
        Infinity,
      ) ||
      !deposes(
        only((ms) => ms !== atMs),
        failover.atMs + 200,
      );
    return isCause ? null : wrong("a later fault causes the failover");
  });
}

test("a VRRP split brain belongs to the cut that began it (seed 110)", () => {
  expect(misattributionsIn(110)).toEqual([null, null]);
});

const plan = { steps: [], watched: { fromMs: 0, toMs: durationMs }, missing: [] };

test("where the sites decide, no failover that follows from injected faults is called unplanned", () => {
  for (const name of ["etcd-raft", "redis-sentinel", "keepalived-pair"])
    for (let seed = 0; seed < 5; seed++) {
      const { count, timeline } = randomCase(seed);
      const { result } = watch(run(name, Math.max(3, count), timeline)).act(durationMs, plan);
      expect(result.primaryChanges?.unplanned ?? [], `${name} ${seed} ${JSON.stringify(timeline)}`).toEqual(
        [],
      );
    }
});

test.each(["etcd-raft", "redis-sentinel", "keepalived-pair"])(
  "%s: a stall that the server misses causes an unplanned failover, even after a planned fault",
  (name) => {
    const stalled = run(name, 5, [
      { atMs: 5000, do: "crash", site: "tokyo" },
      { atMs: 15_000, do: "pause", site: a },
    ]);
    const events = stalled.events.filter((event) => event.kind !== "fault" || event.verb !== "pause");
    expect(
      watch({ ...stalled, events }).act(durationMs, plan).result.primaryChanges?.unplanned?.[0]?.from,
    ).toBe(a);
  },
);

const runs = Number(process.env.INCIDENT_RUNS ?? presets.length);

test(`no incident blames the wrong fault in ${runs} random runs`, () => {
  const verdicts = Array.from({ length: runs }, (_, seed) => misattributionsIn(seed)).flat();
  expect(verdicts.length).toBeGreaterThan(runs / 2);
  expect(verdicts.filter(Boolean), `of ${verdicts.length} incidents`).toEqual([]);
});

const quietIncidents = (preset: string, timeline: Timeline) =>
  simulate({ durationMs, sites: [a, b], cluster: { preset }, timeline }).report.incidents;

test("a failover before the first write is an incident, and owns its losses", () => {
  const timeline = [{ atMs: 6000, do: "isolate", site: a }, put(12_000, "ann", a), put(12_100, "bob", b)];
  expect(quietIncidents("keepalived-pair", timeline)).toMatchObject([{ fault: "isolate", zombieOps: 1 }]);
});

test("losing the only copy of a write with a disk is an incident", () => {
  const wipe = { atMs: 8000, do: "crash", site: a, disk: "lost" };
  const timeline = [{ atMs: 6000, do: "isolate", site: a }, put(7000, "ann", a), wipe];
  expect(quietIncidents("couchdb", timeline)).toMatchObject([{ fault: "crash", site: a, rpoOps: 1 }]);
});

test("writes that time out on a slow disk are not blamed on a fault that was healed", () => {
  const { report } = run("postgres-async", 3, [
    { atMs: 5000, do: "cut", from: b, to: c },
    { atMs: 8000, do: "heal" },
    { atMs: 12_000, do: "disk", site: a, delayMs: 8000 },
  ]);
  expect(report.incidents).toMatchObject([{ fault: "disk", site: a }]);
});

test.each([
  ["a switchover", { do: "promote", site: "frankfurt" }],
  ["a change of settings", { do: "configure", cluster: { preset: "etcd-raft" } }],
])("the pause of %s is not booked to an earlier fault", (_, verb) => {
  const { report } = simulate({
    durationMs: 30_000,
    sites: ["mumbai", "frankfurt", "virginia"],
    cluster: { preset: "postgres-async" },
    traffic: [{ session: "ann", site: "mumbai", everyMs: 250, mix: { increment: 1 }, keys: ["votes"] }],
    timeline: [
      { atMs: 1000, do: "link", from: "mumbai", to: "frankfurt", delayMs: 800 },
      { atMs: 20_000, ...verb },
    ],
  });
  expect(report.ops.some(({ status }) => status !== "ok")).toBe(true);
  expect(report.incidents).toEqual([]);
});
