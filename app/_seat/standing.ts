import { isServedAcross } from "@/lib/protocol/deciders";
import type { SiteId } from "@/lib/protocol/ids";
import type { SeatPod, SeatSide } from "@/lib/protocol/lab/seat-picture";
import { noMajorityWords } from "../_site/majority";
import type { Tone } from "./tone";

/** A cut network as one city sees it. */
export type Cut = {
  readonly sides: readonly SeatSide[];
  readonly mine: SeatSide;
  readonly others: readonly SeatSide[];
  /** The links of a site are its city's only ways out. A city without one may be led to a site on any side. */
  readonly hasSite: boolean;
};

/** How this city stands in its cluster: it colours the phone and gives it its headline. */
export type Standing =
  | { readonly is: "plain" }
  /** `alone`: no other city has a copy. */
  | { readonly is: "leads"; readonly alone: boolean; readonly cut: Cut | null }
  | { readonly is: "cut"; readonly cut: Cut }
  /**
   * No city can write, on whatever side of a cut. `only`: the one that held everything, where there was one. `next`:
   * who leads already, while nobody has found the way there. `noMajority`: why nobody can be chosen, as the wall says it.
   */
  | {
      readonly is: "dark";
      readonly only: string | null;
      readonly next: string | null;
      readonly noMajority: string | null;
    };

/** The city that holds everything, where a system is one server. */
export function onlyServer(pod: SeatPod | null): string | null {
  return pod?.view.cluster.mode === "single" ? (pod.view.members[0] ?? null) : null;
}

/** `leads`: whether this tab's own engine is primary. It knows a moment before the server's picture says so. */
export function standingOf(pod: SeatPod | null, city: SiteId, leads: boolean): Standing {
  if (pod === null) return { is: "plain" };
  const { mode } = pod.view.cluster;
  const cut = cutSeenFrom(pod, city);
  // Where every city writes, leading means nothing.
  if (leads && mode !== "active-active" && mode !== "quorum")
    return { is: "leads", alone: mode === "single", cut };
  // The class's screen says it in the same moment.
  if (pod.outage !== null && pod.outage.firstOkMs === null) {
    const next =
      cut === null ? pod.sites.find(({ id, status }) => id === pod.view.primary && status === "alive") : null;
    return { is: "dark", only: onlyServer(pod), next: next?.id ?? null, noMajority: noMajorityWords(pod) };
  }
  return cut === null ? { is: "plain" } : { is: "cut", cut };
}

function cutSeenFrom({ sides, sites }: SeatPod, city: SiteId): Cut | null {
  const side = sides.find(({ cities }) => cities.includes(city));
  if (side === undefined) return null;
  const hasSite = sites.some(({ id }) => id === city);
  const mine = hasSite && isServedAcross(side) ? { ...side, canWrite: false } : side;
  return { sides, mine, others: sides.filter((other) => other !== side), hasSite };
}

/** The sides of a cut as this city sees them; null while the network is whole. */
export function cutOf(standing: Standing): Cut | null {
  return standing.is === "cut" || standing.is === "leads" ? standing.cut : null;
}

/** The colour of the phone. Where nobody can write the lights are out. */
export function toneOf(standing: Standing): Tone {
  switch (standing.is) {
    case "plain":
      return "plain";
    case "leads":
      return "leads";
    case "cut":
      return standing.cut.mine.canWrite ? toneOfSide(standing.cut.sides, standing.cut.mine) : "dark";
    case "dark":
      return "dark";
  }
}

/** The name of the side that a city is on; null where it is on none. */
export function sideOf(sides: readonly SeatSide[], city: string): string | null {
  return sides.find(({ cities }) => cities.some((each) => each === city))?.name ?? null;
}

const tints: readonly Tone[] = ["ice", "sand", "heath"];

/** The tint of a side, the same as on the class's map. */
export function toneOfSide(sides: readonly SeatSide[], side: SeatSide): Tone {
  return tints[sides.indexOf(side) % tints.length] ?? "heath";
}
