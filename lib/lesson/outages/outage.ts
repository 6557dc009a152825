import type { Report } from "../../protocol/report";
import type { ScenarioInput } from "../../scenario/schema";
import type { ActInput } from "../bundled/bundled-lesson";

/** A report that anybody can read. */
export type Source = {
  readonly title: string;
  readonly publisher: string;
  /** As people write it; no more of it than the report shows. */
  readonly date: string;
  readonly url: string;
};

/** One sentence, and where it was read. */
export type Fact = { readonly says: string; readonly source: Source };

/**
 * An outage that made the news: what is known of it, the same accident in the lab, and what would have helped.
 * A file like this is all there is to one. What is said of the company comes from its sources alone; what is said
 * of the lab is measured in the run that somebody has just seen.
 */
export type Outage = {
  /** Its name in addresses and on command lines. */
  readonly id: string;
  readonly who: string;
  readonly when: string;
  readonly title: string;
  /** How long it really took; absent where the sources that could be read do not say. */
  readonly lasted?: string;
  readonly facts: readonly [Fact, Fact, Fact];
  readonly question: {
    readonly ask: string;
    readonly answers: readonly string[];
    /** Counted from 0. */
    readonly right: number;
    /** Who has not answered by then is waited for: what comes next gives it away. */
    readonly byMs: number;
  };
  /** What it came to, in the outage's own numbers. */
  readonly cameTo: Fact;
  /** What a run came to, in the numbers just measured. */
  readonly measured: (report: Report) => string;
  /** How the lab differs from what happened, in one sentence. */
  readonly simplified: string;
  /** A moment of the run and the time it stands for; absent where the sources name none. */
  readonly clock?: { readonly atMs: number; readonly utc: string; readonly timesAsFast: number };
  readonly incident: ScenarioInput;
  /** The same accident with one thing changed. */
  readonly cure: { readonly says: string; readonly scenario: ScenarioInput };
  /** The same with a class, whose cities are the sites. */
  readonly act: ActInput;
};

type Traffic = NonNullable<ScenarioInput["traffic"]>[number];

/** People of these cities, who ask whoever serves them: twice a second each, if nothing else is said. */
export function people(
  homes: readonly string[],
  wishes: Pick<Traffic, "keys"> & Partial<Pick<Traffic, "everyMs" | "fromMs" | "toMs" | "mix">>,
): Traffic[] {
  return homes.map((home, i) => ({
    ...{ session: `${home}.1`, site: "route", home, everyMs: 500, mix: { put: 1 }, ...wishes },
    fromMs: (wishes.fromMs ?? 1000) + 90 * i,
  }));
}

/** "16 payments were lost", "1 payment was lost", "No payments were lost". */
export function gone(count: number, one: string): string {
  return count === 1 ? `1 ${one} was lost` : `${count === 0 ? "No" : count} ${one}s were lost`;
}

export const inSeconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`;
