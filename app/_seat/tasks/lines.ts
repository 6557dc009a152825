import { canonicalJson, type Json } from "@/lib/kernel/json";
import { valuesIn } from "@/lib/protocol/siblings";
import type { RunningSeat } from "@/lib/session/view-model";

/** One line of the shared page, and who wrote it where that is known. */
export type Line = {
  readonly text: string;
  readonly by: string | null;
  readonly isLost: boolean;
  /** Acknowledged, and missing in what this city reads: a stale read. */
  readonly isAwaited?: boolean;
};

/**
 * The shared page as every line that was saved, with those marked that last write wins has lost. Null where
 * this city knows only one version of the page.
 */
export function linesUnderBoth(view: RunningSeat, key: string): readonly Line[] | null {
  if (view.part !== "site") return null;
  const { crdt, lww } = view.engine.merges;
  if (crdt === undefined || lww === undefined) return null;
  const kept = new Set(partsOf(lww[key] ?? null).map(canonicalJson));
  return partsOf(crdt[key] ?? null).map((part) => ({
    ...lineOf(part),
    isLost: !kept.has(canonicalJson(part)),
  }));
}

/** The page as this city shows it. */
export function linesOf(value: Json): readonly Line[] {
  return partsOf(value).map((part) => ({ ...lineOf(part), isLost: false }));
}

/**
 * For acts in which each city writes a page of its own: the other cities' lines, as far as they have been replicated
 * to this city.
 */
export function linesOfOthers(view: RunningSeat, key: string): readonly Line[] {
  const isOwn = key.endsWith(`-${view.site}`);
  const readFrom = view.podPicture?.view.cluster.readFrom;
  // A token holds a read back for the reader's own writes only.
  if (!isOwn || view.part !== "site" || (readFrom !== "local" && readFrom !== "token")) return [];
  const pages = key.slice(0, -view.site.length);
  return Object.entries(view.engine.keys)
    .filter(([other]) => other !== key && other.startsWith(pages))
    .flatMap(([, { value }]) => linesOf(value));
}

/** A replicated set has no order. This gives a page one: the order in which its lines were first seen here. */
export function createArrivalOrder(): (lines: readonly Line[]) => readonly Line[] {
  const arrivals = new Map<string, number>();
  function arrivalOf({ by, text }: Line): number {
    const name = `${by} ${text}`;
    const arrival = arrivals.get(name) ?? arrivals.size;
    arrivals.set(name, arrival);
    return arrival;
  }
  return (lines) =>
    lines
      .map((line) => ({ line, arrival: arrivalOf(line) }))
      .sort((a, b) => a.arrival - b.arrival)
      .map(({ line }) => line);
}

/**
 * Puts this student's own lines last, the newest at the end, so that they are found at once. `isFresh`: the
 * page was read after the last own write was acknowledged, so what is missing in it is a stale read.
 */
export function withMineLast(
  lines: readonly Line[],
  { ops, site }: Pick<RunningSeat, "ops" | "site">,
  key: string,
  isFresh: boolean,
): readonly Line[] {
  const saved = ops.flatMap(({ op, outcome }) =>
    op.f === "add" && op.key === key && outcome?.status === "ok" ? [lineOf(op.value).text] : [],
  );
  const mine = [...new Set(saved)].reverse().flatMap((text): Line[] => {
    const found = lines.find((line) => line.by === site && line.text === text);
    if (found !== undefined) return [found];
    return isFresh ? [{ text, by: site, isLost: false, isAwaited: true }] : [];
  });
  return [...lines.filter((line) => !mine.includes(line)), ...mine];
}

function partsOf(value: Json): readonly Json[] {
  return (valuesIn(value) ?? [value]).flatMap((page) => (Array.isArray(page) ? page : []));
}

/** What stands in one part of a page, and who wrote it. */
export function lineOf(part: Json): { readonly text: string; readonly by: string | null } {
  if (typeof part === "object" && part !== null && !Array.isArray(part)) {
    const { line, by } = part as { readonly line?: Json; readonly by?: Json };
    return { text: String(line ?? ""), by: typeof by === "string" ? by : null };
  }
  return { text: String(part), by: null };
}
