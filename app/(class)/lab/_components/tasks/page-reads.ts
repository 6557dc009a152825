/** When a task's page reads from the database. Simulated classes and the Wi-Fi benchmark run this too. */

import type { Timing } from "@/lib/cluster/net/timing";
import { randomStream } from "@/lib/kernel/random";
import type { ActTask } from "@/lib/protocol/lab/lesson";
import type { Operation } from "@/lib/protocol/operation";
import type { RunningSeat } from "@/lib/tab/view-model";
import { neighbourKeyOf } from "@/lib/teaching/lesson/task-actions";

/** The value is polled, as a web application would do. */
const pollIntervalMs = 5_000;
/** Scripted writes follow one another within seconds, and a class that only watches sends nothing else. */
const watchIntervalMs = 2_000;
/** Only its writer changes a quorum page. This poll keeps it in the operation log, for `savedPageOf`. */
const ownPageIntervalMs = 45_000;
/** Often enough to catch a line that is still on its way to this replica. */
const neighbourIntervalMs = 1_000;

/** A repeated read. It starts again when any field other than `firstMs` changes. */
type Schedule = {
  readonly key: string;
  readonly firstMs: number;
  readonly everyMs: number;
  readonly afterWrite?: string | undefined;
};

/** Call `update` whenever the view changes, and `stop` when the task leaves the screen. */
export function createPageReads(timing: Timing, run: (op: Operation) => unknown) {
  const own = createRepeater(timing, run);
  const neighbour = createRepeater(timing, run);
  let isOpen = false;
  return {
    update(view: RunningSeat, task: ActTask): void {
      const wasOpen = isOpen;
      isOpen = true;
      own(ownScheduleOf(view, task, wasOpen));
      neighbour(neighbourScheduleOf(view, task));
    },
    stop(): void {
      isOpen = false;
      own(null);
      neighbour(null);
    },
  };
}

function createRepeater(timing: Timing, run: (op: Operation) => unknown) {
  let current: Schedule | null = null;
  let cancel = () => {};
  function read(schedule: Schedule): void {
    cancel = timing.after(schedule.everyMs, () => read(schedule));
    run({ f: "get", key: schedule.key });
  }
  return (next: Schedule | null): void => {
    const isSame =
      next?.key === current?.key &&
      next?.everyMs === current?.everyMs &&
      next?.afterWrite === current?.afterWrite;
    if (isSame) return;
    cancel();
    current = next;
    if (next === null) return;
    if (next.firstMs === 0) read(next);
    else cancel = timing.after(next.firstMs, () => read(next));
  };
}

/** Most of a hall's phones are clients, so they make only the reads that can tell them something. */
function isHallClient({ part, snapshot }: RunningSeat): boolean {
  return part !== "site" && snapshot?.lesson?.act?.turnMs !== undefined;
}

/**
 * The task's key is read when the page opens, and after each write. A saved write to a quorum page carries all of it, so
 * a hall's clients skip that read. The others keep it, or a few fast typists would see nothing but stale reads.
 */
function ownScheduleOf(view: RunningSeat, task: ActTask, wasOpen: boolean): Schedule | null {
  const everyMs = ownIntervalMsOf(view, task);
  if (everyMs === null) return null;
  const write = view.ops.find(({ op, outcome }) => op.f !== "get" && outcome !== null);
  const isKnown = wasOpen && task.isQuorumPage && isHallClient(view) && write?.outcome?.status === "ok";
  return { key: task.key, firstMs: isKnown ? everyMs : 0, everyMs, afterWrite: write?.id };
}

/** Results count these reads, so a local replica gets them too. */
function ownIntervalMsOf(view: RunningSeat, task: ActTask): number | null {
  if (task.isQuorumPage) return ownPageIntervalMs;
  if (task.do === "none" && task.key !== "" && view.part === "customer") return watchIntervalMs;
  const isReplicatedPage = task.do === "write" && view.podSnapshot?.view.cluster.mode === "active-passive";
  return isReplicatedPage || showsReads(view, task) ? pollIntervalMs : null;
}

/** Whether the page shows what it last read of the task's key, because no local replica would answer that read. */
export function showsReads({ part, podSnapshot }: RunningSeat, task: ActTask): boolean {
  if (task.do === "none") return task.key !== "" && part === "customer";
  if (task.do !== "write" && task.do !== "cart") return false;
  if (part !== "site" || podSnapshot === null) return part === "customer";
  const { mode, readFrom } = podSnapshot.view.cluster;
  return mode === "quorum" || (mode !== "active-active" && readFrom !== "local");
}

/**
 * These reads are the experiment, so nothing tells the page when to make them. A neighbour writes at most once a turn,
 * so a client reads no more often. A client in a hall polls only one page often.
 */
function neighbourScheduleOf(view: RunningSeat, task: ActTask): Schedule | null {
  const { part, seatName, podSnapshot, snapshot } = view;
  const key = neighbourKeyOf(task, seatName, podSnapshot?.view.members ?? []);
  if (key === null || (isHallClient(view) && !task.isQuorumPage)) return null;
  if (part === "site") return { key, firstMs: neighbourIntervalMs, everyMs: neighbourIntervalMs };
  const everyMs = Math.max(pollIntervalMs, snapshot?.lesson?.act?.turnMs ?? 0);
  // Phones open the task together. In step, they would all sample the same few moments.
  return { key, firstMs: randomStream(0, seatName).below(everyMs), everyMs };
}
