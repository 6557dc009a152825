import { sceneOf } from "@/app/(class)/lab/_components/scene";
import { createPageReads } from "@/app/(class)/lab/_components/tasks/page-reads";
import { isTooEarly } from "@/app/(class)/lab/_components/tasks/too-early";
import { every, type Timing } from "@/lib/cluster/net/timing";
import type { ActTask } from "@/lib/protocol/lab/lesson";
import type { Operation } from "@/lib/protocol/operation";
import { heldValueOf } from "@/lib/tab/held-value";
import type { RunningSeat } from "@/lib/tab/view-model";
import { createTurns, type Turns } from "@/lib/teaching/lesson/pace";
import { botOperation, isTaskOpen } from "@/lib/teaching/lesson/task-actions";

type TaskPageOptions = {
  readonly seatName: string;
  readonly isWatched: boolean;
  readonly timing: Timing;
  readonly view: () => RunningSeat | null;
  readonly run: (op: Operation) => Promise<unknown>;
};

/**
 * Returns what a tap does. In a watched class it follows the page: a tap writes only if the control is on screen and
 * it is the student's turn, and the page does the reading. Otherwise taps mix reads and writes, as a bot's do.
 */
export function createTaskPage({ seatName, isWatched, timing, view, run }: TaskPageOptions) {
  const turnsByPod = new Map<string | null, Turns>();
  let taps = 0;
  const reads = createPageReads(timing, run);

  function taskView(): RunningSeat | null {
    const shown = view();
    return shown !== null && sceneOf(shown, new Set()) === "task" ? shown : null;
  }

  function render(): void {
    const shown = taskView();
    if (shown?.act == null) reads.stop();
    else reads.update(shown, shown.act.task);
  }

  function takeTurn(phase: number): boolean {
    const shown = taskView();
    if (shown === null || (shown.offline === null && isTooEarly(shown))) return false;
    const turns = turnsByPod.get(shown.pod) ?? createTurns(timing.now(), phase);
    turnsByPod.set(shown.pod, turns);
    return turns.take(timing.now(), {
      turnMs: shown.snapshot?.lesson?.act?.turnMs,
      isCutOff: shown.offline !== null,
    });
  }

  if (isWatched) every(timing, 500, render);
  return (task: ActTask, draw: () => number, find: string | null): void => {
    taps += 1;
    const { act, podSnapshot, ops = [] } = view() ?? {};
    const sites = podSnapshot?.view.members;
    const op = botOperation(task, seatName, {
      n: taps,
      draw,
      find,
      sites,
      held: () => heldValueOf(view()),
      ops,
    });
    if (op === null || act == null || !isTaskOpen(act)) return;
    if (!isWatched) void run(op);
    else if (op.f !== "get" && takeTurn(task.do === "vote" ? draw() : 0)) void run(op).then(render);
  };
}
