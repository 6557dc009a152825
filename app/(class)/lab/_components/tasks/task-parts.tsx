import { type ReactNode, useEffect, useState } from "react";
import { longHeadlineChars } from "@/app/_shared/phone/frame";
import { spellCount } from "@/app/_shared/results/result-text";
import { formatValueForDisplay, type NameOf } from "@/app/_shared/site/names";
import { lazyComponent } from "@/app/_shared/ui/lazy-component";
import type { KeyState } from "@/lib/cluster/engine/types";
import type { Json } from "@/lib/kernel/json";
import { randomStream } from "@/lib/kernel/random";
import { votersOf } from "@/lib/protocol/deciders";
import { listOf } from "@/lib/protocol/format";
import type { ActTask } from "@/lib/protocol/lab/lesson";
import type { SeatSide } from "@/lib/protocol/lab/seat-snapshot";
import { isBackground } from "@/lib/protocol/seat-name";
import { isSiteRunning } from "@/lib/protocol/view";
import type { RunningSeat, Seat } from "@/lib/tab/view-model";
import { neighbourKeyOf } from "@/lib/teaching/lesson/task-actions";
import { bookableSeats, tasks } from "@/lib/teaching/lesson/tasks";
import { bookedBy } from "./bookings";
import {
  createArrivalOrder,
  lastReadOf,
  linesOf,
  linesOfOthers,
  linesUnderBothRules,
  withOwnLinesLast,
} from "./lines";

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

/** The value is polled, as a web application would do. */
const pollIntervalMs = 5_000;
/** Scripted writes follow one another within seconds, and a class that only watches sends nothing else. */
const watchIntervalMs = 2_000;
/** Only its writer changes a quorum page. This poll keeps it in the operation log, for `savedPageOf`. */
const ownPageIntervalMs = 45_000;

type TaskValue = { readonly value: Json; readonly inOrder: ReturnType<typeof createArrivalOrder> };

/** How often the page reads the task's key, if at all. Results count these reads, so a local replica gets them too. */
export function pollEveryMs(view: RunningSeat, { do: taskKind, key, isQuorumPage }: ActTask): number | null {
  if (isQuorumPage) return ownPageIntervalMs;
  if (taskKind === "none" && key !== "" && view.part === "customer") return watchIntervalMs;
  if (taskKind === "write" && view.podSnapshot?.view.cluster.mode === "active-passive") return pollIntervalMs;
  return (taskKind === "write" || taskKind === "cart") && readsRemotely(view) ? pollIntervalMs : null;
}

/** Often enough to catch a line that is still on its way to this replica. */
const neighbourIntervalMs = 1_000;

/** The page's repeated read of a neighbour's lines. To spare the Wi-Fi, a client in a hall polls only one page often. */
export function neighbourPollOf({ part, seatName, podSnapshot, snapshot }: RunningSeat, task: ActTask) {
  const key = neighbourKeyOf(task, seatName, podSnapshot?.view.members ?? []);
  const isHallClient = part !== "site" && snapshot?.lesson?.act?.turnMs !== undefined;
  if (key === null || (isHallClient && !task.isQuorumPage)) return null;
  // Phones open the task together. At equal intervals they would all sample the same few moments.
  const staggerMs = randomStream(0, seatName).below(2_000) - 1_000;
  return { key, everyMs: part === "site" ? neighbourIntervalMs : pollIntervalMs + staggerMs };
}

export function useNeighbourReads(seat: Seat, view: RunningSeat, task: ActTask): void {
  const { key, everyMs } = neighbourPollOf(view, task) ?? {};
  useEffect(() => {
    if (key === undefined) return;
    const timer = setInterval(() => void seat.run({ f: "get", key }), everyMs);
    return () => clearInterval(timer);
  }, [seat, key, everyMs]);
}

/** The task key's value as this city sees it: from the local replica or the last remote read. Null until known. */
export function useTaskValue(seat: Seat, view: RunningSeat, task: ActTask): TaskValue {
  const { key } = task;
  const everyMs = pollEveryMs(view, task);
  const lastWriteOutcome = view.ops.find(({ op, outcome }) => op.f !== "get" && outcome !== null)?.outcome;
  const [inOrder] = useState(createArrivalOrder);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the page also reads immediately after each write.
  useEffect(() => {
    if (everyMs === null) return;
    const poll = () => void seat.run({ f: "get", key });
    poll();
    const timer = setInterval(poll, everyMs);
    return () => clearInterval(timer);
  }, [seat, key, everyMs, lastWriteOutcome]);
  const local = view.part === "site" ? view.engine.keys[key] : undefined;
  const read = everyMs !== null && readsRemotely(view) ? lastReadOf(view, key)?.outcome : undefined;
  return { value: (read ?? local)?.value ?? null, inOrder };
}

/** True for a client-only seat, and when reads go to the primary or a quorum. */
function readsRemotely({ part, podSnapshot }: RunningSeat): boolean {
  if (part !== "site" || podSnapshot === null) return part === "customer";
  const { mode, readFrom } = podSnapshot.view.cluster;
  return mode === "quorum" || (mode !== "active-active" && readFrom !== "local");
}
