import { cityOf, listOf } from "../../../protocol/format";
import type { SiteId } from "../../../protocol/ids";
import type { AnsweringQuorum } from "../../../protocol/operation";
import { type QuorumRequirement, quorumRequirementOf } from "../../../protocol/quorum";
import { ownersOf } from "../../../protocol/ring";
import type { Refusal } from "../../merge/typed-value";
import { fail, giveUp, isOpen } from "../answer";
import { capacityOf } from "../capacity";
import type { Site } from "../site";
import type { Request } from "../types";
import type { Hints } from "./hints";
import type { Reachability, ReplicaRpc } from "./rpc";
import type { Quorum } from "./state";

/** Requests that wait for a quorum. */
type Waits = {
  /** `why` builds the refusal for a timeout. */
  readonly add: (request: Request, why: () => Refusal) => void;
  /** Times out waiting requests. */
  readonly tick: () => void;
  readonly onWritten: () => void;
  /** True if a write has timed out, none has succeeded since it began, and more are waiting. */
  readonly areTimingOut: () => boolean;
};

export function createWaits(site: Site): Waits {
  const waiting = new Map<Request, { readonly sinceMono: number; readonly why: () => Refusal }>();
  let writtenMono = Number.NEGATIVE_INFINITY;
  /** When the last write that timed out had begun. Forgotten once no write is waiting. */
  let expiredMono = Number.NEGATIVE_INFINITY;
  return {
    onWritten() {
      writtenMono = site.now.mono;
    },
    areTimingOut: () => expiredMono > writtenMono,
    add(request, why) {
      waiting.set(request, { sinceMono: site.now.mono, why });
    },
    tick() {
      if (![...waiting.keys()].some(({ op }) => op.f !== "get")) expiredMono = Number.NEGATIVE_INFINITY;
      // A busy replica answers only after its queue.
      const maxWaitMs = (site.view?.cluster.detector.timeoutMs ?? 0) + (capacityOf(site)?.queueMs ?? 0);
      for (const [request, { sinceMono, why }] of [...waiting]) {
        if (!isOpen(site, request)) waiting.delete(request);
        else if (site.now.mono - sinceMono >= maxWaitMs) {
          waiting.delete(request);
          if (request.op.f !== "get") expiredMono = sinceMono;
          giveUp(site, request, why());
        }
      }
    },
  };
}

/** The components that coordinate a client request. */
export type RequestCoordinator = {
  readonly state: Quorum;
  readonly rpc: ReplicaRpc;
  readonly hints: Hints;
  readonly reach: Reachability;
  readonly waits: Waits;
};

/** A key's replicas, and the stand-ins for unreachable ones. */
export type PreferenceList = {
  readonly owners: readonly SiteId[];
  /** By stand-in: the owners it stands in for. Empty where quorums are strict. */
  readonly standIns: ReadonlyMap<SiteId, readonly SiteId[]>;
};

export function preferenceListOf({ state, reach }: RequestCoordinator, key: string): PreferenceList {
  const { view } = state.site;
  // A drain spreads each key to every member, but only its usual owners are sure to have it.
  const owners = view === null ? [] : ownersOf({ ...view, phase: "serving" }, state.ring, key);
  const standIns = new Map<SiteId, readonly SiteId[]>();
  if (view?.cluster.quorum.sloppy !== true) return { owners, standIns };
  const up = state.ring.from(key).filter(reach.isUp);
  // Prefer non-owners; after that one site fills several slots, as Riak nodes do.
  const next = [...up.filter((member) => !owners.includes(member)), ...up];
  for (const [i, owner] of owners.filter((each) => !reach.isUp(each)).entries()) {
    const standIn = next[i % next.length];
    if (standIn !== undefined) standIns.set(standIn, [...(standIns.get(standIn) ?? []), owner]);
  }
  return { owners, standIns };
}

/** Lists each site once per replica slot it fills, as owner or stand-in. */
export function replicaSlotsOf(
  { owners, standIns }: PreferenceList,
  sites: Iterable<SiteId>,
): readonly SiteId[] {
  return [...sites].flatMap((site) => [
    ...(owners.includes(site) ? [site] : []),
    ...(standIns.get(site) ?? []).map(() => site),
  ]);
}

export function answeringQuorumOf({ owners }: PreferenceList, answered: Iterable<SiteId>): AnsweringQuorum {
  const sites = [...answered];
  const standIns = sites.filter((site) => !owners.includes(site));
  return { sites, replicas: owners.length, ...(standIns.length > 0 && { standIns }) };
}

/** The answers that a read (`r`) or a write (`w`) needs; null before the first view. */
export function requiredQuorum(
  { state: { site } }: RequestCoordinator,
  { owners }: PreferenceList,
  kind: "r" | "w",
): QuorumRequirement | null {
  const { view, identity } = site;
  return view === null ? null : quorumRequirementOf(view, identity.site, owners, view.cluster.quorum[kind]);
}

/** Fails the request, before anything is sent, if no quorum is reachable. Returns true if it did. */
export function failIfUnavailable(
  by: RequestCoordinator,
  request: Request,
  preferred: PreferenceList,
  kind: "r" | "w",
): boolean {
  const needed = requiredQuorum(by, preferred, kind);
  const up = [...new Set([...preferred.owners.filter(by.reach.isUp), ...preferred.standIns.keys()])];
  if (needed?.isMet(replicaSlotsOf(preferred, up))) return false;
  const who = up.length === 0 ? "none" : `only ${listOf(up.map(cityOf))}`;
  const verb = kind === "r" ? "read" : "write";
  const why = `A ${verb} of "${request.op.key}" needs ${needed?.description ?? "sites"}, but ${who} can be reached.`;
  fail(by.state.site, request, { error: "UNAVAILABLE", why });
  return true;
}
