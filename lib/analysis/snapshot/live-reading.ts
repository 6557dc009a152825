/** Follows the one thing that an act asks about, for the screens that show it while the act runs. */

import type { CoordinatorSnapshot } from "../../cluster/coordinator/types";
import { isRead } from "../../cluster/trace/outcomes";
import { canonicalJson, type Json } from "../../kernel/json";
import { createRecent } from "../../kernel/recent";
import { isDecidedBySites, usesLeases } from "../../protocol/deciders";
import type { FigureName } from "../../protocol/lab/figures";
import type { LiveReading } from "../../protocol/lab/live";
import { isRoutingPicture, type PictureName } from "../../protocol/lab/mechanism";
import { noteIn } from "../../protocol/note";
import { authorOf, cityOfSeat, isBackground } from "../../protocol/seat-name";
import type { TraceEvent } from "../../protocol/trace";
import { lagChartOf } from "../diagrams/mechanisms/lag";
import { routingAt } from "../diagrams/mechanisms/routing";
import { type ValueSubject, valuesOf } from "../diagrams/values/values";
import { stopOf } from "../history/cluster/conditions";
import { lostDiskOf } from "../history/cluster/faults";
import type { ClusterHistory } from "../history/cluster/history";
import { createClientOps } from "../history/operations";
import { createLoadMeter } from "../results/load";
import type { PodWatch } from "../watch/pod-watch";

type Subject = {
  readonly figures?: readonly FigureName[] | undefined;
  readonly picture?: PictureName | null | undefined;
  readonly choice?: { readonly requirements: readonly { readonly metric: string }[] } | undefined;
};

type Watch = Pick<PodWatch, "trackers"> & { readonly history: ClusterHistory };

type LiveMeter = {
  readonly add: (event: TraceEvent) => void;
  readonly read: (nowMs: number, coordinator: CoordinatorSnapshot, watch: Watch) => LiveReading;
};

/** `key` is the task's. `lastSent` is the script's latest put, which a paused site cannot trace. */
type Script = {
  readonly key: string;
  readonly shape: ValueSubject["shape"];
  readonly actEndMs: () => number;
  readonly lastSent: () => Values["waiting"];
};

const fencingPictures: readonly Subject["picture"][] = ["fork", "lease", "pause"];

/** Null if the map already shows the act's subject. */
export function createLiveMeter(subject: Subject, script: Script): LiveMeter | null {
  const meter = followSubject(subject, script);
  const { picture, figures } = subject;
  const isFencing = fencingPictures.includes(picture);
  const isDetection =
    picture === "heartbeats" || picture === "flapping" || figures?.includes("false-failovers");
  if (!isFencing && !isDetection) return meter;
  return {
    add: (event) => meter?.add(event),
    read(nowMs, coordinator, watch) {
      const heartbeats = heartbeatsAt(coordinator);
      return {
        ...meter?.read(nowMs, coordinator, watch),
        ...heartbeats,
        ...(heartbeats && isFencing && { leases: leasesIn(coordinator, watch.history) }),
      };
    },
  };
}

/** The coordinator names another primary, or none, only once the lease has run out. */
function leasesIn({ view }: CoordinatorSnapshot, { roles }: ClusterHistory): LiveReading["leases"] {
  return [...(usesLeases(view.cluster) ? roles : [])].flatMap(([site, role]) =>
    role === "primary" || role === "fenced"
      ? { site, isExpired: role === "fenced" || site !== view.primary }
      : [],
  );
}

function followSubject({ figures = [], picture, choice }: Subject, script: Script): LiveMeter | null {
  const { actEndMs } = script;
  if (choice?.requirements.some(({ metric }) => metric === "refusedWrites")) return followRefusals(actEndMs);
  if (isRoutingPicture(picture) || figures.includes("last-client"))
    return followRouting(figures.includes("last-client"), actEndMs);
  if ((picture === "logs" || picture === "recovery-point") && figures[0] === "lost-writes")
    return lostInFailover;
  if (picture === null && figures[0] === "lost-writes") return destroyedSite;
  if (picture === "lag") return followLag();
  for (const figure of figures) {
    if (figure === "values" || figure === "merged-own") return followValues(script);
    if (figure === "false-failovers") return falseFailovers;
    if (figure === "read-wait") return followWaits("readWaits", actEndMs);
    if (figure === "stale-reads" || figure === "own-stale-reads")
      return followStale(figure === "own-stale-reads", figures.includes("other-stale-reads"));
    if (figure === "latency-by-city" || figure === "write-latency")
      return followWaits("writeWaits", actEndMs);
  }
  return null;
}

/** Allows for ordinary jitter. */
const overdueAfterBeats = 1.5;

/** Null unless it is the coordinator that detects failures. */
function heartbeatsAt({ view: { cluster }, sites }: CoordinatorSnapshot): LiveReading | null {
  if (cluster.mode !== "active-passive" || isDecidedBySites(cluster)) return null;
  const dueMs = overdueAfterBeats * cluster.detector.heartbeatMs;
  return {
    heartbeats: sites.flatMap(({ site, silentMs, hasLeft }) =>
      silentMs === null && !hasLeft ? [] : { site, isOverdue: hasLeft || (silentMs ?? 0) > dueMs },
    ),
  };
}

type Values = NonNullable<LiveReading["values"]>;
const maxShownWrites = 3;
const maxVersions = 100;

function followValues({ key, shape, lastSent }: Script): LiveMeter {
  const ops = createClientOps();
  const versions = createRecent<string, { value: Json; over: string | null }>(maxVersions);
  const shownAt = new Map<string, string | null>();
  let lastEnded = "";
  let writes: readonly (Values["writes"][number] & { readonly op: string })[] = [];
  return {
    add(event) {
      // A full sync does not say which version the site shows afterwards.
      if (noteIn(event)?.is === "full-copy") shownAt.delete(event.site);
      if (!("key" in event) || event.key !== key) return;
      if (event.kind === "append" || event.kind === "apply") {
        if (event.f === "put") versions.set(event.op, { value: event.arg, over: event.over });
        shownAt.set(event.site, event.shows);
      } else if (event.kind === "discard" && shownAt.get(event.site) === event.op)
        shownAt.set(event.site, versions.get(event.op)?.over ?? null);
      const end = ops.add(event)?.end;
      if (end?.f === "put") lastEnded = canonicalJson(end.arg);
      if (end?.f !== "put" || end.kind === "unknown" || end.servedBy === null) return;
      const site = end.site === "edge" ? end.servedBy : end.site;
      writes = [...writes, { op: end.id, site, value: end.arg, isRejected: end.kind === "fail" }].slice(
        -maxShownWrites,
      );
    },
    read(_nowMs, { view }, { trackers, history }) {
      const lost = new Set(
        trackers()
          .judge.lost()
          .map(({ op }) => op),
      );
      const answered = writes.map(({ op, ...write }) => ({
        ...write,
        ...(lost.has(op) && shownAt.get(write.site) !== op && { isLost: true }),
      }));
      const sent = lastSent();
      const wasPaused = history.conditions().some((now) => stopOf(now, sent?.site ?? "") === "paused");
      const waiting = sent && wasPaused && canonicalJson(sent.value) !== lastEnded && sent;
      const shown = [...shownAt].flatMap(([site, op]) => {
        const version = versions.get(op ?? "");
        return version === undefined ? [] : { site, value: version.value };
      });
      const sources = { ...trackers(), divergence: trackers().divergence(), rule: view.cluster.merge };
      // Without a time, it changes only when the value does.
      const drawn = valuesOf(sources, 0, { key, shape });
      return {
        values: { key, writes: answered, shown, ...(waiting && { waiting }) },
        ...(drawn && { versions: drawn }),
      };
    },
  };
}

function followWaits(field: "readWaits" | "writeWaits", actEndMs: () => number): LiveMeter {
  const ops = createClientOps();
  const latest = new Map<string, number>();
  return {
    add(event) {
      const done = ops.add(event);
      if (done?.end.kind !== "ok" || isRead(done.end.f) !== (field === "readWaits")) return;
      const seat = authorOf(done.call.session);
      // The act's delays are lifted as it ends.
      if (seat !== null && done.end.atMs <= actEndMs())
        latest.set(cityOfSeat(seat), Math.round(done.end.atMs - done.call.atMs));
    },
    // The board has a row for each site, and none for a city that has only clients.
    read: (_, { view }) => ({
      [field]: [...latest].flatMap(([site, ms]) =>
        view.members.some((each) => each === site) ? { site, ms } : [],
      ),
    }),
  };
}

function followRouting(timesOutage: boolean, actEndMs: () => number): LiveMeter {
  return {
    add() {},
    read(nowMs, { view: { cluster, primary } }, watch) {
      const trackers = watch.trackers();
      // The faults are repaired as the act ends.
      const atMs = Math.min(nowMs, actEndMs() - 1);
      const routing = routingAt({ ...trackers, history: watch.history, cluster }, atMs, true);
      const clientOutage = timesOutage && trackers.rerouting.read(nowMs, primary)?.outage;
      return {
        ...(routing && { routing }),
        ...(clientOutage && { clientOutage }),
      };
    },
  };
}

/** An act that `asksOfOthers` draws every stale read, and counts the reader's own beside them. */
function followStale(isOwn: boolean, asksOfOthers: boolean): LiveMeter {
  const failed = { failedReads: 0, failedWrites: 0 };
  const ops = createClientOps();
  /** A read is drawn only once it is known to be fresh or stale. */
  const uncounted: { readonly id: string; readonly site: string; readonly calledMs: number }[] = [];
  const served = new Map<string, number>();
  let sinceMs = -Infinity;
  return {
    add(event) {
      const done = ops.add(event);
      if (done?.end.kind === "ok" && isRead(done.end.f) && !isBackground(done.end.id))
        uncounted.push({ id: done.end.id, site: done.end.servedBy, calledMs: done.call.atMs });
      if ((event.kind === "fail" || event.kind === "unknown") && authorOf(event.session) !== null)
        failed[isRead(event.f) ? "failedReads" : "failedWrites"] += 1;
    },
    read(nowMs, _coordinator, { trackers }) {
      const { service, staleReads, isUncounted } = trackers();
      // The result counts from the first fault.
      if (service.sinceMs() !== sinceMs) served.clear();
      sinceMs = service.sinceMs();
      const counts = staleReads.count(nowMs);
      for (const read of uncounted.splice(0)) {
        const { id, site, calledMs } = read;
        if (staleReads.isPending(site, id)) uncounted.push(read);
        else if (calledMs >= sinceMs && !isUncounted(id)) served.set(site, (served.get(site) ?? 0) + 1);
      }
      const kind = isOwn ? "ownForeground" : "foreground";
      const others = counts.foreground - counts[kind];
      const stale = { count: counts[kind], isOwn, ...(others > 0 && { others }), ...failed };
      const bySite = [...served].map(([site, all]) => ({
        site,
        all,
        stale: staleReads.servedBy(site)[asksOfOthers ? "foreground" : kind],
      }));
      return { ...(sinceMs >= 0 && { stale }), reads: { isOwn: isOwn && !asksOfOthers, bySite } };
    },
  };
}

function followRefusals(actEndMs: () => number): LiveMeter {
  return {
    add() {},
    read(nowMs, _coordinator, { trackers }) {
      const { service, refusedWrites } = trackers();
      return service.sinceMs() < 0 ? {} : { refused: refusedWrites(Math.min(nowMs, actEndMs())) ?? 0 };
    },
  };
}

const lostInFailover: LiveMeter = {
  add() {},
  read: (_nowMs, _coordinator, { trackers }) => ({
    lost: Object.values(trackers().lostBySeat()).reduce((sum, count) => sum + count, 0),
  }),
};

const destroyedSite: LiveMeter = {
  add() {},
  read(_nowMs, _coordinator, { history }) {
    const latest = history.conditions().findLast(({ fault }) => fault !== null);
    const destroyed = lostDiskOf(latest?.fault ?? null);
    return destroyed === null ? {} : { destroyed };
  },
};

const falseFailovers: LiveMeter = {
  add() {},
  read: (_nowMs, _coordinator, { history }) => ({
    falseFailovers: history.changes().filter(({ kind }) => kind === "false").length,
  }),
};

/** Replicas with nearly the same lag would otherwise take turns on the screen. */
const clearLeadMs = 1_500;

function followLag(): LiveMeter {
  const loads = createLoadMeter([], new Map());
  const sites = new Set<string>();
  const lagMs = (site: string) => loads.lagsAt(site).at(-1)?.lagMs ?? 0;
  let shown: string | null = null;
  return {
    add(event) {
      loads.add(event);
      if (event.kind === "apply") sites.add(event.site);
    },
    read() {
      for (const site of sites) if (shown === null || lagMs(site) > lagMs(shown) + clearLeadMs) shown = site;
      const lag = shown === null ? null : lagChartOf(shown, loads.lagsAt(shown));
      return lag === null ? {} : { lag };
    },
  };
}
