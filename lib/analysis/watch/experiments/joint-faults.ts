/** The experiment of a fault that many students caused on request. It stands for everything that happened meanwhile. */

import { isDisruptive } from "../../../cluster/faults/all";
import { hasNoLog } from "../../../protocol/deciders";
import type { SiteId } from "../../../protocol/ids";
import { type Failover, type JointPart, notMeasured } from "../../../protocol/lab/result/parts";
import { roomSideNames } from "../../../protocol/lab/room";
import { heartbeatGapMs } from "../../history/cluster/absences";
import { generationIn } from "../../history/cluster/history";
import type { JointPeriod } from "../../history/cluster/joint-faults";
import type { HealedPartition, SideWrites } from "../../history/cluster/partitions";
import type { Interval } from "../../history/interval";
import type { Write } from "../../history/writes/write";
import { type Candidate, type Evidence, type FoundExperiment, overlap, type Span } from "./evidence";
import { drawFailover, lossesTo, measureFailover, type Takeover } from "./failovers";
import { describeFaults, type EndedFault } from "./faults";
import {
  findLossesDuring,
  isDuring,
  isUnfinished,
  measureExperiment,
  outagesDuring,
  periodOf,
} from "./measure";
import { findMerge } from "./merges";
import { hasMajority, measureSides } from "./sides";

/** What was found in the whole run, of which a joint fault takes its share. */
type Findings = {
  readonly takeovers: readonly Takeover[];
  readonly faults: readonly EndedFault[];
  readonly healed: readonly HealedPartition[];
};

/** The promotions before the recall, and when each site failed. */
type Happened = { readonly before: readonly Takeover[]; readonly failures: ReadonlyMap<SiteId, number> };

/** From the request until the sites were back and writes had resumed. */
export function reachOf({ fromMs, toMs }: JointPeriod, evidence: Evidence): Interval {
  const own = { fromMs, toMs: toMs ?? Infinity };
  const outageEnds = outagesDuring(own, evidence).map(({ firstOkMs }) => firstOkMs ?? Infinity);
  return { fromMs, toMs: Math.max(own.toMs, ...outageEnds) };
}

/** Null until the lab has stopped waiting for its sites. */
export function findJointFault(joint: JointPeriod, found: Findings, evidence: Evidence): Candidate | null {
  if (joint.recalledMs === null || joint.toMs === null) return null;
  const span: Span = { kind: "joint", fromMs: joint.fromMs, toMs: joint.recalledMs, isInjected: true };
  const reach = reachOf(joint, evidence);
  const own = {
    takeovers: found.takeovers.filter(({ decidedMs }) => isDuring(reach, decidedMs)),
    faults: found.faults.filter(
      (each) => overlap(each, span) && !joint.sites.some((site) => site === each.fault.site),
    ),
    healed: found.healed.filter((each) => overlap(periodOf(each), span)),
  };
  const away = evidence.history
    .absences()
    .flatMap(({ site, fromMs, toMs }) => (toMs === null && fromMs < span.toMs ? site : []))
    .filter((site) => joint.sites.includes(site));
  const uploading = evidence.uploading(joint.toMs);
  const isPending = isUnfinished(reach, evidence);
  const counts = [own.takeovers.length, own.healed.length, lossesTo(own.takeovers, evidence).lost.length];
  const candidate = { ...span, awaited: [isPending, away, uploading, counts] };
  function derive(): FoundExperiment | null {
    const measured = isPending ? null : measureJointFault(joint, span, { ...own, reach, away }, evidence);
    return measured && { ...measured, isSettling: measured.isSettling === true || uploading.length > 0 };
  }
  return { ...candidate, derive };
}

function measureJointFault(
  joint: JointPeriod,
  span: Span,
  { takeovers, faults, healed, reach, away }: Findings & { reach: Interval; away: readonly SiteId[] },
  evidence: Evidence,
): FoundExperiment | null {
  const { view } = generationIn(evidence.history, span.fromMs);
  const merges = view !== undefined && hasNoLog(view);
  const partition = healed.findLast(({ isInjected }) => isInjected) ?? healed.at(-1);
  const merging = merges && partition ? findMerge(partition, evidence) : undefined;
  if (merging === null) return null;
  const dropped = lossesTo(takeovers, evidence);
  const meanwhile = merging?.lost ?? findLossesDuring(reach, evidence);
  const lost = [...new Set([...dropped.lost, ...meanwhile])];
  const before = takeovers.filter(({ promotedMs }) => promotedMs < span.toMs);
  const failures = findFailures(joint, span, evidence);
  const part = measureJointPart(joint, span, { before, failures }, evidence);
  const failover = part.stayedDown ? undefined : joinFailovers(before, evidence);
  const findings = {
    // Without a primary, any site may hold saved writes that it has not passed on.
    missing: merges ? [...away] : [],
    ...merging?.findings,
    lost,
    mayHaveSaved: dropped.mayHaveSaved,
    faults: describeFaults(faults, evidence),
    joint: part,
    ...(failover && { failover }),
    ...(joint.how === "isolate" &&
      failures.size > 0 && { partition: measureHalves(joint, span, { before, failures, lost }, evidence) }),
  };
  const explained =
    takeovers.findLast((each) => lossesTo([each], evidence).lost.length > 0) ?? (failover && before.at(-1));
  return {
    figures: measureExperiment(span, findings, evidence),
    isSettling: merging?.isSettling === true,
    draw: () => (explained ? drawFailover(explained, evidence) : (merging?.draw() ?? [])),
  };
}

/** From the first primary to the last. A chain has no one duration. */
function joinFailovers(takeovers: readonly Takeover[], evidence: Evidence): Failover | undefined {
  const [first, last] = [takeovers[0], takeovers.at(-1)];
  if (first === undefined || last === undefined) return undefined;
  const failover = measureFailover(last, evidence);
  return first === last ? failover : { ...failover, from: first.from, tookMs: notMeasured };
}

/** When each of the sites that were asked first failed. */
function findFailures({ sites }: JointPeriod, span: Span, { history }: Evidence): Happened["failures"] {
  const period = { fromMs: span.fromMs - heartbeatGapMs, toMs: span.toMs };
  const faults = history
    .conditions()
    .flatMap(({ fault }) => (fault && isDisruptive(fault.do) && isDuring(period, fault.atMs) ? fault : []));
  return new Map(
    sites.flatMap((site) => {
      const first = faults.find((each) => each.site === site);
      return first ? [[site, Math.max(first.atMs, span.fromMs)] as const] : [];
    }),
  );
}

function measureJointPart(
  { how, side, sites }: JointPeriod,
  span: Span,
  { before, failures }: Happened,
  evidence: Evidence,
): JointPart {
  const { history } = evidence;
  const failed = [...failures.keys()];
  const times = [...failures.values()];
  const left = history.sitesAt(span.toMs).filter((site) => !failed.includes(site));
  const end = { fromMs: span.toMs - 1, toMs: span.toMs };
  return {
    how,
    ...(side && { side }),
    asked: sites.length,
    failed,
    withinMs: times.length > 0 ? Math.max(...times) - Math.min(...times) : 0,
    remaining: left.length,
    hasMajority: hasMajority(left, span.fromMs, evidence),
    failovers: before.length,
    stayedDown: outagesDuring(end, evidence).length > 0,
  };
}

/**
 * Each offline site was a side of its own, but the class thinks of them as one group. Students take seconds to
 * react, so a group is apart from the failure that mattered to it, and not from the request.
 */
function measureHalves(
  joint: JointPeriod,
  { fromMs, toMs }: Span,
  { before, failures, lost }: Happened & { readonly lost: readonly Write[] },
  evidence: Evidence,
) {
  const side = failures.size === joint.sites.length ? joint.side : undefined;
  const others = evidence.history.sitesAt(toMs).filter((site) => !failures.has(site));
  const lastMs = Math.max(...failures.values());
  const crossing = before.find(({ from, to }) => failures.has(from) && !failures.has(to));
  const group = (name: string, sites: readonly SiteId[], apartMs: number): readonly SideWrites[] =>
    sites.length > 0 ? [{ name, sites, saved: 0, lastMs: null, offline: { fromMs: apartMs, toMs } }] : [];
  const asked = group(side ? roomSideNames[side] : "The offline group", [...failures.keys()], lastMs);
  const rest = group(
    side ? roomSideNames[side === "left" ? "right" : "left"] : "The rest",
    others,
    (crossing && failures.get(crossing.from)) ?? lastMs,
  );
  const sides = side === "right" ? [...rest, ...asked] : [...asked, ...rest];
  return measureSides({ sinceMs: fromMs, healedMs: toMs, sides }, { takeovers: before, lost }, evidence);
}
