import { expect, test } from "vitest";
import { createRecordedHoldings } from "@/lib/analysis/snapshot/recorded-holdings";
import { must } from "@/lib/kernel/assert";
import { siteIdSchema } from "@/lib/protocol/ids";
import { siblingValuesOf } from "@/lib/protocol/siblings";
import { firstRun } from "@/lib/simulator/playback/first-run";
import type { Script } from "@/lib/simulator/playback/scripts";
import { createSoloRun } from "@/lib/simulator/playback/solo";
import { seedRange } from "../support/seeds";

const sites = ["frankfurt", "montreal", "tokyo"] as const;
const endMs = 30_000;

function scriptOf(preset: string, f: string, seed: number, next?: string): Script {
  const victim = (n: number) => siteIdSchema.parse(sites[(n + seed) % sites.length]);
  return {
    ...firstRun,
    seed,
    sites: [...sites],
    cluster: { preset },
    traffic: sites.map((site, i) => ({
      session: `${site}.1`,
      site,
      fromMs: 5 + ((seed * i) % 4) * 10,
      everyMs: 1_000,
      mix: { [f]: 1 },
      keys: ["votes"],
    })),
    timeline: [
      { atMs: 2_100, do: "isolate", site: victim(0) },
      { atMs: 9_100, do: "heal" },
      { atMs: 13_100, do: "crash", site: victim(1), disk: "kept" },
      { atMs: 19_100, do: "restart", site: victim(1) },
      { atMs: 22_100, do: "crash", site: victim(2), disk: "lost" },
      { atMs: 24_100, do: "restart", site: victim(2) },
      ...(next === undefined ? [] : [{ atMs: 27_100, do: "configure", cluster: { preset: next } } as const]),
    ],
  };
}

/** Each site's holding, from its engine and from the trace, between the rounds of writes. */
function pairsOf(script: Script) {
  const run = createSoloRun(script, endMs, "votes");
  const events = run.events();
  const holdings = createRecordedHoldings(must(run.moments()[0], "a moment").snapshot.view.cluster, events);
  let played = 0;
  return run.moments().flatMap(({ atMs, snapshot }) => {
    for (; (events[played]?.atMs ?? Infinity) <= atMs; played += 1)
      holdings.add(must(events[played], "an event"), played);
    if (atMs % 1_000 !== 750) return [];
    return snapshot.sites.map(({ id, holding }) => ({ atMs, id, real: holding, derived: holdings.of(id) }));
  });
}

const figures = ["value", "totals", "counts", "stamp", "writes"] as const;
/** A preset, the share of its figures that a trace must reveal, and a preset to change to. */
const systems: readonly (readonly [string, number, string?])[] = [
  ["postgres-async", 1],
  ["postgres-sync", 0.8, "yjs"],
  ["redis-sentinel", 0.95],
  // A leader struck before its reply is in doubt until it returns: 15 of the 90 samples, if all three faults hit one.
  ["etcd-raft", 0.8],
  ["galera", 0.8],
  ["dynamodb-global-tables", 1, "postgres-async"],
  ["couchbase-xdcr", 1],
  ["yjs", 1, "etcd-raft"],
];
/** Three consecutive seeds isolate each site in turn, including the first primary. */
const cases = seedRange(3).flatMap((seed) => [
  ...systems.map(([preset, share, next]) => ({
    preset,
    share,
    next,
    seed,
    f: seed % 2 ? "increment" : "put",
  })),
  // A quorum increment builds on reads from other sites, which a trace lacks.
  { preset: "cassandra-one", share: 0.9, next: undefined, seed, f: "put" },
]);

function expectEnginesHoldings({ preset, share, next, seed, f }: (typeof cases)[number]): void {
  const revealed = pairsOf(scriptOf(preset, f, seed, next)).map(({ atMs, id, real, derived }) => {
    const where = `${id} at ${atMs} ms`;
    for (const name of figures)
      if (derived?.[name] !== undefined) expect(derived[name], where).toEqual(real?.[name]);
    // A full sync, which follows the lost disk, makes an engine forget its entries.
    if (atMs < (preset === "postgres-async" ? 22_000 : 2_000)) expect(derived?.log, where).toEqual(real?.log);
    return figures.every((name) => real?.[name] === undefined || derived?.[name] !== undefined);
  });
  expect(revealed.filter(Boolean).length / revealed.length).toBeGreaterThanOrEqual(share);
}

test.each(cases)(
  "a trace of $f under $preset gives the engines' holdings (seed $seed)",
  expectEnginesHoldings,
);

test.each([
  ["a Raft leader shows a forwarded write while its reply is in flight", "etcd-raft", 895240647],
  ["a certifying leader shows a forwarded write while its reply is in flight", "galera", 895240647],
  ["successive faults each leave a leader's last write in doubt", "etcd-raft", 895240656],
  ["a primary that crashes before flushing a write never shows it", "postgres-async", 5],
  ["a leader that crashes before answering its client never shows that write", "etcd-raft", 9],
])("%s (%s, seed %i)", (_, preset, seed) => {
  const [, share, next] = must(
    systems.find(([name]) => name === preset),
    preset,
  );
  expectEnginesHoldings({ preset, share, next, seed, f: "increment" });
});

test("a trace does not guess at a value that has siblings", () => {
  const pairs = pairsOf(scriptOf("riak", "put", 1));
  const conflicted = pairs.filter(({ real }) => siblingValuesOf(real?.value ?? null));
  expect(new Set(conflicted.map(({ derived }) => JSON.stringify(derived)))).toEqual(
    new Set(['{"key":"votes"}']),
  );
});
