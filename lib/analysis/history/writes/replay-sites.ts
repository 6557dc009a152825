import type { Receipt } from "../../../cluster/merge/receipts";
import { createReceipts } from "../../../cluster/merge/receipts";
import { createMergeStore, type MergeStore } from "../../../cluster/merge/store";
import { actorOf, streamOf } from "../../../cluster/merge/write";
import type { Arrival } from "../../../cluster/trace/outcomes";
import { addToGroup } from "../../../kernel/lists";
import type { Cluster } from "../../../protocol/cluster";
import type { SiteId } from "../../../protocol/ids";
import { limits } from "../../../protocol/limits";
import type { ReplicatedOp } from "../../../protocol/site/replicated-op";

/** The simulated sites of a merge replay, each with a store that maintains every merge rule. */
export type ReplaySites = {
  /** Registers a site. Its index determines its Yjs client id. */
  readonly register: (site: SiteId) => void;
  /** Opens the site's store, or a fresh one if the write belongs to a new stream, after a lost disk. */
  readonly enter: (site: SiteId, write?: Arrival) => void;
  /** A site's store, with everything that has been delivered to it. */
  readonly at: (site: SiteId) => MergeStore;
  /** The stream in which a site writes now. */
  readonly streamOf: (site: SiteId) => string;
  readonly isRecorded: (name: string) => boolean;
  /** Records an accepted write under its id in the trace. */
  readonly record: (name: string, op: ReplicatedOp) => void;
  /** Delivers a write, and its predecessors in the same stream, to a site. */
  readonly deliver: (site: SiteId, name: string | null) => void;
  /** Brings the first store up to date with every write. In the end all sites hold the same, so one is enough. */
  readonly converge: () => { readonly store: MergeStore | null; readonly receipts: readonly Receipt[] };
};

export function createReplaySites({ lww, app }: Pick<Cluster, "lww" | "app">): ReplaySites {
  const places: SiteId[] = [];
  const stores = new Map<SiteId, MergeStore>();
  const accepted = new Map<string, ReplicatedOp>();
  const streams = new Map<string, ReplicatedOp[]>();
  /** Deliveries wait until a store is used, which that of a replica that serves nobody never is. */
  const inboxes = new Map<SiteId, ReplicatedOp[]>();
  /** The first store's latest receipt per write and rule. */
  const receipts = createReceipts(limits.receiptsReported);

  function register(site: SiteId): void {
    if (!places.includes(site)) places.push(site);
  }

  function open(site: SiteId, stream: string): MergeStore {
    register(site);
    const incarnation = Number(/#(\d+)$/.exec(stream)?.[1] ?? 1);
    const [first = site] = stores.keys();
    const actor = actorOf(places.indexOf(site), incarnation);
    const store = createMergeStore(site, actor, lww, site === first ? receipts : "none");
    store.setAppRules(app.rules);
    stores.set(site, store);
    return store;
  }

  function deliverUpTo(store: MergeStore, stream: string, n: number): void {
    const have = store.seen()[stream] ?? 0;
    for (const op of (streams.get(stream) ?? []).slice(have, n)) store.apply(op, op.wallMs);
  }

  function firstStore(): MergeStore | null {
    const [first = null] = stores.values();
    return first;
  }

  function enter(site: SiteId, write?: Arrival): MergeStore {
    const known = stores.get(site);
    const stream = write?.stream ?? known?.stream ?? site;
    if (known?.stream === stream) return known;
    inboxes.delete(site);
    const store = open(site, stream);
    // After a lost disk the site was rebuilt by a full sync, which is not traced. The vector of its first write
    // shows what it received.
    for (const [each, n] of Object.entries(write?.shadow ?? {})) deliverUpTo(store, each, n);
    return store;
  }

  function at(site: SiteId): MergeStore {
    const store = enter(site);
    for (const op of inboxes.get(site)?.splice(0) ?? [])
      deliverUpTo(store, streamOf(op.origin, op.actor), op.seq);
    return store;
  }

  return {
    register,
    enter,
    at,
    streamOf: (site) => stores.get(site)?.stream ?? site,
    isRecorded: (name) => accepted.has(name),
    record(name, op) {
      const stream = streamOf(op.origin, op.actor);
      accepted.set(name, op);
      addToGroup(streams, stream, op);
    },
    deliver(site, name) {
      const op = name === null ? undefined : accepted.get(name);
      // Opening a store empties its inbox.
      const store = enter(site);
      if (op !== undefined) addToGroup(inboxes, site, op);
      if (store === firstStore()) at(site);
    },
    converge() {
      const store = firstStore();
      if (store !== null) for (const [stream, { length }] of streams) deliverUpTo(store, stream, length);
      return { store, receipts: receipts.list().toReversed() };
    },
  };
}
