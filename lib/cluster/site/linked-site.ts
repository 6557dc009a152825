import { type FaultState, healthySite, type SiteCondition } from "../../protocol/faults";
import type { SiteId } from "../../protocol/ids";
import type { SiteMessage } from "../../protocol/site/message";
import { createMachine } from "../engine/machine";
import type { Parts } from "../engine/parts";
import type { EngineIdentity, EngineSnapshot, JournalRecord } from "../engine/types";
import type { LinkInfo, LinkStatus, Peer } from "../net/link";
import { createMesh, type MeshOptions, type SiteMesh } from "../net/mesh";
import { byteCodec, type Codec } from "../runtime/codec";
import type { Recorder } from "../runtime/recorder";
import { createSiteHost, type SiteHost, type SitePorts } from "../runtime/site-host";
import { createDirectLinkLog } from "./direct-link-log";
import type { TimeSlicer } from "./time-slicer";
import { createTimeSlicer } from "./time-slicer";

/** The dependencies of a live site, supplied by a tab or, for a bot, by the server. */
type LinkedSiteOptions = Pick<
  SitePorts<Uint8Array>,
  "now" | "after" | "coordinate" | "disk" | "gather" | "onChange" | "onStopped" | "onDropped"
> & {
  readonly identity: EngineIdentity;
  readonly parts: Parts;
  /** `byteCodec` unless given. */
  readonly codec?: Codec<Uint8Array>;
  /** Outlives the incarnation, so event numbers continue across restarts. */
  readonly recorder: Recorder;
  /** Its role or the faults have changed, so its last status report is out of date. */
  readonly onReportDue: () => void;
  /** Applies clock skew and drift. */
  readonly setClock: (condition: SiteCondition) => void;
  readonly network: Omit<MeshOptions, "self" | "seed" | "isMember" | "events">;
  /** The shared page, which uses the same links as the engine. Bots have none. */
  readonly page?: LinkedPage;
};

/** The shared page's link callbacks. */
type LinkedPage = {
  readonly onMessage: (from: SiteId, payload: Uint8Array) => void;
  /** A link came up or went down. */
  readonly onLink: (peer: SiteId, isUp: boolean, status: LinkStatus) => void;
  readonly onSent: (to: SiteId, message: SiteMessage) => void;
  /** The site is no longer paused. */
  readonly onResumed: () => void;
};

/** One incarnation of a live site: its engine, mesh and trace. It starts and stops once. */
export type LinkedSite = Pick<SiteMesh, "signal" | "dropped"> & {
  readonly incarnation: number;
  /** `records` is the recovered journal. Set faults and peers first, so that no request bypasses them. */
  readonly start: (records: readonly JournalRecord[]) => void;
  readonly setFaults: (faults: FaultState) => void;
  readonly setPeers: (peers: readonly Peer[]) => void;
  readonly runtime: SiteHost<Uint8Array>;
  readonly snapshot: () => EngineSnapshot;
  readonly links: () => readonly LinkInfo[];
  /** The peers whose links are up. */
  readonly up: () => readonly SiteId[];
  readonly sendPage: (to: SiteId, payload: Uint8Array) => void;
  readonly isPaused: () => boolean;
  /** The queue of its messages and requests. */
  readonly inbound: Pick<TimeSlicer, "admit" | "isSlow" | "markSlow">;
  /** `crash` stops abruptly. `leave` releases the lease first. */
  readonly stop: (how: "crash" | "leave") => void;
};

/** Nothing runs until `start` is called. */
export function createLinkedSite(options: LinkedSiteOptions): LinkedSite {
  const { identity, recorder, page, onChange } = options;
  const { site, incarnation } = identity;
  const up = new Set<SiteId>();
  let condition: SiteCondition = healthySite;
  let hasStarted = false;
  let cachedSnapshot: EngineSnapshot | null = null;

  const { now, after, coordinate, disk, gather, onStopped, onDropped } = options;
  const inbound = createTimeSlicer(options.network.timing);
  const runtime = createSiteHost(createMachine(identity, options.parts), {
    now,
    after,
    coordinate,
    disk,
    gather,
    admit: inbound.admit,
    onStopped,
    onDropped,
    trace: {
      ...recorder,
      record(body) {
        recorder.record(body);
        // Deferred until the engine has finished its step.
        if (body.kind === "role") after(0, options.onReportDue);
      },
    },
    codec: options.codec ?? byteCodec,
    send(to, lane, frame, message) {
      page?.onSent(to, message);
      mesh.send(to, lane, "engine", frame);
    },
    onChange() {
      cachedSnapshot = null;
      onChange();
    },
  });
  const logDirectLink = createDirectLinkLog(recorder.record);
  const mesh = createMesh({
    ...options.network,
    self: { site, incarnation },
    seed: identity.index,
    isMember: (peer) => snapshot().view?.members.includes(peer) === true,
    events: {
      onMessage(from, port, lane, payload) {
        if (port === "engine") inbound.run(() => runtime.receive(from, payload), payload.length, lane);
        else if (!condition.paused) page?.onMessage(from, payload);
      },
      onChange({ to, status, via }) {
        logDirectLink({ to, via });
        if (up.has(to) !== (status === "up")) onLinkChange(to, status);
        onChange();
      },
    },
  });

  function snapshot(): EngineSnapshot {
    cachedSnapshot ??= runtime.snapshot();
    return cachedSnapshot;
  }

  function onLinkChange(peer: SiteId, status: LinkStatus): void {
    const isUp = status === "up";
    if (isUp) up.add(peer);
    else up.delete(peer);
    inbound.run(() => runtime.link(peer, isUp));
    page?.onLink(peer, isUp, status);
  }

  return {
    incarnation,
    runtime,
    start(records) {
      hasStarted = true;
      runtime.start(records);
    },
    signal: mesh.signal,
    links: mesh.links,
    dropped: mesh.dropped,
    up: () => [...up],
    setFaults(faults) {
      const wasPaused = condition.paused;
      condition = faults.sites.find((entry) => entry.site === site)?.condition ?? healthySite;
      options.setClock(condition);
      mesh.setFaults(faults);
      runtime.setCondition(condition);
      if (wasPaused && !condition.paused) page?.onResumed();
      if (hasStarted) options.onReportDue();
      onChange();
    },
    setPeers: mesh.setPeers,
    sendPage: (to, payload) => void mesh.send(to, "stream", "page", payload),
    snapshot,
    isPaused: () => condition.paused,
    inbound,
    stop(how) {
      if (how === "crash") runtime.crash();
      else runtime.leave();
      recorder.flush();
      mesh.close();
      inbound.close();
    },
  };
}
