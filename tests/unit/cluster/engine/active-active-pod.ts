import { createEngine } from "../../../../lib/cluster/engine/all-parts";
import type { Engine, EngineInput, JournalRecord } from "../../../../lib/cluster/engine/types";
import { modeDefaults } from "../../../../lib/cluster/presets/cluster";
import { applyJournalChanges } from "../../../../lib/cluster/runtime/disk";
import { dispatchOutputs, type EffectHandlers } from "../../../../lib/cluster/runtime/dispatch-outputs";
import { randomStream } from "../../../../lib/kernel/random";
import type { Cluster } from "../../../../lib/protocol/cluster";
import type { CoordinatorToSite } from "../../../../lib/protocol/coordination/message";
import { opIdOf, type SessionId, type SiteId } from "../../../../lib/protocol/ids";
import type { Operation, Outcome } from "../../../../lib/protocol/operation";
import type { SessionToken } from "../../../../lib/protocol/session-token";
import { type SiteMessage, siteMessageSchema } from "../../../../lib/protocol/site/message";
import type { TraceBody } from "../../../../lib/protocol/trace";
import type { View } from "../../../../lib/protocol/view";

const cluster: Cluster = {
  ...modeDefaults["active-active"],
  failover: "none",
  fencing: [],
  repair: { hintMs: 10_000, readRepair: "none", antiEntropyMs: 2000, tombstoneMs: "stable" },
};

type Envelope = { from: SiteId; to: SiteId; lane: "replication" | "stream"; message: SiteMessage };
type Host = {
  engine: Engine;
  incarnation: number;
  skewMs: number;
  disk: JournalRecord[];
  /** Persist requests that the disk has not carried out yet. */
  pending: { seq: number; records: readonly JournalRecord[]; replace: boolean }[];
  timers: Map<string, number>;
  up: boolean;
};

/** Datagram faults. Only partitions affect the `stream` lane. */
type NetworkFaults = {
  readonly lossPct: number;
  readonly duplicatePct: number;
  readonly reorder: boolean;
};
const fair: NetworkFaults = { lossPct: 0, duplicatePct: 0, reorder: false };

/** An active-active pod with a simulated network, disks and time. */
export function manyWritersPod(names: readonly string[], axes: Partial<Cluster> = {}, seed = 1) {
  const ids = names as readonly SiteId[];
  const random = randomStream(seed, "weather");
  const hosts = new Map<SiteId, Host>();
  const letters: Envelope[] = [];
  const cuts = new Set<string>();
  const outcomes = new Map<string, Outcome>();
  const traced: { site: SiteId; event: TraceBody }[] = [];
  /** Every message that was handed to the network, lost ones included. */
  const sent: Envelope[] = [];
  let weather = fair;
  let mono = 0;
  let ops = 0;
  let diskIsSlow = false;
  let view = viewOf(1, { ...cluster, ...axes });

  /** The coordinator answers only joining sites. */
  const replies: [SiteId, CoordinatorToSite][] = [];

  /** Every site is an original member, so a disk from a later incarnation must join. */
  const joinsFrom = 2;

  function viewOf(number: number, of: Cluster, generation = 1, seedSite: SiteId | null = null): View {
    const base = {
      epoch: 1,
      primary: null,
      members: [...ids],
      phase: "serving",
      change: null,
      reason: "test",
    } as const;
    return {
      ...base,
      members: [...ids],
      number,
      cluster: of,
      generation,
      seed: seedSite,
      lastReset: seedSite === null ? generation : 0,
    };
  }

  function start(id: SiteId, incarnation: number, disk: JournalRecord[]): void {
    const engine = createEngine({ site: id, index: ids.indexOf(id), seed, incarnation });
    const skewMs = hosts.get(id)?.skewMs ?? 0;
    hosts.set(id, { engine, incarnation, skewMs, disk, pending: [], timers: new Map(), up: true });
    feed(id, { type: "start", journal: structuredClone(disk) });
    feed(id, { type: "coordination", message: { type: "view", view, joinsFrom } });
  }

  function host(id: string): Host {
    const found = hosts.get(id as SiteId);
    if (found === undefined) throw new Error(`no site ${id}`);
    return found;
  }

  type Input = EngineInput extends infer I ? (I extends EngineInput ? Omit<I, "now"> : never) : never;
  function feed(id: string, input: Input): void {
    const at = host(id);
    if (!at.up) return;
    const now = { mono, wall: 1_000_000 + mono + at.skewMs };
    dispatchOutputs(at.engine.step({ ...input, now } as EngineInput), handlersOf(id as SiteId, at));
    if (!diskIsSlow) settleDisk(id);
    for (const [to, message] of replies.splice(0)) feed(to, { type: "coordination", message });
  }

  function handlersOf(id: SiteId, at: Host): EffectHandlers {
    return {
      send: (to, lane, message) => post({ from: id, to, lane, message }),
      reply: (opId, outcome) => outcomes.set(opId, outcome),
      persist: (seq, records, replace) => at.pending.push({ seq, records, replace }),
      setTimer: (timer, afterMs) => at.timers.set(timer, mono + afterMs),
      cancelTimer: (timer) => at.timers.delete(timer),
      record: (event) => traced.push({ site: id, event }),
      coordinate(message) {
        if (message.type !== "heartbeat" || message.joining === undefined) return;
        const { beat, sentMono } = message;
        const copyFrom = ids.filter((other) => other !== id);
        replies.push([
          id,
          { type: "beat-reply", beat, sentMono, granted: false, leaseMs: 0, syncSet: [], copyFrom },
        ]);
      },
    };
  }

  function post({ from, to, lane, message }: Envelope): void {
    const letter = { from, to, lane, message: siteMessageSchema.parse(JSON.parse(JSON.stringify(message))) };
    sent.push(letter);
    if (lane === "replication" && random.below(100) < weather.lossPct) return;
    const copies = lane === "replication" && random.below(100) < weather.duplicatePct ? 2 : 1;
    for (let n = 0; n < copies; n += 1) letters.push(letter);
  }

  /** Carries out what is pending on a disk and tells the engine. */
  function settleDisk(id: string): void {
    const at = host(id);
    while (at.pending.length > 0) {
      const batch = at.pending.splice(0);
      applyJournalChanges(at.disk, structuredClone(batch));
      feed(id, { type: "persisted", seq: batch.at(-1)?.seq ?? 0 });
    }
  }

  function deliver(): void {
    for (let guard = 0; letters.length > 0; guard += 1) {
      if (guard > 100_000) throw new Error("the sites never fall silent");
      const loose = weather.reorder ? random.below(letters.length) : 0;
      const at =
        letters[loose]?.lane === "replication"
          ? loose
          : letters.findIndex((one) => one.lane === letters[loose]?.lane);
      const [letter] = letters.splice(at, 1);
      if (letter !== undefined && !cuts.has(`${letter.from} ${letter.to}`)) {
        feed(letter.to, { type: "message", from: letter.from, message: letter.message });
      }
    }
  }

  /** Lets time pass, in steps of 10 ms, firing timers and delivering everything. */
  function advance(ms: number): void {
    for (const end = mono + ms; mono < end; mono += 10) {
      for (const [id, { timers }] of hosts) {
        for (const [timer, due] of [...timers]) {
          if (due > mono) continue;
          timers.delete(timer);
          feed(id, { type: "timer", id: timer as never });
        }
      }
      deliver();
    }
  }

  for (const id of ids) start(id, 1, []);
  deliver();

  return {
    outcomes,
    traced,
    sent,
    deliver,
    advance,
    disk: (id: string) => host(id).disk,
    snapshot(id: string) {
      const { engine } = host(id);
      return { ...engine.snapshot(), dataDigest: engine.dataDigest() };
    },
    feed,
    settleDisk,
    slowDisk(slow: boolean) {
      diskIsSlow = slow;
    },
    weather(next: Partial<NetworkFaults>) {
      weather = { ...weather, ...next };
    },
    skew(id: string, ms: number) {
      host(id).skewMs = ms;
    },
    /** Starts an operation and gives its id; the outcome may come later. */
    op(id: string, op: Operation, token?: SessionToken): string {
      const session = `${id}-client` as SessionId;
      ops += 1;
      const opId = opIdOf(session, ops);
      feed(id, { type: "client", opId, session, op, deadlineMs: 5000, ...(token && { token }) });
      return opId;
    },
    nowMs: () => mono,
    partition(...groups: readonly (readonly string[])[]) {
      const groupOf = (id: string) => groups.findIndex((group) => group.includes(id));
      for (const a of ids) for (const b of ids) if (groupOf(a) !== groupOf(b)) cuts.add(`${a} ${b}`);
    },
    cut(a: string, b: string) {
      cuts.add(`${a} ${b}`).add(`${b} ${a}`);
    },
    heal() {
      cuts.clear();
      for (const a of ids) for (const b of ids) if (a !== b) feed(a, { type: "link", peer: b, up: true });
    },
    crash(id: string) {
      const at = host(id);
      at.up = false;
      at.pending = [];
    },
    restart(id: string, disk: "kept" | "lost" = "kept") {
      const at = host(id);
      start(id as SiteId, at.incarnation + 1, disk === "kept" ? at.disk : []);
    },
    /** Publishes new settings. A higher `generation` empties or reseeds the sites. */
    configure(change: Partial<Cluster>, generation = view.generation, seedSite: string | null = view.seed) {
      view = viewOf(view.number + 1, { ...view.cluster, ...change }, generation, seedSite as SiteId | null);
      for (const id of ids) feed(id, { type: "coordination", message: { type: "view", view, joinsFrom } });
    },
  };
}
