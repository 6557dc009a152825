import type { PodId, SeatId, SiteId } from "../../lib/protocol/ids";
import { textId } from "../../lib/protocol/lab/redaction";
import type { StudentText, StudentTextEntry } from "../../lib/protocol/lab/student-text";
import { limits } from "../../lib/protocol/limits";
import { authorOf, cityOfSeat, seatNameOf } from "../../lib/protocol/seat-name";
import type { TraceEvent } from "../../lib/protocol/trace";
import { runsOf } from "../../lib/teaching/lesson/runs";
import { cityById } from "../catalogue";
import type { LabStore } from "../store/lab-store";
import { stringsIn } from "./own-text";
import { seatById } from "./seats";
import type { LabState } from "./state";
import { hasGroups } from "./state";
import { visibilityIn } from "./text-visibility";

/** What students have typed in a lab: lines, keys, values and merge functions. */
export type StudentTextIndex = {
  /** Matches text and author, ignoring case. */
  readonly search: (query: string) => Promise<StudentText>;
  readonly ids: () => Promise<readonly string[]>;
};

/** `seatId` is absent if the author has left, or is not a student. */
type Typed = { readonly text: string; readonly author: string; readonly seatId?: SeatId | undefined };
/** Each author's label, and their seat. */
type Authors = Map<string, Typed["seatId"]>;

const maxIndexed = 5_000;
const maxListed = 200;

/** Reads the stored traces incrementally and only on demand, so it needs no storage of its own. */
export function createStudentTextIndex(store: LabStore, state: () => LabState): StudentTextIndex {
  const entries = new Map<string, { readonly text: string; readonly authors: Authors }>();
  const cursors = new Map<PodId, number>();
  let updating: Promise<void> | null = null;

  function add(typed: readonly Typed[]): void {
    const visibilityOf = visibilityIn(state());
    for (const { text, author, seatId } of typed) {
      if (visibilityOf(text) === "own") continue;
      const id = textId(text);
      const entry = entries.get(id) ?? { text, authors: new Map() };
      entry.authors.set(author, seatId);
      entries.set(id, entry);
    }
    for (const id of entries.keys()) {
      if (entries.size <= maxIndexed) break;
      if (!state().text.removed.includes(id)) entries.delete(id);
    }
  }

  async function readNew(): Promise<void> {
    for (const { id, openedAtMs } of state().pods) {
      const nextPage = () => store.readTrace(state().code, id, cursors.get(id) ?? 0);
      for (let page = await nextPage(); page !== null; page = await nextPage()) {
        add(typedInTrace(page.lines, openedAtMs, state()));
        cursors.set(id, page.row);
      }
    }
    add(typedInFunctions(state()));
  }

  function update(): Promise<void> {
    updating ??= readNew().finally(() => {
      updating = null;
    });
    return updating;
  }

  return {
    async search(query) {
      await update();
      const visibilityOf = visibilityIn(state());
      const matches = [...entries]
        .map(([id, { text, authors }]) => ({
          id,
          text: text.slice(0, limits.codeChars),
          authors: [...authors.keys()],
          ...soleAuthorOf(authors, state()),
          isShown: visibilityOf(text) === "shown",
          isRemoved: visibilityOf(text) === "removed",
        }))
        .filter(({ text, authors }) =>
          [text, ...authors].join("\n").toLowerCase().includes(query.toLowerCase()),
        );
      return { entries: matches.slice(-maxListed).reverse(), total: matches.length };
    },
    async ids() {
      await update();
      return [...entries.keys()];
    },
  };
}

function soleAuthorOf(authors: Authors, lab: LabState): Pick<StudentTextEntry, "soleAuthor"> {
  const [seatId] = authors.values();
  if (hasGroups(lab) || authors.size > 1 || seatId === undefined) return {};
  const seat = seatById(lab, seatId);
  return seat === null ? {} : { soleAuthor: { site: seat.site, seat: seat.number } };
}

function typedInTrace(lines: string, openedAtMs: number, lab: LabState): readonly Typed[] {
  const { sites, seats } = lab;
  const visibilityOf = visibilityIn(lab);
  const holders = new Map(seats.map((seat) => [seatNameOf(seat), seat]));
  return lines.split("\n").flatMap((line) => {
    if (!line.includes('"kind":"invoke"')) return [];
    const [json = ""] = line.split("\t");
    const event = JSON.parse(json) as TraceEvent;
    if (event.kind !== "invoke") return [];
    const texts = stringsIn([event.key, event.arg]);
    const seatName = authorOf(event.id) ?? "";
    const site = sites.find((each) => each === cityOfSeat(seatName));
    // Whatever the room sees masked must be listed, so that the teacher can show it.
    if (site === undefined)
      return texts.flatMap((text) => (visibilityOf(text) === "waiting" ? { text, author: "A command" } : []));
    const author = authorLabel(site, seatName);
    // Seat names are reused, and a newcomer is not to blame for the previous holder's text.
    const holder = holders.get(seatName);
    const seatId = holder && holder.joinedAtMs <= openedAtMs + event.atMs ? holder.seatId : undefined;
    return texts.map((text) => ({ text, author, seatId }));
  });
}

/** "Lima" for a city's first seat, then "Lima 2". */
function authorLabel(site: SiteId, seatName: string): string {
  return cityById(site).city + seatName.slice(site.length).replace(".", " ");
}

/** The report prints the functions, and the projector shows whatever the chosen one returns. */
function typedInFunctions({ class: classState, seats }: LabState): readonly Typed[] {
  if (classState === null) return [];
  const authors = new Map<string, string>(
    seats.map((seat) => [seat.seatId, authorLabel(seat.site, seatNameOf(seat))]),
  );
  const functions = Object.values(classState.lessonState.written).flatMap((bySeat) =>
    Object.entries(bySeat).map(([id, { code }]) => ({
      text: code,
      author: authors.get(id) ?? "A student who left",
      seatId: id as SeatId,
    })),
  );
  const invented = runsOf(classState.lessonState).flatMap(({ result }) => {
    const merged = result?.merged;
    const written = stringsIn(merged?.crdt);
    return stringsIn(merged?.own).filter((text) => !written.includes(text));
  });
  return [...functions, ...invented.map((text) => ({ text, author: "The class's merge function" }))];
}
