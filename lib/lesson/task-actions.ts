import { unreachable } from "../kernel/assert";
import type { SiteId } from "../protocol/ids";
import type { ActQuestion, ActStep, ActTask } from "../protocol/lab/lesson";
import type { SeatPod } from "../protocol/lab/seat-snapshot";
import { isVotingOpen, type Voting } from "../protocol/lab/voting";
import type { Operation, Outcome } from "../protocol/operation";
import { cityOfSeat } from "../protocol/seat-name";

/** A student's action in an act's task. The task decides how it is routed. */
export type TaskAction =
  | { readonly do: "vote" }
  | { readonly do: "write"; readonly line: string }
  | { readonly do: "book"; readonly place: string }
  | { readonly do: "cart"; readonly add: string }
  | { readonly do: "cart"; readonly remove: string };

/** Substitutes the seat's name for `$city` in the task's key, so that classmates in one city share no page. */
export function taskAt(task: ActTask, seatName: string): ActTask {
  return { ...task, key: task.key.replace("$city", seatName) };
}

/** The page of the next of `sites` in a ring, so that each has a reader. Null if the task has no such read. */
export function neighbourKeyOf(task: ActTask, seatName: string, sites: readonly string[]): string | null {
  if (!task.readsNeighbour) return null;
  const city = cityOfSeat(seatName);
  const others = sites.filter((site) => site !== city).sort();
  const neighbour = others.find((site) => site > city) ?? others[0];
  return neighbour === undefined ? null : `page-${neighbour}`;
}

/** True while another line would overwrite the one that this seat is still saving. */
export function isSavingLine(
  task: ActTask,
  ops: readonly { readonly op: Operation; readonly outcome: Outcome | null }[],
): boolean {
  return task.isQuorumPage === true && ops.some(({ op, outcome }) => op.f === "add" && outcome === null);
}

/** Translates a student's or bot's action into a database operation. */
export function operationOf(action: TaskAction, key: string, seatName: string): Operation {
  switch (action.do) {
    case "vote":
      return { f: "increment", key, by: 1 };
    case "write":
      // Including the author keeps identical lines from two students distinct.
      return { f: "add", key, value: { line: action.line, by: seatName } };
    case "book":
      // Compare-and-set from null books only a free seat, so the database decides who was first.
      return { f: "cas", key: `${key}-${action.place}`, from: null, to: seatName };
    case "cart":
      return "add" in action
        ? { f: "add", key, value: action.add }
        : { f: "remove", key, value: action.remove };
    default:
      return unreachable(action);
  }
}

/** False if the class only watches or writes a merge function. */
export function hasActions(task: ActTask): task is ActTask & { readonly do: TaskAction["do"] } {
  return task.do !== "none" && task.do !== "merge";
}

/** The bookable seats: deliberately fewer than there are students. */
export const bookableSeats = ["11", "12", "13", "14", "15", "16"] as const;
export const goods = ["Tent", "Rope", "Stove", "Torch", "Water", "Bread"] as const;
/**
 * Cart items that only one side of a partition can add. Without them, a dozen students would add every item on both
 * sides, and no merge rule could lose any.
 */
export const exclusiveItems = ["Skis", "Fins", "Kite", "Drum"] as const;

/** The exclusive item for this site's side, or null if there is no partition. */
export function exclusiveItemOf(sides: readonly (readonly SiteId[])[], site: SiteId): string | null {
  if (sides.length < 2) return null;
  // Pages and bots may list the sides in different orders.
  const firstOf = (side: readonly SiteId[]) => side.toSorted()[0] ?? "";
  const inOrder = sides.toSorted((a, b) => (firstOf(a) < firstOf(b) ? -1 : 1));
  return exclusiveItems[inOrder.findIndex((side) => side.includes(site))] ?? null;
}

/** `exclusiveItemOf` for a seat's snapshot, whose sides also list cities without a site. */
export function exclusiveItemIn(pod: Pick<SeatPod, "sides" | "sites"> | null, site: SiteId): string | null {
  const isSite = (city: SiteId) => pod?.sites.some(({ id }) => id === city);
  return exclusiveItemOf(pod?.sides.map(({ cities }) => cities.filter(isSite)) ?? [], site);
}

/** The task is closed during a prediction, outside a voting window and once the experiment is over. */
export function isTaskOpen(act: {
  readonly step: ActStep;
  readonly question: ActQuestion | null;
  readonly voting?: Pick<Voting, "is"> | undefined;
}): boolean {
  if (act.voting !== undefined) return isVotingOpen(act.voting);
  return act.step !== "explain" && (act.step !== "predict" || act.question === null);
}

/** One in this many bot operations is a read. Booking inverts the ratio, so that free seats last for a while. */
const readEvery = 4;

type BotTurn = {
  readonly n: number;
  readonly draw: () => number;
  /** Its side's exclusive item. */
  readonly find: string | null;
  readonly sites?: readonly string[] | undefined;
  /** Its previous write is still unanswered. */
  readonly isSaving?: boolean;
};

/** A bot's `n`th operation, live or simulated. Null if the task has no actions. */
export function botOperation(
  task: ActTask,
  seatName: string,
  { n, draw, find, sites = [], isSaving }: BotTurn,
): Operation | null {
  if (!hasActions(task)) return null;
  const { do: kind } = task;
  const { key } = taskAt(task, seatName);
  const isRead = (n % readEvery === 0) !== (kind === "book");
  // Every other read is of its own page.
  if (isRead && n % (2 * readEvery) === 0) return { f: "get", key };
  if (isRead || (task.isQuorumPage && isSaving))
    return { f: "get", key: neighbourKeyOf(task, seatName, sites) ?? key };
  return operationOf(botAction(kind, n, draw(), find), key, seatName);
}

/** `draw` is a random number in [0, 1). */
function botAction(task: TaskAction["do"], n: number, draw: number, find: string | null): TaskAction {
  switch (task) {
    case "vote":
      return { do: "vote" };
    case "write":
      return { do: "write", line: `Line ${n}` };
    case "book":
      return { do: "book", place: pick(bookableSeats, draw) };
    case "cart":
      if (find !== null && n % 6 === 1) return { do: "cart", add: find };
      return n % 3 === 0 ? { do: "cart", remove: pick(goods, draw) } : { do: "cart", add: pick(goods, draw) };
    default:
      return unreachable(task);
  }
}

function pick(choices: readonly [string, ...string[]], draw: number): string {
  return choices[Math.floor(draw * choices.length)] ?? choices[0];
}

/** Each background client writes its own key, so only the act's faults can lose its writes. */
export const backgroundKeys = ["order-$client"] as const;

/** The next operation of a background client. `draw` returns random numbers in [0, 1). */
export function backgroundOperation(
  {
    mix,
    keys,
  }: { readonly mix: { readonly put: number; readonly get: number }; readonly keys: readonly string[] },
  {
    client,
    clients,
    value,
    draw,
  }: {
    readonly client: number;
    readonly clients: number;
    readonly value: string;
    readonly draw: () => number;
  },
): Operation {
  const name = keys[Math.floor(draw() * keys.length)] ?? "x";
  const isPut = draw() * (mix.put + mix.get) < mix.put;
  if (isPut) return { f: "put", key: name.replace("$client", String(client)), value };
  // Reads target any client's key.
  return { f: "get", key: name.replace("$client", String(1 + Math.floor(draw() * clients))) };
}
