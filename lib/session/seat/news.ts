import type { SeatWord } from "../../protocol/lab/seat";
import type { SeatPicture } from "../../protocol/lab/seat-picture";
import type { TraceEvent, TraceKind } from "../../protocol/trace";
import type { ConnectionEvents } from "../server/connection";
import type { SiteSeat } from "../view-model";

/** Collects the server updates and local notices that a seat's page displays. */
export type SeatNews = {
  /** Connection event handlers. */
  readonly hears: Pick<ConnectionEvents, "onServer" | "onPicture" | "onTimeline" | "onWord" | "onBad">;
  readonly shown: () => Pick<SiteSeat, "server" | "serverAwaySince" | "notices" | "dropped">;
  /** The timeline of the seat's current pod. */
  readonly story: () => SiteSeat["story"];
  /** Called when the seat is reassigned. */
  readonly forgetStory: () => void;
  readonly picture: () => SeatPicture | null;
  /** The seat's latest private state from the server. */
  readonly word: () => SeatWord;
  readonly isFrozen: () => boolean;
  /** Shows a message to the student. */
  readonly notice: (text: string) => void;
  /** Adds an event from this site's own trace to the timeline. */
  readonly tell: (event: TraceEvent) => void;
  /** Counts a dropped message under an error name. */
  readonly count: (name: string) => void;
};

const noticesKept = 10;

export function createSeatNews(onChange: () => void): SeatNews {
  let story = createStory();
  const dropped: Record<string, number> = {};
  let picture: SeatPicture | null = null;
  let server: SiteSeat["server"] = "connecting";
  let awaySince: number | null = null;
  let notices: readonly string[] = [];
  let word: SeatWord = { answer: null, lost: [] };

  function count(name: string): void {
    dropped[name] = (dropped[name] ?? 0) + 1;
  }

  return {
    hears: {
      onServer(connected, sinceMs) {
        server = connected ? "connected" : "away";
        awaySince = connected ? null : sinceMs;
        onChange();
      },
      onPicture(next) {
        picture = next;
        onChange();
      },
      // The server sends only the pod's faults. Each site adds its other events itself.
      onTimeline(events) {
        for (const event of events) story.add(event);
        onChange();
      },
      onWord(next) {
        word = next;
        onChange();
      },
      onBad: count,
    },
    shown: () => ({
      ...{ server, serverAwaySince: awaySince, notices },
      dropped: { ...dropped },
    }),
    story: () => story.events(),
    forgetStory() {
      story = createStory();
    },
    picture: () => picture,
    word: () => word,
    isFrozen: () => picture?.frozen ?? false,
    notice(text) {
      if (!notices.includes(text)) notices = [...notices, text].slice(-noticesKept);
      onChange();
    },
    tell: (event) => story.add(event),
    count,
  };
}

const eventsKept = 200;
const timelineKinds: readonly TraceKind[] = ["role", "view", "detect", "fault", "discard", "note"];

/** A site's notable events, newest first, without operations or messages. */
type Story = {
  readonly events: () => readonly TraceEvent[];
  /** Ignores kinds that are not in `timelineKinds`. */
  readonly add: (event: TraceEvent) => void;
};

function createStory(): Story {
  let events: readonly TraceEvent[] = [];
  return {
    events: () => events,
    add: (event) => {
      if (!timelineKinds.includes(event.kind)) return;
      const later = events.findIndex((known) => known.atMs <= event.atMs);
      const at = later < 0 ? events.length : later;
      events = [...events.slice(0, at), event, ...events.slice(at)].slice(0, eventsKept);
    },
  };
}
