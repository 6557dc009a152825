import { accountOf, type PlayedAct, phaseLabels } from "@/app/_shared/results/wording";
import { type NameOf, namesOfClass, primaryTerm } from "@/app/_shared/site/names";
import { SiteIcon } from "@/app/_shared/site/site-mark";
import type { Findings } from "@/lib/history/act/findings";
import { formatDuration } from "@/lib/protocol/format";
import type { ActResult } from "@/lib/protocol/lab/lesson";
import type { LabSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { Disruptions } from "./disruptions";
import { explanationOf } from "./explanation";
import { FailoverTimes, failoversToShow } from "./failover-times";
import { primaryCityNameOf } from "./live-map";
import { commonMistake, Mistake, Predictions } from "./predictions";
import { ActFooter, fitFontSize, ProjectorFrame, StaggeredLines, staggerDelay } from "./projector-frame";
import { ShrinkToFit } from "./shrink-to-fit";

const maxListedCities = 3;

/**
 * An act's default result screen: the headline, a breakdown of the downtime, lost writes and the class's predictions.
 */
export function FailoverResult({
  lab,
  act,
  pod,
}: {
  readonly lab: LabSnapshot;
  readonly act: PlayedAct;
  readonly pod: PodSnapshot | null;
}) {
  const nameOf = namesOfClass(lab);
  const { headline, phases, result } = accountOf(act, nameOf);
  const failovers = failoversToShow(lab, act);
  const explanation = explanationOf(act, result, pod, nameOf);
  const primaryName = pod === null ? null : primaryCityNameOf(pod);
  const answers = lab.lesson?.act?.question?.answers ?? [];
  return (
    <ProjectorFrame isLong>
      <main className="flex min-h-0 flex-1 flex-col px-24 pt-12 pb-8 portrait:px-10">
        <ShrinkToFit className="flex flex-col justify-between gap-6">
          {/* Each sentence must fit on one line, or the predictions would be pushed off the screen. */}
          <h1
            style={{ fontSize: fitFontSize(headline, commonMistake(act) === null ? 9.25 : 8.5) }}
            className="-ml-1.5 font-strong leading-[1.02] tracking-[-0.045em]"
          >
            <StaggeredLines lines={headline} />
          </h1>
          {failovers.length > 0 ? (
            <FailoverTimes failovers={failovers} nameOf={nameOf} />
          ) : (
            <DowntimeBar phases={phases} />
          )}
          <div className="in-turn flex gap-20 portrait:flex-col" style={staggerDelay(3)}>
            {explanation ?? (result.lostBy.length > 0 && <LostWrites nameOf={nameOf} result={result} />)}
            <Predictions
              answers={answers}
              act={act}
              isWide={explanation === null && result.lostBy.length === 0}
            />
          </div>
          <Mistake act={act} answers={answers} />
          <Disruptions lab={lab} act={act} />
        </ShrinkToFit>
      </main>
      <ActFooter
        lab={lab}
        right={
          pod &&
          !result.isStillDown &&
          primaryName &&
          `${primaryName} is ${result.leaderChanges === 0 && !result.failover ? "still" : "now"} the ${primaryTerm(pod)}`
        }
      />
    </ProjectorFrame>
  );
}

const tones = ["border-outage", "border-muted/75", "border-outline/70", "border-outline/40"] as const;

/** Each segment's width is proportional to its duration, but never narrower than its label. */
function DowntimeBar({ phases }: Pick<Findings, "phases">) {
  if (phases.length === 0) return null;
  return (
    <ol className="in-turn flex gap-3 portrait:flex-wrap portrait:gap-y-8" style={staggerDelay(2)}>
      {phases.map(({ ms, phase }, i) => (
        <li
          key={phase}
          style={{ flexGrow: Math.max(1, ms) }}
          className={`min-w-max basis-0 border-t-[3.25rem] pt-4 whitespace-nowrap not-last:pr-6 ${tones[i]}`}
        >
          <b className="block font-strong text-[4.125rem] leading-[1.02] tracking-[-0.04em]">
            {formatDuration(ms)}
          </b>
          {phaseLabels[phase]}
        </li>
      ))}
    </ol>
  );
}

/** Lost writes by city, under a heading that gives the cause. */
function LostWrites({ nameOf, result }: { readonly nameOf: NameOf; readonly result: ActResult }) {
  const rest = result.lostBy.length - maxListedCities;
  const restLost = result.lostBy.slice(maxListedCities).reduce((sum, { count }) => sum + count, 0);
  return (
    <section className="min-w-0 flex-1">
      <h2 className="mb-4 text-muted">{result.cause}</h2>
      <ul className="font-semibold text-[3.5rem] leading-[1.25] tracking-[-0.02em]">
        {result.lostBy.slice(0, rest === 1 ? maxListedCities + 1 : maxListedCities).map(({ site, count }) => (
          <li key={site} className="flex items-center gap-5.5">
            <SiteIcon state="diverged" className="size-15 shrink-0" />
            {nameOf(site)} lost {count}
          </li>
        ))}
      </ul>
      {rest > 1 && (
        <p className="mt-1 pl-20.5">
          and {rest} other cities lost {restLost}
        </p>
      )}
    </section>
  );
}
