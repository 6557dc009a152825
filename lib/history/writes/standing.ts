import type { Json } from "../../kernel/json";
import { placementOf } from "../../protocol/ring";
import type { RunEvidence, SiteAtEnd } from "../evidence";
import { hasRead, saw, type Write, type Writes } from "./write";
import { isOfOneField, isWhole, keepsUnread, merges } from "./write-kind";

/** What became of a write by the end, as a report's `ledger` counts it. */
export type Fate = "surviving" | "overwrittenKnowingly" | "merged" | "silentlyLost" | "erased";

/** One key as it stands: the version it shows and its value; both null when it is absent. */
export type FinalKey = {
  readonly version: string | null;
  /** Undefined where nobody has looked: then a write's effect is known from the other writes alone. */
  readonly value: Json | undefined;
  /** The writes behind values that stand side by side; empty where there is one value. */
  readonly beside: readonly string[];
  /** The sites that say so; none where nobody was asked. */
  readonly sites: readonly string[];
};

/** True for the fates in which an acknowledged write is lost. */
export function isLoss(fate: Fate | undefined): fate is "silentlyLost" | "erased" {
  return fate === "silentlyLost" || fate === "erased";
}

/**
 * What a key shows as far as the trace tells: the writes that nobody has replaced, and that no other was preferred
 * to where the two have met.
 */
export function standingOn(on: readonly Write[]): FinalKey {
  const children = childrenIn(on);
  const isGone = ({ discarded, absent, holders }: Write) => discarded || absent || holders.size === 0;
  const gone = new Set(on.filter(isGone).map(({ op }) => op));
  const heads = on.filter((write) => {
    const heirs = children.get(write.op) ?? [];
    const isBeaten = write.era !== null && !keepsUnread(write.era.rule) && isBehind(write, heirs, gone);
    // With a slow clock a write loses to the very one that it was made of.
    const isReplaced = heirs.some((heir) => !isGone(heir) && !heir.yieldedTo.has(write.op));
    const isStanding = !isGone(write) && !isBeaten && !isReplaced;
    // A write that replaces siblings names only one of them as its parent, but its author had read all of them, and
    // so replaced them all.
    return isStanding && (write.era?.rule !== "siblings" || readerOf(write, on) === undefined);
  });
  const ops = heads.map(({ op }) => op);
  return { version: ops.at(-1) ?? null, value: undefined, beside: ops, sites: [] };
}

/**
 * True for a write that gave way to another one. Of two concurrent deletions neither is lost, but only one stands
 * for both from then on. A write that is gone itself beats nothing any more.
 */
function isBehind(
  { f, beatenAt, yieldedTo }: Write,
  heirs: readonly Write[],
  gone: ReadonlySet<string>,
): boolean {
  for (const other of beatenAt.values()) if (!gone.has(other)) return true;
  return f === "delete" && [...yieldedTo].some((other) => heirs.every(({ op }) => op !== other));
}

/** The first write whose session had read another one, of those that a change of system has not left out. */
export function readerOf(write: Write, on: readonly Write[]): Write | undefined {
  return findAfter(on, write, (other) => other !== write && !other.absent && hasRead(other, write));
}

/**
 * Searches writes that stand in the order in which they were accepted, beginning after `write`. Mostly one of the next
 * few knows of it, and none before: from the start, the thousands of votes on one key would each pass all others.
 */
export function findAfter(
  writes: readonly Write[],
  write: Write,
  isIt: (other: Write) => boolean,
): Write | undefined {
  const from = placeAfter(writes, write);
  for (let i = 0; i < writes.length; i += 1) {
    const other = writes[(from + i) % writes.length] as Write;
    if (isIt(other)) return other;
  }
  return undefined;
}

/** Where those begin that were accepted after a write, by binary search. */
function placeAfter(writes: readonly Write[], { n }: Write): number {
  let [low, high] = [0, writes.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((writes[middle] as Write).n <= n) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** The writes to a key, by the write that they replaced. */
export function childrenIn(on: readonly Write[]): ReadonlyMap<string, readonly Write[]> {
  const children = new Map<string, Write[]>();
  const replacedBy = replacedIn(on);
  for (const write of on) for (const replaced of replacedBy(write)) add(children, replaced, write);
  // A full copy leaves tombstones out, and sites forget them; whoever wrote the key anew had still seen the deletion.
  const deletions = on.filter((write) => write.f === "delete");
  if (deletions.length === 0) return children;
  for (const fresh of on.filter((write) => write.over === null)) {
    const gone = deletions.findLast(
      (deletion) =>
        deletion !== fresh && (deletion.era === null || fresh.onNothing) && isAfter(fresh, deletion),
    );
    if (gone !== undefined) add(children, gone.op, fresh);
  }
  return children;
}

/** A quorum that was read and had nothing does not say which deletion that was: one that had been acknowledged. */
function isAfter(fresh: Write, deletion: Write): boolean {
  return (
    saw(fresh, deletion) || (fresh.era?.mode === "quorum" && !isWhole(fresh.f) && isBefore(deletion, fresh))
  );
}

export function add<Name>(map: Map<Name, Write[]>, name: Name, write: Write): void {
  const list = map.get(name);
  if (list === undefined) map.set(name, [write]);
  else list.push(write);
}

/**
 * Tells what a write replaced knowingly: versions that its author had seen, by their operations.
 *
 * The coordinator of a quorum write may hold no replica of the key, or an old version, so what it had seen says too
 * little. A version that the write replaced at one of its replicas counts as seen too, if it was acknowledged
 * before the new write began and no other write had beaten it by then. Of two writes in flight at once, one has
 * overwritten the other unseen.
 */
function replacedIn(on: readonly Write[]): (write: Write) => readonly string[] {
  const ownOf = (write: Write) => {
    const parent = isUntoldTotal(write) ? (latestSeenBy(write, on) ?? write.over) : write.over;
    return parent === null ? [] : [parent];
  };
  if (!on.some(isBlind)) return ownOf;
  const named = new Map(on.map((write) => [write.op, write]));
  return (write) => {
    if (!isBlind(write)) return ownOf(write);
    const found = [...write.tookOver].filter(([op, atMs]) => {
      const before = named.get(op);
      return before !== undefined && isInTime(write, atMs) && isBefore(before, write);
    });
    const seen = new Set([...ownOf(write), ...found.map(([op]) => op)]);
    return [...seen].filter((op) => (named.get(op)?.beatenMs ?? write.atMs) >= write.atMs);
  };
}

/**
 * True for a write that made a new total of the one before, and whose author has not told of which. Live, traces come
 * a second apart: without a parent, every vote in that total would seem lost meanwhile.
 */
function isUntoldTotal(write: Write): boolean {
  const { author, era, f } = write;
  return (
    author === null && era !== null && !isWhole(f) && !merges(era.rule, write) && !isOfOneField(era.rule, f)
  );
}

/** Only so many writes on either side of one are asked: a class makes fewer while a trace is on its way. */
const nearby = 200;

/** What a write's author presumably showed: the latest of what it had seen. */
function latestSeenBy(write: Write, on: readonly Write[]): string | undefined {
  const place = placeAfter(on, write);
  const near = on.slice(Math.max(0, place - nearby), place + nearby);
  return near.sort((a, b) => b.wallMs - a.wallMs).find((other) => saw(write, other))?.op;
}

/** True for a write of the whole value, which does not depend on what its coordinator has read. */
function isBlind({ f, era }: Write): boolean {
  return era?.mode === "quorum" && era.rule.startsWith("lww") && (f === "put" || f === "delete");
}

/** True where a blind write replaced, by the same measure, a version that had the field of an earlier write in it. */
export function tookAway(blind: Write, field: Write, named: ReadonlyMap<string, Write>): boolean {
  if (!isBlind(blind) || !isBefore(field, blind)) return false;
  return [...blind.tookOver].some(([op, atMs]) => {
    const version = named.get(op);
    return version !== undefined && isInTime(blind, atMs) && saw(version, field);
  });
}

/** A replica that got the write after its acknowledgement, such as after a cut, was not part of its quorum. */
function isInTime({ endedMs, errMs }: Write, atMs: number): boolean {
  return endedMs === null || atMs <= endedMs + 2 * errMs;
}

function isBefore({ endedMs, errMs }: Write, later: Write): boolean {
  return endedMs !== null && endedMs <= later.atMs + errMs + later.errMs;
}

type Run = Pick<RunEvidence, "sites" | "authority" | "events" | "config" | "isProvisional">;

/** What the writes of a run are held against. */
export function keysAsTheyStand(run: Run, writes: Writes): (key: string) => FinalKey {
  return run.isProvisional ? keysSoFar(writes) : finalKeysOf(run);
}

/** What each key shows at the end, at the site whose history counts. */
function finalKeysOf(run: Run): (key: string) => FinalKey {
  const showing = sitesShowing(run);
  // Where nobody leads, a site may show less than its disk holds, or than another's does: it proves no loss.
  const isLed = run.sites.some(({ state }) => state.role === "primary");
  return (key) => {
    const sites = showing(key);
    const end = sites.find(({ site }) => site === run.authority) ?? sites[0];
    return {
      version: end?.versions[key] ?? null,
      value: (end?.state.keys[key] ?? null) as Json,
      beside: end?.beside?.[key] ?? [],
      sites: isLed ? sites.map(({ site }) => site) : [],
    };
  };
}

/**
 * What each key shows while a run goes on: what the sites hold by now is newer than what the trace tells, and a
 * write that nobody has told of yet would make all those under it look lost.
 */
function keysSoFar(writes: Writes): (key: string) => FinalKey {
  const byKey = new Map<string, Write[]>();
  for (const write of writes.values()) add(byKey, write.key, write);
  return (key) => standingOn(byKey.get(key) ?? []);
}

/**
 * Which of the sites at the end should show each key: its members, unless the cluster keeps every key
 * at some of them only. Beside a single server the other cities are only its customers.
 */
export function sitesShowing({
  sites,
  events,
  config,
}: Pick<RunEvidence, "sites" | "events" | "config">): (key: string) => readonly SiteAtEnd[] {
  const view = events.findLast((event) => event.kind === "view");
  if (view === undefined) return () => sites;
  if (config.mode !== "quorum") {
    const members = sites.filter(({ site }) => view.members.some((id) => id === site));
    return () => members;
  }
  const owners = placementOf({ members: view.members, cluster: config, phase: "serving" });
  return (key) => {
    const of: readonly string[] = owners(key);
    return sites.filter(({ site }) => of.includes(site));
  };
}

/** The keys that any of the sites shows. */
export function keysOf(sites: readonly SiteAtEnd[]): readonly string[] {
  return [...new Set(sites.flatMap(({ state }) => Object.keys(state.keys)))];
}
