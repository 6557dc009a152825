/** Compares each diagram's data, which comes from the trace, with what the engines really held. */

import { describe, expect, test } from "vitest";
import { createPodWatch } from "../../lib/analysis/watch/pod-watch";
import type { EngineSnapshot } from "../../lib/cluster/engine/types";
import { cities } from "../../lib/cluster/presets/cities";
import { must } from "../../lib/kernel/assert";
import { type Random, randomStream } from "../../lib/kernel/random";
import type { ClusterPatch } from "../../lib/protocol/cluster";
import { type Mechanism, type MechanismOf, mechanismSchema } from "../../lib/protocol/lab/mechanism";
import { totalOfSide } from "../../lib/protocol/lab/merge";
import type { TraceEvent } from "../../lib/protocol/trace";
import type { Script } from "../../lib/simulator/playback/scripts";
import { createSoloRun, type SoloRun } from "../../lib/simulator/playback/solo";
import { lessonNamed } from "../../lib/teaching/lesson/bundled/all";
import { playAct } from "../../lib/teaching/rehearsal/play";
import { sampleSize } from "../support/seeds";

const seeds = Array.from({ length: sampleSize(25) }, (_, i) => i + 1);
const [faultMs, healMs, endMs] = [6_000, 14_000, 22_000];
const sum = (counts: readonly number[]) => counts.reduce((total, count) => total + count, 0);

type Setup = { readonly sites: readonly string[]; readonly random: Random };

/** Every twelfth seed has 40 sites. */
function setupOf(seed: number, least = 2): Setup {
  const random = randomStream(seed, "mechanisms");
  const count = seed % 12 === 0 ? 40 : least + random.below(8 - least);
  return { random, sites: cities.slice(0, count).map(({ id }) => id) };
}

/** Requests from random sites, far enough apart to replicate, and with a pause before the heal. */
function requests({ sites, random }: Setup, opOf: () => object, untilMs = healMs - 600) {
  return Array.from({ length: Math.floor((untilMs - 4_000) / 150) }, (_, i) => {
    const site = must(sites[random.below(sites.length)], "a site");
    return { atMs: 4_000 + i * 150, do: "op", session: `s${i}`, site, op: opOf() };
  });
}

function start(seed: number, { sites }: Setup, cluster: ClusterPatch, timeline: readonly object[]): SoloRun {
  return createSoloRun({
    name: "mechanisms",
    seed,
    durationMs: endMs,
    sites,
    cluster,
    network: { delayMs: 10 },
    timeline,
  } as Script);
}

function enginesAt(
  run: SoloRun,
  atMs: number,
  sites: readonly string[],
): (site: string | undefined) => EngineSnapshot {
  run.advance(atMs);
  // Copied now, because a snapshot's getters read the engine's present state.
  const engines = new Map(sites.map((site) => [site, structuredClone(run.site(site))]));
  return (site) => must(engines.get(site ?? ""), `a running engine at ${site}`);
}

function diagramOf<Kind extends Mechanism["kind"]>(run: SoloRun, kind: Kind): MechanismOf<Kind> {
  const found = run.stops().mechanisms.find((each) => each.kind === kind);
  return mechanismSchema.parse(found) as MechanismOf<Kind>;
}

/** Two halves on even seeds, and otherwise half of the sites each on their own. */
function split(seed: number, { sites }: Setup) {
  const few = sites.slice(0, Math.floor(sites.length / 2));
  const faults =
    seed % 2 === 0 && seed % 24 !== 0
      ? [{ do: "partition", groups: [few] }]
      : few.map((site) => ({ do: "isolate", site }));
  return [...faults.map((fault) => ({ ...fault, atMs: faultMs })), { atMs: healMs, do: "heal" }];
}

describe.each(["lww", "crdt"] as const)("a partition under %s", (merge) => {
  const cluster = { mode: "active-active", merge } as const;

  test.each(seeds)(
    "seed %i: the copies of a counter are the engines' own, and so are both merges",
    (seed) => {
      const setup = setupOf(seed);
      const votes = requests(setup, () => ({ f: "increment", key: "votes", by: 1 }));
      const run = start(seed, setup, cluster, [...votes, ...split(seed, setup)]);
      const apart = enginesAt(run, healMs - 1, setup.sites);
      const { merges } = enginesAt(run, endMs, setup.sites)(setup.sites[0]);

      const lww = diagramOf(run, "lww-votes");
      expect(lww.didRun).toBe(merge === "lww");
      expect(lww.sides.length).toBeLessThanOrEqual(4);
      for (const side of lww.sides)
        if (side.total)
          expect(side.total.sites.map((site) => apart(site).merges.lww?.votes)).toContain(totalOfSide(side));
      expect(lww.sides.filter(({ hasWon }) => hasWon).map(totalOfSide)).toEqual([merges.lww?.votes]);

      const { sides, before = 0 } = diagramOf(run, "crdt-votes");
      expect(before + sum(sides.map(({ crdt }) => crdt))).toBe(merges.crdt?.votes);
      for (const { total, cast } of sides)
        if (total) expect(total.sites.map((site) => apart(site).merges.crdt?.votes)).toContain(before + cast);
    },
  );

  test.each(seeds)("seed %i: the additions and removals of a set merge as in the engines", (seed) => {
    const setup = setupOf(seed);
    const { random, sites } = setup;
    const edits = requests(setup, () => ({
      f: random.below(3) === 0 ? "remove" : "add",
      key: "cart",
      value: `item ${random.below(6)}`,
    }));
    const run = start(seed, setup, cluster, [...edits, ...split(seed, setup)]);
    const apart = enginesAt(run, healMs - 1, sites);
    const { merges } = enginesAt(run, endMs, sites)(sites[0]);

    expect(diagramOf(run, "lww").copies.at(-1)?.value).toEqual(merges.lww?.cart ?? null);
    const { copies, elements } = diagramOf(run, "crdt");
    const valuesOf = (some: typeof elements) => some.map(({ value }) => value).sort();
    expect(valuesOf(elements.filter(({ isKept }) => isKept))).toEqual(merges.crdt?.cart ?? []);
    for (const [row, copy] of copies.entries()) {
      const held = elements.filter(({ byCopy }) => byCopy[row] === "added" || byCopy[row] === "present");
      expect(valuesOf(held)).toEqual(apart(copy.sites[0]).merges.crdt?.cart ?? []);
    }
  });
});

test("a fast clock wins although its write is older, and the diagram says by how much", () => {
  const setup = { ...setupOf(1), sites: ["mumbai", "lagos"] };
  const put = (atMs: number, site: string) => ({
    atMs,
    do: "op",
    session: site,
    site,
    op: { f: "put", key: "price", value: site },
  });
  const skew = { atMs: 3_000, do: "clock", site: "lagos", skewMs: 10_000 };
  const run = start(1, setup, { mode: "active-active", merge: "lww" }, [
    skew,
    put(5_000, "lagos"),
    put(7_000, "mumbai"),
  ]);
  expect(enginesAt(run, endMs, setup.sites)("mumbai").keys.price?.value).toBe("lagos");
  const [loser, winner] = diagramOf(run, "lww").copies;
  expect([loser?.value, loser?.skewMs, winner?.value]).toEqual(["mumbai", undefined, "lagos"]);
  expect(winner?.skewMs).toBeCloseTo(10_000, -2);
});

function failover(seed: number) {
  const setup = setupOf(seed);
  const [primary = "", ...replicas] = setup.sites;
  const graceful = seed % 3 === 0;
  const cuts = replicas.map((to) => ({
    atMs: faultMs - setup.random.below(1_500),
    do: "cut",
    from: primary,
    to,
  }));
  const writes = requests(
    { ...setup, sites: [primary] },
    () => ({ f: "increment", key: "votes", by: 1 }),
    faultMs,
  );
  const timeline = [...writes, ...cuts, { atMs: faultMs, do: "crash", site: primary, graceful }];
  return { ...setup, primary, graceful, run: start(seed, setup, { preset: "postgres-async" }, timeline) };
}

test.each(seeds)("seed %i: a failover's logs and heartbeats are the real ones", (seed) => {
  const { run, sites, primary, graceful } = failover(seed);
  const before = enginesAt(run, faultMs - 1, sites);
  const after = enginesAt(run, endMs, sites);

  const { logs, more, missed, entries } = diagramOf(run, "logs");
  expect(logs.length + more).toBe(sites.length);
  for (const { site, lsn } of logs) expect(lsn, site).toBe(before(site).position.lsn);
  const promoted = must(logs[1], "the promoted replica");
  expect(after(promoted.site).role).toBe("primary");
  const acknowledged = run.events().filter((event) => event.kind === "ok" && event.site === primary).length;
  expect(missed).toBe(Math.max(0, acknowledged - Number(after(promoted.site).keys.votes?.value ?? 0)));
  expect(entries.filter(({ isMissed }) => isMissed).every(({ lsn }) => lsn > promoted.lsn)).toBe(true);

  const beats = diagramOf(run, "heartbeats");
  expect([beats.from, beats.to, beats.cause]).toEqual([
    primary,
    promoted.site,
    graceful ? "released" : "silent",
  ]);
  const lastMs = must(beats.oldBeatsMs.at(-1), "a heartbeat");
  expect(lastMs).toBeGreaterThan(faultMs - beats.heartbeatMs - 50);
  expect(lastMs).toBeLessThan(faultMs + 50);
  const [waitedMs, dueMs] = graceful
    ? [beats.removedMs - faultMs, 0]
    : [beats.removedMs - lastMs, beats.timeoutMs ?? 0];
  expect(waitedMs).toBeGreaterThanOrEqual(dueMs - 1);
  expect(waitedMs).toBeLessThan(dueMs + 200);
});

test.each(seeds)("seed %i: a stale read's logs end where the sites' did", (seed) => {
  const setup = setupOf(seed);
  const [primary = "", replica = ""] = setup.sites;
  const readMs = 9_010 + 150 * setup.random.below(20);
  const writes = requests({ ...setup, sites: [primary] }, () => ({ f: "increment", key: "votes", by: 1 }));
  const slow = { atMs: faultMs, do: "link", from: primary, to: replica, delayMs: 700 };
  const read = { atMs: readMs, do: "op", session: "reader", site: replica, op: { f: "get", key: "votes" } };
  const run = start(seed, setup, { preset: "postgres-async", readFrom: "local" }, [...writes, slow, read]);
  const then = enginesAt(run, readMs, setup.sites);
  run.advance(endMs);
  const { about, logs } = diagramOf(run, "logs");
  expect(about).toBe("stale-read");
  expect(logs[1]).toEqual({ site: replica, lsn: then(replica).keys.votes?.value });
  expect(logs[0]?.lsn).toBeGreaterThan(logs[1]?.lsn ?? 0);
  expect(logs[0]?.lsn).toBeLessThanOrEqual(then(primary).position.lsn);
});

test.each(seeds)("seed %i: Raft's entries and votes are those in the engines", (seed) => {
  const setup = { ...setupOf(seed), sites: cities.slice(0, seed % 2 === 0 ? 5 : 3).map(({ id }) => id) };
  const { sites } = setup;
  const run = start(seed, setup, { preset: "etcd-raft" }, []);
  const leader = must(enginesAt(run, faultMs, sites)(sites[0]).primary, "a leader");
  const minority = [leader, ...sites.filter((site) => site !== leader)].slice(0, sites.length >> 1);
  const write = (site: string, n: number) =>
    run.perform({ do: "op", session: `s${n}`, site, op: { f: "put", key: "x", value: n } } as Parameters<
      SoloRun["perform"]
    >[0]);
  for (const n of [1, 2, 3]) write(leader, n);
  run.advance(faultMs + 1_000);
  run.perform({ do: "partition", groups: [minority] } as Parameters<SoloRun["perform"]>[0]);
  for (const n of [4, 5]) write(leader, n);
  const outsider = must(
    sites.findLast((site) => !minority.includes(site)),
    "a site in the majority",
  );
  run.advance(healMs - 1_000);
  for (const n of [6, 7]) write(outsider, n);
  const apart = enginesAt(run, healMs, sites);
  run.perform({ do: "heal" });
  const healed = enginesAt(run, endMs, sites);

  const { voters, firstIndex, oldLeader, newLeader } = diagramOf(run, "raft");
  expect(oldLeader.site).toBe(leader);
  expect([newLeader?.site, newLeader?.term]).toEqual([apart(outsider).primary, apart(outsider).epoch]);
  expect(newLeader?.votedBy.toSorted()).toEqual(sites.filter((site) => !minority.includes(site)).sort());
  expect(voters).toHaveLength(sites.length);
  for (const { site, entries } of voters) {
    const real = apart(site).entries.filter(({ lsn }) => lsn >= firstIndex);
    const stateOf = ({ lsn, epoch }: (typeof real)[number]) =>
      healed(site).entries.some((each) => each.lsn === lsn && each.epoch === epoch)
        ? "committed"
        : "replaced";
    expect(entries, site).toEqual(real.map((entry) => ({ term: entry.epoch, state: stateOf(entry) })));
  }
});

test.each(seeds)("seed %i: a quorum's sites had the write, and a stale read met none of them", (seed) => {
  const setup = setupOf(seed, 3);
  const { sites } = setup;
  const [writer = "", reader = ""] = sites;
  const size = seed % 2 === 0 ? 1 : (sites.length >> 1) + 1;
  const slow = sites
    .slice(1)
    .map((to) => ({ atMs: 3_000, do: "link", from: writer, to, delayMs: size === 1 ? 2_000 : 100 }));
  const timeline = [
    ...slow,
    { atMs: faultMs, do: "op", session: "w", site: writer, op: { f: "put", key: "x", value: 1 } },
    { atMs: faultMs + 500, do: "op", session: "r", site: reader, op: { f: "get", key: "x" } },
  ];
  const quorum = { n: sites.length, r: size, w: size };
  const run = start(seed, setup, { preset: "cassandra-one", quorum }, timeline);
  const then = enginesAt(run, faultMs + 499, sites);
  run.advance(endMs);
  const { write, read, replicas, isStale } = diagramOf(run, "quorum");
  expect([write.sites.length, read.sites.length, replicas]).toEqual([size, size, sites.length]);
  for (const site of write.sites) expect(then(site).keys.x?.value).toBe(1);
  expect(isStale).toBe(size === 1);
  expect(read.sites.some((site) => then(site).keys.x !== undefined)).toBe(!isStale);
});

test("a trace from before these fields were recorded yields no diagram", () => {
  const { run, sites } = failover(1);
  run.advance(endMs);
  const watch = createPodWatch(cities.slice(0, sites.length));
  for (const event of run.events()) watch.add({ ...event, handover: undefined } as TraceEvent);
  expect(watch.act(endMs).result.failover).toBeDefined();
  expect(watch.act(endMs).mechanisms()).toEqual([]);
});

const vote = (atMs: number, site: string) => ({
  atMs,
  do: "op",
  session: `s${atMs}`,
  site,
  op: { f: "increment", key: "votes", by: 1 },
});
const fourSites = { ...setupOf(1), sites: ["mumbai", "frankfurt", "virginia", "tokyo"] };
const crdt = { mode: "active-active", merge: "crdt" } as const;

test("a vote between the heal and the merge belongs to its own side's copy", () => {
  const cutOff = ["tokyo", "mumbai"];
  const run = start(1, fourSites, crdt, [
    ...cutOff.map((site) => ({ atMs: faultMs, do: "isolate", site })),
    ...["frankfurt", "tokyo", "virginia", "mumbai"].map((site, i) => vote(8_000 + 500 * i, site)),
    { atMs: healMs, do: "heal" },
    vote(healMs + 1, "tokyo"),
  ]);
  run.advance(endMs);
  const { sides, before = 0 } = diagramOf(run, "crdt-votes");
  const totals = sides.map(({ total, crdt }) => [total?.sites.join(), before + crdt]);
  expect(Object.fromEntries(totals)).toEqual({ tokyo: 2, mumbai: 1, "frankfurt,virginia": 2 });
});

test("after a change of system, a merge counts from that change and claims no total", () => {
  const run = start(1, fourSites, { preset: "postgres-async" }, [
    vote(2_000, "tokyo"),
    { atMs: 3_000, do: "configure", cluster: { preset: "yjs" } },
    { atMs: faultMs, do: "isolate", site: "tokyo" },
    vote(8_000, "tokyo"),
    vote(8_500, "mumbai"),
    { atMs: healMs, do: "heal" },
  ]);
  run.advance(endMs);
  const { sides, before } = diagramOf(run, "crdt-votes");
  expect([run.site("tokyo")?.keys.votes?.value, sum(sides.map(({ crdt }) => crdt)), before]).toEqual([
    3,
    2,
    undefined,
  ]);
});

test.each([
  ["hands-on", ["heartbeats", "heartbeats", undefined, "lww-votes", "crdt-votes"]],
  ["taster", ["timeline", "lww-votes"]],
  ["consensus", ["raft", "raft", "raft"]],
  ["quorums", ["quorum", "quorum", "quorum-sides", "quorum"]],
])("each act of %s gets its diagram", (id, kinds) => {
  const lesson = must(lessonNamed(id), "the lesson");
  for (const students of [5, 40]) {
    const played = lesson.acts.map((_, index) =>
      playAct(lesson, index, { seed: 1, students, isBrief: true, tapsPerSec: 10 / Math.max(10, students) }),
    );
    expect(
      played.map((act) => act.ok && act.value.report.result.notes.mechanism?.kind),
      `${students} students`,
    ).toEqual(kinds);
  }
});
