import type { ReactNode } from "react";
import { ExperimentPictures, ruleOn, slidesOf } from "@/app/_shared/results/experiment";
import { describeMarked } from "@/app/_shared/results/prediction-text";
import { summaryOf } from "@/lib/analysis/watch/experiments/summary";
import { cityOf } from "@/lib/protocol/format";
import type { ExperimentsReport } from "@/lib/protocol/lab/experiment";
import { takeawayFor } from "@/lib/teaching/glossary/glossary";
import { Downloadable } from "./downloadable";

/** The class report of a lab without a lesson, for screen and print. */
export function ExperimentsSheet({
  report,
  actions,
}: {
  readonly report: ExperimentsReport;
  readonly actions: ReactNode;
}) {
  const { title, code, beganAt, expiresAt, experiments } = report;
  const dateOf = (at: string) =>
    new Date(at).toLocaleString("en-GB", { dateStyle: "long", timeStyle: "short" });
  return (
    <main className="paper mx-auto grid max-w-[85.4rem] grid-cols-1 gap-8 bg-surface px-6 py-10 text-base sheet:px-[6.4rem] sheet:text-words">
      <header className="flex flex-wrap items-center justify-between gap-4">
        <div>
          <h1 className="text-[2.5rem] leading-tight font-strong tracking-[-0.03em]">
            What your class broke
          </h1>
          <p className="text-muted">{[title || code, dateOf(beganAt)].filter(Boolean).join(", ")}</p>
        </div>
        {actions}
      </header>
      {experiments.length === 0 && <p>Nothing yet. Each fault will appear here once it has ended.</p>}
      {experiments.map((experiment) => {
        const { headline, detail, aside } = summaryOf(experiment, cityOf);
        return (
          <section
            key={experiment.id}
            className="grid break-inside-avoid grid-cols-1 gap-3 border-t border-line pt-6"
          >
            <p className="text-muted">
              Experiment {experiment.id}: {experiment.system}
            </p>
            <h2 className="text-[1.625rem] leading-tight font-strong">{headline.join(" ")}</h2>
            <p>
              {detail} {aside}
            </p>
            {experiment.prediction && <p className="font-strong">{describeMarked(experiment.prediction)}</p>}
            {slidesOf(experiment).map((slide) => {
              const rule = ruleOn(experiment, slide);
              return (
                <div key={slide}>
                  {rule && <h3 className="mt-3 font-strong">{takeawayFor(rule).term}</h3>}
                  <Downloadable name={`experiment-${experiment.id}-${slide}`}>
                    <ExperimentPictures experiment={experiment} slide={slide} />
                  </Downloadable>
                </div>
              );
            })}
          </section>
        );
      })}
      {actions && (
        <p data-live className="text-muted print:hidden">
          The server deletes this report on {dateOf(expiresAt)}, or when the lab is ended.
        </p>
      )}
    </main>
  );
}
