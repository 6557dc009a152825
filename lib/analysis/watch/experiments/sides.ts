/** Who could write during a partition, from the answers that each side's clients got. */

import type { Side } from "../../../cluster/faults/sides";
import { everySiteWrites, votersOf } from "../../../protocol/deciders";
import type { PartitionPart, SideService } from "../../../protocol/lab/result/parts";
import { generationIn } from "../../history/cluster/history";
import type { PartitionPeriod, SideWrites } from "../../history/cluster/partitions";
import type { Interval } from "../../history/interval";
import type { Write } from "../../history/writes/write";
import type { Evidence } from "./evidence";
import type { Takeover } from "./failovers";
import { requestsDuring } from "./measure";
import type { WriteRequest } from "./requests";

type Healed = PartitionPeriod & { readonly healedMs: number };

/** `takeovers` are all the promotions while it lasted. */
type Findings = { readonly takeovers: readonly Takeover[]; readonly lost: readonly Write[] };

export function measureSides(partition: Healed, findings: Findings, evidence: Evidence): PartitionPart {
  return {
    sides: partition.sides.map((side) => {
      const { service, isBlockedAtEnd } = measureSide(side, partition, findings, evidence);
      return {
        name: side.name,
        sites: [...side.sites],
        canSave: service.saved > 0 && !isBlockedAtEnd,
        service,
      };
    }),
  };
}

function measureSide(side: SideWrites, partition: Healed, findings: Findings, evidence: Evidence) {
  const { sinceMs, healedMs } = partition;
  const apart = { fromMs: side.offline?.fromMs ?? sinceMs, toMs: side.offline?.toMs ?? healedMs };
  const own = requestsDuring({ fromMs: sinceMs, toMs: apart.toMs }, evidence).filter(
    ({ site }) => site !== undefined && side.sites.includes(site),
  );
  const isSavedApart = ({ isSaved, toMs }: WriteRequest) => isSaved && toMs <= apart.toMs;
  const unserved = own.slice(own.findLastIndex(isSavedApart) + 1);
  const blockedFromMs = findStartOfBlock(unserved, own, apart);
  const promotion = findings.takeovers.find(
    ({ from, to }) => side.sites.includes(to) && !side.sites.includes(from),
  );
  const role = findRole(side, apart, findings.takeovers, evidence);
  const waitedMs =
    role === "promoted" && promotion ? timeSinceLastSave(own, apart.fromMs, promotion.promotedMs) : 0;
  const savedLate = blockedFromMs === null ? 0 : unserved.filter(({ isSaved }) => isSaved).length;
  const failed = own.filter(({ isSaved }) => !isSaved).length;
  const lost = new Set(findings.lost.map(({ op }) => op));
  const service: SideService = {
    role,
    hasMajority: hasMajority(side.sites, sinceMs, evidence),
    saved: own.length - failed - savedLate,
    savedLate,
    lost: own.filter(
      (each) => lost.has(each.op) && each.isSaved && !(savedLate > 0 && unserved.includes(each)),
    ).length,
    failed,
    blockedMs: blockedFromMs === null ? waitedMs : timeSinceLastSave(own, blockedFromMs, apart.toMs),
  };
  return { service, isBlockedAtEnd: blockedFromMs !== null };
}

/** The part of a period after its last saved write. A side's sites may go offline one by one, while the rest still save. */
function timeSinceLastSave(requests: readonly WriteRequest[], fromMs: number, untilMs: number): number {
  const saved = requests.filter(({ isSaved, toMs }) => isSaved && toMs < untilMs);
  return untilMs - saved.reduce((latestMs, { toMs }) => Math.max(latestMs, toMs), fromMs);
}

/**
 * Since when a side had been unable to write at the end, or null. `unserved` are its requests after the last that was
 * saved. One failure among saved writes may be a slow phone's.
 */
function findStartOfBlock(unserved: readonly WriteRequest[], all: readonly WriteRequest[], apart: Interval) {
  const failures = unserved.filter(({ isSaved }) => !isSaved).length;
  if (unserved.length === all.length)
    return failures > 0 ? Math.min(apart.fromMs, all[0]?.fromMs ?? Infinity) : null;
  return failures > 1 ? (unserved[0]?.fromMs ?? null) : null;
}

export function hasMajority(sites: Side["sites"], atMs: number, { history }: Evidence): boolean | null {
  const { view } = generationIn(history, atMs);
  if (view?.mode !== "consensus") return null;
  const cluster = history.views().findLast((each) => each.cluster && each.atMs <= atMs)?.cluster;
  const voters = cluster ? votersOf({ members: view.members, cluster }) : view.members;
  return 2 * voters.filter((site) => sites.includes(site)).length > voters.length;
}

function findRole(
  { sites }: Side,
  { fromMs, toMs }: Interval,
  takeovers: readonly Takeover[],
  { history }: Evidence,
): SideService["role"] {
  const { view } = generationIn(history, fromMs);
  if (view === undefined || everySiteWrites(view.mode)) return null;
  const during = takeovers.filter(({ promotedMs }) => promotedMs < toMs);
  const first = during[0]?.from ?? view.primary;
  const [had, has] = [first, during.at(-1)?.to ?? first].map((site) => site !== null && sites.includes(site));
  if (had) return has ? "primary" : "deposed";
  return has ? "promoted" : "replicas";
}
