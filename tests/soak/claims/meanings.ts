/** What each state in a snapshot claims, as a predicate on the ground truth. */

import { votersOf } from "@/lib/protocol/deciders";
import { isSevered } from "@/lib/protocol/faults";
import type { Presence, Reason, Situation } from "@/lib/protocol/lab/situation";
import type { PodSnapshot } from "@/lib/protocol/lab/snapshot";
import type { SiteTruth } from "./truth";

type Sites = readonly SiteTruth[];
type Context = {
  readonly pod: PodSnapshot;
  /** The sites that the lab can observe. */
  readonly all: Sites;
  /** The sites that the claim names, in order. */
  readonly named: Sites;
  readonly sides: readonly Sites[];
};

export const mayWrite = (sites: Sites) => sites.some(({ writes }) => writes !== "never");
export const mayRefuse = (sites: Sites) => sites.every(({ writes }) => writes !== "always");
const isWorking = ({ engine, isPaused }: SiteTruth) => engine !== null && !isPaused;
export const isPrimary = (site: SiteTruth) => isWorking(site) && site.engine?.role === "primary";
const isStopped = ({ engine }: SiteTruth) => engine === null;
const hasReceived = (to?: SiteTruth, from?: SiteTruth) => to?.received.some((id) => id === from?.id) === true;
const isOutOfReach = (site: SiteTruth, { faults }: PodSnapshot) =>
  !isWorking(site) || site.isOffline || !site.hasServer || isSevered(faults, site.id, "coordinator");
/** The sites that answer the server, or a site that does. */
const respondingIn = (sites: Sites, { faults }: PodSnapshot) =>
  sites.filter((site) =>
    sites.some(
      (peer) => peer.hasServer && !isStopped(peer) && (peer === site || !isSevered(faults, site.id, peer.id)),
    ),
  );
const votersIn = (sites: Sites, { view }: PodSnapshot) =>
  sites.filter((site) => isWorking(site) && votersOf(view).includes(site.id)).length;

type Meaning = (context: Context) => boolean;

/** The pages are read long after the last fault, so no passing state can be true. */
const never = () => false;

export const presences: Readonly<Record<Presence, (site: SiteTruth, pod: PodSnapshot) => boolean>> = {
  running: isWorking,
  paused: (site) => site.isPaused && !isStopped(site),
  crashed: isStopped,
  fenced: isStopped,
  unreachable: isOutOfReach,
  silent: isOutOfReach,
  asleep: isOutOfReach,
  reconnecting: (site, pod) => pod.situation.reason?.kind === "blackout" && isOutOfReach(site, pod),
  "not-connected": never,
  empty: never,
};

export const situations: Readonly<Record<Situation["is"], Meaning>> = {
  outage: ({ all }) => mayRefuse(all),
  unknown: ({ pod }) =>
    pod.situation.reason?.kind === "blackout" || pod.sites.some(({ presence }) => presence === "unreachable"),
  "split-brain": ({ all }) => all.filter(isPrimary).length > 1,
  partition: ({ sides }) => sides.length > 1,
  degraded: ({ pod }) => pod.situation.reason !== null,
  healthy: ({ all }) => all.every(isWorking) && mayWrite(all),
};

const hasNoWritablePrimary: Meaning = ({ all }) => mayRefuse(all.filter(isPrimary));
const areOutOfReach: Meaning = ({ named, pod }) => named.every((site) => isOutOfReach(site, pod));

export const reasons: Readonly<Record<Reason["kind"], Meaning>> = {
  "no-majority": ({ all, sides, pod, named }) =>
    Math.max(...(sides.length > 0 ? sides : [respondingIn(all, pod)]).map((side) => votersIn(side, pod))) ===
    named.length,
  starting: ({ pod }) => pod.figures.writesOk === 0,
  restoring: ({ all }) => mayWrite(all),
  blackout: ({ all, pod }) => all.every((site) => isOutOfReach(site, pod)),
  suspected: areOutOfReach,
  "failover-pending": ({ pod }) => pod.waitingFor !== null,
  "no-site": ({ all }) => !all.some(isWorking),
  "side-blocked": ({ named }) => mayRefuse(named),
  refusing: ({ named }) => mayRefuse(named),
  absent: areOutOfReach,
  "no-primary": hasNoWritablePrimary,
  "awaiting-primary": hasNoWritablePrimary,
  "rival-primaries": ({ named }) => named.every(isPrimary),
  "coordinator-cut": areOutOfReach,
  "cut-links": ({ named, pod }) => named.every((a) => named.some((b) => isSevered(pod.faults, a.id, b.id))),
  // No case injects the faults behind these.
  balancer: never,
  "awaiting-seed": never,
  "no-upstream": never,
  "slow-replicas": never,
  latency: never,
  "poor-links": never,
  clock: never,
};

/** A snapshot's `hints` and `waitingFor` are prose, with no typed state behind them. The first match decides. */
export const prose: readonly (readonly [RegExp, Meaning])[] = [
  [/ (is down|is dead|is fenced|has shut down)\b/, ({ named }) => named.every(isStopped)],
  [
    /no other site has/,
    ({ all, pod }) => mayRefuse(all.filter((site) => isPrimary(site) && !isOutOfReach(site, pod))),
  ],
  [/ (is|are) (unreachable|silent|not responding)/, areOutOfReach],
  [/^Updates still travel/, ({ named }) => named.every(isWorking) && hasReceived(named.at(-1), named[0])],
  [/^Nothing written at/, ({ named: [from, to] }) => !hasReceived(to, from)],
  [
    /no longer receives? updates from/,
    ({ named }) => !named.slice(0, -1).some((site) => hasReceived(site, named.at(-1))),
  ],
  [/no longer receives writes/, ({ named: [to, ...from] }) => !from.some((site) => hasReceived(to, site))],
  // Anything that announces progress must be followed by a write.
  [
    /^(Promoting a|Electing|Failover must wait)| is (restoring|collecting|reconnecting)/,
    ({ all }) => mayWrite(all),
  ],
];
