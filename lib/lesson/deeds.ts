import { unreachable } from "../kernel/assert";
import type { SiteId } from "../protocol/ids";
import type { ActTask } from "../protocol/lab/lesson";
import type { Operation } from "../protocol/operation";

/** One deed of the task that an act sets; it goes the way that the task says. */
export type TaskDeed =
  | { readonly do: "vote" }
  | { readonly do: "write"; readonly line: string }
  | { readonly do: "book"; readonly place: string }
  | { readonly do: "cart"; readonly add: string }
  | { readonly do: "cart"; readonly remove: string };

/** The task as one city has it. */
export function taskAt(task: ActTask, city: SiteId): ActTask {
  return { ...task, key: task.key.replace("$city", city) };
}

/** The operation behind one deed of an act's task: what a class does by hand, and what its bots do. */
export function operationOf(deed: TaskDeed, key: string, city: SiteId): Operation {
  switch (deed.do) {
    case "vote":
      return { f: "increment", key, by: 1 };
    case "write":
      // Two cities may write the same words; whose line it is belongs to the page.
      return { f: "add", key, value: { line: deed.line, by: city } };
    case "book":
      // A compare-and-set from null books only a free place: so the database, and not the page,
      // decides who was first.
      return { f: "cas", key: `${key}-${deed.place}`, from: null, to: city };
    case "cart":
      return "add" in deed ? { f: "add", key, value: deed.add } : { f: "remove", key, value: deed.remove };
    default:
      return unreachable(deed);
  }
}

/** False where there is nothing to do in the data: a class watches, or writes a function. */
export function hasDeeds(task: ActTask): task is ActTask & { readonly do: TaskDeed["do"] } {
  return task.do !== "none" && task.do !== "merge";
}

/** The last places there are; a class has more people than that. */
export const places = ["11", "12", "13", "14", "15", "16"] as const;
export const goods = ["Tent", "Rope", "Stove", "Torch", "Water", "Bread"] as const;
/**
 * One for each side of a cut, which no other side can pack. A class of a dozen packs all goods on both sides, and then
 * no merge rule could lose any.
 */
export const finds = ["Skis", "Fins", "Kite", "Drum"] as const;

/** What the side of a site has found, given the sites of each side; null while the network is whole. */
export function findOf(sides: readonly (readonly SiteId[])[], site: SiteId): string | null {
  if (sides.length < 2) return null;
  // Pages and bots list the sides each in their own order.
  const firstOf = (side: readonly SiteId[]) => side.toSorted()[0] ?? "";
  const inOrder = sides.toSorted((a, b) => (firstOf(a) < firstOf(b) ? -1 : 1));
  return finds[inOrder.findIndex((side) => side.includes(site))] ?? null;
}

/**
 * One of this many operations of a bot is a read. Where places are booked only one is a write, so that students find
 * free ones for a while.
 */
const lookEvery = 4;

/** What a bot of `city` asks for next, in a class and in the simulator alike; null where the act asks nothing of it. */
export function botOperation(
  task: ActTask,
  city: SiteId,
  { n, draw, find }: { readonly n: number; readonly draw: () => number; readonly find: string | null },
): Operation | null {
  if (!hasDeeds(task)) return null;
  const { do: kind } = task;
  const { key } = taskAt(task, city);
  const looks = (n % lookEvery === 0) !== (kind === "book");
  return looks ? { f: "get", key } : operationOf(botDeed(kind, n, draw(), find), key, city);
}

/** `draw` is a number from 0 to 1 of its own. */
function botDeed(task: TaskDeed["do"], n: number, draw: number, find: string | null): TaskDeed {
  switch (task) {
    case "vote":
      return { do: "vote" };
    case "write":
      return { do: "write", line: `Line ${n}` };
    case "book":
      return { do: "book", place: drawn(places, draw) };
    case "cart":
      if (find !== null && n % 6 === 1) return { do: "cart", add: find };
      return n % 3 === 0
        ? { do: "cart", remove: drawn(goods, draw) }
        : { do: "cart", add: drawn(goods, draw) };
    default:
      return unreachable(task);
  }
}

function drawn(choices: readonly [string, ...string[]], draw: number): string {
  return choices[Math.floor(draw * choices.length)] ?? choices[0];
}

/** Keys of the world's clients during an act: each writes its own, so that only what an act breaks loses any. */
export const orderKeys = ["order-$client"] as const;

/** What one of the world's clients does next. Draws are numbers from 0 to 1. */
export function orderOf(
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
  // Readers look at what anybody has ordered.
  return { f: "get", key: name.replace("$client", String(1 + Math.floor(draw() * clients))) };
}
