import type { ReactNode } from "react";
import { longHeadlineChars } from "@/app/_shared/phone/frame";
import { spellCount } from "@/app/_shared/results/result-text";
import { formatValueForDisplay, type NameOf } from "@/app/_shared/site/names";
import { lazyComponent } from "@/app/_shared/ui/lazy-component";
import type { KeyState } from "@/lib/cluster/engine/types";
import type { Json } from "@/lib/kernel/json";
import { votersOf } from "@/lib/protocol/deciders";
import { listOf } from "@/lib/protocol/format";
import type { ActTask } from "@/lib/protocol/lab/lesson";
import type { SeatSide } from "@/lib/protocol/lab/seat-snapshot";
import { isBackground } from "@/lib/protocol/seat-name";
import { isSiteRunning } from "@/lib/protocol/view";
import type { RunningSeat } from "@/lib/tab/view-model";
import { bookableSeats, tasks } from "@/lib/teaching/lesson/tasks";
import { bookedBy } from "./bookings";
import { linesOf, linesOfOthers, linesUnderBothRules, withOwnLinesLast } from "./lines";
import type { TaskValue } from "./use-task-value";

/** Loaded lazily, because only the `write` task shows them. */
const PageSheet = lazyComponent(async () => (await import("./page-sheets")).PageSheet);
const PageSheets = lazyComponent(async () => (await import("./page-sheets")).PageSheets);

/** A task's supporting text (`hint`) and its content for the `middle` and `beside` slots of `Frame`. */
type TaskParts = { readonly hint: string | null; readonly middle?: ReactNode; readonly beside?: ReactNode };

function describeBookings(view: RunningSeat, key: string): string {
  const owners = bookableSeats.map((place) => bookedBy(view, `${key}-${place}`));
  const mine = owners.filter((owner) => owner === view.seatName).length;
  if (owners.includes(null)) return mine === 0 ? "Pick a free seat. Be quick." : "Some seats are still free.";
  return mine === 0
    ? "All seats are taken. You were too late."
    : `All seats are taken, ${spellCount(mine).toLowerCase()} of them by you.`;
}

/** Tells a client-only seat which cities store the data. */
function describeClientRole({ podSnapshot, site, city }: RunningSeat, nameOf: NameOf): string {
  const local = podSnapshot?.sites.find(({ id }) => id === site);
  if (local !== undefined)
    return `You are a client in ${city}. ${isSiteRunning(local) ? "Someone else runs its data centre in this act." : "Its data centre is not responding."}`;
  const [first, ...others] = podSnapshot?.view.members ?? [];
  if (first === undefined) return "Vote as often as you like.";
  const keepers =
    others.length === 0 ? `${nameOf(first)} stores` : `${spellCount(others.length + 1)} other sites store`;
  return `${keepers} the votes. You are a client.`;
}

/** If only some members vote, says whether this site is one of them. */
function describeVoterRole({ podSnapshot, site }: RunningSeat): string | null {
  if (podSnapshot === null) return null;
  const voters = votersOf(podSnapshot.view);
  if (voters.length === podSnapshot.view.members.length) return null;
  const voterCount = spellCount(voters.length).toLowerCase();
  return voters.includes(site)
    ? `You are one of ${voterCount} voting members.`
    : `You are a learner: you replicate from the ${voterCount} voting members.`;
}

export function taskParts(
  view: RunningSeat,
  task: ActTask,
  { value, inOrder }: TaskValue,
  /** The sides of the current or most recent partition. */
  sides: readonly SeatSide[],
  nameOf: NameOf,
): TaskParts {
  switch (task.do) {
    case "merge":
    case "none":
      return {
        hint: null,
        middle: (
          <LocalKeys held={watchedKeys(view, task, value)} isOwn={view.part === "site"} nameOf={nameOf} />
        ),
      };
    case "vote":
      if (view.part === "customer") return { hint: describeClientRole(view, nameOf) };
      return { hint: describeVoterRole(view) ?? "Each vote is one write to the class’s database." };
    case "book":
      return { hint: describeBookings(view, task.key) };
    case "write": {
      const both = linesUnderBothRules(view, task.key);
      const shown = inOrder(both ?? [...linesOfOthers(view, task.key), ...linesOf(value)]);
      const ordered = withOwnLinesLast(shown, view, task.key);
      // Only the last lines fit, and under quorums it is the neighbour's page that can be stale.
      const latestRead = task.isQuorumPage ? ordered.filter(({ by }) => by !== view.seatName).slice(-1) : [];
      const lines = [...ordered.filter((line) => !latestRead.includes(line)), ...latestRead];
      return {
        hint: lines.length === 0 ? "You have read no lines yet." : null,
        middle:
          lines.length === 0 ? undefined : (
            <PageSheet
              lines={lines}
              nameOf={nameOf}
              comparesRules={both !== null}
              isWhole={view.part === "site" && !task.isQuorumPage}
              keepsHeight={task.ask.length > longHeadlineChars}
            />
          ),
        beside: both === null ? undefined : <PageSheets lines={shown} nameOf={nameOf} sides={sides} />,
      };
    }
    default:
      return { hint: tasks[task.do].hint ?? null };
  }
}

type KeyValues = readonly (readonly [key: string, Pick<KeyState, "value" | "conflicts">])[];

/** A client stores nothing, so it shows the one key that it polls. */
function watchedKeys(view: RunningSeat, { key }: ActTask, value: Json): KeyValues {
  // An act without a key of its own has only background traffic, whose keys mean nothing to a student.
  if (key === "") return [];
  if (view.part === "site")
    return Object.entries(view.engine.keys)
      .filter(([, { version }]) => !isBackground(version ?? ""))
      .slice(0, 3);
  return value === null ? [] : [[key, { value }]];
}

/**
 * Up to three local keys, for acts without a task, so that each side of a partition sees its own values. Entries that
 * do not fit are hidden entirely.
 */
function LocalKeys({
  held,
  isOwn,
  nameOf,
}: {
  readonly held: KeyValues;
  readonly isOwn: boolean;
  readonly nameOf: NameOf;
}) {
  return (
    <div className="flex min-h-0 grow basis-0 flex-col flex-wrap content-start justify-center gap-5 overflow-hidden py-4">
      {held.map(([key, { value, conflicts = [] }]) => (
        <p key={key} className="w-full">
          <span className="block truncate text-aside text-muted">
            {isOwn ? "Your site’s" : "You last read this"} <span translate="no">{key}</span>
            {conflicts.length > 0 && ", in conflict"}
          </span>
          <b
            translate="no"
            className="block text-[min(2.5rem,10vw)] leading-[1.1] font-[650] tracking-[-0.03em] break-words"
          >
            {listOf([value, ...conflicts].map((each) => formatValueForDisplay(each, nameOf, 60)))}
          </b>
        </p>
      ))}
    </div>
  );
}
