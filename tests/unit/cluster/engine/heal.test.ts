import { expect, test } from "vitest";
import { randomStream } from "../../../../lib/kernel/random";
import type { SiteId } from "../../../../lib/protocol/ids";
import { manyWritersPod } from "./active-active-pod";

type Pod = ReturnType<typeof manyWritersPod>;

const vote = { f: "increment", key: "votes", by: 1 } as const;
const sitesOf = (count: number) => Array.from({ length: count }, (_, n) => `site-${n}`);

function expectVotes(pod: Pod, sites: readonly string[], votes: number): void {
  expect(sites.map((site) => pod.snapshot(site).merges.crdt)).toEqual(sites.map(() => ({ votes })));
}

/** Heals, and returns the writes sent within `forMs`. */
function heal(pod: Pod, forMs: number) {
  pod.deliver();
  return writesDuring(pod, () => {
    pod.heal();
    pod.advance(forMs);
  });
}

function writesDuring(pod: Pod, run: () => void) {
  const before = pod.sent.length;
  run();
  return pod.sent
    .slice(before)
    .flatMap(({ from, to, message }) =>
      message.type === "ops" ? message.ops.map(({ origin, opId }) => ({ from, to, origin, opId })) : [],
    );
}

/** A pod whose first site is cut off. No periodic round comes to help. */
function withFirstCutOff(sites: readonly string[]): Pod {
  const repair = { hintMs: 0, readRepair: "none", antiEntropyMs: 60_000, tombstoneMs: "keep" } as const;
  const pod = manyWritersPod(sites, { repair });
  pod.advance(1000);
  pod.partition(sites.slice(0, 1));
  return pod;
}

test.each([6, 16])("[M27] %i sites get each missing write at once, and only from its author", (count) => {
  const sites = sitesOf(count);
  const half = count / 2;
  const pod = manyWritersPod(sites);
  // The heal coincides with a periodic round.
  pod.advance(2000);
  pod.partition(...sites.slice(0, half).map((site) => [site]));
  for (const site of sites) pod.op(site, vote);
  const sent = heal(pod, count > 12 ? 300 : 10);
  expectVotes(pod, sites, count);
  expect(sent).toHaveLength(half * (count - 1) + half * half);
  expect(sent.filter(({ from, origin }) => from !== origin)).toEqual([]);
});

test.each([
  ["each author's own writes", 20],
  ["a long backlog from single peers", 33],
])("[M28] a large pod spreads %s over time", (_, votes) => {
  const sites = sitesOf(16);
  const pod = manyWritersPod(sites);
  pod.advance(1000);
  pod.partition(sites.slice(8));
  for (let n = 0; n < votes; n += 1) {
    for (const site of sites) pod.op(site, vote);
    pod.deliver();
  }
  pod.heal();
  const slots = Array.from({ length: 16 }, () => writesDuring(pod, () => pod.advance(250)).length);
  expectVotes(pod, sites, 16 * votes);
  const missing = 16 * 8 * votes;
  expect(slots.reduce((sum, count) => sum + count)).toBe(missing);
  expect(Math.max(...slots)).toBeLessThan(missing / 3);
});

test("[M27] in a large pod an author sends equal answers in a row", () => {
  const sites = sitesOf(16);
  const pod = manyWritersPod(sites);
  pod.advance(1000);
  pod.partition(sites.filter((_, n) => n % 2 === 0));
  pod.op("site-0", vote);
  pod.deliver();
  pod.partition(
    ["site-0"],
    sites.filter((_, n) => n % 2 === 1),
  );
  pod.op("site-0", vote);
  pod.deliver();
  const before = pod.sent.length;
  heal(pod, 120);
  const sizes = pod.sent
    .slice(before)
    .flatMap(({ message }) => (message.type === "ops" ? message.ops.length : []));
  expect(sizes.join("")).toBe("111111122222222");
});

test("[M27] in a large pod each batch of a long answer goes to every peer before the next", () => {
  const pod = withFirstCutOff(sitesOf(13));
  for (let n = 0; n < 8; n += 1) pod.op("site-0", { f: "put", key: `key-${n}`, value: "x".repeat(3_000) });
  heal(pod, 120);
  const order = pod.sent.flatMap(({ message }) => (message.type === "ops" ? (message.remaining ?? []) : []));
  expect(order[0]).toBeGreaterThan(0);
  expect(order).toEqual(order.toSorted((a, b) => b - a));
});

test("[M27] hidden tabs of a large pod heal without waiting for a timer", () => {
  const sites = sitesOf(16);
  const pod = withFirstCutOff(sites);
  for (const site of sites) pod.feed(site, { type: "visibility", hidden: true });
  pod.op("site-0", vote);
  heal(pod, 10);
  expectVotes(pod, sites, 1);
});

test("[M27] an author also sends the writes of its earlier incarnations", () => {
  const sites = sitesOf(4);
  const pod = withFirstCutOff(sites);
  pod.op("site-1", vote);
  pod.deliver();
  pod.restart("site-1", "lost");
  pod.advance(200);
  pod.op("site-1", vote);
  expect(heal(pod, 10).map(({ from }) => from)).toEqual(["site-1", "site-1"]);
  expect(pod.snapshot("site-0").seen).toEqual({ "site-1": 1, "site-1#2": 1 });
});

test.each([5, 16])("[M27] one of %i sites supplies the writes of authors that never return", (count) => {
  const sites = sitesOf(count);
  const pod = withFirstCutOff(sites);
  for (const site of sites) pod.op(site, vote);
  pod.deliver();
  for (const site of sites.splice(-2)) pod.crash(site);
  const relayed = heal(pod, 1500).filter(({ from, origin }) => from !== origin);
  expectVotes(pod, sites, count);
  expect(relayed).toHaveLength(2);
});

test("[M27] a site does not wait for an author whose link is down", () => {
  const pod = withFirstCutOff(sitesOf(3));
  pod.op("site-2", vote);
  pod.deliver();
  pod.crash("site-2");
  pod.heal();
  pod.feed("site-0", { type: "link", peer: "site-2" as SiteId, up: false });
  pod.deliver();
  expectVotes(pod, ["site-0"], 1);
});

test("[M27] a long backlog of several authors comes from one peer, in causal order", () => {
  const pod = withFirstCutOff(sitesOf(4));
  const written = Array.from({ length: 300 }, (_, n) => {
    pod.deliver();
    return pod.op(`site-${1 + (n % 3)}`, vote);
  });
  const sent = heal(pod, 10);
  expect(sent.map(({ opId }) => opId)).toEqual(written);
  expect(new Set(sent.map(({ from }) => from)).size).toBe(1);
});

const seeds = Array.from({ length: 6 }, (_, n) => n + 1);

test.each(seeds)("[M27] survivors converge on a lossy network when authors never return, seed %i", (seed) => {
  const random = randomStream(seed, "heal");
  const sites = sitesOf(5 + random.below(12));
  const pod = manyWritersPod(sites, { causal: seed % 2 === 0 }, seed);
  pod.weather({ lossPct: random.below(30), duplicatePct: 10, reorder: true });
  for (let round = 0; round < 3; round += 1) {
    pod.partition(...[2, 3].map((odds) => sites.filter(() => random.below(odds) === 0)));
    for (const site of sites) pod.op(site, vote);
    pod.advance(random.below(1000));
    for (const site of sites.splice(random.below(sites.length), 1)) pod.crash(site);
    heal(pod, random.below(1000));
  }
  pod.advance(15_000);
  const survivors = sites.map(pod.snapshot);
  expect(new Set(survivors.map(({ dataDigest }) => dataDigest)).size).toBe(1);
  for (const { seen } of survivors) expect(sites.map((site) => seen[site])).toEqual(sites.map(() => 3));
});

test("[M28] an author with a long backlog spreads it over its turn", () => {
  const sites = sitesOf(16);
  const pod = withFirstCutOff(sites);
  for (let n = 0; n < 250; n += 1) pod.op("site-0", vote);
  pod.deliver();
  pod.heal();
  const slots = Array.from({ length: 8 }, () => writesDuring(pod, () => pod.advance(250)).length);
  expectVotes(pod, sites, 250);
  expect(slots.reduce((sum, count) => sum + count)).toBe(15 * 250);
  expect(Math.max(...slots)).toBeLessThan((15 * 250) / 3);
});
