import type { RunCommands } from "@/app/_shared/fault-controls/commands";
import { ignoreRepeatedClick } from "@/app/_shared/lesson-controls/next";
import { describeSlide, slidesOf } from "@/app/_shared/results/experiment";
import { describeMarked } from "@/app/_shared/results/prediction-text";
import { groupNameOf } from "@/app/_shared/site/names";
import { Button } from "@/app/_shared/ui/button";
import { summaryOf } from "@/lib/analysis/watch/experiments/summary";
import { cityOf } from "@/lib/protocol/format";
import type { LabSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";

type Props = { readonly lab: LabSnapshot; readonly pod: PodSnapshot; readonly run: RunCommands };

/** Turns the slides of the result on show, or takes it down. */
export function ResultControls({ lab, pod: { result }, run }: Props) {
  const experiment = lab.experiments?.find(({ id }) => id === result?.id);
  if (result === undefined || experiment === undefined) return null;
  const slides = slidesOf(experiment);
  const slide = slides[slides.indexOf(result.slide) + 1] ?? "result";
  return (
    <div
      onClickCapture={ignoreRepeatedClick}
      className="top-0 z-10 mb-3 flex flex-wrap items-center gap-2 rounded-2xl bg-sunken px-3 py-2 text-base lg:sticky"
    >
      <p className="mr-auto">
        The class sees the result of experiment {result.id}.{" "}
        <span className="text-muted">{summaryOf(experiment, cityOf).aside}</span>
        {experiment.prediction && (
          <span data-prediction className="block">
            {describeMarked(experiment.prediction)}
          </span>
        )}
      </p>
      {slide !== result.slide && (
        <Button size="small" onClick={() => void run("", { do: "showResult", id: result.id, slide })}>
          Show {describeSlide(experiment, slide)}
        </Button>
      )}
      <Button size="small" tone="main" onClick={() => void run("", { do: "hideResult" })}>
        Back to live
      </Button>
    </div>
  );
}

/** Every experiment so far, newest first. A click puts it on the projector. */
export function ExperimentList({ lab, run }: Omit<Props, "pod">) {
  const { experimentList: experiments = [], code, reportToken } = lab;
  if (experiments.length === 0) return null;
  return (
    <section aria-label="Experiments" className="mt-4 grid gap-1.5 text-base">
      <div className="flex items-baseline gap-4">
        <h2 className="mr-auto text-words font-strong">Experiments</h2>
        <a href={`/report/${code}#${reportToken}`} target="_blank" rel="noreferrer" className="underline">
          Class report
        </a>
        <a href={`/replay/${code}#${reportToken}`} target="_blank" rel="noreferrer" className="underline">
          Replay
        </a>
      </div>
      {experiments.toReversed().map((each) => (
        <button
          key={each.id}
          type="button"
          aria-current={lab.pods.some(({ result }) => result?.id === each.id)}
          className="rounded-xl border border-line bg-surface px-3 py-1.5 text-left hover:bg-sunken aria-[current=true]:border-text"
          onClick={() => void run("", { do: "showResult", id: each.id })}
        >
          <b className="font-strong">{each.id}.</b> {each.headline}{" "}
          <span className="text-muted">
            {lab.oneCluster ? each.system : groupNameOf(each.pod)}
            {each.kind === "merge" && !each.isInjected && ", phones offline"}
          </span>
          {each.prediction && <span className="block">{describeMarked(each.prediction)}</span>}
        </button>
      ))}
    </section>
  );
}
