import { ExperimentPictures, slidesOf } from "@/app/_shared/results/experiment";
import { countAll } from "@/app/_shared/results/prediction-text";
import { summaryOf } from "@/lib/analysis/watch/experiments/summary";
import { cityOf } from "@/lib/protocol/format";
import type { Experiment } from "@/lib/protocol/lab/experiment";
import { Downloadable } from "./downloadable";
import { CorrectCount, TopPrediction } from "./prediction-cells";

/** The cells of an experiment's row in the table of acts. */
export function WhatIfCells({ experiment }: { readonly experiment: Experiment }) {
  const { headline, detail } = summaryOf(experiment, cityOf);
  const { prediction } = experiment;
  return (
    <>
      <span className="sheet:col-start-2">
        What if?{" "}
        <span className="block text-base text-muted">
          Experiment {experiment.id}: {experiment.system}
        </span>
      </span>
      {prediction && (
        <div>
          <p className="mb-1 text-words">{prediction.ask}</p>
          <TopPrediction question={prediction} expected={prediction.counts} />
        </div>
      )}
      <span className="sheet:col-start-4">
        {prediction && <span className="mb-1 block text-words">{prediction.verdict} </span>}
        <b className="font-strong tracking-[-0.02em]">{headline.join(" ")}</b>{" "}
        <span className="text-muted">{detail}</span>
      </span>
      {prediction?.truth != null && countAll(prediction) > 0 && (
        <CorrectCount right={prediction.counts[prediction.truth] ?? 0} all={countAll(prediction)} />
      )}
      <details className="text-words sheet:col-span-4 sheet:col-start-2 print:hidden">
        <summary className="w-fit cursor-pointer text-base text-muted">How it happened</summary>
        <div className="grid grid-cols-1 gap-3 py-3">
          {slidesOf(experiment).map((slide) => (
            <Downloadable key={slide} name={`experiment-${experiment.id}-${slide}`}>
              <ExperimentPictures experiment={experiment} slide={slide} />
            </Downloadable>
          ))}
        </div>
      </details>
    </>
  );
}
