import type { SeatWord } from "../../protocol/lab/seat";
import type { SeatPicture } from "../../protocol/lab/seat-picture";
import type { TraceEvent, TraceKind } from "../../protocol/trace";
import type { ConnectionEvents } from "../server/connection";
import type { SiteSeat } from "../view-model";

/** What a seat has heard and noticed, as its page shows it. */
export type SeatNews = {
  /** What the server says that is there to be shown. */
  readonly hears: Pick<ConnectionEvents, "onServer" | "onPicture" | "onTimeline" | "onWord" | "onBad">;
  readonly shown: () => Pick<SiteSeat, "server" | "serverAwaySince" | "notices" | "dropped">;
  /** The story of the pod that the seat is in. */
  readonly story: () => SiteSeat["story"];
  /** The seat is somewhere else now: what happened before is no part of that. */
  readonly forgetStory: () => void;
  readonly picture: () => SeatPicture | null;
  /** What the server last said to this seat alone. */
  readonly word: () => SeatWord;
  readonly isFrozen: () => boolean;
  /** A sentence for the student. */
  readonly notice: (text: string) => void;
  /** An event of this site's own trace. */
  readonly tell: (event: TraceEvent) => void;
  /** A message was dropped, by the error's name. */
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
      // What was done to the pod is part of every site's story; the rest each site tells itself.
      onTimeline(told) {
        for (const event of told) story.add(event);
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
const told: readonly TraceKind[] = ["role", "view", "detect", "fault", "discard", "note"];

/** A site's story, newest first: what happened to it, without the traffic. */
type Story = {
  readonly events: () => readonly TraceEvent[];
  /** Events that are no part of a story are passed over. */
  readonly add: (event: TraceEvent) => void;
};

function createStory(): Story {
  let events: readonly TraceEvent[] = [];
  return {
    events: () => events,
    add: (event) => {
      if (!told.includes(event.kind)) return;
      const later = events.findIndex((known) => known.atMs <= event.atMs);
      const at = later < 0 ? events.length : later;
      events = [...events.slice(0, at), event, ...events.slice(at)].slice(0, eventsKept);
    },
  };
}
