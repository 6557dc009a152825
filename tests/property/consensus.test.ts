import fc from "fast-check";
import { expect, test } from "vitest";
import type { EngineOutput, JournalRecord } from "@/lib/cluster/engine/types";
import { modeDefaults } from "@/lib/cluster/presets/cluster";
import type { Cluster } from "@/lib/protocol/cluster";
import type { SiteId } from "@/lib/protocol/ids";
import type { ConsensusEntry } from "@/lib/protocol/site/consensus";
import { propertyRuns } from "../support/seeds";
import { createWorld, site } from "../unit/cluster/engine/world";

const names = ["mumbai", "pune", "delhi", "lagos", "lima"] as const;
type Name = (typeof names)[number];
type Step =
  | { readonly do: "deliver" | "drop" | "repeat"; readonly pick: number }
  | { readonly do: "flush" | "crash" | "restart" | "elect"; readonly at: Name }
  | { readonly do: "write" | "reign"; readonly at: Name; readonly by: number }
  | { readonly do: "coordinate" | "settle" }
  | { readonly do: "wait" | "freeze"; readonly ms: number }
  | { readonly do: "cut" | "mend"; readonly a: Name; readonly b: Name };

const at = fc.constantFrom(...names);
const ms = (max: number) => fc.integer({ min: 1, max });
const step: fc.Arbitrary<Step> = fc.oneof(
  {
    weight: 14,
    arbitrary: fc.record({ do: fc.constantFrom("deliver", "deliver", "drop", "repeat"), pick: fc.nat(50) }),
  },
  { weight: 6, arbitrary: fc.record({ do: fc.constant("flush" as const), at }) },
  { weight: 6, arbitrary: fc.record({ do: fc.constant("write" as const), at, by: ms(9) }) },
  { weight: 4, arbitrary: fc.record({ do: fc.constantFrom("coordinate" as const, "settle" as const) }) },
  // Crashes, and premature elections such as a faulty clock would cause.
  { weight: 5, arbitrary: fc.record({ do: fc.constantFrom("crash", "restart", "elect", "elect"), at }) },
  { weight: 5, arbitrary: fc.record({ do: fc.constant("reign" as const), at, by: ms(9) }) },
  { weight: 3, arbitrary: fc.record({ do: fc.constant("wait" as const), ms: ms(4000) }) },
  { weight: 1, arbitrary: fc.record({ do: fc.constant("freeze" as const), ms: ms(6000) }) },
  { weight: 3, arbitrary: fc.record({ do: fc.constantFrom("cut" as const, "mend" as const), a: at, b: at }) },
);

/** Checks Raft's safety properties (Ongaro and Ousterhout, figure 3) as the run proceeds. */
function createObserver() {
  const logs = new Map<SiteId, ConsensusEntry[]>(names.map((name) => [site(name), []]));
  /** Each epoch's leader and its log at election. */
  const leaders = new Map<number, { readonly name: SiteId; readonly held: readonly string[] }>();
  const chain = new Map<string, string>();
  /** The entry committed at each LSN, and the earliest epoch known to have committed it. */
  const committed = new Map<number, string>();
  const commitEpoch = new Map<number, number>();
  const acked = new Set<string>();
  const discarded = new Set<string>();
  const nameOf = ({ epoch, lsn, write }: ConsensusEntry) => write?.opId ?? `no-op ${epoch}/${lsn}`;

  function applyRecords(name: SiteId, records: readonly JournalRecord[]): void {
    const log = logs.get(name) ?? [];
    for (const record of records) {
      if (record.type === "truncate") log.splice(record.after.lsn);
      if (record.type !== "consensus-entry") continue;
      const { entry } = record;
      const before = log.at(-1);
      expect(entry.lsn, "no gaps").toBe((before?.lsn ?? 0) + 1);
      const held = `${nameOf(entry)} after ${before?.epoch ?? 0}/${before?.lsn ?? 0}`;
      const place = `${entry.epoch}/${entry.lsn}`;
      expect(chain.get(place) ?? held, `log matching at ${place}`).toBe(held);
      chain.set(place, held);
      log.push(entry);
    }
    logs.set(name, log);
  }

  function onOutput(name: SiteId, output: EngineOutput): void {
    if (output.type === "persist") {
      if (output.replace) logs.set(name, []);
      applyRecords(name, output.records);
    }
    if (output.type === "reply" && output.outcome.status === "ok") acked.add(output.opId);
    if (output.type === "send" && output.message.type === "entries") {
      const { epoch, committed } = output.message;
      for (const entry of logs.get(name)?.slice(0, committed) ?? []) commitIn(epoch, entry);
    }
    if (output.type !== "record") return;
    const { event } = output;
    if (event.kind === "discard") discarded.add(event.op);
    if (event.kind === "role" && event.role === "primary") onElected(name, event.epoch);
    if (event.kind === "apply") commit(event.position.lsn, event.op);
  }

  function onElected(name: SiteId, epoch: number): void {
    expect(leaders.get(epoch)?.name ?? name, `election safety in epoch ${epoch}`).toBe(name);
    leaders.set(epoch, { name, held: logs.get(name)?.map(nameOf) ?? [] });
    for (const lsn of commitEpoch.keys()) assertLeaderComplete(epoch, lsn);
  }

  function commit(lsn: number, op: string): void {
    if (committed.get(lsn) === op) return;
    expect(committed.get(lsn) ?? op, `state machine safety at ${lsn}`).toBe(op);
    committed.set(lsn, op);
  }

  function commitIn(epoch: number, entry: ConsensusEntry): void {
    const { lsn } = entry;
    commit(lsn, nameOf(entry));
    if ((commitEpoch.get(lsn) ?? Number.POSITIVE_INFINITY) <= epoch) return;
    commitEpoch.set(lsn, epoch);
    for (const later of leaders.keys()) assertLeaderComplete(later, lsn);
  }

  /** Leader completeness applies only to later epochs: a late winner of an earlier epoch commits nothing in it. */
  function assertLeaderComplete(epoch: number, lsn: number): void {
    if (epoch <= (commitEpoch.get(lsn) ?? epoch)) return;
    const held = leaders.get(epoch)?.held[lsn - 1];
    expect(held, `leader completeness in epoch ${epoch} at ${lsn}`).toBe(committed.get(lsn));
  }

  /** A crash loses unflushed entries. */
  function forget(name: SiteId, disk: readonly JournalRecord[]): void {
    logs.set(name, []);
    applyRecords(name, disk);
  }

  return { onOutput, forget, logs, leaders, acked, discarded, nameOf };
}

function play(steps: readonly Step[], raft: Partial<Cluster["raft"]>) {
  const observer = createObserver();
  const cluster = { ...modeDefaults.consensus, raft: { ...modeDefaults.consensus.raft, ...raft } };
  const world = createWorld(names, cluster, { onOutput: observer.onOutput });
  const down = new Set<Name>();
  const ids: string[] = [];
  const restart = (name: Name) => {
    if (down.delete(name)) world.restart(name);
  };
  const crash = (name: Name) => {
    if (down.has(name)) return;
    down.add(name);
    world.crash(name);
    observer.forget(site(name), world.host(name).disk);
  };
  const write = (name: Name, by: number) => {
    if (!down.has(name)) ids.push(world.client(name, { f: "increment", key: "n", by }, undefined, 60_000));
  };
  const elect = (name: Name) => {
    world.freeze(6000);
    world.input(name, { type: "timer", id: "election" });
  };
  const messageIndex = (pick: number) => pick % Math.max(1, world.network.length);
  function act(step: Step): void {
    if (step.do === "deliver") world.deliver(messageIndex(step.pick));
    else if (step.do === "drop") world.network.splice(messageIndex(step.pick), 1);
    else if (step.do === "repeat")
      world.network.push(...world.network.slice(messageIndex(step.pick)).slice(0, 1));
    else if (step.do === "flush") world.flush(step.at);
    else if (step.do === "write") write(step.at, step.by);
    else if (step.do === "coordinate") world.deliverCoordination();
    else if (step.do === "settle") world.settle();
    else if (step.do === "crash") crash(step.at);
    else if (step.do === "restart") restart(step.at);
    else if (step.do === "elect") elect(step.at);
    else if (step.do === "wait") world.advance(step.ms, () => {});
    else if (step.do === "freeze") world.freeze(step.ms);
    else if (step.do === "mend") for (const other of names) world.mend(step.a, other);
    else if (step.do === "cut") {
      if (step.a !== step.b) world.cut(step.a, step.b);
    } else if (step.do === "reign") {
      // Start an election, then write at the candidate, sometimes isolating it first so the write is unreplicated.
      elect(step.at);
      world.settle();
      for (const other of names) if (other !== step.at && step.by > 4) world.cut(step.at, other);
      write(step.at, step.by);
      world.flush(step.at);
    }
  }
  for (const step of steps) act(step);
  return { world, observer, ids, heal: () => [...down].forEach(restart) };
}

/** Runs the steps, heals all faults, then asserts convergence and durability. */
function runAndVerify(steps: readonly Step[], raft: Partial<Cluster["raft"]>) {
  const { world, observer, ids, heal } = play(steps, raft);
  world.cuts.clear();
  heal();
  world.advance(30_000);
  const logs = names.map((name) => observer.logs.get(site(name))?.map(observer.nameOf) ?? []);
  for (const log of logs) expect(log).toEqual(logs[0]);
  expect(new Set(names.map((name) => world.snapshot(name).dataDigest)).size).toBe(1);
  const surviving = new Set(logs[0]);
  expect(surviving.size, "no write twice").toBe(logs[0]?.length);
  for (const id of observer.acked) expect(surviving.has(id), `acknowledged ${id}`).toBe(true);
  for (const id of ids) if (world.outcome(id)?.status === "fail") expect(surviving.has(id), id).toBe(false);
  return observer;
}

for (const raft of [{}, { preVote: false }, { checkQuorum: false }, { preVote: false, checkQuorum: false }]) {
  test(`[E110][E111][E114][E115][E123] random faults, ${JSON.stringify(raft)}: election safety, log matching, leader completeness, state machine safety`, () => {
    const seen = { acked: 0, discarded: 0, leaders: 0 };
    fc.assert(
      fc.property(fc.array(step, { minLength: 30, maxLength: 200 }), (steps) => {
        const observer = runAndVerify(steps, raft);
        seen.acked += observer.acked.size;
        seen.discarded += observer.discarded.size;
        seen.leaders += observer.leaders.size;
      }),
      { numRuns: propertyRuns(150) },
    );
    expect(seen.acked).toBeGreaterThan(150);
    expect(seen.leaders).toBeGreaterThan(150);
    expect(seen.discarded).toBeGreaterThan(5);
  });
}

test("[E111][E115] seed 244980618: a late winner of epoch 5 lacks epoch 6's committed entries and commits nothing", () => {
  const steps: readonly Step[] = [
    { do: "reign", at: "lima", by: 5 },
    { do: "crash", at: "mumbai" },
    { do: "reign", at: "lagos", by: 1 },
    { do: "deliver", pick: 0 },
    { do: "mend", a: "lagos", b: "mumbai" },
    { do: "deliver", pick: 0 },
    { do: "elect", at: "mumbai" },
    { do: "write", at: "lagos", by: 1 },
    { do: "wait", ms: 1 },
    // Delhi has two of three votes for epoch 5 when it is cut off, and gets the third from Mumbai's restart.
    { do: "reign", at: "delhi", by: 5 },
    { do: "reign", at: "lagos", by: 1 },
  ];
  const { leaders, acked } = runAndVerify(steps, { preVote: false, checkQuorum: false });
  expect([...leaders.keys()]).toEqual([2, 3, 6, 5]);
  expect(acked).toContain("c:3");
  expect(leaders.get(5)?.held).not.toContain("c:3");
});
