import { describeSlide, ExperimentPictures, ruleOn, slidesOf } from "@/app/_shared/results/experiment";
import { describeMarked } from "@/app/_shared/results/prediction-text";
import { groupNameOf } from "@/app/_shared/site/names";
import { cityOf, describeUnseenWrites } from "@/lib/protocol/format";
import type { Experiment } from "@/lib/protocol/lab/experiment";
import type { ShownResult } from "@/lib/protocol/lab/projector";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { takeawayFor } from "@/lib/teaching/glossary/glossary";
import { ActFooter, fitFontSize, ProjectorFrame } from "./projector-frame";
import { ShrinkToFit } from "./shrink-to-fit";

type Props = { readonly lab: LabSnapshot; readonly experiment: Experiment; readonly result: ShownResult };

/** The result on show in a lab without a lesson. */
export function ExperimentResult({ lab, experiment, result: { kind, headline, detail, slide } }: Props) {
  const rule = ruleOn(experiment, slide);
  const takeaway = rule && takeawayFor(rule);
  const title = takeaway?.term ?? (slide === "page" ? "The shared page" : "How it happened");
  const lines = slide === "result" ? headline : [title];
  const slides = slidesOf(experiment);
  const next = slides[slides.indexOf(slide) + 1];
  const { lost, lostWithBots, mayHaveSaved } = experiment.result.writes;
  // A failover's diagram has a caption that says the same.
  const isCaptioned =
    kind === "failover" && experiment.mechanisms.length > 0 && lostWithBots + experiment.faults.length === 0;
  const unseen =
    mayHaveSaved.length > 0 && describeUnseenWrites(mayHaveSaved.map(cityOf), lost, experiment.unit);
  const note = slide === "result" && (isCaptioned ? unseen : detail);
  return (
    <ProjectorFrame isLong>
      <main data-result={kind} className="flex min-h-0 flex-1 flex-col px-24 pt-10 pb-8 portrait:px-10">
        <h1
          style={{ fontSize: fitFontSize(lines, slide === "result" || rule ? 7 : 5) }}
          className="font-strong leading-[1.02] tracking-[-0.045em]"
        >
          {lines.map((line) => (
            <span key={line} className="block">
              {line}{" "}
            </span>
          ))}
        </h1>
        {takeaway && (
          <p className="mt-4 text-[3rem] leading-[1.15] tracking-[-0.02em] text-pretty">{takeaway.text}</p>
        )}
        <ShrinkToFit className="flex flex-col justify-center gap-6 pt-6 text-[2.5rem]">
          <ExperimentPictures experiment={experiment} slide={slide} />
          {note && <p className="leading-tight">{note}</p>}
        </ShrinkToFit>
        {slide === "result" && experiment.prediction && (
          <p data-prediction className="pt-6 text-[3rem] leading-[1.1] font-strong tracking-[-0.02em]">
            {describeMarked(experiment.prediction)}
          </p>
        )}
      </main>
      <ActFooter
        lab={lab}
        right={next ? `Next: ${describeSlide(experiment, next)}` : undefined}
        more={`${lab.oneCluster ? "" : `, ${groupNameOf(experiment.pod)}`}, experiment ${experiment.id}: ${experiment.system}`}
      />
    </ProjectorFrame>
  );
}
