import { zeroHlc } from "@/lib/cluster/clock/hlc";
import { createEngine } from "@/lib/cluster/engine/all-parts";
import type { EngineSnapshot } from "@/lib/cluster/engine/types";
import type { Peer } from "@/lib/cluster/net/link";
import { every, type Timing } from "@/lib/cluster/net/timing";
import { type Envelope, sharingCodec } from "@/lib/cluster/runtime/codec";
import { requestWithTimeout } from "@/lib/cluster/runtime/requests";
import { createSiteClock } from "@/lib/cluster/runtime/site-clock";
import { createSiteHost, reasonOf, type SiteHost, type SiteRequest } from "@/lib/cluster/runtime/site-host";
import { inspectionOf } from "@/lib/cluster/runtime/site-inspection";
import { createDirectLinkLog } from "@/lib/cluster/site/direct-link-log";
import { createReporter, dataReportOf, reportEveryMs } from "@/lib/cluster/site/report";
import { changesData } from "@/lib/cluster/trace/outcomes";
import { err, ok } from "@/lib/kernel/result";
import { type FaultState, noFaults, siteCondition } from "@/lib/protocol/faults";
import type { SiteId } from "@/lib/protocol/ids";
import { type SeatAssignment, seedOf } from "@/lib/protocol/lab/seat";
import type { EdgeRequest, LabServerEvents } from "@/lib/protocol/lab/wire";
import { type Outcome, unserved } from "@/lib/protocol/operation";
import type { TraceBody, TraceEvent } from "@/lib/protocol/trace";
import type { ShownSite } from "@/lib/tab/seat/assigned-seat";
import type { SeatFeed } from "@/lib/tab/seat/feed";
import { mustIsolateItself, withPeersCut } from "@/lib/tab/seat/self-isolation";
import { whyNoWrite } from "@/lib/tab/seat/view";
import type { createWatchedDisk } from "./disk";
import type { Ledger } from "./ledger";
import type { Membership, Mesh, Radio } from "./mesh";
import { epochMs } from "./time";
import type { Uplink } from "./uplink";

/** What a browser keeps of a site when its tab closes. */
export type SiteStorage = {
  readonly disk: ReturnType<typeof createWatchedDisk>;
  outbox: TraceEvent[];
  lastE: number;
};

type SiteOptions = {
  readonly site: SiteId;
  readonly place: Extract<SeatAssignment, { part: "site" }>;
  readonly storage: SiteStorage;
  readonly timing: Timing;
  readonly uplink: Uplink;
  readonly mesh: Mesh;
  readonly feed: SeatFeed;
  readonly isWatched: boolean;
  readonly ledger: Ledger;
  readonly radio: () => Radio;
};

export type Site = ReturnType<typeof createSite>;

const noStamp = { vc: {}, hlc: zeroHlc };
const ignore = () => {};
export const maxBatchEvents = 500;

/** Runs a real engine for one assignment of a tab. It starts once the server has sent the faults. */
export function createSite(options: SiteOptions) {
  const { site, place, storage, timing, uplink, ledger, radio, feed } = options;
  const { pod, index, firstLife } = place;
  const facts = ledger.of(pod);
  const clock = createSiteClock(epochMs);
  const recorder = createRecorder(options, () => clock.read(timing.now()).wall);
  const sendReport = createReporter((status) => uplink.emit("report", [{ ...status, pod }]));
  const stopReports = every(timing, reportEveryMs, report);
  let faults: FaultState | null = null;
  let peers: readonly Peer[] = [];
  let host: SiteHost<Envelope> | null = null;
  let links: Membership | null = null;
  const condition = () => siteCondition(faults ?? noFaults, site);
  let beforeStop: EngineSnapshot | null = null;
  let isolatedSince: number | null = null;
  let faultsAtMs = timing.now();
  const shown: ShownSite = {
    isPaused: () => condition().paused,
    dropped: () => ({}),
    links: () => links?.info() ?? [],
    up: () => shown.links().flatMap(({ to, status }) => (status === "up" ? [to] : [])),
  };

  function record(body: TraceBody): void {
    if (body.kind === "role" && body.role === "primary" && host !== null)
      facts.promotions.push({ site, epoch: body.epoch, atMs: timing.now(), engine: host.snapshot() });
    if (body.kind === "append")
      for (const peer of links?.unreachable() ?? [])
        facts.wroteWithout.set(site, (facts.wroteWithout.get(site) ?? new Set<SiteId>()).add(peer));
    recorder.record(body);
    if (body.kind === "role") timing.after(0, report);
  }

  function start(): void {
    const incarnation = uplink.incarnation();
    const seed = seedOf(pod, place.openedAtMs);
    const receipts = options.isWatched ? "kept" : "none";
    host = createSiteHost(createEngine({ site, index, seed, incarnation, firstLife, receipts }), {
      now: () => clock.read(timing.now()),
      after: (ms, run) => timing.after(clock.trueDelayMs(ms), run),
      disk: storage.disk,
      codec: sharingCodec,
      send: (to, lane, frame, message) => links?.send(to, lane, frame, message),
      coordinate: uplink.coordinate,
      trace: { record, sent: ignore, received: ignore, dropped: ignore, stamp: () => noStamp },
      onChange: ignore,
      onDropped: ignore,
      onStopped: (why) => ledger.threw(`${site} stopped: ${reasonOf(why)}`),
    });
    host.setCondition(condition());
    host.start(storage.disk.read());
    links = options.mesh.join({
      site,
      incarnation,
      pod,
      host,
      radio,
      peers: () => peers,
      faults: () => faults ?? noFaults,
      onPath: createDirectLinkLog(recorder.record),
    });
    links.refresh();
    uplink.setSite({ message: host.coordination, request: ask });
  }

  function stop(isClean: boolean): void {
    beforeStop = host?.snapshot() ?? beforeStop;
    if (isClean && host !== null) {
      facts.cleanShutdowns.push({ site, atMs: timing.now() });
      host.visibility(false);
      host.leave();
      recorder.upload();
    } else host?.crash();
    links?.leave();
    host = null;
    links = null;
    uplink.setSite(null);
  }

  function report(): void {
    if (host === null || radio() !== "up") return;
    const engine = host.snapshot();
    facts.held.push({ site, atMs: timing.now(), discarded: engine.discarded.length, ...votesIn(engine) });
    if (engine.view) facts.clusters.add(engine.view.cluster);
    const cannotWrite = whyNoWrite(feed, shown, engine);
    sendReport(`${uplink.connectedAtMs()} ${uplink.incarnation()}`, {
      engine,
      cannotWrite,
      links: shown.links(),
      rates: new Map(),
      data: dataReportOf(engine, feed.snapshot()?.lesson?.act?.task),
    });
  }

  function ask(request: EdgeRequest, answer: (outcome: Outcome) => void): void {
    if (host === null) answer(unserved("fail", "SITE_DOWN"));
    else requestWithTimeout(host, timing.after, { ...request, deadlineMs: 5000 } as SiteRequest, answer);
  }

  const operate: LabServerEvents["operate"] = (command, done) => {
    if (command.do === "op") return ask(command, (outcome) => done(ok(outcome)));
    ledger.tell(`${site}: told to ${command.do}`);
    if (command.do === "crash") {
      facts.failed.add(site);
      stop(command.graceful === true);
      if (command.disk === "lost") storage.disk.wipe();
    } else {
      if (host !== null) return done(err("The site is running."));
      uplink.setIncarnation(command.incarnation);
      start();
    }
    done(ok(null));
  };

  return {
    runtime: () => host,
    process: () => ({ snapshot: () => host?.snapshot() ?? beforeStop, running: () => host && shown }),
    isolatedSince: () => isolatedSince,
    isolateIfAsked() {
      if (faults === null || !mustIsolateItself(site, feed)) return;
      faults = withPeersCut(faults, site, peers);
      links?.refresh();
    },
    skewMs: () => condition().skewMs,
    operate,
    /** Holds back its trace, while heartbeats and replication go on. */
    delayUploads: recorder.delay,
    inspect: () => inspectionOf(host?.snapshot() ?? null, recorder.lastChangeE()),
    setHidden: (isHidden: boolean) => host?.visibility(isHidden),
    radioChanged: () => links?.refresh(),
    setPeers(next: readonly Peer[]) {
      peers = next;
      links?.refresh();
    },
    setFaults(next: FaultState) {
      const isFirst = faults === null;
      faults = next;
      const awayMs = feed.lastAwaySince() ?? -1;
      const sinceMs = awayMs >= faultsAtMs ? awayMs : timing.now();
      isolatedSince = next.isolated.includes(site) ? (isolatedSince ?? sinceMs) : null;
      faultsAtMs = timing.now();
      clock.set(timing.now(), condition().skewMs, condition().driftPpm);
      if (isFirst) start();
      host?.setCondition(condition());
      links?.refresh();
      if (!isFirst) report();
    },
    close(isClean: boolean) {
      stop(isClean);
      stopReports();
      recorder.close();
    },
  };
}

function votesIn({ view, keys, merges }: EngineSnapshot) {
  const under = (rule: "crdt" | "lww") => Number(merges[rule]?.votes ?? 0);
  return {
    generation: view?.generation,
    votes: Number(keys.votes?.value ?? 0),
    totals: view?.cluster.mode === "active-active" ? { crdt: under("crdt"), lww: under("lww") } : null,
  };
}

/** Uploads as often as a tab does, but leaves out the events and vector clocks that no result depends on. */
function createRecorder({ site, place, storage, timing, uplink, ledger }: SiteOptions, wall: () => number) {
  let lastChangeE = 0;
  let delayedUntilMs = 0;
  const podMs = () => epochMs + timing.now() - place.openedAtMs;
  function upload(): void {
    if (storage.outbox.length === 0 || timing.now() < delayedUntilMs) return;
    const batch = storage.outbox.slice(0, maxBatchEvents);
    uplink.emit("trace", [place.pod, batch, []], (upTo: number) => {
      const before = storage.outbox.length;
      storage.outbox = storage.outbox.filter(({ e }) => e > upTo);
      if (before - storage.outbox.length === maxBatchEvents) upload();
    });
  }
  return {
    upload,
    lastChangeE: () => lastChangeE,
    delay(ms: number) {
      delayedUntilMs = timing.now() + ms;
    },
    close: every(timing, 1000, () => {
      upload();
      if (timing.now() >= delayedUntilMs) uplink.emit("traced", [place.pod, storage.lastE, podMs()]);
    }),
    record(body: TraceBody) {
      if (body.kind === "persist") return;
      storage.lastE += 1;
      ledger.of(place.pod).lastE.set(site, storage.lastE);
      if (changesData(body)) lastChangeE = storage.lastE;
      storage.outbox.push({
        site,
        e: storage.lastE,
        vc: noStamp.vc,
        atMs: podMs(),
        errMs: 1,
        wallMs: wall(),
        hlc: [0, 0],
        ...body,
      });
      if (body.kind === "role" || (body.kind === "ok" && body.id.startsWith(`${site}.`)))
        timing.after(30, upload);
    },
  };
}
