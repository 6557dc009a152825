import type { SiteId } from "./ids";
import type { Position } from "./position";

/** A site's display name: `new-york` becomes "New York". */
export function cityOf(site: SiteId): string {
  // Fast path: most ids are one word, and this runs on every engine step.
  return site.includes("-") ? site.split("-").map(capitalise).join(" ") : capitalise(site);
}

export function capitalise(text: string): string {
  return text.slice(0, 1).toUpperCase() + text.slice(1);
}

/** Formats 1540 as "1.5 s". */
export function seconds(ms: number): string {
  return `${(Math.max(0, ms) / 1000).toFixed(1)} s`;
}

/** "Pune", "Pune and Delhi", "Pune, Delhi and Lagos". */
export function listOf(names: readonly string[]): string {
  const last = names.at(-1) ?? "nobody";
  return names.length < 2 ? last : `${names.slice(0, -1).join(", ")} and ${last}`;
}

export function describeLogPosition({ epoch, lsn }: Position): string {
  return lsn === 0 ? "an empty log" : `epoch ${epoch}, write ${lsn}`;
}

/** A side's name for use mid-sentence: "the rest", but "North". */
export function sideNameMidSentence(name: string): string {
  return name.replace(/^The /, "the ");
}
