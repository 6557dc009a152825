/** Holds what the product says about lost writes against the oracle's verdict. */

import type { ExperimentFigures } from "@/lib/protocol/lab/experiment";
import type { Report } from "@/lib/protocol/report";
import {
  type Ending,
  fateAt,
  hasLog,
  judge,
  okOf,
  type Promotion,
  type Request,
  type Verdict,
} from "./oracle";

export type Claims = {
  /** `lost` names the writes that `count` counts. */
  readonly live: { readonly count: number; readonly lost: readonly string[] };
  readonly report: Pick<Report, "metrics" | "ledger" | "incidents">;
  readonly experiments: readonly ExperimentFigures[];
  /** True if the lab cannot have heard of the write, and says that its site may have saved more. */
  readonly isExcused: (write: Request) => boolean;
};

/** `isExact` if the oracle could decide the number of lost writes, and did not only give a range. */
export type Finding = {
  readonly lost: number;
  readonly isExact: boolean;
  readonly faults: readonly string[];
};

export function checkClaims(claims: Claims, ending: Ending): Finding {
  const truth = judge(ending);
  if (truth === null) return { lost: 0, isExact: false, faults: [] };
  const { live, report, experiments, isExcused } = claims;
  const excused = [...truth.fates.keys()].filter(isExcused);
  const fates = new Map(
    [...truth.fates].map(
      ([write, fate]) => [write, fate === "lost" && isExcused(write) ? "undecided" : fate] as const,
    ),
  );
  const verdict = { fates, least: truth.least - excused.length, most: truth.most };
  const faults = [
    ...outside("the live count", live.count, verdict.least, verdict.most),
    ...outside("the report", report.metrics.lostWrites, verdict.least, verdict.most),
    ...outside("the report, unlike the live count,", report.metrics.lostWrites, live.count, live.count),
    ...(report.ledger.unaccounted > excused.length ? ["the report has writes that are unaccounted for"] : []),
    ...misnamed(live.lost, verdict),
    ...(hasLog(ending.cluster)
      ? checkFailovers(claims, verdict, ending.promotions)
      : experiments.flatMap((each) => checkMerge(each, verdict, ending))),
  ];
  return { lost: truth.least, isExact: truth.least === truth.most, faults };
}

function outside(what: string, said: number, least: number, most: number): readonly string[] {
  return said >= least && said <= most ? [] : [`${what} says ${said} lost, not ${least} to ${most}`];
}

function misnamed(lost: readonly string[], { fates }: Verdict): readonly string[] {
  return [...fates].flatMap(([write, fate]) => {
    const id = okOf(write)?.version ?? "";
    const isWrong = fate === (lost.includes(id) ? "kept" : "lost");
    return isWrong ? `${id} ${JSON.stringify(write.op)} was ${fate}, but the live count disagrees` : [];
  });
}

/** A lost write belongs to the promotion that came after the last primary that had it. */
function checkFailovers({ report, experiments }: Claims, { fates }: Verdict, taken: readonly Promotion[]) {
  const nameOf = ({ engine }: Promotion) => `${engine.site} in epoch ${engine.epoch}`;
  // A primary that was fenced for a while takes its role again in the same epoch.
  const promotions = taken.filter((each) => each === taken.find((other) => nameOf(other) === nameOf(each)));
  /** Several only if sites claimed the same epoch, since one that gave way may have received the write afterwards. */
  function promotionsAfter(write: Request): readonly Promotion[] {
    const author = `${okOf(write)?.servedBy} in epoch ${okOf(write)?.epoch}`;
    const last = promotions.findLastIndex(
      (each) => nameOf(each) === author || fateAt(each.engine, write) === "kept",
    );
    const later = promotions.slice(last + 1);
    const newer = later.findIndex(({ engine }) => engine.epoch !== promotions[last]?.engine.epoch);
    return newer === -1 ? later : later.slice(0, newer + 1);
  }
  // A Raft leader's log cannot be read in full.
  const readable = promotions.filter(({ engine }) => engine.reigns.length > 0);
  return readable.flatMap((promotion) => {
    const own = [...fates].filter(
      ([write, fate]) => fate !== "kept" && promotionsAfter(write).includes(promotion),
    );
    const least = own.filter(
      ([write, fate]) => fate === "lost" && promotionsAfter(write).length === 1,
    ).length;
    const isThen = (atMs: number | null) => atMs !== null && Math.abs(atMs - promotion.atMs) < 1;
    const experiment = experiments.find(
      ({ kind, result }) =>
        kind === "failover" && result.failover?.to === promotion.engine.site && isThen(result.untilMs),
    );
    // One fault can cause several promotions, and its incident has the losses of them all.
    const incident = report.incidents.find(({ promotedMs }) => isThen(promotedMs));
    return [
      ...(experiment
        ? outside(`the failover to ${nameOf(promotion)}`, experiment.result.writes.lost, least, own.length)
        : []),
      ...(incident
        ? outside(`the incident of ${nameOf(promotion)}`, incident.lostOps.length, least, Infinity)
        : []),
    ];
  });
}

/** A partition has lost at least what was saved well inside its partition and is gone, and its votes add up to the sites'. */
function checkMerge(merge: ExperimentFigures, { fates, most }: Verdict, ending: Ending): readonly string[] {
  const { untilMs, writes, partition } = merge.result;
  if (partition === undefined || merge.kind === "failover") return [];
  const isInside = ({ callMs, end }: Request) =>
    callMs > merge.fromMs + 100 && (end?.atMs ?? Infinity) < untilMs - 100;
  const inside = [...fates].filter(([write, fate]) => fate === "lost" && isInside(write)).length;
  const faults = outside(
    `the partition until ${untilMs}`,
    writes.lost,
    ending.hasOneSplit ? inside : 0,
    most,
  );
  const merges = merge.result.merge?.votes;
  if (!merges?.before || !merges.after || writes.undelivered.length > 0 || ending.hasAbsentSite)
    return faults;
  const { before, after } = merges;
  const key = merges.key ?? "votes";
  // A quorum store runs only its own rule, and only the key's replicas have a value.
  const rules = merges.isQuorum ? (["lww"] as const) : (["lww", "crdt"] as const);
  const sums = rules.flatMap((rule) => {
    const said = before[rule] + merges[rule] + after[rule];
    const held = new Set(
      ending.engines.flatMap((engine) =>
        merges.isQuorum ? (engine.keys[key] ?? []) : (engine.merges[rule]?.[key] ?? 0),
      ),
    );
    return held.size > 1 || held.has(said)
      ? []
      : `under ${rule} the merge adds up to ${said}, not ${[...held]}`;
  });
  return [...faults, ...sums];
}
