import { changesBetween } from "../../lib/kernel/changes";
import type { LabCode, PodId } from "../../lib/protocol/ids";
import type { LabPicture, PodPicture } from "../../lib/protocol/lab/picture";
import { type SeatPicture, seatPictureOf } from "../../lib/protocol/lab/seat-picture";
import { limits } from "../../lib/protocol/limits";
import { isOfFirstVersion } from "../gateway/first-version";
import {
  type ControlPlane,
  type ControlSocket,
  consolesRoom,
  screensRoom,
  seatsRoom,
} from "../gateway/rooms";
import type { Pod } from "../pod/pod";
import type { Audience } from "../pod/timeline";

/** A page that receives updates. A seat sees only its pod, or every pod (`null`) in a lab with a lesson. */
type Onlooker = "console" | "screen" | { readonly seatIn: PodId | null };

/** Keeps every page of a lab up to date. */
export type Broadcast = {
  /** Subscribes a page and sends it the current state. */
  readonly welcome: (socket: ControlSocket, onlooker: Onlooker) => void;
  /**
   * Signals a state change. Consoles and projectors are updated at once if the throttle allows; seats in their next
   * slot.
   */
  readonly changed: () => void;
  /** Signals a routine change in metrics. Every page is updated in its next slot. */
  readonly drifted: () => void;
  /** Sends a snapshot immediately, bypassing the throttle. */
  readonly now: () => void;
  readonly close: () => void;
};

/** The projector does not back off under load: students watch it for their votes. */
const operatorsRest: Rest = { soonestMs: 200, mostMs: 200 };
/** Seats are updated less often. At the projector's rate, their snapshots would cost more than all their requests. */
const seatsRest: Rest = { soonestMs: 500, mostMs: 800 };

/** Strips teacher-only data, which would give the answer away. */
function forEverybody(picture: LabPicture): LabPicture {
  return { ...picture, teacher: null };
}

function withPod(picture: LabPicture, pod: PodId | null): LabPicture {
  return { ...forEverybody(picture), pods: picture.pods.filter(({ id }) => pod === null || id === pod) };
}

/** Omits healthy links from a large pod's snapshot. */
export function uncrowded(pod: PodPicture): PodPicture {
  if (pod.sites.length <= limits.sitesWithAllLinksTold) return pod;
  return { ...pod, links: pod.links.filter(({ status }) => status !== "up") };
}

/** Starts broadcasting. Consoles and projectors get every pod; a seat gets its own. */
export function createBroadcast(options: {
  readonly lab: LabCode;
  readonly control: ControlPlane;
  readonly isClass: boolean;
  readonly pods: () => readonly Pod[];
  readonly picture: () => LabPicture;
  readonly onError: (error: unknown) => void;
}): Broadcast {
  const { lab, control, isClass, onError } = options;
  const consoles = createOnlookers(control, consolesRoom(lab), (picture) => picture);
  const screens = createOnlookers(control, screensRoom(lab), forEverybody);
  const seats = new Map<PodId | null, Onlookers>();

  function seatsIn(pod: PodId | null): Onlookers {
    const known = seats.get(pod);
    if (known !== undefined) return known;
    const opened = createOnlookers(
      control,
      seatsRoom(lab, pod),
      (picture) => withPod(picture, pod),
      seatPictureOf,
    );
    seats.set(pod, opened);
    return opened;
  }

  /** Skips empty rooms, since Socket.IO encodes a message even if it has no recipients. */
  function show(rooms: readonly Onlookers[]): void {
    const present = rooms.filter((room) => room.areThere());
    if (present.length === 0) return;
    const picture = options.picture();
    for (const room of present) room.show(picture);
  }

  function tellOperators(): void {
    show([consoles, screens]);
    tellStory("operators", () => [consoles, screens]);
  }

  function tellSeats(): void {
    show([...seats.values()]);
    tellStory("seats", (pod) => [seatsIn(isClass ? null : pod)]);
  }

  function tellStory(audience: Audience, roomsOf: (pod: PodId) => readonly Onlookers[]): void {
    for (const { id, timeline } of options.pods()) {
      const events = timeline.take(audience);
      const rooms = roomsOf(id).filter((each) => each.areThere());
      if (events.length === 0 || rooms.length === 0) continue;
      control.to(rooms.map(({ room }) => room)).emit("timeline", { pod: id, events });
    }
  }

  function welcome(socket: ControlSocket, onlooker: Onlooker): void {
    const isSeat = typeof onlooker === "object";
    const room = isSeat ? seatsIn(onlooker.seatIn) : onlooker === "console" ? consoles : screens;
    room.enter(socket, options.picture());
    const isTold = (pod: PodId) => !isSeat || onlooker.seatIn === null || onlooker.seatIn === pod;
    for (const { id, timeline } of options.pods().filter((pod) => isTold(pod.id))) {
      const events = timeline.recent(isSeat ? "seats" : "operators");
      socket.emit("timeline", { pod: id, events });
    }
  }

  const wall = createPace(operatorsRest, tellOperators, onError);
  const phones = createPace(seatsRest, tellSeats, onError);
  const paces = [wall, phones];
  return {
    welcome,
    changed() {
      wall.tell("early");
      phones.tell("in turn");
    },
    drifted() {
      for (const pace of paces) pace.tell("in turn");
    },
    now() {
      for (const pace of paces) pace.now();
    },
    close() {
      for (const pace of paces) pace.close();
    },
  };
}

/** Pages that share a snapshot. Each gets it in full on joining, then deltas. */
type Onlookers = {
  readonly room: string;
  readonly areThere: () => boolean;
  readonly enter: (socket: ControlSocket, picture: LabPicture) => void;
  readonly show: (picture: LabPicture) => void;
};

/** `restrict` removes what the room may not see; `project` reduces the rest to what it renders. */
function createOnlookers(
  control: ControlPlane,
  room: string,
  seen: (picture: LabPicture) => LabPicture,
  drawn: (seen: LabPicture) => LabPicture | SeatPicture = (all) => all,
): Onlookers {
  let shown: LabPicture | SeatPicture | null = null;
  /** Pages that joined since the last broadcast. The next delta has a different base, so they get a full snapshot. */
  const newcomers = `${room}:new`;
  /** First-release pages cannot read deltas. */
  const first = `${room}:first`;
  return {
    room,
    areThere: () => control.adapter.rooms.has(room),
    enter(socket, picture) {
      const isFirst = isOfFirstVersion(socket);
      void socket.join([room, isFirst ? first : newcomers]);
      socket.emit("picture", isFirst ? seen(picture) : [drawn(seen(picture))]);
    },
    show(picture) {
      const next = drawn(seen(picture));
      const changes = changesBetween(shown, next);
      if (changes !== null) control.to(room).except([newcomers, first]).emit("picture", changes);
      if (control.adapter.rooms.has(first)) control.to(first).emit("picture", seen(picture));
      if (control.adapter.rooms.has(newcomers)) {
        control.to(newcomers).emit("picture", [next]);
        control.in(newcomers).socketsLeave(newcomers);
      }
      shown = next;
    },
  };
}

/** Interval between broadcasts: `soonestMs`, growing to `mostMs` under load. */
type Rest = { readonly soonestMs: number; readonly mostMs: number };

/** Limits broadcasts to one per time slot. */
type Pace = {
  /**
   * Schedules a broadcast. `early` borrows the next slot to send at once, which keeps the average rate. If that slot
   * is already used, it waits.
   */
  readonly tell: (when: "early" | "in turn") => void;
  /** Broadcasts immediately. */
  readonly now: () => void;
  readonly close: () => void;
};

/** Broadcast at least this often, to keep the snapshot's clocks current. */
const latestMs = 1000;
/** Back-pressure: extra wait, in ms, for each ms by which the last broadcast was late. */
const restForLate = 20;

/** Throttles calls to `send` until closed. */
export function createPace(
  { soonestMs, mostMs }: Rest,
  tellAll: () => void,
  onError: (error: unknown) => void,
): Pace {
  let turnAt = 0;
  let timer: NodeJS.Timeout | null = null;
  let dueAt = 0;
  let restMs = soonestMs;
  const refreshing = setInterval(tryNow, latestMs);

  function now(): void {
    if (timer !== null) clearTimeout(timer);
    timer = null;
    refreshing.refresh();
    const toldAt = performance.now();
    // Borrow at most one slot, however many teacher commands force a broadcast.
    turnAt = toldAt + restMs + Math.min(restMs, Math.max(0, turnAt - toldAt));
    tellAll();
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
    const lateMs = performance.now() - dueAt;
    // Random jitter: labs that are updated in the same moment delay every heartbeat, and would stay in step.
    restMs = Math.min(mostMs, soonestMs + restForLate * lateMs) * (1 + Math.random() / 4);
    tryNow();
  }

  return {
    tell(when) {
      const at = performance.now();
      const due = Math.max(at, when === "early" ? turnAt - restMs : turnAt);
      if (timer !== null && dueAt <= due) return;
      if (timer !== null) clearTimeout(timer);
      dueAt = due;
      timer = setTimeout(onTime, due - at);
    },
    now,
    close() {
      clearInterval(refreshing);
      if (timer !== null) clearTimeout(timer);
    },
  };
}
