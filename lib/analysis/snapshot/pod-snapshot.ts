import type { SiteBelief } from "../../cluster/coordinator/types";
import type { City } from "../../cluster/presets/cities";
import { presetOf } from "../../cluster/presets/preset-of";
import { isDecidedBySites } from "../../protocol/deciders";
import { isSevered, siteCondition } from "../../protocol/faults";
import type { SiteId } from "../../protocol/ids";
import type { SideSnapshot } from "../../protocol/lab/lesson";
import { countIn, type SinceFault } from "../../protocol/lab/since";
import type { Presence } from "../../protocol/lab/situation";
import type {
  ConflictSnapshot,
  LinkSnapshot,
  PodSiteSnapshot,
  PodSnapshot,
} from "../../protocol/lab/snapshot";
import type { SeatReport } from "../../protocol/lab/wire";
import { origin } from "../../protocol/position";
import type { Status, View } from "../../protocol/view";
import { isSiteRunning } from "../../protocol/view";
import type { Availability } from "../history/cluster/server-reports";
import type { WriteConflict } from "../history/writes/conflicts";
import type { ReportedLog } from "../results/since/site-copy";
import type { PodWatch } from "../watch/pod-watch";
import { describeConflict } from "./conflict-text";
import { hintsFor, partitionedSites } from "./hints";
import type { PodObservation, serviceFiguresOf, writeFiguresOf } from "./observation";
import { timeOutage } from "./outage";
import { actingPrimariesOf, isBalancerDown, knownSides, obstaclesOf, whyNobodyWrites } from "./sides";
import { isAttending, situationOf } from "./situation";
import { linkedSitesOf } from "./unseen-sites";

const maxConflictChars = 300;

type SnapshotSources = PodObservation &
  ReturnType<typeof writeFiguresOf> &
  ReturnType<typeof serviceFiguresOf> &
  Partial<Pick<PodWatch, "since" | "history">> & {
    /** By site, the acknowledged writes of the student who runs it. */
    readonly savedByRunner?: Readonly<Record<string, number>>;
  };

/** Builds the snapshot of a pod that the UI renders. Pure, so it works under real and virtual time. */
export function podSnapshotOf(sources: SnapshotSources): PodSnapshot {
  const { cities, faults, coordinator, held, running, reports, outage, history } = sources;
  const { view, impasse, blockedChange } = coordinator;
  const sites = cities.map(({ id }) => id);
  const live = sites.filter((site) => reports.has(site));
  const partitioned = partitionedSites(view.primary, faults, live);
  const offline = sources.isHandsOn === true ? faults.isolated : [];
  const unreachable = [...offline, ...(sources.unreachable ?? [])];
  const sides = (sources.cut?.sides ?? [])
    .filter((side) => !side.sites.every((site) => offline.includes(site)))
    .map((side) => (sources.isAct ? { ...side, saved: side.saved - (side.background ?? 0) } : side));
  const conflicts = sources.conflicts.filter(
    ({ isBackground, outcome }) => !(isBackground && (sources.isAct || outcome === "refused")),
  );
  const linked = linkedSitesOf(sources);
  const obstacles = obstaclesOf(sources, linked);
  const beliefs = new Map(coordinator.sites.map((belief) => [belief.site, belief]));
  const nameOf = (site: string) => cities.find(({ id }) => id === site)?.city ?? "somebody";
  const pod = {
    id: sources.id,
    preset: presetOf(view.cluster),
    view,
    sites: cities.map((city) => {
      const site = city.id;
      const belief = beliefs.get(site) ?? null;
      const report = reports.get(site) ?? null;
      const isCutOff = partitioned.has(site) || isSevered(faults, site, "coordinator");
      const isWorking = running.has(site) && !siteCondition(faults, site).paused && !offline.includes(site);
      const stop = running.has(site) ? undefined : sources.crashed.get(site);
      const isHeld = held.has(site);
      const status = stop && isHeld ? "dead" : judgeStatus({ isHeld, belief, report, isCutOff, isWorking });
      const isPaused = siteCondition(faults, site).paused;

      function judgePresence(): Presence {
        if (!isHeld) return "empty";
        if (sources.awaited?.includes(site)) return "reconnecting";
        if (unreachable.includes(site) || (status === "dead" && sources.overdue?.includes(site)))
          return "unreachable";
        if (stop !== undefined) return stop === "fenced" ? stop : "crashed";
        if (isPaused) return running.has(site) ? "paused" : "crashed";
        const isBack = (isWorking && report !== null) || sources.returning?.includes(site);
        if (isBack && (!isSiteRunning({ status }) || report === null)) return "reconnecting";
        if (status === "dead") return belief?.incarnation ? "crashed" : "not-connected";
        if (status === "suspect" && !running.has(site)) return "silent";
        return status === "asleep" ? status : "running";
      }

      const presence = judgePresence();
      // A site that is cut off from the coordinator may have given up its role since its last heartbeat.
      const heartbeat = isSevered(faults, site, "coordinator") ? null : belief;
      const holding = isHeld && sources.holdingOf?.(site);
      const lastSeenMs =
        isHeld && presence !== "running" && sources.roles.has(site)
          ? sources.lastSeenMs(site, sources.nowMs)
          : undefined;
      const load = running.has(site) ? sources.loads.get(site) : undefined;
      return {
        ...siteSnapshot(city, belief, report, status),
        presence,
        cannotWrite: obstacles.get(site) ?? cannotWrite(presence, report, stop !== undefined),
        ...(isHeld ? sources.roleOf(site, heartbeat) : { role: "replica" as const, epoch: 0 }),
        ...(load && { load }),
        ...(holding && { holding }),
        ...(sources.savedByRunner && { saved: sources.savedByRunner[site] ?? 0 }),
        ...(lastSeenMs !== undefined && { lastSeenMs }),
        ...(belief?.status === "dead" && { isDeclaredDead: true as const }),
        ...(linked.includes(site) && { isLinked: true as const }),
      };
    }),
    links: listLinks(reports),
    faults,
    waitingFor: coordinator.waitingFor,
    // In a blackout, the awaited sites are probably about to reconnect.
    ...(impasse &&
      sources.awaited === undefined && { impasse: { ...impasse, awaited: [...impasse.awaited] } }),
    ...(blockedChange && { blockedChange: { ...blockedChange, sites: [...blockedChange.sites] } }),
    hints: hintsFor(
      view,
      faults,
      live.filter((site) => running.has(site) && !siteCondition(faults, site).paused),
      nameOf,
      linked,
    ),
    trafficPerSec: sources.trafficPerSec,
    outage: outage && history ? timeOutage(outage, history, sources) : outage,
    figures: sources.figures,
    ...(sources.mayHaveSaved && { mayHaveSaved: sources.mayHaveSaved }),
    ...(sources.spansRestart && { spansRestart: true as const }),
    ...(sources.lostWithBots && { lostWithBots: sources.lostWithBots }),
    conflicts: conflicts.map((conflict) => conflictSnapshot(conflict, nameOf)),
    sides: knownSides(sides, linked, sources),
    ...(isBalancerDown(sources) && { isBalancerDown: true as const }),
    ...(sources.awaited === undefined && failureCountdown(sources)),
    cutSinceMs: sources.cut?.sinceMs ?? null,
    nowMs: sources.nowMs,
  };
  const isNew = sources.lastSavedMs === null && sources.lastFaultMs === null;
  const situation = situationOf(
    pod,
    judgeAvailability(sources),
    actingPrimariesOf(sources),
    isNew,
    sources.awaited,
  );
  const since = sources.since?.({
    nowMs: pod.nowMs,
    cluster: view.cluster,
    isAct: sources.isAct === true,
    logs: reportedRaftLogs(sources),
  });
  const snapshot = { ...pod, situation };
  const isOnlyBlackout = sources.awaited && since?.fault?.kind === "absence";
  return since && !isOnlyBlackout
    ? { ...snapshot, since, sides: pod.sides.map((side) => sinceFork(side, since, view)) }
    : snapshot;
}

/** A single log forks at the last write that got across, which is where the result starts to count too. */
function sinceFork(side: SideSnapshot, { fault, rows }: SinceFault, { cluster }: View): SideSnapshot {
  if (cluster.mode !== "active-passive" || (fault?.kind !== "cut" && fault?.kind !== "link")) return side;
  const own = rows.filter(({ site }) => side.cities.includes(site));
  return {
    ...side,
    saved: Math.max(
      0,
      ...own.map(({ parts, recent = 0 }) => recent + countIn(parts, "kept", "only-here", "lost")),
    ),
  };
}

function reportedRaftLogs({ running, holdingOf }: PodObservation): ReadonlyMap<string, ReportedLog> {
  return new Map(
    [...running].flatMap((site) => {
      const { end, committed } = holdingOf?.(site)?.log ?? {};
      return end && committed !== undefined ? [[site, { end, committed }] as const] : [];
    }),
  );
}

function judgeAvailability(sources: SnapshotSources): Availability {
  const { reported, outage, isAct } = sources;
  const isTimed = outage?.firstOkMs === null;
  // In a trace without reports, all clients may be failing although a site that none of them uses could write.
  if (reported === null) return isTimed && whyNobodyWrites(sources) !== null ? "down" : "up";
  // An act in which nobody writes is about something other than an outage.
  return reported === "down" && isAct && !isTimed ? "up" : reported;
}

/** The primary's failure timeout while its heartbeat is overdue, if the coordinator uses a fixed one. */
function failureCountdown({
  coordinator: { view, sites },
  nowMs,
}: PodObservation): Pick<PodSnapshot, "countdown"> {
  const { mode, detector } = view.cluster;
  const primary = sites.find(({ site }) => site === view.primary);
  const isTimed = mode === "active-passive" && detector.kind === "fixed" && !isDecidedBySites(view.cluster);
  if (!isTimed || primary?.silentMs == null || primary.silentMs <= detector.heartbeatMs) return {};
  return { countdown: { lastBeatMs: Math.round(nowMs - primary.silentMs), timeoutMs: detector.timeoutMs } };
}

/** Truncates the text, because names and keys come from untrusted tabs. */
function conflictSnapshot(conflict: WriteConflict, nameOf: (site: string) => string): ConflictSnapshot {
  const { text, plain } = describeConflict(conflict, nameOf);
  const lost = conflict.outcome === "overwritten";
  return {
    atMs: conflict.atMs,
    text: text.slice(0, maxConflictChars),
    plain: plain.slice(0, maxConflictChars),
    lost,
  };
}

function listLinks(reports: ReadonlyMap<SiteId, SeatReport>): LinkSnapshot[] {
  return [...reports].flatMap(([from, report]) => report.links.map((link) => ({ from, ...link })));
}

type StatusInputs = {
  readonly isHeld: boolean;
  readonly belief: SiteBelief | null;
  readonly report: SeatReport | null;
  readonly isCutOff: boolean;
  readonly isWorking: boolean;
};

/** Certain states take priority over suspected ones. A partition is shown only if nothing worse applies. */
function judgeStatus({ isHeld, belief, report, isCutOff, isWorking }: StatusInputs): Status {
  if (!isHeld) return "empty";
  // The coordinator reports a site that never connected as empty, but this one has a seat.
  const believed = belief === null || belief.status === "empty" ? "dead" : belief.status;
  // A partitioned site looks dead to the coordinator although it is running.
  if (believed === "dead" && isWorking && isCutOff) return "partitioned";
  if (believed === "dead" || believed === "asleep") return believed;
  if (report?.diverged === true) return "diverged";
  if (believed === "suspect") return believed;
  return isCutOff ? "partitioned" : believed;
}

function siteSnapshot(
  city: City,
  belief: SiteBelief | null,
  report: SeatReport | null,
  status: Status,
): Omit<PodSiteSnapshot, "presence" | "role" | "epoch" | "cannotWrite"> {
  return {
    id: city.id,
    city: city.city,
    lat: city.lat,
    lon: city.lon,
    status,
    position: belief?.position ?? origin,
    via: report === null ? null : worstPath(report),
    incarnation: belief?.incarnation ?? 0,
    hidden: belief?.hidden ?? false,
    lagOps: report?.lagOps ?? null,
    ...(report?.isSlow && { isSlow: true }),
  };
}

function cannotWrite(presence: Presence, report: SeatReport | null, isDown: boolean): string | null {
  if (presence === "empty") return "Nobody has joined as this site.";
  if (report !== null) return report.cannotWrite;
  if (isAttending({ presence })) return "This site is starting.";
  return isDown ? "This site is down." : "Its tab is closed or cannot reach the server.";
}

/** From best to worst. */
const paths = ["memory", "direct", "turn", "relay"] as const;

function worstPath(report: SeatReport): PodSiteSnapshot["via"] {
  return (
    paths.findLast((path) => report.links.some(({ status, via }) => status === "up" && via === path)) ?? null
  );
}
