import { err, ok, type Result } from "../../lib/kernel/result";
import type { PodId, SeatId } from "../../lib/protocol/ids";
import type { ApiError } from "../../lib/protocol/lab/api-error";
import type { PrivateSeatState } from "../../lib/protocol/lab/seat";
import type { ClaimReply, ClaimRequest } from "../../lib/protocol/lab/wire";
import { apiError } from "../api-error";
import { cityById } from "../catalogue";
import type { ControlSocket } from "../gateway/rooms";
import { confirmWithinMs } from "../pod/connections";
import { traceCommand } from "../pod/fault-control";
import type { Pod } from "../pod/pod";
import { hashSecret, matchesHash, newSeatId, newSecret } from "../secrets";
import { type FreeSeat, findFreeSeat, isClassFull } from "./free-seat";
import type { LabLog } from "./log";
import { runsSite, type SeatState, seatById } from "./seats";
import { activeLesson, classPod, hasGroups, type LabPod, type LabState, placeOf } from "./state";

/** A claim reply, before the caller adds the ICE servers. */
export type ClaimedSeat = Omit<ClaimReply, "iceServers">;

/** Assigns seats, and tracks their connected tabs and placement. */
export type Seating = {
  /** Takes a free site, or resumes a seat; resolves once the new incarnation is durable. */
  readonly claim: (request: ClaimRequest, isBot?: boolean) => Promise<Result<ClaimedSeat, ApiError>>;
  /** Claims a bot's seat again after the bot was lost; null if it is connected after all. */
  readonly reclaimForBot: (seatId: SeatId, secret: string) => Promise<ClaimedSeat | null>;
  /** Allocates the next incarnation for a restart in the same tab. All planes but control must reconnect. */
  readonly incarnate: (seatId: SeatId) => Promise<number | null>;
  /** Evicts the seat's holder and frees the seat. If it runs a site, that site's data is discarded. */
  readonly kick: (seat: SeatState) => Promise<void>;
  /**
   * Frees the owner's seat and moves the newcomer's into its place, with an empty disk. The newcomer keeps its own
   * credentials and must claim again, so no secret has to reach a phone that may be asleep.
   */
  readonly handOver: (owner: SeatState, newcomer: SeatState) => Promise<void>;
  /** The same for a place that is vacant. */
  readonly move: (seat: SeatState, to: Place) => Promise<void>;
  /** Registers an authenticated page, and sends it its placement and the active faults. */
  readonly enter: (seatId: SeatId, socket: ControlSocket) => void;
  readonly leave: (seatId: SeatId, socketId: string, reason: string) => void;
  readonly isHere: (seatId: SeatId) => boolean;
  /** Whether the seat has been neither connected nor claimed since then, as far as this process knows. */
  readonly isAwaySince: (seatId: SeatId, wallMs: number) => boolean;
  /** Attempts to join since the class became full; 0 while it has room. */
  readonly refusedJoins: () => number;
  /** The pod in which the seat runs its site; null where it runs none. */
  readonly podOf: (seatId: SeatId) => Pod | null;
  /** Resends a seat's placement and incarnation. */
  readonly sendPlacement: (seatId: SeatId) => void;
  /** Sends every seat its new placement after a change of act, in which the pods `ended` were closed. */
  readonly moveAll: (ended: readonly LabPod[]) => void;
  /** Sends a seat its private feedback, as the `private-state` event. */
  readonly sendFeedback: (seatId: SeatId) => void;
  /** Asks the seat's page to make itself known. False unless it is on screen and answers in time. */
  readonly find: (seatId: SeatId) => Promise<boolean>;
  /** Notifies every seat that the lab has ended. */
  readonly end: () => void;
};

type SeatingOptions = {
  readonly log: LabLog;
  readonly version: string;
  readonly pod: (id: PodId) => Pod | null;
  /** Opens a further pod of a lab with groups. */
  readonly openPod: (id: PodId) => Promise<void>;
  /** Called before a claim is answered, so that a growing cluster can give the seat a site. */
  readonly onClaim: (seat: SeatState) => void;
  readonly wallMs: () => number;
  /** Rejects if a claim could not be stored. */
  readonly checkStore: () => Promise<void>;
  readonly onChange: () => void;

  readonly feedbackFor: (seat: SeatState) => PrivateSeatState;
  readonly onError: (error: unknown) => void;
};

/** Timeout of the liveness probe to a seat's current tab. */
const probeMs = 500;
/**
 * Probe timeout for a seat in the claim's `held` list. It exceeds the ping timeout that disconnects a dead tab, so a
 * busy tab keeps its seat. Also the time allowed for a tab to connect after claiming.
 */
const patientProbeMs = 8_000;

/** A claimed seat is freed if no page connects in this time, or sooner if the lab is full. */
const unusedMs = 30_000;
const unusedWhenFullMs = 5_000;
/** In a full class, a newcomer takes the seat of a client who has been away for this long. */
const abandonedAfterMs = 5 * 60_000;

type Page = { readonly socket: ControlSocket; readonly claimedAs: number };

export function createSeating(options: SeatingOptions): Seating {
  const { log, version, onChange } = options;
  const state = log.state;
  const { code } = state();
  const pages = new Map<SeatId, Page>();
  /** Claim times of seats to which no page has ever connected, oldest first. */
  const unused = new Map<SeatId, number>();
  /** When each seat was claimed, until its tab connects. */
  const connecting = new Map<SeatId, number>();
  const leftAtMs = new Map<SeatId, number>();
  const openedAtMs = options.wallMs();
  let refusedJoins = 0;
  const seatOf = (id: SeatId) => seatById(state(), id);
  const isHere = (id: SeatId) => pages.has(id);

  /** Whether the seat's current tab answers a liveness probe. */
  async function isHeld(seat: SeatState, withinMs: number): Promise<boolean> {
    const socket = pages.get(seat.seatId)?.socket;
    if (socket === undefined) return false;
    return new Promise((resolve) => {
      const onGone = () => resolve(false);
      socket.once("disconnect", onGone);
      socket.timeout(withinMs).emit("probe", (error) => {
        socket.off("disconnect", onGone);
        resolve(error === null);
      });
    });
  }

  /** Resumes the most recently disconnected of the browser's seats (`held`) that no live tab is using. */
  async function resumeHeld({ held = [], pod }: ClaimRequest): Promise<ClaimedSeat | null> {
    const proven = held.flatMap((proof) => {
      const seat = authenticatedSeat(state(), proof);
      return seat === null || (pod !== undefined && (seat.pod ?? pod) !== pod) ? [] : [{ ...proof, seat }];
    });
    const isConnecting = (seatId: SeatId) =>
      options.wallMs() - (connecting.get(seatId) ?? 0) < patientProbeMs;
    const inUse = await Promise.all(
      proven.map(({ seat }) => isConnecting(seat.seatId) || isHeld(seat, patientProbeMs)),
    );
    const [idle] = proven
      // Another new tab may have claimed one while the probes were under way.
      .filter(({ seat, seatId }, i) => !inUse[i] && seatOf(seatId)?.claimedAs === seat.claimedAs)
      .sort((a, b) => (leftAtMs.get(b.seatId) ?? 0) - (leftAtMs.get(a.seatId) ?? 0));
    if (idle === undefined) return null;
    const updated = await nextIncarnation(idle.seatId, true);
    return updated && replyTo(updated, idle.secret, true);
  }

  async function claim(request: ClaimRequest, isBot = false): Promise<Result<ClaimedSeat, ApiError>> {
    await options.checkStore();
    const seat = authenticatedSeat(state(), request);
    if (seat !== null && request.secret !== undefined && !(await isHeld(seat, probeMs))) {
      const updated = await nextIncarnation(seat.seatId, true);
      if (updated !== null) return ok(replyTo(updated, request.secret, true));
    }
    const resumed = await resumeHeld(request);
    if (resumed !== null) return ok(resumed);
    freeUnused(unusedMs);
    const find = () => findFreeSeat(state(), { ...request, isBot }, { isHere, hasWritten });
    const first = find();
    if (!first.ok && first.error.code === "LAB_FULL") {
      freeUnused(unusedWhenFullMs);
      if (!isBot) freeAbandonedIfFull();
    }
    const spot = find();
    if (spot.ok) return take(spot.value, isBot);
    if (!isBot && spot.error.code === "LAB_FULL") {
      refusedJoins += 1;
      onChange();
    }
    return spot;
  }

  function hasWritten(seatName: string): boolean {
    const pod = classPod(state());
    return pod !== null && (options.pod(pod.id)?.counts().savedBySeat()[seatName] ?? 0) > 0;
  }

  /** A student who rejoins from another browser leaves a seat behind, and those would otherwise fill the class. */
  function freeAbandonedIfFull(): void {
    const lab = state();
    if (hasGroups(lab) || !isClassFull(lab)) return;
    const lastSeenMs = ({ seatId }: SeatState) =>
      connecting.get(seatId) ?? leftAtMs.get(seatId) ?? openedAtMs;
    const [seat] = lab.seats
      .filter((each) => !each.isBot && !isHere(each.seatId) && placeOf(lab, each).part !== "site")
      .sort((a, b) => lastSeenMs(a) - lastSeenMs(b));
    if (seat !== undefined && options.wallMs() - lastSeenMs(seat) >= abandonedAfterMs)
      void kick(seat).catch(options.onError);
  }

  /** Frees seats that were claimed but never connected. Claims are cheap and could otherwise fill the lab. */
  function freeUnused(afterMs: number): void {
    for (const [seatId, sinceMs] of unused) {
      if (options.wallMs() - sinceMs < afterMs) return;
      unused.delete(seatId);
      log.commit({ type: "seat-freed", seatId }).catch(options.onError);
    }
  }

  async function take(
    { pod, site, isNewPod, number = 1, replaces }: FreeSeat,
    isBot: boolean,
  ): Promise<Result<ClaimedSeat, ApiError>> {
    if (isNewPod && pod !== null) void options.openPod(pod).catch(options.onError);
    if (replaces !== undefined) void kick(replaces).catch(options.onError);
    refusedJoins = 0;
    const seatId = newSeatId();
    const secret = newSecret();
    const secretHash = hashSecret(secret);
    const atMs = options.wallMs();
    if (!isBot) unused.set(seatId, atMs);
    const claimed = log.commit({ type: "seat-claimed", pod, site, number, seatId, secretHash, isBot, atMs });
    const [seat] = await Promise.all([nextIncarnation(seatId, true), claimed]);
    return seat === null ? err(apiError("SEAT_EXPIRED")) : ok(replyTo(seat, secret, false));
  }

  /** Allocates the seat's next incarnation. Null if the seat was kicked during the probe. */
  async function nextIncarnation(seatId: SeatId, isClaim: boolean): Promise<SeatState | null> {
    const seat = seatOf(seatId);
    if (seat === null) return null;
    const incarnation = seat.incarnation + 1;
    const durable = log.commit({
      type: "incarnated",
      seatId,
      incarnation,
      isClaim,
      ...(isClaim && { version }),
    });
    if (isClaim) {
      connecting.set(seatId, options.wallMs());
      options.onClaim(seat);
    }
    const updated = seatOf(seatId);
    await durable.catch((error: unknown) => {
      // No tab will connect, and its next claim must not find the seat in use.
      connecting.delete(seatId);
      throw error;
    });
    onChange();
    return updated;
  }

  function replyTo(seat: SeatState, secret: string, resumed: boolean): ClaimedSeat {
    const { seatId, site, number, incarnation } = seat;
    const { city } = cityById(site);
    const { title } = state();
    const place = placeOf(state(), seat);
    return { seatId, secret, resumed, code, title, site, city, number, incarnation, place };
  }

  function podOf(seatId: SeatId): Pod | null {
    const seat = seatOf(seatId);
    const place = seat === null ? null : placeOf(state(), seat);
    return place?.part === "site" ? options.pod(place.pod) : null;
  }

  function place(seat: SeatState, socket: ControlSocket, isCaughtUp = false): void {
    socket.emit("assignment", {
      incarnation: seat.incarnation,
      place: placeOf(state(), seat),
      ...(isCaughtUp && { isCaughtUp }),
    });
    socket.emit("private-state", options.feedbackFor(seat));
    podOf(seat.seatId)?.attendance.attach("control", seat, socket);
  }

  function sendPlacement(seatId: SeatId, isCaughtUp = false): void {
    const [seat, page] = [seatOf(seatId), pages.get(seatId)];
    if (seat !== null && page !== undefined) place(seat, page.socket, isCaughtUp);
  }

  async function kick(seat: SeatState): Promise<void> {
    const pod = podOf(seat.seatId);
    const page = pages.get(seat.seatId);
    unused.delete(seat.seatId);
    const durable = log.commit({ type: "seat-freed", seatId: seat.seatId });
    pod?.attendance.expel(seat.site);
    // In an act, this would pass for the fault that the lesson planned.
    if (pod !== null && activeLesson(state()) === null) {
      pod.reachability.disconnected(seat.site, "server namespace disconnect");
      traceCommand(pod.trace, "crash", { site: seat.site, disk: "lost" });
    }
    end(page, "kicked");
    await pod?.coordinator.forget(seat.site);
    onChange();
    await durable;
  }

  async function handOver(owner: SeatState, newcomer: SeatState): Promise<void> {
    const { site } = owner;
    const running = podOf(owner.seatId);
    running?.attendance.expel(site);
    // Writes that only the old disk held now count as lost.
    if (running !== null) traceCommand(running.trace, "crash", { site, disk: "lost" });
    await Promise.all([
      running?.coordinator.forget(site),
      log.commit({ type: "seat-freed", seatId: owner.seatId }),
      move(newcomer, owner),
    ]);
  }

  function move(
    { seatId, secretHash, side }: SeatState,
    { pod, site, number, joinedAtMs: atMs }: Place,
  ): Promise<void> {
    end(pages.get(seatId), "moved");
    connecting.set(seatId, options.wallMs());
    return log.commit(
      { type: "seat-freed", seatId },
      { type: "seat-claimed", pod, site, number, seatId, secretHash, isBot: false, atMs },
      ...(side ? [{ type: "side-chosen" as const, seatId, side }] : []),
    );
  }

  return {
    claim,
    handOver,
    move,
    sendPlacement,
    async reclaimForBot(seatId, secret) {
      const seat = pages.has(seatId) ? null : await nextIncarnation(seatId, true);
      return seat && replyTo(seat, secret, true);
    },
    async incarnate(seatId) {
      const seat = await nextIncarnation(seatId, false);
      if (seat !== null) podOf(seatId)?.attendance.reincarnate(seat.site, seat.incarnation);
      return seat?.incarnation ?? null;
    },
    kick,
    enter(seatId, socket) {
      const seat = seatOf(seatId);
      if (seat === null) return;
      unused.delete(seatId);
      const before = pages.get(seatId);
      const { claimedAs } = seat;
      pages.set(seatId, { socket, claimedAs });
      connecting.delete(seatId);
      // The same claim means the same tab has reconnected. Otherwise the previous page has been superseded.
      const isSameTab = before?.claimedAs === claimedAs;
      if (!isSameTab) end(before, "superseded");
      place(seat, socket);
      if (seat.version !== version && !seat.isBot) {
        const text = `${cityById(seat.site).city} will reload, because the lab server has been upgraded.`;
        podOf(seatId)?.trace.record("coordinator", { kind: "note", text, outdated: seat.site });
      }
      onChange();
    },
    leave(seatId, socketId, reason) {
      const seat = seatOf(seatId);
      if (seat !== null) podOf(seatId)?.attendance.detach("control", seat.site, socketId, reason);
      if (pages.get(seatId)?.socket.id !== socketId) return;
      pages.delete(seatId);
      // A tab that vanished without closing its socket is noticed late.
      leftAtMs.set(seatId, options.wallMs() - (reason === "ping timeout" ? patientProbeMs : 0));
      onChange();
    },
    isHere,
    isAwaySince: (id, wallMs) => !isHere(id) && (connecting.get(id) ?? leftAtMs.get(id) ?? 0) <= wallMs,
    refusedJoins: () => (isClassFull(state()) ? refusedJoins : 0),
    podOf,
    moveAll(ended) {
      for (const seat of state().seats) {
        const wasMissing = ended.some((pod) => pod.missing.includes(seat.site) && runsSite(pod, seat));
        sendPlacement(seat.seatId, !wasMissing);
      }
    },
    sendFeedback(seatId) {
      const seat = seatOf(seatId);
      if (seat !== null) pages.get(seatId)?.socket.emit("private-state", options.feedbackFor(seat));
    },
    find: (seatId) =>
      new Promise((resolve) => {
        const socket = pages.get(seatId)?.socket;
        if (socket === undefined) return resolve(false);
        socket.timeout(confirmWithinMs).emit("find", (_error, isVisible) => resolve(isVisible === true));
      }),
    end() {
      for (const page of pages.values()) end(page, "lab-ended");
    },
  };
}

type Place = Pick<SeatState, "pod" | "site" | "number" | "joinedAtMs">;

function end(page: Page | undefined, why: "kicked" | "superseded" | "moved" | "lab-ended"): void {
  page?.socket.emit("revoked", why);
  page?.socket.disconnect();
}

/** The seat that the claim's credentials match, if any. */
function authenticatedSeat(lab: LabState, { seatId, secret }: ClaimRequest): SeatState | null {
  const seat = seatId === undefined ? null : seatById(lab, seatId);
  return seat !== null && secret !== undefined && matchesHash(secret, seat.secretHash) ? seat : null;
}
