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

/** Who looks on; a seat's page sees what concerns its pod, in a class with a lesson all of it (`null`). */
type Onlooker = "console" | "screen" | { readonly seatIn: PodId | null };

/** Keeps every page of a lab up to date. */
export type Broadcast = {
  /** A page has come: it is shown how things stand, and from now on what is new. */
  readonly welcome: (socket: ControlSocket, onlooker: Onlooker) => void;
  /**
   * Something has happened: consoles and screens are updated at once, if their next turn is still free; seats in
   * their turn.
   */
  readonly changed: () => void;
  /** Figures that change all the time have changed: every page is updated in its turn. */
  readonly drifted: () => void;
  /** Sends a picture now, whatever was sent before. */
  readonly now: () => void;
  readonly close: () => void;
};

/** The wall shows the moment, however busy the server is: a class looks for its votes there. */
const operatorsRest: Rest = { soonestMs: 200, mostMs: 200 };
/**
 * Phones are updated less often: at the pace of the wall a class of them cost the server more than all their
 * requests.
 */
const seatsRest: Rest = { soonestMs: 500, mostMs: 800 };

/** What pages other than the teacher's are told: nothing that would give the answer away. */
function forEverybody(picture: LabPicture): LabPicture {
  return { ...picture, teacher: null };
}

function withPod(picture: LabPicture, pod: PodId | null): LabPicture {
  return { ...forEverybody(picture), pods: picture.pods.filter(({ id }) => pod === null || id === pod) };
}

/** In a large pod only those links are told of that have something to tell. */
export function uncrowded(pod: PodPicture): PodPicture {
  if (pod.sites.length <= limits.sitesWithAllLinksTold) return pod;
  return { ...pod, links: pod.links.filter(({ status }) => status !== "up") };
}

/** Starts broadcasting; consoles and screens get everything, a seat its own pod only. */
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

  /** Skips empty rooms, since Socket.IO encodes a message before it looks who is there. */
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

/** Pages that are shown the same. Each gets the whole picture when it comes, and from then on what has changed in it. */
type Onlookers = {
  readonly room: string;
  readonly areThere: () => boolean;
  readonly enter: (socket: ControlSocket, picture: LabPicture) => void;
  readonly show: (picture: LabPicture) => void;
};

/** The pages in `room`; `seen` is what of a picture they may see, `drawn` what of that they have a use for. */
function createOnlookers(
  control: ControlPlane,
  room: string,
  seen: (picture: LabPicture) => LabPicture,
  drawn: (seen: LabPicture) => LabPicture | SeatPicture = (all) => all,
): Onlookers {
  let shown: LabPicture | SeatPicture | null = null;
  /**
   * Pages that have joined since the last picture. Theirs is a later one than the others have, so the next changes do
   * not apply to it: they get a whole picture.
   */
  const newcomers = `${room}:new`;
  /** Pages of the first version know no changes, only whole pictures. */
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

/** So much lies between two turns: `soonestMs`, and up to `mostMs` where the server is late. */
type Rest = { readonly soonestMs: number; readonly mostMs: number };

/** When pages are told what is new: in turns, a rest apart. */
type Pace = {
  /**
   * `early`: at once, in place of the next turn, so that the rate stays the same. Where that turn is used up already,
   * it waits for the one after.
   */
  readonly tell: (when: "early" | "in turn") => void;
  /** Tells now, whatever was told before. */
  readonly now: () => void;
  readonly close: () => void;
};

/** Even where nothing has changed, for the clocks in a picture. */
const latestMs = 1000;
/** Back-pressure: for each ms by which a picture was late, the next one waits so many ms longer. */
const restForLate = 20;

/** Calls `tellAll` at its pace, until it is closed. */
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
    // One turn at most is taken ahead, however often a teacher's commands are shown at once.
    turnAt = toldAt + restMs + Math.min(restMs, Math.max(0, turnAt - toldAt));
    tellAll();
  }

  /** A picture that cannot be made leaves this lab without news, and every other lab alone. */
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
