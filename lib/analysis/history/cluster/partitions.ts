import { type Side, sidesOf } from "../../../cluster/faults/sides";
import type { City } from "../../../cluster/presets/cities";
import { keep } from "../../../kernel/recent";
import { type FaultState, noFaults } from "../../../protocol/faults";
import type { SiteId } from "../../../protocol/ids";
import { isBackground } from "../../../protocol/seat-name";
import type { TraceEvent } from "../../../protocol/trace";
import type { Interval, OpenInterval } from "../interval";
import type { Condition } from "./conditions";
import { allFaultsIn } from "./conditions";
import { intendedFault } from "./faults";
import type { ResolvedAbsence, SiteGap } from "./separations";
import { separationIn, severedBy } from "./separations";

/** The writes that one side acknowledged during a partition. */
export type SideWrites = Side & {
  readonly saved: number;
  /** How many of those were background traffic. Known only for an injected partition. */
  readonly background?: number;
  /** The time of the last acknowledgement, if any. */
  readonly lastMs: number | null;
  /** For a site that went offline: from then until it returned. Its other writes are not this side's. */
  readonly offline?: OpenInterval;
};

/** One network partition. `healedMs` is null while it lasts. */
export type PartitionPeriod = {
  readonly sinceMs: number;
  readonly healedMs: number | null;
  readonly sides: readonly SideWrites[];
};

/** Sites that were cut off from all the others: a group of a `partition`, an isolated site, or an absent one. */
export type Separation = Side & OpenInterval & { readonly kind: "group" | "isolation" | "absence" };

/** A partition together with the absences that belong to it. */
export type Partition = PartitionPeriod & {
  readonly isInjected: boolean;
  readonly separations: readonly Separation[];
  /** The time between its neighbours, if it has any. Only writes from then can belong to it. */
  readonly surroundings?: Interval;
};

export type HealedPartition = Partition & { readonly healedMs: number };

/** An injected partition at its widest, with the faults behind it and the period for which each site was isolated. */
type Injected = {
  readonly partition: PartitionPeriod;
  readonly faults: FaultState;
  readonly isolations: ReadonlyMap<SiteId, OpenInterval>;
};

type Absence = NonNullable<ReturnType<typeof separationIn>>;

/** Tracks the writes acknowledged on each side of a partition. */
export type PartitionTracker = {
  readonly add: (event: TraceEvent) => void;
  readonly follow: (condition: Condition) => void;
  /** Records an acknowledged write. */
  readonly saved: (servedBy: string, atMs: number, op: string) => void;
  /** True for a time during the last injected partition. */
  readonly includes: (atMs: number) => boolean;
  /** The current partition, if any. */
  readonly now: () => PartitionPeriod | null;
  /** The recent ones, as they ended. An absence belongs to the injected partition or the absences that it overlaps. */
  readonly all: () => readonly Partition[];
  /** Injected partitions before this time are missing from `all`. 0 if none are. */
  readonly forgottenUntilMs: () => number;
  /** An act's one partition, which includes the absences close to it: a class does not go offline all at once. */
  readonly ofAct: () => Partition | null;
  /** Every site whose clock has been ahead, with its maximum skew in ms. */
  readonly fast: () => ReadonlyMap<SiteId, number>;
  /** Every site whose clock has been behind. */
  readonly slow: () => ReadonlySet<SiteId>;
  /** Every site that was crashed or frozen on purpose. */
  readonly gone: () => readonly SiteId[];
};

type AckCount = { readonly count: number; readonly background: number; readonly lastMs: number };

/** In an act, periods closer than this belong to one partition. */
const sameIncidentMs = 30_000;
const maxEarlier = 10;
const maxAcksPerSite = 5_000;

export function createPartitionTracker(
  cities: readonly City[],
  resolveAbsences: () => readonly ResolvedAbsence[],
): PartitionTracker {
  let faults: FaultState = noFaults;
  let isPartitioned = false;
  let sinceMs: number | null = null;
  let healedMs: number | null = null;
  const fast = new Map<SiteId, number>();
  const slow = new Set<SiteId>();
  const gone = new Set<SiteId>();
  let sides: readonly Side[] = [];
  let acksBySite = new Map<string, AckCount>();

  /** The faults behind the last partition, before its sites began to reconnect one by one. */
  let widest = { faults, sides };
  /** Recent acknowledgement times per site. Stored because absences are detected only afterwards. */
  const ackTimes = new Map<string, number[]>();

  /** When each site was last isolated by an injected fault. */
  let isolations = new Map<SiteId, OpenInterval>();
  let earlier: readonly Injected[] = [];

  function follow(condition: Condition): void {
    const next = allFaultsIn(condition);
    const { atMs } = condition;
    const verb = condition.fault?.do;
    if (next === faults) return;
    const after = sidesOf(
      next,
      cities.filter(({ id }) => condition.sites.includes(id)),
    );
    if (!isPartitioned && after.length > 0) {
      earlier = allInjected().slice(-maxEarlier);
      isolations = new Map();
    }
    for (const [site, period] of isolations) if (!next.isolated.includes(site)) period.toMs ??= atMs;
    for (const site of next.isolated)
      if (!faults.isolated.includes(site))
        isolations.set(site, { fromMs: isolations.get(site)?.fromMs ?? atMs, toMs: null });
    faults = next;
    for (const { site, condition } of faults.sites) {
      if (condition.skewMs > 0) fast.set(site, Math.max(condition.skewMs, fast.get(site) ?? 0));
      if (condition.skewMs < 0) slow.add(site);
      if (condition.paused) gone.add(site);
    }

    const wasPartitioned = isPartitioned;
    isPartitioned = after.length > 0;
    if (isPartitioned) sides = after;
    if (isPartitioned && verb !== "reconnect") widest = { faults, sides };
    if (isPartitioned === wasPartitioned) return;
    healedMs = isPartitioned ? null : atMs;
    if (!isPartitioned) return;
    sinceMs = atMs;
    acksBySite = new Map();
  }

  function savedBy(side: Side): SideWrites {
    const each = side.sites.flatMap((site) => acksBySite.get(site) ?? []);
    const lastMs = each.length === 0 ? null : Math.max(...each.map((saved) => saved.lastMs));
    const sumOf = (name: "count" | "background") => each.reduce((sum, acks) => sum + acks[name], 0);
    return { ...side, saved: sumOf("count"), background: sumOf("background"), lastMs };
  }

  const injected = (of: readonly Side[]) =>
    sinceMs === null ? null : { sinceMs, healedMs, sides: of.map(savedBy) };

  function acksIn({ fromMs, toMs }: OpenInterval, site: SiteId): readonly number[] {
    return (ackTimes.get(site) ?? []).filter((atMs) => atMs > fromMs && (toMs === null || atMs < toMs));
  }

  function allInjected(): readonly Injected[] {
    const partition = injected(widest.sides);
    return partition ? [...earlier, { partition, faults: widest.faults, isolations }] : [];
  }

  /** The absences in which a site was cut off and accepted writes. */
  function writingAbsences(): readonly Absence[] {
    const ids = cities.map(({ id }) => id);
    const hasWrites = (absence: SiteGap) => acksIn(absence, absence.site).length > 0;
    const absences = resolveAbsences();
    const writing = absences.filter(hasWrites);
    return writing
      .flatMap((absence) => separationIn(absence, ids, { absences, writing }) ?? [])
      .filter(hasWrites);
  }

  function ofAct(): Partition | null {
    const last = allInjected().at(-1);
    const planned = last ? [intervalOf(last.partition)] : [];
    const active = writingAbsences();
    const incidents = runsOf([...planned, ...active], sameIncidentMs);
    // No later accident displaces the planned partition.
    const periods = incidents.findLast((each) => planned.every((period) => each.includes(period))) ?? [];
    return combine(
      last,
      active.filter((absence) => periods.includes(absence)),
      spanOf(periods),
    );
  }

  function all(): readonly Partition[] {
    const unclaimed = new Set(writingAbsences().filter(({ toMs }) => toMs !== null));
    const planned = allInjected().map((each) => {
      const whole = intervalOf(each.partition);
      const own = [...unclaimed].filter((absence) => runsOf([whole, absence], 0).length === 1);
      for (const absence of own) unclaimed.delete(absence);
      return combine(each, own, spanOf([whole, ...own]));
    });
    const physical = runsOf([...unclaimed], 0)
      .slice(-maxEarlier)
      .map((run) => combine(undefined, run, spanOf(run)));
    const endOf = ({ healedMs }: Partition) => healedMs ?? Number.MAX_VALUE;
    const found = [...planned, ...physical]
      .filter((each) => each !== null)
      .sort((a, b) => endOf(a) - endOf(b));
    return found.map((own) => {
      const fromMs = Math.max(0, ...found.map(endOf).filter((ms) => ms <= own.sinceMs));
      const toMs = Math.min(...found.map(({ sinceMs }) => sinceMs).filter((ms) => ms >= endOf(own)));
      return { ...own, surroundings: { fromMs, toMs } };
    });
  }

  /** Makes the sites that were `offline` further sides of the `planned` partition, if there is one. */
  function combine(planned: Injected | undefined, offline: readonly Absence[], whole: OpenInterval) {
    const {
      partition = null,
      faults = noFaults,
      isolations = new Map<SiteId, OpenInterval>(),
    } = planned ?? {};
    const alone: Partition | null = planned
      ? { ...planned.partition, isInjected: true, separations: separationsOf(planned) }
      : null;
    if (offline.length + isolations.size === 0) return alone;
    // No cut applies to a site that joined later, so it would seem to bridge the sides.
    const members = cities.filter(({ id }) => partition === null || sideOf(partition, id));
    const groups = offline.map((absence) => [absence.site, ...absence.reached]);
    const apart = sidesOf(
      severedBy(
        groups,
        faults,
        members.map(({ id }) => id),
      ),
      members,
    );
    if (apart.length === 0) return alone;
    const absences = offline.flatMap(({ site, fromMs, toMs }): Separation[] => {
      const side = sideOf({ sides: apart }, site);
      return side ? [{ ...side, fromMs, toMs, kind: "absence" }] : [];
    });
    return {
      sinceMs: whole.fromMs,
      healedMs: whole.toMs,
      isInjected: alone !== null,
      separations: [...(alone?.separations ?? []), ...absences],
      sides: apart.map((side) => {
        const own = side.sites.flatMap((site) => {
          const isolation = isolations.get(site);
          // A site that a `partition` leaves alone is apart throughout, whatever its phone does.
          const isAlone = sideOf(partition, site)?.sites.length === 1;
          if (isolation === undefined && isAlone) return [];
          return [...offline.filter((absence) => absence.site === site), ...(isolation ? [isolation] : [])];
        });
        const period = own.length === 0 ? whole : spanOf(own);
        const times = side.sites.flatMap((site) => acksIn(period, site)).sort((a, b) => a - b);
        const lastMs = times.at(-1) ?? null;
        return { ...side, saved: times.length, lastMs, ...(own.length > 0 && { offline: period }) };
      }),
    };
  }

  const includes = (atMs: number) =>
    sinceMs !== null && atMs >= sinceMs && (healedMs === null || atMs < healedMs);

  return {
    includes,
    follow,
    add(event) {
      const intended = intendedFault(event);
      if (intended?.do === "crash") gone.add(intended.site);
    },
    saved(servedBy, atMs, op) {
      const times = ackTimes.get(servedBy) ?? [];
      if (cities.some(({ id }) => id === servedBy)) ackTimes.set(servedBy, times);
      keep(times, atMs, maxAcksPerSite);
      // Use the timestamp, not arrival order: a live site's trace lags the faults by up to a second.
      if (!includes(atMs)) return;
      const { count = 0, background = 0, lastMs = atMs } = acksBySite.get(servedBy) ?? {};
      acksBySite.set(servedBy, {
        count: count + 1,
        background: background + Number(isBackground(op)),
        lastMs: Math.max(lastMs, atMs),
      });
    },
    now: () => (isPartitioned ? injected(sides) : null),
    all,
    forgottenUntilMs: () => (earlier.length < maxEarlier ? 0 : (earlier[0]?.partition.sinceMs ?? 0)),
    ofAct,
    fast: () => fast,
    slow: () => slow,
    gone: () => [...gone],
  };
}

/** The sites that remain when others are isolated have not been cut off themselves. */
function separationsOf({ partition, isolations }: Injected): readonly Separation[] {
  const all = partition.sides.map(({ name, sites }): Separation => {
    const isolation = sites.length === 1 ? sites.map((site) => isolations.get(site))[0] : undefined;
    return { name, sites, ...(isolation ?? intervalOf(partition)), kind: isolation ? "isolation" : "group" };
  });
  const isolated = all.filter(({ kind }) => kind === "isolation");
  return all.length - isolated.length > 1 ? all : isolated;
}

function spanOf(periods: readonly OpenInterval[]): OpenInterval {
  const toMs = Math.max(...periods.map((period) => period.toMs ?? Number.POSITIVE_INFINITY));
  return {
    fromMs: Math.min(...periods.map(({ fromMs }) => fromMs)),
    toMs: Number.isFinite(toMs) ? toMs : null,
  };
}

const intervalOf = ({ sinceMs, healedMs }: PartitionPeriod): OpenInterval => ({
  fromMs: sinceMs,
  toMs: healedMs,
});

/** Groups the periods that overlap, or follow each other within `gapMs`. */
function runsOf<Period extends OpenInterval>(periods: readonly Period[], gapMs: number): readonly Period[][] {
  const runs: Period[][] = [];
  let endMs = Number.NEGATIVE_INFINITY;
  for (const period of periods.toSorted((a, b) => a.fromMs - b.fromMs)) {
    if (period.fromMs > endMs + gapMs) runs.push([]);
    runs.at(-1)?.push(period);
    endMs = Math.max(endMs, period.toMs ?? Number.POSITIVE_INFINITY);
  }
  return runs;
}

export const isNear = ({ surroundings: near }: Partition, atMs: number) =>
  near === undefined || (atMs >= near.fromMs && atMs < near.toMs);

export const hasHealed = (partition: Partition): partition is HealedPartition => partition.healedMs !== null;

/** The side that a site is on. */
export function sideOf<On extends Side>(
  cut: { readonly sides: readonly On[] } | null,
  site: string,
): On | undefined {
  return cut?.sides.find(({ sites }) => sites.includes(site as SiteId));
}
