import type { Coordinator, CoordinatorMemory, CoordinatorSnapshot } from "../../cluster/coordinator/types";
import { type CoordinatorHost, createCoordinatorHost } from "../../cluster/runtime/coordinator-host";
import { must } from "../../kernel/assert";
import type { Cluster } from "../../protocol/cluster";
import type { CoordinatorToSite } from "../../protocol/coordination/message";
import type { SiteId } from "../../protocol/ids";
import type { TraceBody } from "../../protocol/trace";
import type { View } from "../../protocol/view";
import type { Schedule } from "./schedule";

/** The simulated coordinator: a durable store and a restartable process. */
export type SimCoordinator = {
  readonly start: (members: readonly SiteId[], cluster: Cluster) => void;
  readonly input: CoordinatorHost["input"];
  /** The last persisted view. Views are published only once durable. */
  readonly view: () => View;
  /** Its in-memory state, for display. */
  readonly snapshot: () => CoordinatorSnapshot;
  /** The process incarnation. */
  readonly life: () => number;
  /** Kills the process and starts a new one from the store. */
  readonly restart: () => void;
  /** Simulates a store outage, during which no decision can be persisted. */
  readonly setStoreOut: (isOut: boolean) => void;
  /** Sets the STONITH handler, which returns true if the incarnation has definitely stopped. */
  readonly setFence: (fence: Fence) => void;
};

type Fence = (site: SiteId, incarnation: number) => boolean;

/** Creates the coordinator of one pod. `onView` is called whenever a new view is stored. */
export function createSimCoordinator(options: {
  readonly create: () => Coordinator;
  readonly schedule: Schedule;
  /** The store's current commit latency. */
  readonly commitMs: () => number;
  readonly send: (to: SiteId, message: CoordinatorToSite) => void;
  readonly record: (body: TraceBody) => void;
  readonly onView: () => void;
  /** The coordinator threw and was restarted from its store. */
  readonly onFailed: (error: unknown) => void;
}): SimCoordinator {
  const { schedule, create, record, send } = options;
  const timing = { now: schedule.nowMs, after: schedule.after };
  let stored: CoordinatorMemory | null = null;
  let host: CoordinatorHost | null = null;
  let task: { readonly sites: readonly SiteId[]; readonly cluster: Cluster } | null = null;
  let lives = 0;
  /** Cancels the write in progress, which is lost when the process is killed. */
  let cancelWrite: () => void = () => undefined;
  let fence: Fence = () => false;
  let isStoreOut = false;

  function startProcess(): void {
    lives += 1;
    host = createCoordinatorHost(
      { ...must(task, "it has been started"), memory: stored, create },
      {
        timing,
        record,
        send,
        onView: options.onView,
        remember(memory, done) {
          cancelWrite = schedule.after(options.commitMs(), () => {
            if (!isStoreOut) stored = memory;
            done(!isStoreOut);
          });
        },
        // Deferred so that the current input finishes first.
        fence: (site, incarnation, done) =>
          void schedule.after(0, () => void (fence(site, incarnation) && done())),
        onFailed(error) {
          lives += 1;
          options.onFailed(error);
        },
      },
    );
  }

  return {
    start(sites, cluster) {
      task = { sites, cluster };
      startProcess();
    },
    input: (make, answer) => must(host, "it has been started").input(make, answer),
    view: () => must(stored, "the coordinator has stored its first view").view,
    snapshot: () => must(host, "it has been started").snapshot(),
    life: () => lives,
    restart() {
      host?.close();
      cancelWrite();
      startProcess();
    },
    setStoreOut(isOut) {
      isStoreOut = isOut;
    },
    setFence(next) {
      fence = next;
    },
  };
}
