import type { KeyboardEvent } from "react";
import type { TestCaseResult } from "./judge-worker";

type TestResultGridProps = {
  readonly count: number;
  readonly testResults: ReadonlyMap<number, TestCaseResult>;
  /** Seed of the test case being displayed. */
  readonly shown: number | null;
  readonly onOpen: (seed: number) => void;
};

/**
 * One mark per test case: a disc for a pass, a diamond for a failure. The grid is a single tab stop; arrow keys move
 * between failures.
 */
export function TestResultGrid({ count, testResults, shown, onOpen }: TestResultGridProps) {
  const failedSeeds = [...testResults.values()].filter(({ hasFailed }) => hasFailed).map(({ seed }) => seed);
  const current = shown !== null && failedSeeds.includes(shown) ? shown : (failedSeeds[0] ?? null);
  const onKeyDown = (event: KeyboardEvent) => {
    const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    const next =
      step === undefined || current === null ? undefined : failedSeeds[failedSeeds.indexOf(current) + step];
    if (next === undefined) return;
    event.preventDefault();
    onOpen(next);
    const button = event.currentTarget.querySelector<HTMLElement>(`[data-seed="${next}"]`);
    button?.focus();
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the arrows only move between the buttons inside.
    <div className="grid grid-cols-[repeat(auto-fill,minmax(0.8rem,1fr))] gap-y-2" onKeyDown={onKeyDown}>
      {Array.from({ length: count }, (_, n) => {
        const seed = n + 1;
        const result = testResults.get(seed);
        if (result?.hasFailed !== true)
          return (
            <span key={seed} className="grid h-5 place-items-center">
              <i
                className={
                  result === undefined
                    ? "size-2 rounded-full border border-outline"
                    : "size-2.5 rounded-full bg-replica"
                }
              />
            </span>
          );
        return (
          <button
            key={seed}
            type="button"
            data-seed={seed}
            tabIndex={seed === current ? 0 : -1}
            aria-label={`Test ${seed} failed: show a minimal example`}
            aria-pressed={seed === shown}
            onClick={() => onOpen(seed)}
            className="grid h-5 place-items-center rounded-md aria-pressed:ring-2 aria-pressed:ring-text"
          >
            <i className="size-2.5 rotate-45 bg-diverged" />
          </button>
        );
      })}
    </div>
  );
}
