import type { MeasuredFault } from "../measured/measured";
import type { Source } from "./source";

/** What a client's last write before the end of the fault comes to. */
export type Told = "saved" | "refused" | "no answer";
export type DocumentedFault = Exclude<MeasuredFault, "wipe" | "cut, then crash">;

/** One fault of the schedule, as documentation, source or an issue tells it of a system that nobody has run here. */
export type DocumentedRun = {
  readonly fault: DocumentedFault;
  /** Who is inside the site that it befell; with `alone`, inside the one that is left. */
  readonly inside: Told;
  /** Who is elsewhere, and finds a site as clients of the real system do. */
  readonly world: Told;
  /** What the real one does, in a sentence. */
  readonly text: string;
  readonly sources: readonly Source[];
  /** Whoever is inside hears ok for a while, and that is lost afterwards. */
  readonly isLossy?: true;
  /** Where the miniature does something else: what, and why. */
  readonly inLab?: { readonly inside?: Told; readonly world?: Told; readonly why: string };
};

type Written = Pick<DocumentedRun, "text" | "sources">;

/** Where each site answers by itself, a cut stops nobody, and a crash only those inside. */
export function eachAlone(
  cut: Written,
  whenOthersAreGone: Omit<DocumentedRun, "fault" | "inside">,
): readonly DocumentedRun[] {
  return [
    { fault: "isolate", inside: "saved", world: "saved", ...cut },
    { fault: "alone", inside: "saved", ...whenOthersAreGone },
  ];
}

/** Clients of the world turn to another site at once here, whatever they do there. */
export const ledAway = {
  world: "saved",
  why: "Here external clients fail over to the nearest site that responds.",
} as const;
