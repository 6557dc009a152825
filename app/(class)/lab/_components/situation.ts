import type { Tone } from "@/app/_shared/phone/tone";
import { describeOutageReason, describeSeedWait } from "@/app/_shared/site/outage-reason";
import { isServedAcross } from "@/lib/protocol/deciders";
import { sideNameMidSentence } from "@/lib/protocol/format";
import type { SiteId } from "@/lib/protocol/ids";
import type { SeatPod, SeatSide } from "@/lib/protocol/lab/seat-snapshot";
import type { RunningSeat } from "@/lib/tab/view-model";

/** A network partition from one city's point of view. */
export type SeatPartition = {
  readonly sides: readonly SeatSide[];
  readonly mine: SeatSide;
  readonly others: readonly SeatSide[];
};

/** A city's situation in its cluster, which determines the phone's colour and headline. */
export type CitySituation =
  | { readonly is: "plain" }
  /** This site is primary. `alone`: it is a single server with no replicas. */
  | {
      readonly is: "primary";
      readonly alone: boolean;
      readonly cut: SeatPartition | null;
      /** Other sites that act as primary. Null if this phone cannot know. */
      readonly rivals: readonly string[] | null;
      /** During an outage: why this site refuses writes, if it does. */
      readonly outage: { readonly refusal: string | null } | null;
    }
  | { readonly is: "cut"; readonly cut: SeatPartition }
  /** This site cannot get a complete copy of the data, although other sites can write. */
  | { readonly is: "joining"; readonly obstacle: string }
  /**
   * No site can write, and there is no partition.
   * `singleServer`: the server, in single-server mode.
   * `obstacle`: the reason, in the projector's wording.
   */
  | {
      readonly is: "dark";
      readonly singleServer: string | null;
      readonly obstacle: string | null;
      readonly isBalancerDown?: true;
    };

/** The site that the page calls "you". Null for a client, even if a classmate runs a site in its city. */
export function ownSiteOf({ part, site }: Pick<RunningSeat, "part" | "site">): SiteId | null {
  return part === "site" ? site : null;
}

/** The server's site id in single-server mode, otherwise null. */
export function singleServerOf(pod: SeatPod | null): string | null {
  return pod?.view.cluster.mode === "single" ? (pod.view.members[0] ?? null) : null;
}

/** `isPrimary` and `refusal` come from this tab's engine, which learns of a promotion before the server's snapshot does. */
export function citySituationOf(
  pod: SeatPod | null,
  city: SiteId,
  isPrimary: boolean,
  refusal: string | null = null,
  ownSite: SiteId | null = city,
): CitySituation {
  if (pod === null) return { is: "plain" };
  const { mode } = pod.view.cluster;
  const cut = partitionSeenFrom(pod, city);
  const isDown = pod.situation.is === "outage";
  // The primary is healthy, but no write reaches it, so its phone goes dark too.
  if (isDown && pod.situation.reason?.kind === "balancer")
    return { is: "dark", singleServer: null, obstacle: null, isBalancerDown: true };
  // The lab knows obstacles that the engine cannot, such as a stalled disk.
  const obstacle = pod.sites.find(({ id, role }) => id === city && role === "primary")?.cannotWrite ?? null;
  // The primary role means nothing when every site accepts writes.
  if (isPrimary && mode !== "active-active" && mode !== "quorum")
    return {
      is: "primary",
      alone: mode === "single",
      cut,
      rivals: rivalsOf(pod, city),
      outage: isDown ? { refusal: refusal ?? obstacle } : null,
    };
  // A cut-off site cannot know whether the other sides can write.
  if (cut !== null)
    return { is: "cut", cut: isDown ? { ...cut, mine: { ...cut.mine, canWrite: false } } : cut };
  const isCopying = pod.sites.some(({ id, role }) => id === ownSite && role === "rebuilding");
  const wait = isCopying && !isDown ? describeSeedWait(pod) : null;
  if (wait !== null) return { is: "joining", obstacle: wait };
  // The projector reports the same outage.
  return isDown
    ? {
        is: "dark",
        singleServer: singleServerOf(pod),
        obstacle: describeOutageReason(pod, ownSite ?? undefined),
      }
    : { is: "plain" };
}

/** What still holds once the lab server is out of reach. The site keeps applying the faults that it last heard of. */
export function withoutServer(situation: CitySituation): CitySituation {
  if (situation.is === "dark" || situation.is === "joining") return { is: "plain" };
  return situation.is === "primary" ? { ...situation, rivals: null, outage: null } : situation;
}

/** A snapshot that does not list this site as a primary is older than its promotion. */
function rivalsOf(pod: SeatPod, city: SiteId): readonly string[] | null {
  const { primaries } = pod.situation;
  const others = primaries.includes(city) ? primaries.filter((site) => site !== city) : [];
  // A stopped primary keeps its role until it is replaced, but does not act on it.
  const stopped = pod.sites.filter(({ presence }) => ["paused", "crashed", "fenced"].includes(presence));
  const rivals = others.filter((site) => !stopped.some(({ id }) => id === site));
  // A site that has lost only the lab server may still be a primary or, under VRRP, have made itself one.
  const isVrrp = pod.view.cluster.failover === "peer";
  const isInDoubt =
    pod.view.primary !== city ||
    pod.sites.some(({ id, role, isLinked }) => id !== city && (role === "primary" || isVrrp) && isLinked);
  return rivals.length === 0 && (isInDoubt || others.length > 0) ? null : rivals;
}

function partitionSeenFrom(pod: SeatPod, city: SiteId): SeatPartition | null {
  const { sides } = pod;
  const side = findSide(sides, city);
  if (side === undefined) return null;

  const mine = isServedAcross(side) ? { ...side, canWrite: false } : side;
  return { sides, mine, others: sides.filter((other) => other !== side) };
}

/** Null without a partition. */
export function seatPartitionOf(situation: CitySituation): SeatPartition | null {
  return situation.is === "cut" || situation.is === "primary" ? situation.cut : null;
}

/** The header's note on this seat's side. A client is on its server's side, wherever its own city lies. */
export function sideNoteOf(cut: SeatPartition | null, { part, city }: RunningSeat): string | undefined {
  if (cut === null || cut.mine.name === city) return undefined;
  return part === "site" ? cut.mine.name : `via ${sideNameMidSentence(cut.mine.name)}`;
}

/** The phone's colour. In a partition it is the side's, whatever the site's role. */
export function toneOf(situation: CitySituation): Tone {
  const cut = seatPartitionOf(situation);
  if (cut !== null) return toneOfSide(cut.sides, cut.mine);
  return situation.is === "primary" || situation.is === "dark" ? situation.is : "plain";
}

export function findSide(sides: readonly SeatSide[], city: string): SeatSide | undefined {
  return sides.find(({ cities }) => cities.some((each) => each === city));
}

/** The name of a city's side, if it is on one. */
export function sideOf(sides: readonly SeatSide[], city: string): string | null {
  return findSide(sides, city)?.name ?? null;
}

const tints: readonly Tone[] = ["ice", "sand", "heath"];

/** A side's colour, matching the projector's map. */
export function toneOfSide(sides: readonly SeatSide[], side: SeatSide): Tone {
  return tints[sides.findIndex(({ name }) => name === side.name) % tints.length] ?? "heath";
}

/** The CSS colour that the map gives to a city's side. Grey if the city is on none of `sides`. */
export function landColourOf(sides: readonly SeatSide[], city: string): string {
  const side = findSide(sides, city);
  return side === undefined ? "var(--land)" : `var(--${toneOfSide(sides, side)}-land)`;
}

/** Having no primary while an act's cluster is starting does not count as an outage. */
export function displayedSituation(
  view: RunningSeat,
  isPrimary: boolean,
  isStarting: boolean,
): CitySituation {
  const { podSnapshot, site, offline, server, cannotWrite } = view;
  // An offline phone's last snapshot is stale.
  if (offline !== null) return { is: "plain" };
  const situation = citySituationOf(podSnapshot, view.host ?? site, isPrimary, cannotWrite, ownSiteOf(view));
  if (server !== "connected") return withoutServer(situation);
  return isStarting && situation.is === "dark" ? { is: "plain" } : situation;
}
