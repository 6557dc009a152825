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
  /** Asks it to add a member, which it also knows of after a restart. */
  readonly join: (site: SiteId) => void;
  readonly input: CoordinatorHost["input"];
  /** The last persisted view, or else the first. Later views are published only once durable. */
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
  let task: { readonly sites: SiteId[]; readonly cluster: Cluster } | null = null;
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
      task = { sites: [...sites], cluster };
      startProcess();
    },
    join(site) {
      const { sites } = must(task, "it has been started");
      if (!sites.includes(site)) sites.push(site);
      host?.input((mono) => ({ type: "join", mono, site }));
    },
    input: (make, answer) => must(host, "it has been started").input(make, answer),
    view: () => (stored ?? must(host, "it has been started").snapshot()).view,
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
