import { useEffect, useMemo, useState } from "react";
import type { Timing } from "@/lib/cluster/net/timing";
import type { Json } from "@/lib/kernel/json";
import type { ActTask } from "@/lib/protocol/lab/lesson";
import type { RunningSeat, Seat } from "@/lib/tab/view-model";
import { createArrivalOrder, lastReadOf, quorumPageOf } from "./lines";
import { createPageReads, showsReads } from "./page-reads";

export type TaskValue = { readonly value: Json; readonly inOrder: ReturnType<typeof createArrivalOrder> };

const pageTiming: Timing = {
  now: () => performance.now(),
  after(ms, run) {
    const timer = setTimeout(run, ms);
    return () => clearTimeout(timer);
  },
};

/** Makes the page's reads, and returns the task key's value as this seat sees it. Null until known. */
export function useTaskValue(seat: Seat, view: RunningSeat, task: ActTask): TaskValue {
  const reads = useMemo(() => createPageReads(pageTiming, (op) => seat.run(op)), [seat]);
  useEffect(() => reads.update(view, task), [reads, view, task]);
  useEffect(() => reads.stop, [reads]);
  const [inOrder] = useState(createArrivalOrder);
  return { value: taskValueOf(view, task), inOrder };
}

function taskValueOf(view: RunningSeat, task: ActTask): Json {
  const { key } = task;
  if (task.isQuorumPage) return quorumPageOf(view, key);
  const local = view.part === "site" ? view.engine.keys[key] : undefined;
  const read = showsReads(view, task) ? lastReadOf(view, key)?.outcome : undefined;
  return (read ?? local)?.value ?? null;
}
