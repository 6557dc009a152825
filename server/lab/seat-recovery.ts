import type { SeatId, SiteId } from "../../lib/protocol/ids";
import { pendingIn } from "../../lib/protocol/lab/hand-step";
import type { PrivateSeatState } from "../../lib/protocol/lab/seat";
import type { SeatRequest } from "../../lib/protocol/lab/teacher";
import { ifPlaying } from "../../lib/teaching/lesson/phases";
import type { ServerClock } from "../clock";
import type { Seating } from "./seating";
import { type SeatState, seatById } from "./seats";
import { classPod, type LabState, placeOf, runnersOf } from "./state";

/**
 * A browser that has forgotten its seat joins as a newcomer, and nothing proves who it was. Its arrival is enough to
 * stop waiting for the closed tab, but only the teacher can give it the seat. Requests are not stored: after a server
 * restart the student is offered the seat again.
 */
export type SeatRecovery = {
  readonly offerFor: (seat: SeatState) => Pick<PrivateSeatState, "recovery">;
  /** Ignored unless the site is on offer. A seat may ask once. */
  readonly request: (seatId: SeatId, site: SiteId) => void;
  /** Oldest first. */
  readonly pending: () => SeatRequest[];
  /** Resolves to false if the request is not pending. */
  readonly decide: (seatId: SeatId, isAllowed: boolean) => Promise<boolean>;
  readonly close: () => void;
};

type SeatRecoveryOptions = {
  readonly state: () => LabState;
  readonly clock: ServerClock;
  readonly seating: Seating;
  /** Ends the current `restart` step's wait for this site. */
  readonly stopWaitingFor: (site: SiteId) => void;
  readonly onChange: () => void;
};

const pollEveryMs = 500;

export function createSeatRecovery(options: SeatRecoveryOptions): SeatRecovery {
  const { state, clock, seating } = options;
  const requests = new Map<SeatId, { readonly owner: SeatId; isRefused: boolean }>();
  /** The one closed tab that each newcomer accounts for. The lesson's own record of it lags behind. */
  const accountedFor = new Map<SeatId, string>();
  const tabOf = ({ seatId, incarnation }: SeatState) => `${seatId} ${incarnation}`;
  const lastSent = new Map<SeatId, string | undefined>();
  const ownersFor = (seatId: SeatId) => absentOwners(state(), seating, seatId);
  const requestedBy = (id: SeatId) => ownersFor(id).find(({ seatId }) => seatId === requests.get(id)?.owner);
  let cancel = clock.after(pollEveryMs, poll);

  function poll(): void {
    cancel = clock.after(pollEveryMs, poll);
    for (const { seatId } of state().seats) {
      if (!seating.isHere(seatId)) continue;
      if (JSON.stringify(recoveryOf(seatId)) !== lastSent.get(seatId)) seating.sendFeedback(seatId);
      const step = ifPlaying(state().class?.lessonState.run)?.manualStep;
      if (step?.do !== "restart" || accountedFor.has(seatId)) continue;
      const owner = ownersFor(seatId).find(
        (each) => pendingIn(step).includes(each.site) && ![...accountedFor.values()].includes(tabOf(each)),
      );
      if (owner === undefined) continue;
      accountedFor.set(seatId, tabOf(owner));
      options.stopWaitingFor(owner.site);
    }
  }

  function recoveryOf(seatId: SeatId): PrivateSeatState["recovery"] {
    const request = requests.get(seatId);
    const owners = ownersFor(seatId).filter((owner) => owner.seatId === (request?.owner ?? owner.seatId));
    if (owners.length === 0) return undefined;
    const status = request === undefined ? "offered" : request.isRefused ? "refused" : "requested";
    return { status, sites: owners.map(({ site }) => site) };
  }

  return {
    offerFor({ seatId }) {
      const recovery = recoveryOf(seatId);
      lastSent.set(seatId, JSON.stringify(recovery));
      return { ...(recovery && { recovery }) };
    },
    request(seatId, site) {
      const owner = ownersFor(seatId).find((each) => each.site === site);
      if (owner === undefined || requests.has(seatId)) return;
      requests.set(seatId, { owner: owner.seatId, isRefused: false });
      seating.sendFeedback(seatId);
      options.onChange();
    },
    pending: () =>
      [...requests].flatMap(([id, { isRefused }]) => {
        const [seat, owner] = [seatById(state(), id), requestedBy(id)];
        return seat && owner && !isRefused ? [{ id, from: seat.site, site: owner.site }] : [];
      }),
    async decide(seatId, isAllowed) {
      const [request, seat, owner] = [requests.get(seatId), seatById(state(), seatId), requestedBy(seatId)];
      if (request?.isRefused !== false || seat === null || owner === undefined) return false;
      request.isRefused = !isAllowed;
      if (isAllowed) await seating.handOver(owner, seat);
      else seating.sendFeedback(seatId);
      return true;
    },
    close: () => cancel(),
  };
}

/**
 * The students whom a seat could belong to: those who run a site and have been away since before it joined. A request
 * therefore lapses for good when the owner returns. Only a client who joined during this act qualifies, because it has
 * no disk or trace to carry into another city.
 */
function absentOwners(lab: LabState, seating: Seating, seatId: SeatId): readonly SeatState[] {
  const [pod, seat] = [classPod(lab), seatById(lab, seatId)];
  if (pod?.act == null || seat === null || seat.isBot || seat.joinedAtMs < pod.openedAtMs) return [];
  if (placeOf(lab, seat).part !== "customer") return [];
  return runnersOf(lab, pod.id).filter(
    (owner) => !owner.isBot && seating.isAwaySince(owner.seatId, seat.joinedAtMs),
  );
}
