import type { SiteId } from "../../../protocol/ids";
import type { Vector } from "../../../protocol/vector";
import { mergeVectors } from "../../clock/vector";
import { authorOf } from "../../merge/write";
import type { Site } from "../site";
import type { ReplicaState } from "./state";

/**
 * Spreads a large pod's heal over time, because all its sites share one radio (M28). Every site works out the same
 * turns, in the order of the members, from the requests that reach it. Times are on its monotonic clock.
 */
type HealSchedule = {
  /** A peer has asked for this site's own writes. */
  readonly onRequest: (peer: SiteId, seen: Vector) => void;
  /** When the authors before this site have sent their own writes. */
  readonly answerAt: () => number;
  /** When the sites before this one have fetched the rest, counting from the authors' last answer. */
  readonly askAt: (answeredAt: number | null) => number;
};

/** The air time allowed for one write to one site. At about 150 bytes, a heal then takes 3 Mbit/s. */
const writeMs = 0.4;
/** How long an author waits for more requests. It covers one of the relay's rounds. */
export const collectMs = 50;

export function createHealSchedule(site: Site, replica: ReplicaState): HealSchedule {
  const requests = new Map<SiteId, Vector>();
  /** What this site had as the heal began. Peers that do not ask were on its side, and so had the same. */
  let ours: Vector = {};
  let startMono = Number.NEGATIVE_INFINITY;
  const members = () => site.view?.members ?? [];
  const earlier = () => members().slice(0, members().indexOf(site.identity.site));

  /** The air time of the writes of `authors` that `readers` lack. */
  function airMs(authors: readonly SiteId[], readers: readonly SiteId[]): number {
    let writes = 0;
    for (const [stream, count] of Object.entries([...requests.values()].reduce(mergeVectors, ours)))
      if (authors.includes(authorOf(stream)))
        for (const reader of readers) writes += count - ((requests.get(reader) ?? ours)[stream] ?? 0);
    return writes * writeMs;
  }

  const endAt = () => startMono + collectMs + airMs(members(), members());

  return {
    onRequest(peer, seen) {
      if (site.now.mono >= endAt()) {
        requests.clear();
        ours = replica.store.seen();
        startMono = site.now.mono;
      }
      requests.set(peer, seen);
    },
    answerAt: () => startMono + collectMs + airMs(earlier(), members()),
    askAt: (answeredAt) => (answeredAt ?? endAt()) + airMs(members(), earlier()),
  };
}
