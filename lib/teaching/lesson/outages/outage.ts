import { sortedByHash } from "../../../kernel/random";
import type { Report } from "../../../protocol/report";
import type { ScenarioInput } from "../../../simulator/scenario/schema";

/** A published incident report. */
export type Source = {
  readonly title: string;
  readonly publisher: string;
  /** Human-readable, and no more precise than the report itself. */
  readonly date: string;
  readonly url: string;
};

/** A one-sentence statement and its source. */
export type Fact = { readonly says: string; readonly source: Source };

/**
 * A real outage: the published facts, a scenario that reproduces it, and a fix. Statements about the company come
 * only from the sources. Statements about the simulation are measured from the run.
 */
export type Outage = {
  /** Used in URLs and CLI arguments. */
  readonly id: string;
  readonly who: string;
  readonly when: string;
  readonly title: string;
  /** The real duration. Absent if the available sources do not give it. */
  readonly lasted?: string;
  readonly facts: readonly [Fact, Fact, Fact];
  readonly question: {
    readonly ask: string;
    readonly answers: readonly string[];
    /** Index of the correct answer. */
    readonly right: number;
    /** Playback waits here for an answer, because what follows would reveal it. */
    readonly byMs: number;
  };
  /** The real impact, as reported. */
  readonly reportedImpact: Fact;
  /** Describes the impact measured in a simulated run. */
  readonly measured: (report: Report) => string;
  /** How the simulation differs from the real incident, in one sentence. */
  readonly simplified: string;
  /** Maps simulation time to the incident's real time. Absent if the sources give no times. */
  readonly clock?: { readonly atMs: number; readonly utc: string; readonly timesAsFast: number };
  readonly incident: ScenarioInput;
  /** The same incident with one mitigation applied. */
  readonly remedy: { readonly says: string; readonly scenario: ScenarioInput };
};

/** The answers in the order shown, each with its index in the question. */
export function shownAnswers({ ask, answers }: Outage["question"]) {
  return sortedByHash([...answers.entries()], ([, text]) => ask + text);
}

type Traffic = NonNullable<ScenarioInput["traffic"]>[number];

/** One routed client per home city. By default, each writes twice a second. */
export function clientsIn(
  homes: readonly string[],
  options: Pick<Traffic, "keys"> & Partial<Pick<Traffic, "everyMs" | "fromMs" | "toMs" | "mix">>,
): Traffic[] {
  return homes.map((home, i) => ({
    session: `${home}.1`,
    site: "route",
    home,
    everyMs: 500,
    mix: { put: 1 },
    ...options,
    fromMs: (options.fromMs ?? 1000) + 90 * i,
  }));
}

/** "16 payments were lost", "1 payment was lost", "No payments were lost". */
export function describeLostCount(count: number, noun: string): string {
  return count === 1 ? `1 ${noun} was lost` : `${count === 0 ? "No" : count} ${noun}s were lost`;
}
