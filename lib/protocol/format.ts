import { isOutsider, type SiteId } from "./ids";
import type { Position } from "./position";

const accentedNames: ReadonlyMap<string, string> = new Map([
  ["sao-paulo", "São Paulo"],
  ["montreal", "Montréal"],
  ["reykjavik", "Reykjavík"],
  ["bogota", "Bogotá"],
]);

/** A site's display name: `new-york` becomes "New York". */
export function cityOf(site: SiteId): string {
  const accented = accentedNames.get(site);
  if (accented !== undefined) return accented;
  // Fast path: most ids are one word, and this runs on every engine step.
  return site.includes("-") ? site.split("-").map(capitalise).join(" ") : capitalise(site);
}

/** A site's city, or "the coordinator" or "the edge". */
export function nodeName(node: string): string {
  return isOutsider(node) ? `the ${node}` : cityOf(node as SiteId);
}

/**
 * An operation id for display: `mumbai.1:15` is "Mumbai's write 15", and `edge-2:7` is "Client 2's write 7". Other
 * ids are unchanged. `at`, the site that served it, is named unless it is the author's.
 */
export function describeWrite(opId: string, at?: string): string {
  const [, site, client, n] = /^(?:([a-z][a-z-]*)\.\d+|edge-(\d+)):(\d+)$/.exec(opId) ?? [];
  const author = site === undefined ? `Client ${client}` : cityOf(site as SiteId);
  const name = n === undefined ? opId : `${author}'s write ${n}`;
  return at === undefined || at === site ? name : `${name} at ${cityOf(at as SiteId)}`;
}

export function capitalise(text: string): string {
  return text.slice(0, 1).toUpperCase() + text.slice(1);
}

/** Formats 1540 as "1.5 s". */
export function seconds(ms: number): string {
  return `${(Math.max(0, ms) / 1000).toFixed(1)} s`;
}

/** A measured duration: "41 ms", "4.2 s". */
export function formatDuration(ms: number): string {
  return ms < 950 ? `${ms > 0 ? Math.max(1, Math.round(ms)) : 0} ms` : seconds(ms);
}

/** A configured duration, without needless digits: "50 ms", "0.5 s", "3 s", "2 min". */
export function formatSetting(ms: number): string {
  if (ms >= 120_000 && ms % 60_000 === 0) return `${ms / 60_000} min`;
  return ms < 100 && ms > 0 ? `${ms} ms` : `${Number((ms / 1000).toFixed(2))} s`;
}

/** "1 vote", "3 votes". */
export function formatCount(count: number, one: string, many = `${one}s`): string {
  return `${count} ${count === 1 ? one : many}`;
}

/** "Pune", "Pune and Delhi", "Pune, Delhi and Lagos". */
export function listOf(names: readonly string[]): string {
  const last = names.at(-1) ?? "nobody";
  return names.length < 2 ? last : `${names.slice(0, -1).join(", ")} and ${last}`;
}

/** Shortens a list to `max` items, unless that hides only one: "and 1 more" takes as much room as the item. */
export function abridge<Item>(items: readonly Item[], max: number): { shown: readonly Item[]; more: number } {
  const shown = items.length > max + 1 ? items.slice(0, max) : items;
  return { shown, more: items.length - shown.length };
}

export function describeLogPosition({ epoch, lsn }: Position): string {
  return lsn === 0 ? "an empty log" : `epoch ${epoch}, write ${lsn}`;
}

/** A side's name for use mid-sentence: "the rest" and "the left side", but "North". */
export function sideNameMidSentence(name: string): string {
  return /^(Left|Right)$/.test(name) ? `the ${name.toLowerCase()} side` : name.replace(/^The /, "the ");
}

/** The same, to begin a sentence. */
export const sideNameAsSubject = (name: string) => capitalise(sideNameMidSentence(name));

/** The name of the side that stayed connected while the other sites went offline one by one. */
export const onlineSide = "Online";

/** "East’s total", to begin a sentence. */
export const describeTotalOf = (side: string) =>
  side === onlineSide ? "The online total" : `${sideNameAsSubject(side)}’s total`;

/** Lists the sides of a partition for use mid-sentence: "Virginia and the rest". Many are only counted. */
export function listSides(sides: readonly { readonly name: string }[]): string {
  if (sides.length > 3) return `${sides.length} sides`;
  const names = sides.map(({ name }) => sideNameMidSentence(name));
  return listOf(names.sort((a, b) => Number(a === "the rest") - Number(b === "the rest")));
}

/** The words before and after a count of `lost` writes. A lower bound is "at least 3 lost", or "0 known to be lost". */
export function lossWords(lost: number, isLowerBound: boolean, fate = "lost") {
  return {
    atLeast: isLowerBound && lost > 0 ? "at least " : "",
    fate: isLowerBound && lost === 0 ? `known to be ${fate}` : fate,
  };
}

/** Names the absent sites that make a count of `lost` writes a lower bound. */
export function describeUnseenWrites(cities: readonly string[], lost: number, unit = "write"): string {
  const who = cities.length > 2 ? `${cities.length} absent sites` : listOf(cities);
  return `${who} may have saved ${lost > 0 ? "more" : `${unit}s`} while out of contact.`;
}

export function describeBotLosses(count: number): string {
  return `The lab server’s restart erased ${formatCount(count, "saved write")} that only its bots had.`;
}
