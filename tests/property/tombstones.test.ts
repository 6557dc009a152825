import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { covers } from "@/lib/cluster/clock/vector";
import { loadSandboxIfNeeded } from "@/lib/cluster/quickjs/for-rules";
import { canonicalJson } from "@/lib/kernel/json";
import type { Cluster, LwwOrder } from "@/lib/protocol/cluster";
import type { Operation } from "@/lib/protocol/operation";
import { propertyRuns } from "../support/seeds";
import { manyWritersPod } from "../unit/cluster/engine/active-active-pod";

const siteNames = ["delhi", "mumbai", "pune"] as const;
type Name = (typeof siteNames)[number];
type Pod = ReturnType<typeof manyWritersPod>;
type Event =
  | { readonly do: "op"; readonly site: Name; readonly op: Operation }
  | { readonly do: "advance"; readonly ms: number }
  | { readonly do: "isolate" | "crash"; readonly site: Name }
  | { readonly do: "heal" }
  | { readonly do: "restart"; readonly site: Name; readonly disk: "kept" | "lost" }
  | { readonly do: "skew"; readonly site: Name; readonly ms: number };

const key = fc.constantFrom("x", "y");
const operation: fc.Arbitrary<Operation> = fc.oneof(
  { weight: 4, arbitrary: fc.record({ f: fc.constant("put" as const), key, value: fc.nat(9) }) },
  {
    weight: 4,
    arbitrary: fc.record({ f: fc.constant("delete" as const), key: fc.constantFrom("x", "y", "r", "n") }),
  },
  fc.record({ f: fc.constant("add" as const), key: fc.constant("s"), value: fc.nat(2) }),
  fc.record({ f: fc.constant("remove" as const), key: fc.constant("s"), value: fc.nat(2) }),
  fc.record({
    f: fc.constant("patch" as const),
    key: fc.constant("r"),
    value: fc.nat(9),
    field: fc.constantFrom("a", "b"),
  }),
  fc.record({
    f: fc.constant("increment" as const),
    key: fc.constant("n"),
    by: fc.integer({ min: 1, max: 3 }),
  }),
);
const site = fc.constantFrom(...siteNames);
const faults: fc.Arbitrary<Event> = fc.oneof(
  fc.record({ do: fc.constantFrom("isolate" as const, "crash" as const), site }),
  fc.record({ do: fc.constant("heal" as const) }),
  fc.record({
    do: fc.constant("restart" as const),
    site,
    disk: fc.constantFrom("kept" as const, "lost" as const),
  }),
  fc.record({ do: fc.constant("skew" as const), site, ms: fc.integer({ min: -1500, max: 1500 }) }),
);
const work: fc.Arbitrary<Event> = fc.oneof(
  { weight: 5, arbitrary: fc.record({ do: fc.constant("op" as const), site, op: operation }) },
  {
    weight: 4,
    arbitrary: fc.record({ do: fc.constant("advance" as const), ms: fc.constantFrom(10, 200, 700) }),
  },
);
const script = fc.array(fc.oneof({ weight: 4, arbitrary: work }, { weight: 1, arbitrary: faults }), {
  minLength: 10,
  maxLength: 60,
});

function podOf(tombstoneMs: Cluster["repair"]["tombstoneMs"], order: LwwOrder, seed: number): Pod {
  const unit = order === "active-directory" ? "field" : "key";
  return manyWritersPod(
    siteNames,
    {
      lww: { order, unit, maxOffsetMs: null },
      merge: "lww-hlc",
      repair: { hintMs: 0, readRepair: "none", antiEntropyMs: 200, tombstoneMs },
    },
    seed,
  );
}

/** Applies the events, calling `check` after each. */
function play(pod: Pod, events: readonly Event[], check: () => void): void {
  const down = new Set<Name>();
  for (const event of events) {
    if (event.do === "op" && !down.has(event.site)) pod.op(event.site, event.op);
    if (event.do === "advance") pod.advance(event.ms);
    if (event.do === "isolate") pod.partition([event.site]);
    if (event.do === "heal") pod.heal();
    if (event.do === "skew") pod.skew(event.site, event.ms);
    if (event.do === "crash" || event.do === "restart") pod.crash(event.site);
    if (event.do === "crash") down.add(event.site);
    if (event.do === "restart") {
      down.delete(event.site);
      pod.restart(event.site, event.disk);
    }
    check();
  }
  for (const id of down) pod.restart(id);
}

/** Values still visible despite a causally later delete, which must always win under `lww-hlc`. */
function resurrectedAt(pod: Pod, id: Name): readonly string[] {
  const { keys, seen } = pod.snapshot(id);
  const appended = pod.traced.flatMap(({ event }) => (event.kind === "append" ? [event] : []));
  const deletions = appended.filter(
    ({ f, stream = "", position }) => f === "delete" && (seen[stream] ?? 0) >= position.lsn,
  );
  return Object.entries(keys).flatMap(([name, { version }]) => {
    const shown = appended.find(({ op }) => op === version);
    const isDead = deletions.some((each) => each.key === name && shown && covers(each.shadow, shown.shadow));
    return isDead ? [`${id} shows ${name} as ${version} wrote it`] : [];
  });
}

/** Plays the events on a lossy network. Sites with the same writes must agree, and every tombstone must go. */
function expectSafeCollection(order: LwwOrder, events: readonly Event[], seed: number): void {
  const pod = podOf("stable", order, seed);
  const data = new Map<string, string>();
  const check = () => {
    for (const id of siteNames) {
      const { seen, dataDigest } = pod.snapshot(id);
      const known = data.get(canonicalJson(seen)) ?? dataDigest;
      data.set(canonicalJson(seen), known);
      expect(dataDigest, `${id} at ${canonicalJson(seen)}`).toBe(known);
      expect(resurrectedAt(pod, id)).toEqual([]);
    }
  };
  pod.weather({ lossPct: 20, duplicatePct: 20, reorder: true });
  play(pod, events, check);
  pod.weather({ lossPct: 0 });
  pod.heal();
  for (let round = 0; round < 5; round += 1) {
    pod.advance(1000);
    check();
  }
  const snapshots = siteNames.map((id) => pod.snapshot(id));
  expect(new Set(snapshots.map(({ dataDigest }) => dataDigest)).size).toBe(1);
  expect(snapshots.map(({ tombstones }) => tombstones)).toEqual([0, 0, 0]);
}

describe.each(["time", "couchbase", "cosmos", "active-directory"] as const)("lww by %s", (order) => {
  test("[M80][M81][M83] collecting stable tombstones never resurrects or changes data under partitions, crashes and lost disks", () => {
    fc.assert(
      fc.property(script, fc.nat(), (events, seed) => expectSafeCollection(order, events, seed)),
      { numRuns: Number(process.env.RUNS ?? propertyRuns(40)) },
    );
  });
});

test("[M80] a tombstone outlasts a lost disk's write that waits at a peer for its predecessor (seed 379917485)", () => {
  const at = (site: Name, op: Operation): Event => ({ do: "op", site, op });
  const put = at("delhi", { f: "put", key: "x", value: 0 });
  const patch = at("pune", { f: "patch", key: "r", value: 0, field: "a" });
  const add = at("delhi", { f: "add", key: "s", value: 0 });
  const events: readonly Event[] = [
    put,
    put,
    { do: "advance", ms: 700 },
    put,
    { do: "skew", site: "pune", ms: -1 },
    { do: "advance", ms: 200 },
    at("delhi", { f: "delete", key: "r" }),
    patch,
    patch,
    add,
    { do: "restart", site: "pune", disk: "lost" },
    add,
  ];
  expectSafeCollection("couchbase", events, 379917485);
});

/** A site is offline for less than the grace period while writes continue, then has time to catch up. */
type Absence = {
  readonly kind: "isolate" | "crash";
  readonly site: Name;
  readonly meanwhile: readonly Event[];
};
const absence: fc.Arbitrary<Absence> = fc.record({
  kind: fc.constantFrom("isolate" as const, "crash" as const),
  site,
  meanwhile: fc.array(work, { maxLength: 12 }),
});
const graceMs = 3000;

function eventsOf({ kind, site: at, meanwhile }: Absence, awayMs: number): readonly Event[] {
  const timeless = meanwhile.filter((event) => event.do !== "advance");
  const back: Event = kind === "crash" ? { do: "restart", site: at, disk: "kept" } : { do: "heal" };
  return [
    { do: kind, site: at },
    ...timeless,
    { do: "advance", ms: awayMs },
    back,
    { do: "advance", ms: 500 },
  ];
}

test("[M85] no data is resurrected if every outage is shorter than the tombstone grace period", () => {
  fc.assert(
    fc.property(
      fc.array(fc.tuple(absence, fc.integer({ min: 10, max: graceMs - 1000 })), { maxLength: 6 }),
      fc.nat(),
      (absences, seed) => {
        const pod = podOf(graceMs, "time", seed);
        const events = absences.flatMap(([each, awayMs]) => eventsOf(each, awayMs));
        play(pod, events, () => {
          for (const id of siteNames) expect(resurrectedAt(pod, id)).toEqual([]);
        });
        pod.advance(2 * graceMs);
        const snapshots = siteNames.map((id) => pod.snapshot(id));
        expect(new Set(snapshots.map(({ dataDigest }) => dataDigest)).size).toBe(1);
        expect(snapshots.map(({ tombstones }) => tombstones)).toEqual([0, 0, 0]);
      },
    ),
    { numRuns: Number(process.env.RUNS ?? propertyRuns(40)) },
  );
});

test("[M85] replicas converge after outages of any length", () => {
  fc.assert(
    fc.property(script, fc.nat(), (events, seed) => {
      const pod = podOf(graceMs, "time", seed);
      play(pod, events, () => undefined);
      pod.heal();
      pod.advance(4 * graceMs);
      expect(new Set(siteNames.map((id) => pod.snapshot(id).dataDigest)).size).toBe(1);
    }),
    { numRuns: Number(process.env.RUNS ?? propertyRuns(40)) },
  );
});

/** A deliberately bad merge function: non-commutative, dependent on the ancestor, and sometimes throwing. */
const code = `function merge(a, b, before) {
  if (a === 7) throw new Error("seven");
  if (typeof a === "number") return 3 * a + b - before;
  if (Array.isArray(a)) return [...a, b.length, before.length];
  return { ...before, ...b, a: JSON.stringify(a).length };
}`;
const rules = [{ key: "*", rule: "code" as const, code }];

test("[M44][M45] sites with the same writes agree under a bad merge function, despite outages and tombstone collection", async () => {
  await loadSandboxIfNeeded(rules);
  fc.assert(
    fc.property(script, fc.nat(), (events, seed) => {
      const repair = { hintMs: 0, readRepair: "none", antiEntropyMs: 200, tombstoneMs: "stable" } as const;
      const pod = manyWritersPod(siteNames, { merge: "app", causal: true, app: { rules }, repair }, seed);
      const shown = new Map<string, string>();
      const check = () => {
        for (const id of siteNames) {
          const { seen, keys } = pod.snapshot(id);
          const values = canonicalJson(
            Object.fromEntries(Object.entries(keys).map(([name, { value }]) => [name, value])),
          );
          const known = shown.get(canonicalJson(seen)) ?? values;
          shown.set(canonicalJson(seen), known);
          expect(values, `${id} at ${canonicalJson(seen)}`).toBe(known);
        }
      };
      pod.weather({ lossPct: 20, duplicatePct: 20, reorder: true });
      // Keep the disks: in-flight writes from a lost disk are a known limit.
      const kept = events.map((one) => (one.do === "restart" ? { ...one, disk: "kept" as const } : one));
      play(pod, kept, check);
      pod.weather({ lossPct: 0 });
      pod.heal();
      pod.advance(5000);
      check();
      const snapshots = siteNames.map((id) => pod.snapshot(id));
      expect(new Set(snapshots.map(({ seen }) => canonicalJson(seen))).size).toBe(1);
    }),
    { numRuns: Number(process.env.RUNS ?? propertyRuns(40)) },
  );
});
