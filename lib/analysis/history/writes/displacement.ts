/** What a write's arrival at a site says about the version that was there: which of the two won, or replaced the other. */

import { covers } from "../../../cluster/clock/vector";
import type { Arrival } from "../../../cluster/trace/outcomes";
import { usesYjs } from "../../../protocol/deciders";
import { saw, type Write } from "./write";
import {
  canEmpty,
  isFieldRegisterWrite,
  isRegisterWrite,
  mergesConcurrent,
  replacesWholeValue,
} from "./write-kind";

type Lookup = {
  readonly latest: (op: string) => Write | undefined;
  readonly attempts: ReadonlyMap<string, readonly Write[]>;
  readonly byKey: ReadonlyMap<string, readonly Write[]>;
};

export function recordDisplacement(write: Write, event: Arrival, log: Lookup): void {
  const over = event.over ?? forgottenTombstone(write, event, log)?.op ?? null;
  const arrival = over === event.over ? event : { ...event, over };
  recordConflict(write, arrival, log);
  replace(write, arrival, log);
}

/** A restarted site has forgotten the tombstones that it collected, so it names none when a value takes the key. */
function forgottenTombstone(
  value: Write,
  { kind, site, shows }: Arrival,
  { byKey }: Lookup,
): Write | undefined {
  const { op, key, f, era } = value;
  if (kind === "append" || shows !== op || canEmpty(f)) return undefined;
  if (!era?.rule.startsWith("lww") || isFieldRegisterWrite(era.rule, f)) return undefined;
  const wasShown = (each: Write) => each.era === era && each.holders.has(site) && !each.beatenAt.get(site);
  return byKey.get(key)?.findLast((each) => canEmpty(each.f) && wasShown(each));
}

/** Records which version won at a site. `over` was visible before the write arrived, `shows` after. */
function recordConflict(write: Write, arrival: Arrival, log: Lookup): void {
  const { op, over, site, kind, atMs } = arrival;
  if (kind === "append" && over === null && arrival.shows === op) write.createsKey = true;
  const hasPrevious = over !== null && over !== op;
  const previous = hasPrevious ? log.latest(over) : undefined;
  // A patch that empties a field has won it, and its deletion arrived first.
  const isPatchOverPatch = usesYjs(write.era?.rule) && write.f === "patch" && previous?.f === "patch";
  const shows = arrival.shows ?? (isPatchOverPatch ? op : null);
  if (shows === null) return;
  const shown = hasPrevious ? log.latest(shows) : undefined;
  // The version that is shown is not beaten here: it may only have waited for the write that it builds on. But a Yjs
  // record's version is just its latest write, and only a patch reports who has a field.
  if (shown?.f !== "patch" || write.f === "patch" || !usesYjs(write.era?.rule)) shown?.beatenAt.delete(site);
  // Two deletions have the same effect: neither is lost.
  const isBeating = hasPrevious && !(previous?.f === "delete" && write.f === "delete");
  for (const one of [write, previous]) {
    if (one === undefined || one.op === shows) continue;
    // Under Yjs a delete can be a key's latest write, and yet remove only what it had seen.
    if (write.f === "delete" && mergesConcurrent(write.era?.rule ?? "", one)) continue;
    // Yjs documents converge, but hide a write until all that it depends on has arrived.
    const winner = isBeating && usesYjs(write.era?.rule) ? shown : undefined;
    const reversedAt = [...(winner?.beatenAt ?? [])].filter(([, by]) => by === one.op);
    const shouldWin = reversedAt.length > 0 || (winner !== undefined && saw(one, winner));
    if (shouldWin && one === write && isAheadOfItsPast(write, site, log)) continue;
    for (const [other] of reversedAt) winner?.beatenAt.delete(other);
    // A write that beat a collected tombstone loses again if another site still has that.
    if (isBeating && !shown?.beatenAt.values().includes(one.op)) shown?.lostTo.delete(one.op);
    one.lostTo.add(shows);
    one.beatenMs = Math.min(atMs, one.beatenMs ?? atMs);
    if (isBeating) one.beatenAt.set(site, shows);
  }
}

function isAheadOfItsPast(write: Write, site: string, { attempts }: Lookup): boolean {
  const isMissing = (each: Write) => each.era === write.era && saw(write, each) && !each.holders.has(site);
  for (const each of attempts.values()) if (each.some(isMissing)) return true;
  return false;
}

/** Only its author's site knows what a write replaced. Until that reports, a replica's view stands in. */
function replace(write: Write, { op, over, shows, kind, shadow, atMs }: Arrival, log: Lookup): void {
  const isQuorum = write.era?.mode === "quorum";
  const previous = log.latest(over ?? "");
  // A partial update builds on the quorum read, even an empty one, whatever wins here.
  const isUpdate = isQuorum && !replacesWholeValue(write.f);
  // A write that lost on arrival, for example to a fast clock, replaced nothing.
  const replaced = shows === op || (isUpdate && kind === "append") ? over : null;
  if (isQuorum && !isUpdate && replaced !== null && replaced !== op)
    write.replacedAtMs.set(replaced, Math.min(atMs, write.replacedAtMs.get(replaced) ?? atMs));
  if (kind === "append") write.over = replaced;
  else if (write.author === null && previous !== undefined && covers(shadow, previous.shadow))
    write.over ??= replaced;
  if (write.f === "reserve" && (kind === "append" || write.author === null))
    write.isOnRegister = previous !== undefined && isRegisterWrite(write.era?.rule, previous);
}
