/** What each sentence on a page claims, as a predicate on the ground truth. */
import { votersOf } from "@/lib/protocol/deciders";
import { isSevered } from "@/lib/protocol/faults";
import type { PodSnapshot } from "@/lib/protocol/lab/snapshot";
import type { SiteTruth } from "./truth";

type Sites = readonly SiteTruth[];
type Context = {
  readonly pod: PodSnapshot;
  /** The sites that the lab can observe. */
  readonly all: Sites;
  /** The phone's own site, if the sentence is on a phone. */
  readonly own: Sites;
  /** The cities in the sentence, in order of mention. */
  readonly named: Sites;
  /** The sites of each side or city in the sentence. */
  readonly groups: readonly Sites[];
  readonly sides: readonly Sites[];
  readonly numbers: readonly number[];
};

export const mayWrite = (sites: Sites) => sites.some(({ writes }) => writes !== "never");
export const mayRefuse = (sites: Sites) => sites.every(({ writes }) => writes !== "always");
const isWorking = ({ engine, isPaused }: SiteTruth) => engine !== null && !isPaused;
const isPrimary = (site: SiteTruth) => isWorking(site) && site.engine?.role === "primary";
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

/** The first pattern that matches decides. */
export const meanings: readonly (readonly [RegExp, (context: Context) => boolean])[] = [
  [/^Nobody can write/, ({ all }) => mayRefuse(all)],
  [/^(Nobody here can write|You cannot acknowledge writes)/, ({ own }) => mayRefuse(own)],
  [/^Your writes are not being replicated/, ({ own }) => mayWrite(own)],
  [
    /^Every write now goes through you/,
    ({ own, all }) =>
      mayWrite(own) && mayRefuse(all.filter((site) => isPrimary(site) && !own.includes(site))),
  ],
  [/^(Both|All) accept writes/, ({ sides }) => sides.every(mayWrite)],
  [/^Every city takes writes/, ({ all }) => all.every((site) => mayWrite([site]))],
  [/ (can write|takes writes)\.$/, ({ groups }) => groups.every(mayWrite)],
  [/ cannot( write)?\.$| cannot acknowledge writes/, ({ groups }) => groups.every(mayRefuse)],
  [/^\w+ primaries/, ({ all }) => all.filter(isPrimary).length > 1],
  [
    / is the (new )?(primary|leader)\.$| also acts? as |^Everything is in/,
    ({ named }) => named.every(isPrimary),
  ],
  [
    /^There is no (primary|leader)|^Waiting for a (primary|leader)/,
    ({ all }) => mayRefuse(all.filter(isPrimary)),
  ],
  [/^Every city is down/, ({ all }) => all.every(isStopped)],
  [/^No site is (running|responding)/, ({ all }) => !all.some(isWorking)],
  [/ cities are down/, ({ all }) => all.filter(isStopped).length > 1],
  [/ (is down|is dead|is fenced|has shut down)\b/, ({ named }) => named.every(isStopped)],
  [/ is paused/, ({ named }) => named.every((site) => site.isPaused && !isStopped(site))],
  [/ is cut off/, ({ named }) => named.every(isWorking)],
  [
    /no other site has/,
    ({ all, pod }) => mayRefuse(all.filter((site) => isPrimary(site) && !isOutOfReach(site, pod))),
  ],
  [
    / (is|are) (unreachable|silent|not responding)|^The coordinator cannot reach/,
    ({ named, pod }) => named.every((site) => isOutOfReach(site, pod)),
  ],
  [/^No quorum: \d/, ({ all, pod, numbers }) => votersIn(respondingIn(all, pod), pod) === numbers[0]],
  [
    /^No quorum: no side/,
    ({ sides, pod, numbers }) => Math.max(...sides.map((side) => votersIn(side, pod))) === numbers[0],
  ],
  [/^Updates still travel/, ({ named }) => named.every(isWorking) && hasReceived(named.at(-1), named[0])],
  [/^Nothing written at/, ({ named: [from, to] }) => !hasReceived(to, from)],
  [
    /no longer receives? updates from/,
    ({ named }) => !named.slice(0, -1).some((site) => hasReceived(site, named.at(-1))),
  ],
  [/no longer receives writes/, ({ named: [to, ...from] }) => !from.some((site) => hasReceived(to, site))],
  [
    / link is cut/,
    ({ named: [a, b], pod }) => a !== undefined && b !== undefined && isSevered(pod.faults, a.id, b.id),
  ],
  [
    /not ready for writes|[:,] ([Ww]rites wait|[Aa] write needs)|'s lease expired|has heard from only/,
    ({ named }) => mayRefuse(named.slice(0, 1)),
  ],
  // Anything that announces progress must be followed by a write.
  [
    /^(Promoting a|Electing|The outage is over|Failover must wait)| is (restoring|collecting|reconnecting)/,
    ({ all }) => mayWrite(all),
  ],
];
