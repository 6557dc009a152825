import type { EngineSnapshot } from "../engine/types";
import type { LinkInfo } from "../net/link";
import type { SiteId } from "../protocol/ids";
import type { SeatReport } from "../protocol/lab/wire";
import { limits } from "../protocol/limits";
import type { LinkRate } from "./link-tally";

type Told = {
  readonly engine: Pick<EngineSnapshot, "lagOps" | "discarded" | "diverged">;
  readonly links: readonly LinkInfo[];
  /** Counts of the second just gone. */
  readonly rates: ReadonlyMap<SiteId, LinkRate>;
  readonly cannotWrite: string | null;
};

/** A seat's own account of itself for console and screen. */
export function reportOf({ engine, links, rates, cannotWrite }: Told): SeatReport {
  return {
    links: worthTelling(links).map(({ to, status, via, rttMs, relayReason }) => ({
      to,
      status,
      via,
      rttMs,
      relayReason: relayReason?.slice(0, 200) ?? null,
      rate: { ...rates.get(to) },
    })),
    lagOps: engine.lagOps,
    cannotWrite: cannotWrite?.slice(0, 300) ?? null,
    diverged: engine.discarded.length > 0 || engine.diverged !== null,
  };
}

const worstFirst = ["relay", "turn", "direct", "memory"] as const;

/** In a large pod a site reports only its links that are not up, and of the others the one with the worst path. */
function worthTelling(links: readonly LinkInfo[]): readonly LinkInfo[] {
  if (links.length < limits.sitesWithAllLinksTold) return links;
  const up = links.filter(({ status }) => status === "up");
  const [worst] = worstFirst.flatMap((path) => up.filter(({ via }) => via === path));
  return links.filter((link) => link.status !== "up" || link === worst);
}
