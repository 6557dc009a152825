import { hash32 } from "../kernel/random";
import type { Cluster } from "./cluster";
import type { SiteId } from "./ids";
import type { View } from "./view";

/** Virtual nodes spread the keys evenly even over few members. */
const virtualNodesPerMember = 16;

type RingPoint = { readonly at: number; readonly site: SiteId };

/** `from` gives a key's preference list: the first `n` sites are its replicas, and the rest are fallbacks. */
export type Ring = { readonly from: (key: string) => readonly SiteId[] };

/** Consistent hashing (Dynamo, section 4.2): each key belongs to the members that follow it on a circle. */
export function createRing(members: readonly SiteId[]): Ring {
  const points: readonly RingPoint[] = members
    .flatMap((site) =>
      Array.from(
        { length: virtualNodesPerMember },
        (_, i): RingPoint => ({ at: hash32(`${site} ${i}`), site }),
      ),
    )
    .sort((a, b) => a.at - b.at || (a.site < b.site ? -1 : 1));
  /** Lazily computed preference lists, by starting point. */
  const orders = new Map<number, readonly SiteId[]>();

  function orderFrom(first: number): readonly SiteId[] {
    const rotated = [...points.slice(first), ...points.slice(0, first)];
    return [...new Set(rotated.map(({ site }) => site))];
  }

  return {
    from(key) {
      const start = hash32(key);
      const first = Math.max(
        0,
        points.findIndex(({ at }) => at >= start),
      );
      const order = orders.get(first) ?? orderFrom(first);
      orders.set(first, order);
      return order;
    },
  };
}

/** The two regions of a pod, as `quorum.scope` sees it: the first half of its members, and the rest. */
export function regionOf(members: readonly SiteId[], site: SiteId): 0 | 1 {
  return members.indexOf(site) < (members.length + 1) >> 1 ? 0 : 1;
}

/**
 * A key's replicas: the first `n` of its preference list. With a region-aware scope, each region holds half, and the
 * first gets the odd one (Cassandra's `NetworkTopologyStrategy`). While draining, every member holds every key.
 */
export function ownersOf(view: Pick<View, "members" | "cluster" | "phase">, ring: Ring, key: string) {
  const { members, cluster, phase } = view;
  const { n, scope } = cluster.quorum;
  if (n >= members.length || phase === "draining") return members;
  const order = ring.from(key);
  if (scope === "any") return order.slice(0, n);
  const half = (n + 1) >> 1;
  const first = order.filter((site) => regionOf(members, site) === 0).slice(0, half);
  const second = order.filter((site) => regionOf(members, site) === 1).slice(0, n - half);
  return [...first, ...second];
}

/** True if each member holds only a subset of the keys. */
function isPartial({ mode, quorum }: Cluster, members: number): boolean {
  return mode === "quorum" && quorum.n < members;
}

/** Returns a function that maps a key to the members that should hold it. */
export function placementOf(
  view: Pick<View, "members" | "cluster" | "phase">,
): (key: string) => readonly SiteId[] {
  const { cluster, members } = view;
  if (!isPartial(cluster, members.length)) return () => members;
  const ring = createRing(members);
  return (key) => ownersOf(view, ring, key);
}
