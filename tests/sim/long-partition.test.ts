import { expect, test } from "vitest";
import { maxTrackedWrites } from "../../lib/analysis/history/writes/judge";
import { createPodWatch } from "../../lib/analysis/watch/pod-watch";
import { cities } from "../../lib/cluster/presets/cities";
import type { TraceEvent } from "../../lib/protocol/trace";
import { arrival, done, fault, invoke, view } from "../unit/analysis/history/events";

type Site = "mumbai" | "pune";
type Vote = ReturnType<typeof arrival>;
const otherOf = (site: Site) => (site === "mumbai" ? "pune" : "mumbai");

/** Two sites that increment one total. Votes replicate only on `deliver`. */
function createPair(merge: string) {
  const watch = createPodWatch(cities.filter(({ id }) => id === "mumbai" || id === "pune"));
  const newState = () => ({
    seen: {} as Record<string, number>,
    shown: null as Vote | null,
    unsent: [] as Vote[],
  });
  const state = { mumbai: newState(), pune: newState() };
  let nowMs = 0;
  function add(site: string, body: object): void {
    nowMs += 1;
    const event = { site, e: nowMs, vc: {}, atMs: nowMs, errMs: 0, wallMs: nowMs, hlc: [0, 0], ...body };
    watch.add(event as TraceEvent);
  }
  add("coordinator", view(null, 1, "active-active", merge));

  function vote(site: Site, times: number): void {
    const own = state[site];
    for (let i = 0; i < times; i += 1) {
      const n = (own.seen[site] ?? 0) + 1;
      const op = `${site}.1:${n}`;
      own.seen[site] = n;
      own.shown = {
        ...arrival("append", op, { ...own.seen }, own.shown?.op ?? null, op, "increment"),
        wallMs: nowMs,
      };
      own.unsent.push(own.shown);
      for (const body of [invoke(op, "increment"), own.shown, done(op, site, 1, "increment")])
        add(site, body);
    }
    watch.figures();
  }

  function deliver(from: Site): void {
    const to = state[otherOf(from)];
    for (const write of state[from].unsent.splice(0)) {
      const over = to.shown?.op ?? null;
      if (to.shown === null || write.wallMs > to.shown.wallMs) to.shown = write;
      to.seen[from] = write.shadow[from] ?? 0;
      add(otherOf(from), { ...write, kind: "apply", over, shows: to.shown.op });
    }
  }
  return { add, vote, deliver, result: () => watch.act(nowMs).result, receipts: () => watch.receipts(nowMs) };
}

/** Pune's 500 votes are older than the judge's window by the time the partition heals. */
function afterLongPartition(merge: string) {
  const pair = createPair(merge);
  pair.vote("pune", 10);
  pair.deliver("pune");
  pair.add("coordinator", fault("partition", { groups: [["pune"]] }));
  pair.vote("pune", 500);
  pair.vote("mumbai", maxTrackedWrites);
  expect(pair.result().writes.lost).toBe(0);
  pair.add("coordinator", fault("heal"));
  pair.deliver("pune");
  return pair;
}

const cast = maxTrackedWrites + 500;

test("votes older than the judge's window are lost when their side loses", () => {
  const pair = afterLongPartition("lww");
  pair.deliver("mumbai");
  pair.vote("mumbai", 3_000);
  expect(pair.result()).toMatchObject({
    writes: { lost: 500, conflicts: 500, lostBy: [{ site: "pune", count: 500 }] },
    merge: { votes: { cast, lww: maxTrackedWrites, crdt: cast } },
  });
  expect(pair.receipts().bySeat.get("pune")?.count).toBe(500);
});

test("old votes count again if their side writes last during the heal", () => {
  const pair = afterLongPartition("lww");
  expect(pair.result().writes.lost).toBe(500);
  pair.vote("pune", 1);
  pair.deliver("pune");
  pair.deliver("mumbai");
  expect(pair.result()).toMatchObject({
    writes: { lost: maxTrackedWrites, lostBy: [{ site: "mumbai", count: maxTrackedWrites }] },
    merge: {
      // Pune had not yet seen Mumbai's votes, so its last one was cast apart too.
      votes: { cast: cast + 1, lww: 501 },
    },
  });
});

test("under a CRDT, the comparison with last-write-wins covers the whole partition", () => {
  const pair = afterLongPartition("crdt");
  pair.deliver("mumbai");
  expect(pair.result()).toMatchObject({
    writes: { lost: 0 },
    merge: { votes: { cast, lww: maxTrackedWrites, crdt: cast } },
  });
});
