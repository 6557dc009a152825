import type { Baseline } from "../../cluster/faults/fault";
import { type FaultVerb, isFaultVerb, reduceFaults } from "../../cluster/faults/reducer";
import { isSameCondition } from "../../cluster/net/fault";
import { resolveCluster } from "../../cluster/presets/cluster";
import { findChangedPresets } from "../../cluster/presets/preset-of";
import { unreachable } from "../../kernel/assert";
import {
  type FaultState,
  isSeveredEitherWay,
  linkCondition,
  noFaults,
  siteCondition,
} from "../../protocol/faults";
import type { NodeId, SiteId } from "../../protocol/ids";
import type { Verb, VerbOf } from "../../protocol/verb";
import type { ConnectionChange } from "./connections";
import { homeOf } from "./endpoints";
import type { SimOptions, SimPod } from "./pod";
import type { SimSite } from "./site";

/** Executes a timeline's verbs against a simulated pod. */
export type Operator = {
  readonly perform: (verb: Verb) => void;
  /** Applies the baseline network and establishes all possible connections. */
  readonly begin: () => void;
  readonly connect: () => void;
  readonly faults: () => FaultState;
  /** Restores the baseline among these sites, the coordinator and the edge. Isolates the other sites. */
  readonly healOnly: (sites: readonly SiteId[]) => void;
  /** True if every link is at its baseline and no load balancer has crashed. */
  readonly isNetworkWhole: () => boolean;
};

type SiteVerb = Exclude<Verb, FaultVerb | VerbOf<"op">>;

/** Receives the reason why a verb was refused, or null if it was accepted. */
type Answer = (refusal: string | null) => void;

/** `baseline` gives the fault-free link conditions. */
export function createOperator(pod: SimPod, baseline: Baseline, { onRefused }: SimOptions): Operator {
  const { schedule, trace, coordinator, clients } = pod;
  const injector = createFaultInjector(pod, baseline);
  coordinator.setFence((site, incarnation) => fence(pod, injector, site, incarnation));

  function answerTo(verb: Verb): Answer {
    const atMs = schedule.nowMs();
    return (reason) => {
      if (reason === null) return;
      trace.record("coordinator", { kind: "note", text: `Refused: ${reason}`.slice(0, 500) });
      onRefused?.(verb, reason, atMs);
    };
  }

  function perform(verb: Verb): void {
    if (verb.do === "op") {
      clients.invoke(verb.session, verb, () => verb.op);
      return;
    }
    // A newcomer has no process or disk to act on until it arrives.
    if ("site" in verb && !isFaultVerb(verb) && pod.host(verb.site)?.incarnation() === 0) return;
    if (verb.do === "pause" && !pod.host(verb.site)?.isUp()) return;
    const { do: name, ...fields } = verb;
    const plain = JSON.parse(JSON.stringify(fields));
    const node = "site" in verb ? verb.site : "coordinator";
    trace.record(node, { kind: "fault", verb: name, fields: plain, cause: "planned" });
    if (!isFaultVerb(verb)) performSiteVerb(pod, injector, verb, answerTo(verb));
    else {
      injector.apply(injector.after(verb));
      if (verb.do === "pause" && verb.forMs !== undefined) {
        schedule.after(verb.forMs, () => perform({ do: "resume", site: verb.site }));
      }
    }
  }

  return {
    perform,
    healOnly(only) {
      const fields = { only: [...only] };
      trace.record("coordinator", { kind: "fault", verb: "heal", fields, cause: "planned" });
      injector.healOnly(only);
    },
    begin: () => injector.apply(injector.after({ do: "heal" })),
    connect: injector.connect,
    faults: injector.faults,
    isNetworkWhole() {
      const faults = injector.faults();
      if (faults.crashedBalancers !== undefined) return false;
      const { links } = injector.after({ do: "heal" });
      const isAtBaseline = ({ from, to, condition }: FaultState["links"][number]) =>
        isSameCondition(condition, linkCondition(faults, from, to));
      return links.length === faults.links.length && links.every(isAtBaseline);
    },
  };
}

function performSiteVerb(pod: SimPod, injector: FaultInjector, verb: SiteVerb, answer: Answer): void {
  const { coordinator, clients } = pod;
  switch (verb.do) {
    case "crash":
      if (verb.graceful === true) pod.host(verb.site)?.host()?.leave();
      crash(pod, injector, verb.site, verb.disk);
      break;
    case "restart":
      pod.host(verb.site)?.start();
      injector.connect();
      break;
    case "promote":
    case "failback":
    case "rejoin":
      coordinator.input((mono) => ({ type: verb.do, mono, site: verb.site }), answer);
      break;
    case "recover":
      coordinator.input((mono) => ({ type: "recover", mono }), answer);
      break;
    case "resolve":
      clients.settle(verb.site, verb.key, verb.value);
      break;
    case "configure":
      configure(pod, verb, answer);
      break;
    default:
      unreachable(verb);
  }
}

function crash(pod: SimPod, injector: FaultInjector, site: SiteId, disk: "kept" | "lost"): void {
  const { host, coordinator, network } = pod;
  const crashed = host(site);
  if (crashed === undefined) return;
  network.beforeCrash(site);
  crashed.crash(disk);
  if (disk === "lost") coordinator.input((mono) => ({ type: "forget", mono, site }));
  // A crash ends a pause.
  if (siteCondition(injector.faults(), site).paused) {
    pod.trace.record(site, { kind: "fault", verb: "resume", fields: { site }, cause: "reaction" });
    injector.apply(injector.after({ do: "resume", site }));
  } else injector.connect();
}

function configure(
  { coordinator }: SimPod,
  { cluster: patch, force }: VerbOf<"configure">,
  answer: Answer,
): void {
  const before = coordinator.view().cluster;
  const after = resolveCluster(patch, before);
  if (after.ok) {
    const presets = findChangedPresets(before, after.value);
    coordinator.input((mono) => ({ type: "configure", mono, cluster: after.value, presets, force }), answer);
  } else answer(after.error.expected);
}

/**
 * Powers off a site if the coordinator can reach it. Only a managed provider, which has an out-of-band network, can
 * fence a partitioned site.
 */
function fence(pod: SimPod, injector: FaultInjector, site: SiteId, incarnation: number): boolean {
  const faults = injector.faults();
  const isCut = isSeveredEitherWay(faults, "coordinator", site);
  if (isCut && pod.coordinator.view().cluster.failover !== "managed") return false;
  const host = pod.host(site);
  if (host?.isUp() && host.incarnation() === incarnation) {
    const fields = { site, disk: "kept" };
    pod.trace.record(site, { kind: "fault", verb: "crash", fields, cause: "reaction" });
    crash(pod, injector, site, "kept");
  }
  return true;
}

/** Holds a pod's fault state and applies changes to it. */
type FaultInjector = {
  readonly faults: () => FaultState;
  /** The fault state that a verb would produce, without applying it. */
  readonly after: (verb: FaultVerb) => FaultState;
  readonly apply: (faults: FaultState) => void;
  /** See `Operator.healOnly`. */
  readonly healOnly: (sites: readonly SiteId[]) => void;
  /** Refreshes connections and notifies their endpoints. */
  readonly connect: () => void;
};

function createFaultInjector(pod: SimPod, baseline: Baseline): FaultInjector {
  const { hosts } = pod;
  const sites = hosts.map((host) => host.site);
  let faults = noFaults;

  const after = (verb: FaultVerb) => reduceFaults(faults, verb, sites, baseline);

  function apply(next: FaultState): void {
    const before = faults;
    faults = next;
    pod.network.apply(faults);
    for (const host of hosts) applyTo(pod, host, before, faults);
    connect();
  }

  function connect(): void {
    for (const change of pod.connections.refresh(faults)) notifyEndpoints(pod, change);
    pod.sendViewToEdge();
  }

  return {
    faults: () => faults,
    after,
    apply,
    healOnly(core) {
      const lost = sites.filter((site) => !core.includes(site));
      // Heal and isolate in one step, so that no traffic from the excluded sites gets through.
      apply(
        lost.reduce(
          (state, site) => reduceFaults(state, { do: "isolate", site }, sites, baseline),
          after({ do: "heal" }),
        ),
      );
    },
    connect,
  };
}

function applyTo({ schedule, clock }: SimPod, host: SimSite, before: FaultState, faults: FaultState): void {
  const previous = siteCondition(before, host.site);
  const now = siteCondition(faults, host.site);
  if (previous.skewMs !== now.skewMs || previous.driftPpm !== now.driftPpm) {
    clock(host.site).set(schedule.nowMs(), now.skewMs, now.driftPpm);
  }
  host.setCondition(now);
}

/** Notifies both endpoints of a connection change. */
function notifyEndpoints(
  { host: hostOf, coordinator, clients }: SimPod,
  { a, b, up }: ConnectionChange,
): void {
  const host = hostOf(a as NodeId);
  if (host === undefined) return;
  const { site } = host;
  if (b === "coordinator") {
    const incarnation = host.incarnation();
    coordinator.input((mono) =>
      up ? { type: "connected", mono, site, incarnation } : { type: "disconnected", mono, site },
    );
  } else if (b === "edge") {
    if (!up) clients.world.of(null).lost(site);
  } else if (homeOf(b) !== null) {
    if (!up) clients.world.of(homeOf(b)).lost(site);
  } else {
    host.host()?.link(b as SiteId, up);
    hostOf(b as NodeId)
      ?.host()
      ?.link(site, up);
  }
}
