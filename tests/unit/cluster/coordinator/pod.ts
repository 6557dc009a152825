import { createCoordinator } from "../../../../lib/cluster/coordinator/coordinator";
import type {
  Coordinator,
  CoordinatorInput,
  CoordinatorMemory,
} from "../../../../lib/cluster/coordinator/types";
import { findChangedPresets } from "../../../../lib/cluster/presets/preset-of";
import {
  type CoordinatorHost,
  createCoordinatorHost,
} from "../../../../lib/cluster/runtime/coordinator-host";
import { assert, must } from "../../../../lib/kernel/assert";
import { type Cluster, leaseMarginMs } from "../../../../lib/protocol/cluster";
import type {
  CoordinatorToSite,
  Heartbeat,
  SiteToCoordinator,
} from "../../../../lib/protocol/coordination/message";
import type { SiteId } from "../../../../lib/protocol/ids";
import type { TraceBody } from "../../../../lib/protocol/trace";
import type { View } from "../../../../lib/protocol/view";
import {
  applyView,
  createFakeSite,
  dropLease,
  type FakeSite,
  handleBeatReply,
  heartbeatOf,
} from "./fake-site";

/** Decides how long a message travels, in ms; null loses it. */
type Network = () => number | null;

/** A promotion, with the persisted state before and after. */
type Promotion = {
  /** Index in the event log. */
  readonly order: number;
  readonly atMs: number;
  readonly before: CoordinatorMemory;
  readonly after: CoordinatorMemory;
};

/** An event for assertions and transcripts. */
export type PodEvent =
  | { readonly what: "view"; readonly atMs: number; readonly view: View }
  | { readonly what: "record"; readonly atMs: number; readonly event: TraceBody }
  | {
      readonly what: "renewal";
      readonly atMs: number;
      readonly site: SiteId;
      readonly incarnation: number;
      /** No other site may be promoted before this time. */
      readonly untilMs: number;
    };

type Item = { readonly at: number; readonly order: number; readonly run: () => void };
type MakeInput = (mono: number) => CoordinatorInput;

/** A pod in virtual time: the real coordinator in its real host, model sites, and a network that a test decides. */
export function createPod(options: { sites: readonly string[]; cluster: Cluster; network?: Network }) {
  const sites = options.sites as readonly SiteId[];
  const network = options.network ?? (() => 0);
  const queue: Item[] = [];
  /** The coordinator's timers. They run after other events due at the same time. */
  const timers: Item[] = [];
  const lives = new Map<SiteId, FakeSite>();
  /** All incarnations. One replaced while frozen may still believe it holds a lease. */
  const everyLife: FakeSite[] = [];
  const happenings: PodEvent[] = [];
  const inputs: CoordinatorInput[] = [];
  const promotions: Promotion[] = [];
  /** Fencing requests from the coordinator. */
  const fences: { readonly site: SiteId; readonly incarnation: number }[] = [];
  /** What waits for the coordinator while its process is suspended; null while it runs. */
  let backlog: MakeInput[] | null = null;
  let memory: CoordinatorMemory | null = null;
  let order = 0;
  let now = 0;
  let host: CoordinatorHost;
  let starts = 0;
  let isDown = false;
  let refused: string | null = null;

  function schedule(into: Item[], delayMs: number, run: () => void): () => void {
    order += 1;
    const item = { at: now + delayMs, order, run };
    into.push(item);
    return () => void (into.includes(item) && into.splice(into.indexOf(item), 1));
  }

  const later = (delayMs: number, run: () => void) => void schedule(queue, delayMs, run);

  function input(make: MakeInput): void {
    if (isDown) return;
    if (backlog !== null) backlog.push(make);
    else host.input(make, (why) => (refused = why));
  }

  /** One write may cover several states. Each is recorded when the host publishes it. */
  const queuedStates: CoordinatorMemory[] = [];
  let written: CoordinatorMemory | null = null;

  /** Wraps the coordinator to record its inputs and states. */
  function create(): Coordinator {
    const coordinator = createCoordinator();
    return {
      ...coordinator,
      step(input) {
        inputs.push(input);
        const outputs = coordinator.step(input);
        for (const output of outputs) if (output.type === "persist") queuedStates.push(output.memory);
        return outputs;
      },
    };
  }

  function remember(given: CoordinatorMemory): void {
    const after = structuredClone(given);
    if (memory?.view.number !== after.view.number) {
      happenings.push({ what: "view", atMs: now, view: after.view });
    }
    if (memory !== null && after.reign !== null && after.view.epoch > memory.view.epoch) {
      promotions.push({ atMs: now, order: happenings.length, before: memory, after });
    }
    memory = after;
  }

  /** Asserts C3: no message depends on unpersisted state. */
  function checkDurable(message: CoordinatorToSite): void {
    const { view, syncSet } = must(memory, "nothing was persisted before the first send");
    if (message.type === "view")
      assert(message.view.number === view.number, "a view is durable before it is sent");
    else if (message.type === "beat-reply")
      assert(message.syncSet.join() === syncSet.join(), "a sync set is durable before it is echoed");
  }

  function noteRenewal(site: SiteId, message: CoordinatorToSite): void {
    if (message.type !== "beat-reply" || !message.granted) return;
    const belief = host.snapshot().sites.find((one) => one.site === site);
    const { incarnation } = must(belief, "only a site of the pod is answered");
    happenings.push({
      what: "renewal",
      atMs: now,
      site,
      incarnation,
      untilMs: now + message.leaseMs + leaseMarginMs,
    });
  }

  function deliver(to: SiteId, message: CoordinatorToSite): void {
    const life = lives.get(to);
    const delay = network();
    if (life === undefined || life.cut || delay === null) return;
    later(delay, () => receive(life, message));
  }

  function receive(life: FakeSite, message: CoordinatorToSite): void {
    if (life.gone || life.cut) return;
    if (life.frozen) life.inbox.push(message);
    else if (message.type === "beat-reply") handleBeatReply(life, message, now);
    else if (message.type === "rejoin") life.rejoins += 1;
    else if (applyView(life, message, now)) {
      pod.onView?.(life, message.view);
      beat(life);
    }
  }

  function beat(life: FakeSite): void {
    const { view } = life;
    if (life.gone || life.frozen || view === null) return;
    life.beat += 1;
    life.nextBeat = now + view.cluster.detector.heartbeatMs;
    life.sent.set(life.beat, { mono: now, epoch: view.epoch });
    toCoordinator(life, heartbeatOf(life, view, now));
  }

  function toCoordinator(life: FakeSite, message: SiteToCoordinator): void {
    const delay = network();
    if (life.cut || delay === null) return;
    const addressee = starts;
    later(delay, () => {
      if (addressee !== starts || life.cut) return;
      const sent = structuredClone(message);
      input((mono) => ({ type: "message", mono, from: life.site, message: sent }));
    });
  }

  /** Carries out the earliest thing that is due by `until`; false when there is none. */
  function runNext(until: number): boolean {
    const next = earliest(queue);
    const timer = backlog === null ? earliest(timers) : null;
    const beating = [...lives.values()].filter((life) => !life.gone && !life.frozen && life.view !== null);
    const nextBeat = Math.min(...beating.map((life) => life.nextBeat));
    const at = Math.min(next?.at ?? never, nextBeat, timer?.at ?? never);
    if (at > until) return false;
    now = Math.max(now, at);
    if (next?.at === at) runOut(queue, next);
    else if (nextBeat === at) for (const life of beating.filter((one) => one.nextBeat === at)) beat(life);
    else if (timer !== null) runOut(timers, timer);
    return true;
  }

  function run(forMs: number): void {
    const until = now + forMs;
    // Bounded, so that a message loop fails before it exhausts memory.
    for (let left = 100_000; runNext(until); left -= 1)
      assert(left > 0, `at ${now} ms nothing comes to rest`);
    now = until;
  }

  function end(life: FakeSite): void {
    dropLease(life, now);
    life.gone = true;
  }

  function connect(life: FakeSite): void {
    if (life.gone || life.cut) return;
    life.told = true;
    const { site, incarnation } = life;
    input((mono) => ({ type: "connected", mono, site, incarnation }));
  }

  /** Starts the coordinator, from what it last persisted if it was running before. */
  function start(): void {
    isDown = false;
    host = createCoordinatorHost(
      { sites, cluster: options.cluster, memory, create },
      {
        timing: { now: () => now, after: (delayMs, run) => schedule(timers, delayMs, run) },
        remember(decided, done) {
          written = decided;
          done(true);
        },
        record: (event) => happenings.push({ what: "record", atMs: now, event }),
        send(to, message) {
          checkDurable(message);
          noteRenewal(to, message);
          deliver(to, structuredClone(message));
        },
        onView() {
          assert(
            written !== null && queuedStates.includes(written),
            "a state is written before it is published",
          );
          remember(must(queuedStates.shift(), "only a queued state is published"));
        },
        fence: (site, incarnation) => fences.push({ site, incarnation }),
        onFailed(error) {
          throw error;
        },
      },
    );
    for (const life of lives.values()) connect(life);
  }

  const about = (type: "disconnected" | "forget" | "promote" | "failback" | "rejoin", site: string) =>
    input((mono) => ({ type, mono, site: site as SiteId }));

  const lifeOf = (site: string): FakeSite => must(lives.get(site as SiteId), `${site} never joined`);

  const pod = {
    /** Called when a site applies a view, before it reports it. */
    onView: null as ((life: FakeSite, view: View) => void) | null,
    life: lifeOf,
    lives: (): readonly FakeSite[] => everyLife,
    now: () => now,
    view: () => host.snapshot().view,
    snapshot: () => host.snapshot(),
    memory: () => must(memory, "nothing was persisted"),
    promotions: (): readonly Promotion[] => promotions,
    inputs: (): readonly CoordinatorInput[] => inputs,
    happenings: (): readonly PodEvent[] => happenings,
    /** Why the last `promote`, `configure` or `reset` was refused; null when it was not. */
    refused: () => refused,
    run,
    /** Starts a new incarnation. The previous one is gone or frozen. */
    join(site: string): FakeSite {
      const former = lives.get(site as SiteId);
      if (former !== undefined && !former.frozen) end(former);
      const life = createFakeSite(site as SiteId, former);
      lives.set(life.site, life);
      everyLife.push(life);
      connect(life);
      return life;
    },
    /** Closes the connection without releasing the lease. */
    crash(site: string): void {
      const life = lifeOf(site);
      end(life);
      if (!life.cut) about("disconnected", site);
    },
    /** A clean close: the lease is given back. */
    close(site: string): void {
      const life = lifeOf(site);
      const epoch = life.view?.epoch ?? 0;
      end(life);
      life.released = true;
      toCoordinator(life, { type: "release", incarnation: life.incarnation, epoch, position: life.position });
      later(0, () => about("disconnected", site));
    },
    /** The process of a site is stopped; messages wait for it. */
    freeze(site: string): void {
      lifeOf(site).frozen = true;
    },
    thaw(site: string): void {
      const life = lifeOf(site);
      life.frozen = false;
      for (const message of life.inbox.splice(0)) receive(life, message);
    },
    /** The link to the coordinator works again; a connection opened meanwhile becomes visible. */
    mend(site: string): void {
      const life = lifeOf(site);
      life.cut = false;
      if (!life.told) connect(life);
    },
    /** Reopens the socket for the same incarnation. */
    reconnect(site: string): void {
      about("disconnected", site);
      connect(lifeOf(site));
    },
    /** The next incarnation has an empty disk. */
    forget(site: string): void {
      const life = lives.get(site as SiteId);
      if (life !== undefined) life.isWiped = true;
      about("forget", site);
    },
    recover: () => input((mono) => ({ type: "recover", mono })),
    promote: (site: string) => about("promote", site),
    failback: (site: string) => about("failback", site),
    rejoin: (site: string) => about("rejoin", site),
    fences: (): readonly { readonly site: SiteId; readonly incarnation: number }[] => fences,
    /** Stops an incarnation and confirms the fencing. */
    fenced(site: string, incarnation: number): void {
      const life = everyLife.find((one) => one.site === site && one.incarnation === incarnation);
      if (life !== undefined && !life.gone) end(life);
      input((mono) => ({ type: "fenced", mono, site: site as SiteId, incarnation }));
    },
    configure(cluster: Cluster, force = false): void {
      const presets = findChangedPresets(host.snapshot().view.cluster, cluster);
      input((mono) => ({ type: "configure", mono, cluster, presets, force }));
    },
    reset: (cluster?: Cluster) => input((mono) => ({ type: "reset", mono, cluster })),
    addMember: (site: string) => input((mono) => ({ type: "join", mono, site: site as SiteId })),
    /** What the site would report now. */
    heartbeat: (site: string): Heartbeat =>
      heartbeatOf(lifeOf(site), must(lifeOf(site).view, `${site} has no view`), now),
    /** A message that no honest site would send. */
    inject: (site: string, message: SiteToCoordinator) =>
      input((mono) => ({ type: "message", mono, from: site as SiteId, message })),
    /** The coordinator's process stops; what is under way to it is lost. */
    stop(): void {
      isDown = true;
      host.close();
      starts += 1;
    },
    start,
    /** The coordinator's process is suspended: its inbox grows, and when it wakes the tick comes first. */
    suspend(forMs: number): void {
      backlog = [];
      run(forMs);
      const unread = backlog;
      backlog = null;
      for (const due of timers.filter(({ at }) => at <= now)) runOut(timers, due);
      for (const make of unread) input(make);
    },
  };
  start();
  return pod;
}

const never = Number.POSITIVE_INFINITY;

function earliest(items: readonly Item[]): Item | null {
  return items.reduce<Item | null>(
    (best, item) =>
      best === null || item.at < best.at || (item.at === best.at && item.order < best.order) ? item : best,
    null,
  );
}

function runOut(items: Item[], item: Item): void {
  items.splice(items.indexOf(item), 1);
  item.run();
}

export type TestPod = ReturnType<typeof createPod>;
