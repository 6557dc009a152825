import type { Engine, EngineIdentity, EngineSnapshot, JournalRecord } from "../../cluster/engine/types";
import { applyJournalChanges, type Disk } from "../../cluster/runtime/disk";
import type { SiteClock } from "../../cluster/runtime/site-clock";
import {
  createSiteHost,
  type SiteHost,
  type SitePorts,
  type SiteStop,
} from "../../cluster/runtime/site-host";
import { must } from "../../kernel/assert";
import { err, ok } from "../../kernel/result";
import { healthySite, type SiteCondition } from "../../protocol/faults";
import type { SiteId } from "../../protocol/ids";
import type { Schedule } from "./schedule";

/** A simulated site: a disk and clocks that survive crashes, and the running incarnation, if any. */
export type SimSite = {
  readonly site: SiteId;
  readonly isUp: () => boolean;
  readonly isPaused: () => boolean;
  readonly incarnation: () => number;
  /** Null while the site is down. */
  readonly host: () => SiteHost<unknown> | null;
  /** Starts the next incarnation from what the disk holds. */
  readonly start: () => void;
  /** A site that is already down can still lose its disk. */
  readonly crash: (disk: "kept" | "lost") => void;
  readonly failDisk: () => void;
  readonly disk: Pick<SimDisk, "read" | "watch">;
  /** Sets site faults for this and later incarnations. Clock faults are set on the clock. */
  readonly setCondition: (condition: SiteCondition) => void;
  readonly snapshot: () => EngineSnapshot;
  /** Also of a site that is down: its state when it stopped. */
  readonly lastSnapshot: () => EngineSnapshot;
  readonly dataDigest: () => string;
};

/** Creates a stopped site. `index` is its position in the pod. */
export function createSite(
  options: Omit<SitePorts<unknown>, "now" | "after" | "disk" | "onChange" | "onStopped" | "onDropped"> & {
    readonly site: SiteId;
    readonly index: number;
    readonly seed: number;
    readonly schedule: Schedule;
    readonly clock: SiteClock;
    readonly commitMs: () => number;
    readonly createEngine: (identity: EngineIdentity) => Engine;
    /** The site halted itself and is down. */
    readonly onStopped: (why: SiteStop) => void;
  },
): SimSite {
  const { site, index, seed, schedule, clock } = options;
  const disk = createDisk(schedule, options.commitMs);
  let host: SiteHost<unknown> | null = null;
  let lastHost: SiteHost<unknown> | null = null;
  let incarnation = 0;
  let condition = healthySite;

  const ports: SitePorts<unknown> = {
    codec: options.codec,
    send: options.send,
    coordinate: options.coordinate,
    trace: options.trace,
    inboxItems: options.inboxItems,
    disk,
    now: () => clock.read(schedule.nowMs()),
    after: (ms, run) => schedule.after(clock.trueDelayMs(ms), run),
    onChange: () => undefined,
    onDropped: () => undefined,
    onStopped(why) {
      host = null;
      disk.abandon();
      options.onStopped(why);
    },
  };

  function running(): SiteHost<unknown> {
    return must(host, "a site that is down shows nothing");
  }

  return {
    site,
    isUp: () => host !== null,
    isPaused: () => host !== null && condition.paused,
    incarnation: () => incarnation,
    host: () => host,
    start() {
      if (host !== null) return;
      incarnation += 1;
      // The receipts of a run are worked out from its trace, once for the whole pod.
      const identity = { site, index, seed, incarnation, receipts: "none" } as const;
      host = createSiteHost(options.createEngine(identity), ports);
      lastHost = host;
      host.setCondition(condition);
      host.start(disk.read());
    },
    crash(diskOutcome) {
      const crashed = host;
      host = null;
      crashed?.crash();
      if (diskOutcome === "lost") disk.wipe();
      else disk.abandon();
    },
    failDisk: disk.failOnce,
    disk,
    setCondition(next) {
      condition = next;
      host?.setCondition(next);
    },
    snapshot: () => running().snapshot(),
    lastSnapshot: () => must(lastHost, "a site that has started").snapshot(),
    dataDigest: () => running().dataDigest(),
  };
}

/** One site's disk in virtual time: what has been committed survives a crash, what has not is lost. */
type SimDisk = Disk & {
  /** The records that a restart would recover. */
  readonly read: () => readonly JournalRecord[];
  /** Loses the commit in progress, as in a crash. */
  readonly abandon: () => void;
  readonly wipe: () => void;
  /** Makes the next write fail atomically with an error. */
  readonly failOnce: () => void;
  readonly watch: (watcher: DiskWatcher) => void;
};

type DiskWatcher = {
  readonly onCommit: (records: readonly JournalRecord[]) => void;
  readonly onWipe: () => void;
};

const noop = () => undefined;

/** `commitMs` returns the current commit latency. Records are stored by reference and must not be mutated. */
export function createDisk(schedule: Schedule, commitMs: () => number): SimDisk {
  const records: JournalRecord[] = [];
  let cancel: () => void = noop;
  let isFailing = false;
  let watcher: DiskWatcher | null = null;

  function abandon(): void {
    cancel();
    cancel = noop;
  }

  return {
    write(changes, done) {
      cancel = schedule.after(commitMs(), () => {
        if (isFailing) {
          isFailing = false;
          done(err({ code: "BROKEN", message: "The disk failed." }));
          return;
        }
        applyJournalChanges(records, changes);
        watcher?.onCommit(changes.flatMap((change) => change.records));
        done(ok(null));
      });
    },
    read: () => records.slice(),
    abandon,
    wipe() {
      abandon();
      records.length = 0;
      watcher?.onWipe();
    },
    watch(next) {
      watcher = next;
    },
    failOnce() {
      isFailing = true;
    },
  };
}
