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
  /** When this site may send its next `writes`: after the earlier authors, and after its own earlier batches. */
  readonly answerAt: (writes: number) => number;
  readonly onSent: (writes: number) => void;
  /** When the sites before this one have fetched the rest, counting from the authors' last answer. */
  readonly askAt: (answeredAt: number | null) => number;
};

/** The air time allowed for one write to one site. At about 150 bytes, a heal then takes 3 Mbit/s. */
const writeMs = 0.4;
/** The air time allowed for one request. It is as long as a write, and also needs an acknowledgement. */
const requestMs = 2 * writeMs;
/** How long an author waits for more requests. It covers one of the relay's rounds. */
export const collectMs = 50;

export function createHealSchedule(site: Site, replica: ReplicaState): HealSchedule {
  const requests = new Map<SiteId, Vector>();
  /** What this site had as the heal began. Peers that do not ask were on its side, and so had the same. */
  let ours: Vector = {};
  /** The merge of `ours` and every request's version vector. */
  let latest: Vector = {};
  let startMono = Number.NEGATIVE_INFINITY;
  let sent = 0;
  const members = () => site.view?.members ?? [];
  const earlier = () => members().slice(0, members().indexOf(site.identity.site));

  /** A gap is what one reader lacks of one author's stream. Counts them, and the air time that fills them. */
  function gapsOf(authors: readonly SiteId[], readers: readonly SiteId[]) {
    const held = readers.map((reader) => requests.get(reader) ?? ours);
    let [count, writes] = [0, 0];
    for (const [stream, last] of Object.entries(latest)) {
      if (!authors.includes(authorOf(stream))) continue;
      for (const seen of held) {
        const gap = last - (seen[stream] ?? 0);
        writes += gap;
        if (gap > 0) count += 1;
      }
    }
    return { count, airMs: writes * writeMs };
  }

  /** Answers start after the requests. A site receives only its own, so it estimates their total as one per gap. */
  function turns() {
    const { count, airMs } = gapsOf(members(), members());
    const firstAt = startMono + collectMs + count * requestMs;
    return { firstAt, endAt: firstAt + airMs };
  }

  return {
    onRequest(peer, seen) {
      if (site.now.mono >= turns().endAt) {
        requests.clear();
        ours = replica.store.seen();
        latest = ours;
        startMono = site.now.mono;
        sent = 0;
      }
      requests.set(peer, seen);
      latest = mergeVectors(latest, seen);
    },
    answerAt: (writes) => turns().firstAt + gapsOf(earlier(), members()).airMs + (sent + writes) * writeMs,
    onSent(writes) {
      sent += writes;
    },
    askAt: (answeredAt) => (answeredAt ?? turns().endAt) + gapsOf(members(), earlier()).airMs,
  };
}
