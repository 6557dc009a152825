/**
 * Decides which acknowledged writes were lost, from what the clients were told and what the engines hold. It reads no
 * trace and shares no code with `lib/analysis`, which it is there to check.
 *
 * A write leaves a mark in the data, such as a unique value. If the mark is there at the end, the write was kept. If it
 * is gone, and no client can have removed it knowingly, the write was lost. Otherwise the data cannot tell, so the
 * oracle gives a range.
 */

import type { EngineSnapshot } from "@/lib/cluster/engine/types";
import type { Json } from "@/lib/kernel/json";
import type { Cluster } from "@/lib/protocol/cluster";
import type { Operation, Outcome } from "@/lib/protocol/operation";

/** An operation as its client saw it. `site` is where the client is, or `route`. */
export type Request = {
  readonly session: string;
  readonly site: string;
  readonly op: Operation;
  readonly callMs: number;
  /** Null until the client gets an answer or gives up. */
  end: { readonly atMs: number; readonly outcome: Outcome } | null;
};

/** A site as it became primary. */
export type Promotion = { readonly atMs: number; readonly engine: EngineSnapshot };

export type Ending = {
  readonly cluster: Cluster;
  readonly requests: readonly Request[];
  /** The sites that are running and connected at the end, once they have had time to catch up. */
  readonly engines: readonly EngineSnapshot[];
  readonly promotions: readonly Promotion[];
  /** Some site never came back. */
  readonly hasAbsentSite: boolean;
  readonly hasLostDisk: boolean;
  /** The only fault was one partition, so whatever was written during it was written apart. */
  readonly hasOneSplit: boolean;
};

export type Fate = "kept" | "lost" | "undecided";
/** The number of lost writes is from `least` to `most`. */
export type Range = { readonly least: number; readonly most: number };
export type Verdict = Range & { readonly fates: ReadonlyMap<Request, Fate> };

/** Amounts are distinct powers of four, so each is one digit of a total. Reservations are taken from this stock. */
export const stock = 4 ** 25;

/** Null if there is no data to judge by, because the cluster has ended without a primary. */
export function judge(ending: Ending): Verdict | null {
  const holders = holdersIn(ending);
  if (holders.length === 0) return null;
  const fates = new Map<Request, Fate>();
  const sum = { least: 0, most: 0 };
  for (const key of new Set(ending.requests.map(({ op }) => op.key))) {
    const requests = ending.requests.filter(
      ({ op, end }) => op.key === key && end?.outcome.status !== "fail",
    );
    // Under quorums, only some sites own a key.
    const owners = holders.filter(({ keys }) => ending.cluster.mode === "quorum" && key in keys);
    const own = judgeKey({ ...ending, requests, engines: owners.length > 0 ? owners : holders }, key);
    for (const [write, fate] of own.fates) fates.set(write, fate);
    sum.least += own.least;
    sum.most += own.most;
  }
  return { ...sum, fates };
}

/** A log's data is its primary's. Otherwise every site's copy counts. */
function holdersIn({ cluster, engines, promotions }: Ending): readonly EngineSnapshot[] {
  const primaries = engines.filter(({ role }) => role === "primary");
  // Except under VRRP, a later primary's log counts even while it is absent.
  const former = hasLog(cluster) && cluster.failover !== "peer" ? promotions.map(({ engine }) => engine) : [];
  const epoch = Math.max(...[...primaries, ...former].map((each) => each.epoch));
  return primaries.filter((each) => each.epoch === epoch);
}

function judgeKey(ending: Ending, key: string): Verdict {
  const saved = ending.requests.filter((each) => each.op.f !== "get" && okOf(each) !== null);
  const copies = ending.engines.map((engine) => valuesIn(engine, key));
  const fates = new Map(
    saved.map((write) => {
      const fate = fateInData(write, copies, ending);
      return [write, fate === "undecided" ? fateInLog(write, ending) : fate];
    }),
  );
  const count = (wanted: Fate) => [...fates.values()].filter((fate) => fate === wanted).length;
  const named = { least: count("lost"), most: count("lost") + count("undecided") };
  if (!ending.requests.every(({ op }) => op.f === "get" || isVote(op))) return { ...named, fates };
  const counted = lostVotes(saved.length, copies, ending);
  return { least: Math.max(named.least, counted.least), most: Math.min(named.most, counted.most), fates };
}

/** Votes are all alike, so only the total tells. An unanswered vote may or may not be in it. */
function lostVotes(saved: number, copies: readonly (readonly Json[])[], ending: Ending): Range {
  const cast = ending.requests.filter(({ op }) => isVote(op)).length;
  const totals = copies.map((siblings) => siblings.map(Number));
  const largest = Math.max(...totals.map((siblings) => siblings.reduce((a, b) => a + b, 0)));
  const smallest = Math.min(...totals.map((siblings) => Math.max(0, ...siblings)));
  return { least: mayBeElsewhere(ending) ? 0 : saved - largest, most: cast - smallest };
}

function fateInData(write: Request, copies: readonly (readonly Json[])[], ending: Ending): Fate {
  const { op } = write;
  const others = ending.requests.filter((other) => other !== write && other.op.f !== "get");
  if (!leavesMark(op, others)) return "undecided";
  const undoers = others.filter((other) => undoes(other.op, op) && mayHaveRead(other, write, ending));
  const showing = copies.filter((values) => shows(values, op)).length;
  if (showing === copies.length) {
    // An absence proves little: what the write removed may have been lost anyway, or removed by somebody else.
    const isOnlyCause = op.f !== "remove" && others.every(({ op }) => !isRemoval(op)) && !mayForget(ending);
    return !isRemoval(op) || isOnlyCause ? "kept" : "undecided";
  }
  if (showing > 0 || mayBeElsewhere(ending)) return "undecided";
  if (undoers.length > 0)
    return !mayForget(ending) && undoers.some((other) => hasRead(other, write, ending))
      ? "kept"
      : "undecided";
  // These rules remove only what the client's site had seen, which may have been nothing.
  return isRemoval(op) && (keepsSiblings(ending) || usesYjs(ending)) ? "undecided" : "lost";
}

/** In a single log, a client is told its write's position. One that waited through a promotion may be at two. */
function fateInLog(write: Request, { cluster, engines, promotions }: Ending): Fate {
  // Under certification every site is a primary, and a slow disk may leave one behind the others.
  const [primary] = engines.toSorted((a, b) => b.position.lsn - a.position.lsn);
  const fate = primary === undefined || !hasLog(cluster) ? "undecided" : fateAt(primary, write);
  const mayBeRetried = promotions.some(({ atMs }) => atMs >= write.callMs && atMs <= (write.end?.atMs ?? 0));
  return fate === "lost" && mayBeRetried ? "undecided" : fate;
}

/** Whether a site's log has the write. Raft does not list the terms of its log, so only the last can be decided. */
export function fateAt({ reigns, position: end }: EngineSnapshot, write: Request): Fate {
  const { position, servedBy, epoch } = okOf(write) ?? {};
  if (position == null) return "undecided";
  if (position.lsn > end.lsn) return "lost";
  if (reigns.length === 0) return position.epoch === end.epoch ? "kept" : "undecided";
  const reign = reigns.findLast(({ beginLsn }) => beginLsn <= position.lsn);
  // Two sites can claim one epoch. A later primary may answer for a write that it finds in its log.
  const isAuthor = reign?.by === servedBy || epoch !== position.epoch;
  return reign?.epoch === position.epoch && isAuthor ? "kept" : "lost";
}

/** A key's value, its siblings or its conflicting revisions. Empty if it is absent. */
function valuesIn({ keys }: EngineSnapshot, key: string): readonly Json[] {
  const state = keys[key];
  return state === undefined ? [] : [...siblingsIn(state.value), ...(state.conflicts ?? [])];
}

function siblingsIn(value: Json): readonly Json[] {
  const { siblings } = Object(value);
  return Array.isArray(siblings) ? siblings : [value];
}

const isVote = (op: Operation) => op.f === "increment" && op.by === 1;
const isRemoval = ({ f }: Operation) => f === "delete" || f === "remove" || f === "erase";

/** An edit can cut a longer text in two, and an erasure does not say what it erased. */
function leavesMark(op: Operation, others: readonly Request[]): boolean {
  if (op.f === "erase") return others.length === 1 && others.every((other) => leavesMark(other.op, []));
  return op.f === "insert" ? op.text.length === 1 : !isVote(op);
}

function shows(values: readonly Json[], op: Operation): boolean {
  const hasDigit = (total: number, unit: number) => Math.floor(total / unit) % 4 > 0;
  const contains = (part: Json) => values.some((value) => Object(value).includes?.(part));
  switch (op.f) {
    case "put":
      return op.value === stock ? values.length > 0 : values.includes(op.value);
    case "cas":
      return values.includes(op.to);
    case "increment":
      return values.some((value) => op.by === stock || hasDigit(Number(value), op.by));
    case "reserve":
      return values.some((value) => hasDigit(stock - Number(value), op.amount));
    case "patch":
      return values.some((value) => Object(value)[op.field] === op.value);
    case "add":
      return contains(op.value);
    case "insert":
      return contains(op.text);
    case "remove":
      return !contains(op.value);
    default:
      return values.length === 0;
  }
}

/** True if `later`, applied after `earlier`, could remove its mark. */
function undoes(later: Operation, earlier: Operation): boolean {
  if (later.f === "put" || later.f === "delete") return true;
  if (later.f === "cas") return shows(later.from === null ? [] : [later.from], earlier);
  switch (earlier.f) {
    case "patch":
      return later.f === "patch" && later.field === earlier.field;
    case "add":
      return later.f === "remove" && later.value === earlier.value;
    case "remove":
      return later.f === "add" && later.value === earlier.value;
    case "insert":
      return later.f === "erase";
    default:
      return isRemoval(earlier);
  }
}

function mayHaveRead(reader: Request, write: Request, ending: Ending): boolean {
  if ((okOf(reader) === null ? Infinity : (reader.end?.atMs ?? 0)) < write.callMs) return false;
  // A put replaces only the siblings that its session has read.
  if (keepsSiblings(ending) && ending.cluster.merge !== "revision-tree" && reader.op.f === "put")
    return isRemoval(write.op) || readsBefore(reader, ending).some((read) => returned(read, write));
  const sites = new Set([reader.site, write.site, "route"]);
  const writesLocally = ending.cluster.mode === "active-active" && !hasLog(ending.cluster);
  return !(writesLocally && sites.size === 3 && reader.callMs === write.callMs);
}

/** True if the reader's client knew the write's value when it replaced it. */
function hasRead(reader: Request, write: Request, ending: Ending): boolean {
  if (okOf(reader) === null || isRemoval(write.op)) return false;
  if (reader.op.f === "cas") return true;
  const last = readsBefore(reader, ending).at(-1);
  return keepsSiblings(ending) && reader.op.f === "put" && last !== undefined && returned(last, write);
}

const returned = (read: Request, write: Request) => shows(siblingsIn(okOf(read)?.value ?? null), write.op);

function readsBefore({ session, callMs }: Request, { requests }: Ending): readonly Request[] {
  return requests.filter(
    (each) => each.op.f === "get" && each.session === session && (each.end?.atMs ?? Infinity) <= callMs,
  );
}

export const okOf = ({ end }: Request) => (end?.outcome.status === "ok" ? end.outcome : null);

export const hasLog = ({ mode, merge }: Cluster) =>
  mode !== "quorum" && (mode !== "active-active" || merge === "certify");

const keepsSiblings = ({ cluster }: Ending) =>
  !hasLog(cluster) && ["siblings", "siblings-vv", "app", "revision-tree"].includes(cluster.merge);

const usesYjs = ({ cluster }: Ending) => !hasLog(cluster) && ["crdt", "bounded"].includes(cluster.merge);

/** Where every site writes, an absent site may still deliver what only it has. */
const mayBeElsewhere = ({ cluster, hasAbsentSite }: Ending) => hasAbsentSite && !hasLog(cluster);

/** A write can vanish together with the one that replaced it. */
const mayForget = (ending: Ending) => ending.hasLostDisk || ending.hasAbsentSite || hasLog(ending.cluster);
