import type { PrivateSeatState } from "../../protocol/lab/seat";
import type { SeatSnapshot } from "../../protocol/lab/seat-snapshot";
import { isListed } from "../../protocol/lab/timeline";
import type { TraceEvent } from "../../protocol/trace";
import type { OnChange } from "../paced-store";
import type { ConnectionEvents } from "../server/connection";
import type { SiteSeat } from "../view-model";

/** The page's clock, and whether the device has a network. */
type Device = { readonly now: () => number; readonly isOnline: () => boolean };

const browser: Device = { now: () => performance.now(), isOnline: () => navigator.onLine };

/** Collects the server updates and local notices that a seat's page displays. */
export type SeatFeed = Device & {
  /** Connection event handlers. */
  readonly handlers: Pick<
    ConnectionEvents,
    "onConnectionChange" | "onSnapshot" | "onTimeline" | "onPrivateState" | "onFind" | "onDropped"
  >;
  readonly status: () => Pick<SiteSeat, "server" | "serverAwaySince" | "foundAtMs" | "notices" | "dropped">;
  /** When the server connection was last lost, even if it is back. */
  readonly lastAwaySince: () => number | null;
  /** The timeline of the seat's current pod. */
  readonly timeline: () => SiteSeat["timeline"];
  /** Called when the seat is reassigned. */
  readonly clearTimeline: () => void;
  readonly snapshot: () => SeatSnapshot | null;
  /** The seat's latest private state from the server. */
  readonly privateState: () => PrivateSeatState;
  readonly isFrozen: () => boolean;
  /** Shows a message to the student. */
  readonly notice: (text: string) => void;
  /** Adds an event from this site's own trace to the timeline. */
  readonly addEvent: (event: TraceEvent) => void;
  /** Counts a dropped message under an error name. */
  readonly count: (name: string) => void;
};

const maxNotices = 10;

export function createSeatFeed(onChange: OnChange, device = browser): SeatFeed {
  let log = createTimeline();
  const dropped: Record<string, number> = {};
  let snapshot: SeatSnapshot | null = null;
  let server: SiteSeat["server"] = "connecting";
  let awaySince: number | null = null;
  let foundAtMs: number | undefined;
  let notices: readonly string[] = [];
  let privateState: PrivateSeatState = { answer: null, lost: [] };

  function count(name: string): void {
    dropped[name] = (dropped[name] ?? 0) + 1;
  }

  return {
    ...device,
    handlers: {
      onConnectionChange(connected, sinceMs) {
        server = connected ? "connected" : "away";
        if (!connected) awaySince = sinceMs;
        onChange();
      },
      onSnapshot(next) {
        snapshot = next;
        onChange();
      },
      // The server sends only the pod's faults. Each site adds its other events itself.
      onTimeline(events) {
        for (const event of events) log.add(event);
        onChange();
      },
      onPrivateState(next) {
        privateState = next;
        onChange("routine");
      },
      onFind() {
        foundAtMs = device.now();
        onChange();
      },
      onDropped: count,
    },
    status: () => ({
      server,
      serverAwaySince: server === "away" ? awaySince : null,
      foundAtMs,
      notices,
      dropped: { ...dropped },
    }),
    lastAwaySince: () => awaySince,
    timeline: () => log.events(),
    clearTimeline() {
      log = createTimeline();
    },
    snapshot: () => snapshot,
    privateState: () => privateState,
    isFrozen: () => snapshot?.frozen ?? false,
    notice(text) {
      if (!notices.includes(text)) notices = [...notices, text].slice(-maxNotices);
      onChange();
    },
    addEvent: (event) => log.add(event),
    count,
  };
}

const maxEvents = 200;

/** A site's notable events, newest first, without operations or messages. */
type Timeline = {
  readonly events: () => readonly TraceEvent[];
  /** Ignores events that pages do not list. */
  readonly add: (event: TraceEvent) => void;
};

function createTimeline(): Timeline {
  let events: readonly TraceEvent[] = [];
  return {
    events: () => events,
    add: (event) => {
      if (!isListed(event)) return;
      const later = events.findIndex((known) => known.atMs <= event.atMs);
      const at = later < 0 ? events.length : later;
      events = [...events.slice(0, at), event, ...events.slice(at)].slice(0, maxEvents);
    },
  };
}
