import { partsOfJournal } from "../../cluster/engine/parts";
import { prewarmConnection } from "../../cluster/net/rtc-path";
import type { Timing } from "../../cluster/net/timing";
import type { JournalFailure } from "../../cluster/runtime/disk";
import { createRecorder, type Recorder } from "../../cluster/runtime/recorder";
import { reasonOf, type SiteStop } from "../../cluster/runtime/site-host";
import { inspectionOf } from "../../cluster/runtime/site-inspection";
import type { RecordedEvent } from "../../cluster/runtime/trace-batch";
import { createSiteProcess, type PreparedSite, type SiteProcess } from "../../cluster/site/site-process";
import { type FaultState, noFaults } from "../../protocol/faults";
import type { SiteClaim } from "../disk/claim";
import { createJournalOpener, type DiskRecord, type JournalOpener } from "../disk/journal-opener";
import { flusherOf } from "../disk/trace-flusher";
import { openTraceOutbox, type TraceOutbox } from "../disk/trace-outbox";
import type { OnChange } from "../paced-store";
import { withConfirmedTime } from "../server/clock";
import type { ConnectionEvents, OverReason, Peers } from "../server/connection";
import type { SeatConnection } from "../server/seat-connection";
import { loadParts } from "./engine-parts";
import type { SeatFeed } from "./feed";
import { createPeerConnectionFactory } from "./ice-servers";
import { isReloadedPage } from "./page-lifecycle";
import { mustIsolateItself, withPeersCut } from "./self-isolation";
import { createTabSite, type TabSite } from "./tab-site";

/** The site that a seat runs during one assignment, across crashes and restarts. */
export type SeatSite = {
  /** Connection event handlers. */
  readonly handlers: Pick<
    ConnectionEvents,
    "onPeers" | "onFaults" | "onSignal" | "onInspect" | "onCoordination"
  >;
  /** Null until the site has started for the first time. */
  readonly process: () => SiteProcess<TabSite> | null;
  readonly recorder: () => Recorder | null;
  /** False while start-up work still keeps the event loop busy. */
  readonly isResponsive: () => boolean;
  /** When an injected fault isolated the site, on the page's clock. Null if it is not isolated. */
  readonly isolatedSince: () => number | null;
  readonly isolateIfAsked: () => void;
  /** Resolves once all trace events recorded so far are on disk. */
  readonly flushTrace: () => Promise<void>;
  readonly leave: () => void;
};

export type SeatSiteOptions = {
  readonly claim: SiteClaim;
  readonly connection: SeatConnection;
  readonly feed: SeatFeed;
  readonly diskRecord: DiskRecord;
  /** The site cannot run in this page, because its journal cannot be read or written. */
  readonly onStorageFailed: (message: string) => void;
  readonly onOver: (why: OverReason) => void;
  /** The site has started and the page is responsive, or its last status report is out of date. */
  readonly onReportDue: () => void;
  readonly onChange: OnChange;
};

/**
 * Starts the site only once the fault state has arrived and the clock is synced, so that it never serves without
 * them.
 */
export function createSeatSite(options: SeatSiteOptions): SeatSite {
  const { claim, connection, feed } = options;
  const { clock, retryUntilAnswered } = connection;
  let recorder: Recorder | null = null;
  let process: SiteProcess<TabSite> | null = null;
  let faults: FaultState = noFaults;
  let peers: Peers = [];
  let begun = false;
  let left = false;
  let isResponsive = false;
  let isolatedSince: number | null = null;
  /** The connection over which `faults` arrived. */
  let lastConnectionId = connection.connectionId();
  const outbox = openTraceOutbox(claim.seatId, claim.pod);
  let stopWatching = () => {};
  const makePeer = createPeerConnectionFactory(claim.iceServers);
  const prewarmed = makePeer === null ? null : prewarmConnection(makePeer);

  async function begin(): Promise<void> {
    if (begun) return;
    begun = true;
    const opener = createJournalOpener(claim, options.diskRecord, feed.notice, outbox);
    const received = await retryUntilAnswered(() => connection.fetchLastStoredEvent(claim.pod));
    const unsent = await outbox.restore(received);
    await retryUntilAnswered(async () => {
      if (!clock.synced()) await connection.syncClock();
      return clock.synced() ? true : null;
    });
    if (left) return;
    const startedRecorder = startRecorder(options, outbox, received, unsent);
    recorder = startedRecorder;
    process = createSiteProcess({
      prepare: (incarnation) => prepare(incarnation, opener, startedRecorder),
      faults: () => faults,
      peers: () => peers,
      wipe: opener.wipe,
      onChange: options.onChange,
    });
    await process.start(connection.auth().incarnation);
    if (left) return;
    stopWatching = whenResponsive(connection.timing, () => {
      isResponsive = true;
      options.onReportDue();
    });
  }

  async function prepare(
    incarnation: number,
    opener: JournalOpener,
    recorder: Recorder,
  ): Promise<PreparedSite<TabSite> | null> {
    const opened = await opener.open(incarnation);
    if (!opened.ok) {
      void onDiskFailed(opened.error);
      return null;
    }
    const { journal, records, pages, lost } = opened.value;
    if (lost !== null) feed.notice(lost);
    await loadParts(partsOfJournal(records));
    const { onChange, onReportDue } = options;
    const makePeerConnection = prewarmed?.make ?? null;
    const parts = { claim, connection, makePeerConnection, recorder, incarnation, journal, records, pages };
    return {
      create: () => createTabSite({ ...parts, onChange, onReportDue, onStopped, onDropped: feed.count }),
      abandon: journal.close,
    };
  }

  function onStopped(why: SiteStop): void {
    void process?.crash("kept");
    feed.notice(`This site stopped unexpectedly: ${reasonOf(why)}`);
    if (why.type === "disk") void onDiskFailed(why.failure);
  }

  /** Only a reload restores Safari's connection to its storage. If one has not helped, the student decides. */
  async function onDiskFailed({ code, message }: JournalFailure): Promise<void> {
    if (left) return;
    if (code === "TAKEN") return options.onOver("superseded");
    if (code === "FULL" || isReloadedPage()) return options.onStorageFailed(message);
    // A reload would fail while the phone is offline.
    await retryUntilAnswered(async () => connection.connected() || null);
    if (!left) window.location.reload();
  }

  return {
    handlers: {
      onPeers(next) {
        peers = next;
        process?.running()?.setPeers(next);
      },
      onFaults(next, confirm) {
        faults = next;
        const hasReconnected = connection.connectionId() !== lastConnectionId;
        // A phone that reconnects to find itself isolated has been cut off ever since it went offline.
        const awaySince = hasReconnected ? feed.lastAwaySince() : null;
        lastConnectionId = connection.connectionId();
        isolatedSince = next.isolated.includes(claim.site)
          ? (isolatedSince ?? awaySince ?? performance.now())
          : null;
        process?.running()?.setFaults(next);
        confirm();
        void begin();
      },
      onSignal: ({ from, fromIncarnation, signal }) =>
        process?.running()?.signal({ site: from, incarnation: fromIncarnation }, signal),
      onInspect: () => inspectionOf(process?.running()?.snapshot() ?? null, recorder?.lastChangeE()),
      onCoordination: (message) => process?.running()?.coordination(message),
    },
    process: () => process,
    recorder: () => recorder,
    isResponsive: () => isResponsive,
    isolatedSince: () => isolatedSince,
    isolateIfAsked() {
      if (mustIsolateItself(claim.site, feed))
        process?.running()?.setFaults(withPeersCut(faults, claim.site, peers));
    },
    flushTrace: outbox.flush,
    leave() {
      left = true;
      stopWatching();
      process?.leave();
      prewarmed?.close();
      recorder?.flush();
      recorder?.close();
      void outbox.close();
    },
  };
}

function startRecorder(
  { claim, feed, connection }: SeatSiteOptions,
  outbox: TraceOutbox,
  received: number,
  unsent: readonly RecordedEvent[],
): Recorder {
  const { clock, timing } = connection;
  const flushLeftovers = flusherOf(outbox, timing);
  const recorder = createRecorder({
    site: claim.site,
    index: claim.index,
    firstE: received + unsent.length + 1,
    unsent,
    timing,
    time: () => {
      const { wallMs, errMs } = clock.observed();
      return { atMs: wallMs - claim.openedAtMs, errMs, wallMs: clock.now().wall };
    },
    async ship(batch, rows) {
      if (clock.hasJumped()) await connection.syncClock();
      // The batch is retried, by when the server may have answered.
      if (clock.hasJumped()) return;
      const lines = batch.map((line) => withConfirmedTime(line, clock, claim.openedAtMs));
      connection.trace(claim.pod, lines, rows, (reply) => {
        recorder.stored(reply);
        if (typeof reply === "number") outbox.stored(reply);
      });
    },
    mark: (e, atMs) => void (clock.hasJumped() || connection.traced(claim.pod, e, atMs)),
    // The connection id, by which the trace uploader detects a reconnection.
    connectionId: connection.connectionId,
    onEvent(event, row) {
      outbox.add({ event, row });
      flushLeftovers(event);
      feed.addEvent(event);
    },
    onSkipped: feed.count,
  });
  return recorder;
}

const tickMs = 50;
/** A tick that is later than this means that the event loop was busy. */
const lateMs = 40;
/** This many consecutive punctual ticks make the page responsive. */
const requiredTicks = 6;
/** Stop waiting after this long, so that a slow phone does not hold up the act. */
const maxWaitMs = 5_000;

/**
 * Calls back once event loop lag has settled. Starting a site and its links can otherwise delay requests by seconds.
 * Returns a cancel function.
 */
export function whenResponsive(timing: Timing, onResponsive: () => void): () => void {
  const sinceMs = timing.now();
  let scheduledAtMs = sinceMs;
  let punctualTicks = 0;
  let cancel = timing.after(tickMs, tick);

  function tick(): void {
    const now = timing.now();
    punctualTicks = now - scheduledAtMs > tickMs + lateMs ? 0 : punctualTicks + 1;
    if (punctualTicks >= requiredTicks || now - sinceMs >= maxWaitMs) {
      onResponsive();
      return;
    }
    scheduledAtMs = now;
    cancel = timing.after(tickMs, tick);
  }
  return () => cancel();
}
