import type { Json } from "../../kernel/json";
import { type FaultState, isSevered } from "../../protocol/faults";
import type { SiteId } from "../../protocol/ids";
import type { ActQuestion, ActStep, ActTask } from "../../protocol/lab/lesson";
import type { Poll } from "../../protocol/lab/poll";
import type { SeatPod } from "../../protocol/lab/seat-snapshot";
import { isVotingOpen, type Voting } from "../../protocol/lab/voting";
import type { Operation, Outcome } from "../../protocol/operation";
import { cityOfSeat } from "../../protocol/seat-name";
import { isUnedited } from "./edits";
import { exclusiveItems, operationOf, tasks } from "./tasks";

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

type SentOperation = { readonly op: Operation; readonly outcome: Outcome | null };

/** The newest version of its own page that a seat has saved or read. Pages only grow, so that is the longest. */
export function savedPageOf(key: string, ops: readonly SentOperation[]): readonly Json[] {
  return ops.reduce<readonly Json[]>((longest, { op, outcome }) => {
    const page = op.key === key && outcome?.status === "ok" && (op.f === "put" ? op : outcome).value;
    return Array.isArray(page) && page.length > longest.length ? page : longest;
  }, []);
}

/** True while another line would overwrite or repeat the one that this seat is still saving. */
export function isSavingLine(task: ActTask, ops: readonly SentOperation[]): boolean {
  const isOneAtATime = task.isQuorumPage ?? tasks[task.do].isOncePerSite ?? false;
  return isOneAtATime && ops.some(({ op, outcome }) => op.f !== "get" && outcome === null);
}

/** True if a partition confines the clients of `own` to that site. An offline phone takes no clients with it. */
export function keepsClients(own: SiteId, faults: FaultState, sites: readonly SiteId[]): boolean {
  const online = sites.filter((site) => !faults.isolated.includes(site));
  return online.includes(own) && online.some((site) => isSevered(faults, own, site));
}

/** False if the class only watches or writes a merge function. */
export function hasActions(task: Pick<ActTask, "do">): boolean {
  return tasks[task.do].botAction !== null;
}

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

/** The task is closed during a choice or a prediction, outside a voting window and once the experiment is over. */
export function isTaskOpen(act: {
  readonly step: ActStep;
  readonly question: ActQuestion | null;
  readonly poll?: Poll | undefined;
  readonly voting?: Pick<Voting, "is"> | undefined;
}): boolean {
  if (act.voting !== undefined) return isVotingOpen(act.voting);
  return act.step !== "explain" && (act.step !== "predict" || !(act.question || act.poll));
}

/** One in this many bot operations is a read. Booking inverts the ratio, so that free seats last for a while. */
const readEvery = 4;

type BotTurn = {
  readonly n: number;
  readonly draw: () => number;
  /** Its side's exclusive item. */
  readonly find: string | null;
  readonly sites?: readonly string[] | undefined;
  /** Its recent operations, which include its last saved write and any that are unanswered. */
  readonly ops?: readonly SentOperation[];
  /** Reads the task's key at its own site. See `isUnedited`. */
  readonly held?: () => unknown;
  /** Its site's place in the pod, if `sites` is not in pod order. */
  readonly place?: number;
};

/** The `ops` of a bot, which keeps no log. `start` returns the function that takes the operation's outcome. */
export function createBotWrites() {
  const open = new Set<SentOperation>();
  let lastSaved: readonly SentOperation[] = [];
  return {
    ops: () => [...open, ...lastSaved],
    start(op: Operation) {
      const sent = { op, outcome: null };
      open.add(sent);
      return (outcome: Outcome | null) => {
        open.delete(sent);
        if (op.f !== "get" && outcome?.status === "ok") lastSaved = [{ op, outcome }];
      };
    },
  };
}

/** A bot's `n`th operation, live or simulated. Null if it has nothing to do. */
export function botOperation(
  task: ActTask,
  seatName: string,
  { n, draw, find, sites = [], ops = [], held, place }: BotTurn,
): Operation | null {
  const { botAction, isRace = false, isOncePerSite } = tasks[task.do];
  if (botAction === null) return null;
  const own = taskAt(task, seatName);
  const { key } = own;
  const isSaving = isSavingLine(task, ops);
  function write(): Operation | null {
    const action = botAction?.({
      n,
      draw: draw(),
      find,
      task,
      place: place ?? Math.max(0, sites.indexOf(cityOfSeat(seatName))),
    });
    return action ? operationOf(action, own, seatName, savedPageOf(key, ops)) : null;
  }
  if (isOncePerSite) return !isSaving && isUnedited(task, held?.()) ? write() : null;
  const isRead = (n % readEvery === 0) !== isRace;
  // Every other read is of its own page.
  if (isRead && n % (2 * readEvery) === 0) return { f: "get", key };
  if (isRead || isSaving) return { f: "get", key: neighbourKeyOf(task, seatName, sites) ?? key };
  return write();
}

/** Each background client writes its own key, so only the act's faults can lose its writes. */
export const backgroundKeys = ["order-$client"] as const;
/** A key for each write, so that a client that moves to another site cannot conflict with its own last write. */
export const orderKeys = ["order-$client-$sequence"] as const;
/** Bounds the number of such keys. */
const ordersPerClient = 200;

/** The next operation of a background client. `draw` returns random numbers in [0, 1). */
export function backgroundOperation(
  {
    mix,
    keys,
  }: { readonly mix: { readonly put: number; readonly get: number }; readonly keys: readonly string[] },
  {
    client,
    clients,
    n,
    value,
    draw,
  }: {
    readonly client: number;
    readonly clients: number;
    /** Counts this client's operations. */
    readonly n: number;
    readonly value: string;
    readonly draw: () => number;
  },
): Operation {
  const template = keys[Math.floor(draw() * keys.length)] ?? "x";
  const name = template.replace("$sequence", String(n % ordersPerClient));
  const isPut = draw() * (mix.put + mix.get) < mix.put;
  if (isPut) return { f: "put", key: name.replace("$client", String(client)), value };
  // Reads target any client's key.
  return { f: "get", key: name.replace("$client", String(1 + Math.floor(draw() * clients))) };
}
