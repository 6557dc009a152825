import { createEngine } from "../../lib/cluster/engine/all-parts";
import type { Engine, EngineInput } from "../../lib/cluster/engine/types";
import type { Lane } from "../../lib/cluster/net/link";
import { resolveCluster } from "../../lib/cluster/presets/cluster";
import { type Codec, type Envelope, sharingCodec } from "../../lib/cluster/runtime/codec";
import { createCoordinatorHost } from "../../lib/cluster/runtime/coordinator-host";
import { createMemoryDisk } from "../../lib/cluster/runtime/disk";
import { createSiteHost, reasonOf, type SiteHost } from "../../lib/cluster/runtime/site-host";
import { must } from "../../lib/kernel/assert";
import { ok } from "../../lib/kernel/result";
import type { ClusterPatch } from "../../lib/protocol/cluster";
import type { OpId, SessionId, SiteId } from "../../lib/protocol/ids";
import type { Operation, Outcome } from "../../lib/protocol/operation";
import { createSessionTokens } from "../../lib/protocol/session-token";
import type { SiteMessage } from "../../lib/protocol/site/message";
import type { TraceBody } from "../../lib/protocol/trace";
import { createSchedule, type Schedule } from "../../lib/simulator/sim/schedule";

/**
 * An in-process pod with minimal overhead. Messages and disk commits complete instantly and in order; time advances
 * only in `wait`.
 */
export type LoopPod = {
  /** Submits an operation and runs until idle. Returns null if it is still pending. */
  readonly ask: (site: SiteId, op: Operation, context?: "held") => Outcome | null;
  readonly wait: (ms: number) => void;
  /** The primary, or the first site if all accept writes. */
  readonly primary: () => SiteId;
  readonly engine: (site: SiteId) => Engine;
  /** Notifies both sites that their link is up or down. */
  readonly link: (a: SiteId, b: SiteId, up: boolean) => void;
  /** Inputs that engines have handled so far. */
  readonly steps: () => number;
};

const session = "bench" as SessionId;
const noop = () => undefined;

/** Optional overrides for the scheduler, sites, network and trace. */
type LoopOverrides = {
  readonly schedule: Schedule;
  readonly incarnation: number;
  /** The wall clock at the start. */
  readonly wallMs: number;
  /** Calls `arrive` to deliver the message, or drops it. */
  readonly wire: (from: SiteId, to: SiteId, message: SiteMessage, arrive: () => void, lane: Lane) => void;
  readonly record: (site: SiteId, event: TraceBody) => void;
};

/** `transport` transforms each message in transit, for example by serialising it. By default objects are shared. */
export function createLoopPod(
  sites: readonly SiteId[],
  patch: ClusterPatch,
  transport: <T>(message: T) => T = (message) => message,
  overrides: Partial<LoopOverrides> = {},
): LoopPod {
  const cluster = resolveCluster(patch);
  if (!cluster.ok) throw new Error(cluster.error.expected);
  const { schedule = createSchedule(), record = noop, incarnation = 1, wallMs = 0 } = overrides;
  const { nowMs, after, runUntil } = schedule;
  const wire: LoopOverrides["wire"] =
    overrides.wire ?? ((_from, _to, _message, arrive) => void after(0, arrive));
  const tokens = createSessionTokens(nowMs);
  let steps = 0;
  let requestCount = 0;
  const engines = new Map(sites.map((site, index) => [site, createCountingEngine(site, index)]));
  const engineAt = (site: SiteId) => must(engines.get(site), "every site has an engine");
  const hosts = new Map(sites.map((site) => [site, hostOf(site)]));
  const hostAt = (site: SiteId) => must(hosts.get(site), "every site has a host");

  function createCountingEngine(site: SiteId, index: number): Engine {
    const engine = createEngine({ site, index, seed: 1, incarnation });
    function step(input: EngineInput) {
      steps += 1;
      return engine.step(input);
    }
    return { ...engine, step };
  }

  function hostOf(site: SiteId): SiteHost<Envelope> {
    const codec: Codec<Envelope> = { ...sharingCodec, encode: ({ m, t }) => ok({ m: transport(m), t }) };
    return createSiteHost(engineAt(site), {
      now: () => ({ mono: nowMs(), wall: wallMs + nowMs() }),
      after,
      codec,
      disk: createMemoryDisk(after),
      send: (to, lane, envelope) =>
        wire(site, to, envelope.m, () => hostAt(to).receive(site, envelope), lane),
      coordinate: (message) =>
        after(0, () => coordinator.input((mono) => ({ type: "message", mono, from: site, message }))),
      trace: {
        record: (event) => record(site, event),
        sent: noop,
        received: noop,
        dropped: noop,
        stamp: () => unstamped,
      },
      onChange: noop,
      onDropped: fail,
      onStopped: (why) => fail(reasonOf(why)),
    });
  }

  const coordinator = createCoordinatorHost(
    { sites, cluster: cluster.value, memory: null },
    {
      timing: { now: nowMs, after },
      remember: (_, done) => done(true),
      send: (site, message) => after(0, () => hostAt(site).coordination(message)),
      record: noop,
      onView: noop,
      fence: noop,
      onFailed: fail,
    },
  );
  for (const site of sites) hostAt(site).start([]);
  for (const site of sites) coordinator.input((mono) => ({ type: "connected", mono, site, incarnation }));
  runUntil(0);

  return {
    ask(site, op, context) {
      let answer: Outcome | null = null;
      requestCount += 1;
      const opId = `op:${requestCount}` as OpId;
      const token = { ...tokens.of(session, op), ...(context && { context }) };
      hostAt(site).ask({ opId, session, op, token, deadlineMs: 5000 }, (outcome) => {
        answer = outcome;
        tokens.learn(session, op, outcome);
      });
      runUntil(nowMs());
      return answer;
    },
    wait: (ms) => runUntil(nowMs() + ms),
    primary: () =>
      must(
        sites.find((site) => engineAt(site).snapshot().role === "primary"),
        "the pod has a primary",
      ),
    engine: engineAt,
    link(a, b, up) {
      hostAt(a).link(b, up);
      hostAt(b).link(a, up);
    },
    steps: () => steps,
  };
}

const unstamped = { vc: {}, hlc: { l: 0, c: 0 } };

function fail(why: unknown): never {
  throw new Error(String(why));
}
