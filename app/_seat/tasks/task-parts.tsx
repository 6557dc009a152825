import { type ReactNode, useEffect, useRef, useState } from "react";
import type { Json } from "@/lib/kernel/json";
import { places } from "@/lib/lesson/deeds";
import { votersOf } from "@/lib/protocol/deciders";
import type { ActTask } from "@/lib/protocol/lab/lesson";
import type { SeatSide } from "@/lib/protocol/lab/seat-picture";
import type { RunningSeat, Seat } from "@/lib/session/view-model";
import { useRedactor } from "../../_lab/use-redacted";
import { countWord } from "../../_screen/words";
import { type NameOf, valueWords } from "../../_site/names";
import { longChars } from "../frame";
import { bookedBy } from "./booked";
import { createArrivalOrder, linesOf, linesOfOthers, linesUnderBoth, withMineLast } from "./lines";
import { PageSheet, PageSheets } from "./page-sheets";

/** What a task shows besides its control: a quiet sentence, and a page that needs room. */
type TaskParts = { readonly say: string | null; readonly middle?: ReactNode; readonly beside?: ReactNode };

function bookWords(view: RunningSeat, key: string): string {
  const owners = places.map((place) => bookedBy(view, `${key}-${place}`));
  const mine = owners.filter((owner) => owner === view.site).length;
  if (owners.includes(null)) return mine === 0 ? "Tap a free seat. Be quick." : "Some seats are still free.";
  return mine === 0
    ? "All seats are taken. You were too late."
    : `All seats are taken, ${countWord(mine).toLowerCase()} of them by you.`;
}

/** For a customer, whose city has no copy: how many cities keep the data. */
function customerWords({ podPicture }: RunningSeat, nameOf: NameOf): string {
  const [first, ...others] = podPicture?.view.members ?? [];
  if (first === undefined) return "Vote as often as you like.";
  const keepers =
    others.length === 0 ? `${nameOf(first)} stores` : `${countWord(others.length + 1)} other cities store`;
  return `${keepers} the votes. You are a client.`;
}

/** Where a few cities decide for all, each is told whether it is one of them. */
function whoDecides({ podPicture, site }: RunningSeat): string {
  if (podPicture === null) return "";
  const voters = votersOf(podPicture.view);
  if (voters.length === podPicture.view.members.length) return "";
  const few = countWord(voters.length).toLowerCase();
  return voters.includes(site)
    ? `You are one of ${few} voting members. `
    : `You are a learner: you replicate from the ${few} voting members. `;
}

/** The total of the votes in this city's own copy; null where it has none. */
export function totalWords(value: Json): string | null {
  return typeof value === "number" ? `Your city’s total: ${value}.` : null;
}

export function taskParts(
  view: RunningSeat,
  task: ActTask,
  { value, isFresh, inOrder }: TaskValue,
  /** How the network is cut, or was last. */
  sides: readonly SeatSide[],
  nameOf: NameOf,
): TaskParts {
  switch (task.do) {
    case "merge":
    case "none":
      return { say: null, middle: <HeldHere {...{ view, nameOf }} /> };
    case "vote":
      if (view.part === "customer") return { say: customerWords(view, nameOf) };
      return {
        say: `${whoDecides(view)}${totalWords(value) ?? "Vote as often as you like."}`,
      };
    case "book":
      return { say: bookWords(view, task.key) };
    case "cart":
      return { say: "Tap an item to add or remove it." };
    case "write": {
      const both = linesUnderBoth(view, task.key);
      const shown = inOrder(both ?? [...linesOfOthers(view, task.key), ...linesOf(value)]);
      const lines = withMineLast(shown, view, task.key, isFresh);
      return {
        say: lines.length === 0 ? "The page is empty." : null,
        middle:
          lines.length === 0 ? undefined : (
            <PageSheet
              lines={lines}
              nameOf={nameOf}
              onPhone={both !== null}
              keepsHeight={task.ask.length > longChars}
            />
          ),
        beside: both === null ? undefined : <PageSheets lines={shown} nameOf={nameOf} sides={sides} />,
      };
    }
  }
}

/** What the city itself holds, where a class only watches: in a cut network each half sees its own. What has no room is left out whole. */
function HeldHere({ view, nameOf }: { readonly view: RunningSeat; readonly nameOf: NameOf }) {
  const held = view.part === "site" ? Object.entries(view.engine.keys).slice(0, 3) : [];
  return (
    <div className="flex min-h-0 flex-1 flex-col flex-wrap content-start justify-center gap-5 overflow-hidden py-4">
      {held.map(([key, { value }]) => (
        <p key={key} className="w-full">
          <span className="block truncate text-aside text-muted">
            Your city’s <span translate="no">{key}</span>
          </span>
          <b
            translate="no"
            className="block text-[min(2.5rem,10vw)] leading-[1.1] font-[650] tracking-[-0.03em] break-words"
          >
            {valueWords(value, nameOf, 60)}
          </b>
        </p>
      ))}
    </div>
  );
}

/** Where the city's own copy is not what a read returns, the value is polled, as an application's page would do. */
const readEveryMs = 5_000;

type TaskValue = {
  readonly value: Json;
  /** It was read after the last write of this seat had been answered. */
  readonly isFresh: boolean;
  readonly inOrder: ReturnType<typeof createArrivalOrder>;
};

/** What this city shows of the task's key: its own copy, or what it last read elsewhere; null while unknown. */
export function useTaskValue(seat: Seat, view: RunningSeat, { do: deed, key }: ActTask): TaskValue {
  const reads = (deed === "write" || deed === "cart") && asksOthers(view);
  const [read, setRead] = useState<{ readonly value: Json; readonly after: unknown } | null>(null);
  const written = view.ops.find(({ op, outcome }) => op.f !== "get" && outcome !== null)?.outcome;
  const redactor = useRedactor(view.picture);
  const latest = useRef(0);
  const [inOrder] = useState(createArrivalOrder);
  // What was just written is read again at once.
  useEffect(() => {
    if (!reads) return;
    async function look(): Promise<void> {
      latest.current += 1;
      const mine = latest.current;
      const outcome = await seat.run({ f: "get", key });
      if (mine === latest.current && outcome.status === "ok")
        setRead({ value: outcome.value, after: written });
    }
    void look();
    const timer = setInterval(() => void look(), readEveryMs);
    return () => clearInterval(timer);
  }, [seat, key, reads, written]);
  const own = view.part === "site" ? (view.engine.keys[key]?.value ?? null) : null;
  return reads && read !== null
    ? { value: redactor?.value(read.value) ?? read.value, isFresh: read.after === written, inOrder }
    : { value: own, isFresh: !reads, inOrder };
}

/** True for a customer, which has no copy, and where reads go to the leader or to a quorum. */
function asksOthers({ part, podPicture }: RunningSeat): boolean {
  if (part !== "site" || podPicture === null) return part === "customer";
  const { mode, readFrom } = podPicture.view.cluster;
  return mode === "quorum" || (mode !== "active-active" && readFrom !== "local");
}
