import { changesBetween } from "../../lib/kernel/changes";
import type { LabCode, PodId } from "../../lib/protocol/ids";
import { type SeatSnapshot, seatSnapshotOf } from "../../lib/protocol/lab/seat-snapshot";
import type { LabSnapshot, PodSnapshot } from "../../lib/protocol/lab/snapshot";
import { limits } from "../../lib/protocol/limits";
import type { ServerClock } from "../clock";
import {
  type ControlPlane,
  type ControlSocket,
  consolesRoom,
  screensRoom,
  seatsRoom,
} from "../gateway/rooms";
import type { Pod } from "../pod/pod";
import type { Audience } from "../pod/timeline";
import type { Reader } from "./text-visibility";

export type Snapshots = Readonly<Record<Reader, () => LabSnapshot>>;

/** A page that receives updates. A seat sees only its pod, or every pod (`null`) in a lab without groups. */
type Subscriber = "console" | "screen" | { readonly seatIn: PodId | null; readonly isPhone: boolean };

/** Keeps every page of a lab up to date. */
export type Broadcast = {
  /** Subscribes a page and sends it the current state. */
  readonly subscribe: (socket: ControlSocket, subscriber: Subscriber) => void;
  /**
   * Signals a state change. Consoles and projectors are updated at once if the throttle allows; seats in their next
   * slot.
   */
  readonly changed: () => void;
  /** Signals a routine change in metrics. Every page is updated in its next slot. */
  readonly metricsChanged: () => void;
  /** Sends a snapshot immediately, bypassing the throttle. */
  readonly now: () => void;
  readonly close: () => void;
};

/** The projector does not back off under load: students watch it for their votes. */
const operatorInterval: ThrottleInterval = { minMs: 200, maxMs: 200 };
/** Seats are updated less often. At the projector's rate, their snapshots would cost more than all their requests. */
const seatInterval: ThrottleInterval = { minMs: 500, maxMs: 800 };

/** Strips teacher-only data, which would give the answer away or show unread text. */
function withoutTeacherData(lab: LabSnapshot): LabSnapshot {
  const {
    pagePreviews: _,
    storeProblem: _problem,
    experimentList: _list,
    reportToken: _token,
    predicted: _predicted,
    ...snapshot
  } = lab;
  return { ...snapshot, teacher: null };
}

function withPod(snapshot: LabSnapshot, pod: PodId | null): LabSnapshot {
  return {
    ...withoutTeacherData(snapshot),
    pods: snapshot.pods.filter(({ id }) => pod === null || id === pod),
  };
}

/** Omits healthy links from a large pod's snapshot. */
export function pruneHealthyLinks(pod: PodSnapshot): PodSnapshot {
  if (pod.sites.length <= limits.maxSitesWithAllLinks) return pod;
  return { ...pod, links: pod.links.filter(({ status }) => status !== "up") };
}

/** Starts broadcasting. Consoles and projectors get every pod; a seat gets its own. */
export function createBroadcast(options: {
  readonly lab: LabCode;
  readonly clock: ServerClock;
  readonly control: ControlPlane;
  readonly pods: () => readonly Pod[];
  /** The lab at this moment, for each reader. */
  readonly snapshots: () => Snapshots;
  readonly onError: (error: unknown) => void;
}): Broadcast {
  const { lab, clock, control, onError } = options;
  const consoles = createSubscriberGroup(control, consolesRoom(lab), ({ teacher }) => teacher());
  const screens = createSubscriberGroup(control, screensRoom(lab), ({ room }) => withoutTeacherData(room()));
  const seats = new Map<string, SubscriberGroup>();

  function seatGroup(pod: PodId | null, isPhone: boolean): SubscriberGroup {
    const room = seatsRoom(lab, pod, isPhone);
    const known = seats.get(room);
    if (known !== undefined) return known;
    const opened = createSubscriberGroup(control, room, (snapshots) =>
      seatSnapshotOf(withPod(snapshots.room(), pod), isPhone),
    );
    seats.set(room, opened);
    return opened;
  }

  /** After a restart, pages keep what they last saw until the stored trace has been read. This starts reading it. */
  function isKnown(): boolean {
    const unread = options.pods().filter((pod) => !pod.isComplete());
    for (const pod of unread) void pod.loadStoredTrace();
    return unread.length === 0;
  }

  /** Skips empty rooms, since Socket.IO encodes a message even if it has no recipients. */
  function show(rooms: readonly SubscriberGroup[]): void {
    const present = rooms.filter((room) => room.hasSubscribers());
    if (present.length === 0 || !isKnown()) return;
    const snapshots = options.snapshots();
    for (const room of present) room.show(snapshots);
  }

  function updateOperators(): void {
    show([consoles, screens]);
    sendTimeline("operators", () => (consoles.hasSubscribers() ? [consoles.room] : []));
  }

  function updateSeats(): void {
    show([...seats.values()]);
    // Only a site's page lists the timeline, and most of a hall are clients.
    sendTimeline("seats", ({ connections }) =>
      connections.all().flatMap(({ sockets }) => sockets.control?.id ?? []),
    );
  }

  function sendTimeline(audience: Audience, findRooms: (pod: Pod) => string[]): void {
    for (const pod of options.pods()) {
      const events = pod.timeline.take(audience);
      const rooms = events.length > 0 ? findRooms(pod) : [];
      if (rooms.length > 0) control.to(rooms).emit("timeline", { pod: pod.id, events });
    }
  }

  function subscribe(socket: ControlSocket, subscriber: Subscriber): void {
    const isSeat = typeof subscriber === "object";
    const room = isSeat
      ? seatGroup(subscriber.seatIn, subscriber.isPhone)
      : { console: consoles, screen: screens }[subscriber];
    room.enter(socket, isKnown() ? options.snapshots : null);
    if (room === screens) return;
    const isSubscribed = (pod: PodId) => !isSeat || subscriber.seatIn === null || subscriber.seatIn === pod;
    for (const { id, timeline } of options.pods().filter((pod) => isSubscribed(pod.id))) {
      const events = timeline.recent(isSeat ? "seats" : "operators");
      socket.emit("timeline", { pod: id, events });
    }
  }

  const operatorThrottle = createBroadcastThrottle(clock, operatorInterval, updateOperators, onError);
  const seatThrottle = createBroadcastThrottle(clock, seatInterval, updateSeats, onError);
  const throttles = [operatorThrottle, seatThrottle];
  return {
    subscribe,
    changed() {
      operatorThrottle.schedule("early");
      seatThrottle.schedule("next-slot");
    },
    metricsChanged() {
      for (const throttle of throttles) throttle.schedule("next-slot");
    },
    now() {
      for (const throttle of throttles) throttle.now();
    },
    close() {
      for (const throttle of throttles) throttle.close();
    },
  };
}

/** Pages that share a snapshot, sent as the `snapshot` event: in full on joining (`enter`), then as deltas (`show`). */
type SubscriberGroup = {
  readonly room: string;
  readonly hasSubscribers: () => boolean;
  readonly enter: (socket: ControlSocket, snapshots: (() => Snapshots) | null) => void;
  readonly show: (snapshots: Snapshots) => void;
};

/** `select` returns what the room may see. */
function createSubscriberGroup(
  control: ControlPlane,
  room: string,
  select: (snapshots: Snapshots) => LabSnapshot | SeatSnapshot,
): SubscriberGroup {
  let shown: LabSnapshot | SeatSnapshot | null = null;
  /** Pages that joined since the last broadcast. The next delta has a different base, so they get a full snapshot. */
  const newcomers = `${room}:new`;
  return {
    room,
    hasSubscribers: () => control.adapter.rooms.has(room),
    enter(socket, snapshots) {
      const size = control.adapter.rooms.get(room)?.size ?? 0;
      // An empty room is not updated, so its last snapshot may be of any age.
      if (size === 0) shown = null;
      // In a hall, a snapshot for each arrival would make joining quadratic. The next delta brings the page up to date.
      if (size >= limits.sitesPerPod && shown !== null) {
        void socket.join(room);
        socket.emit("snapshot", [shown]);
        return;
      }
      void socket.join([room, newcomers]);
      if (snapshots !== null) socket.emit("snapshot", [select(snapshots())]);
    },
    show(snapshots) {
      const next = select(snapshots);
      const changes = changesBetween(shown, next);
      if (changes !== null) control.to(room).except(newcomers).emit("snapshot", changes);
      if (control.adapter.rooms.has(newcomers)) {
        control.to(newcomers).emit("snapshot", [next]);
        control.in(newcomers).socketsLeave(newcomers);
      }
      shown = next;
    },
  };
}

/** Interval between broadcasts: `minMs`, growing to `maxMs` under load. */
type ThrottleInterval = { readonly minMs: number; readonly maxMs: number };

/** Limits broadcasts to one per time slot. */
type BroadcastThrottle = {
  /**
   * Schedules a broadcast. `early` borrows the next slot to send at once, which keeps the average rate. If that slot
   * is already used, it waits.
   */
  readonly schedule: (when: "early" | "next-slot") => void;
  /** Broadcasts immediately. */
  readonly now: () => void;
  readonly close: () => void;
};

/** Broadcast at least this often, to keep the snapshot's clocks current. */
const refreshEveryMs = 1000;
/** Back-pressure: extra wait, in ms, for each ms by which the last broadcast was late. */
const backoffFactor = 20;

/** Throttles calls to `send` until closed. */
export function createBroadcastThrottle(
  clock: ServerClock,
  { minMs, maxMs }: ThrottleInterval,
  send: () => void,
  onError: (error: unknown) => void,
): BroadcastThrottle {
  let nextSlotAt = 0;
  let cancelSlot: (() => void) | null = null;
  let dueAt = 0;
  let intervalMs = minMs;
  let cancelRefresh = clock.after(refreshEveryMs, tryNow);
  let isClosed = false;

  function now(): void {
    cancelSlot?.();
    cancelSlot = null;
    cancelRefresh();
    if (!isClosed) cancelRefresh = clock.after(refreshEveryMs, tryNow);
    const sentAt = clock.now();
    // Borrow at most one slot, however many teacher commands force a broadcast.
    nextSlotAt = sentAt + intervalMs + Math.min(intervalMs, Math.max(0, nextSlotAt - sentAt));
    send();
  }

  /** A failure to build one lab's snapshot must not affect other labs. */
  function tryNow(): void {
    try {
      now();
    } catch (error) {
      onError(error);
    }
  }

  function onTime(): void {
    const lateMs = clock.now() - dueAt;
    // Random jitter: labs that are updated in the same moment delay every heartbeat, and would stay in step.
    intervalMs = Math.min(maxMs, minMs + backoffFactor * lateMs) * (1 + clock.random() / 4);
    tryNow();
  }

  return {
    schedule(when) {
      const at = clock.now();
      const due = Math.max(at, when === "early" ? nextSlotAt - intervalMs : nextSlotAt);
      if (cancelSlot !== null && dueAt <= due) return;
      cancelSlot?.();
      dueAt = due;
      cancelSlot = clock.after(due - at, onTime);
    },
    now,
    close() {
      isClosed = true;
      cancelRefresh();
      cancelSlot?.();
    },
  };
}
