import { studentsHere } from "@/app/_shared/lab/attendance";
import { currentPrimariesOf } from "@/app/_shared/map/map-model";
import { Tally } from "@/app/_shared/results/tally";
import { primaryTerm } from "@/app/_shared/site/names";
import { SiteIcon } from "@/app/_shared/site/site-mark";
import { markVariantOf } from "@/app/_shared/site/site-state";
import { hasTallScript, useLessonTextAttributes } from "@/app/_shared/ui/lesson-language";
import { everySiteWrites } from "@/lib/protocol/deciders";
import type { LessonSnapshot } from "@/lib/protocol/lab/lesson";
import type { LabSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { answerLetters } from "./predictions";
import { ActFooter, ProjectorFrame } from "./projector-frame";
import { ShrinkToFit } from "./shrink-to-fit";

/** The prediction question. Shows how many students have answered, but not what they chose. */
export function Question({
  lab,
  act,
  pod,
}: {
  readonly lab: LabSnapshot;
  readonly act: NonNullable<LessonSnapshot["act"]>;
  readonly pod: PodSnapshot | null;
}) {
  const { question, answered } = act;
  const langProps = useLessonTextAttributes();
  // A student who answered and is reloading the page still counts.
  const here = Math.max(answered, studentsHere(lab));
  // Four answers need a compact layout.
  const isCompact = (question?.answers.length ?? 0) > 3;
  const primaries = pod === null || everySiteWrites(pod.view.cluster.mode) ? [] : currentPrimariesOf(pod);
  const primary = primaries.length === 1 ? pod?.sites.find(({ id }) => id === primaries[0]) : undefined;
  return (
    <ProjectorFrame isLong>
      <main className="flex min-h-0 flex-1 flex-col px-24 pt-19 pb-10 portrait:px-10">
        <ShrinkToFit className="flex flex-col">
          <p className="flex items-center gap-5 text-[3.25rem] leading-none">
            {primary !== undefined && (
              <SiteIcon
                state="primary"
                variant={pod === null ? undefined : markVariantOf(pod.view)}
                className="size-21 shrink-0"
              />
            )}
            {pod === null || primary === undefined
              ? `${lab.lesson?.acts[act.index]?.system}.`
              : `${primary.city} is the ${primaryTerm(pod)}.`}{" "}
            {question?.soon}
          </p>
          <h1
            {...langProps}
            className={`mt-5 -ml-2 font-strong text-balance ${questionSizeClass(question?.ask ?? "")}`}
          >
            {question?.ask}
          </h1>
          <div className="mt-auto flex items-end justify-between gap-16 pt-8 portrait:flex-col portrait:items-stretch">
            <ol {...langProps} className={`grid ${isCompact ? "gap-3" : "gap-5"}`}>
              {question?.answers.map((answer, i) => (
                <li
                  key={answerLetters[i]}
                  className={`flex items-center gap-9 font-semibold ${isCompact ? "text-[3.75rem]" : "text-wall-answer"}`}
                >
                  <b
                    translate="no"
                    className={`grid shrink-0 place-items-center border-6 border-text font-strong ${isCompact ? "size-20 rounded-2xl text-[3rem]" : "size-25 rounded-3xl text-[3.75rem]"}`}
                  >
                    {answerLetters[i]}
                  </b>
                  <span className="leading-[1.1] wrap-anywhere">{answer}</span>
                </li>
              ))}
            </ol>
            {/* Hidden in a rehearsal with only bots. */}
            {here > 0 && (
              <p className="min-w-130 shrink-0 text-right text-wall-says">
                <strong className="block text-[17.5rem] leading-[0.86] font-strong tracking-[-0.06em]">
                  {answered}
                </strong>
                <span className="mt-5.5 block">
                  of {here} {answered === 1 ? "has" : "have"} answered
                </span>
                <Tally
                  count={answered}
                  total={here}
                  className="mt-6.5 h-7.5 gap-2"
                  boxClassName="rounded-lg border-4"
                />
              </p>
            )}
          </div>
        </ShrinkToFit>
      </main>
      <ActFooter lab={lab} />
    </ProjectorFrame>
  );
}

/** Longer questions get a smaller font, to leave space for the answers. */
function questionSizeClass(ask: string): string {
  if (ask.length <= 42 && !hasTallScript(ask)) return "text-wall-question";
  if (ask.length <= 75) return "text-wall-headline";
  if (ask.length > 150) return "text-[5rem] leading-[1.1] tracking-[-0.03em]";
  return `${ask.length <= 92 ? "text-[6.75rem]" : "text-[6rem]"} leading-[1.02] tracking-[-0.04em]`;
}
