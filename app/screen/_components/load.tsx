import type { ReactNode } from "react";
import { LagChart } from "@/app/_shared/mechanisms/lag";
import { LoadBars } from "@/app/_shared/mechanisms/load-bars";
import { liveLoadsOf, loadRowsOf } from "@/app/_shared/mechanisms/load-rows";
import { describeRejections, liveLoadHeadline } from "@/app/_shared/results/load-text";
import { accountOf, type PlayedAct } from "@/app/_shared/results/wording";
import { namesOfClass } from "@/app/_shared/site/names";
import { formatCount, formatDuration } from "@/lib/protocol/format";
import type { ActLoad } from "@/lib/protocol/lab/act-load";
import type { LabSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { Disruptions } from "./disruptions";
import { Mistake, PredictionSummary } from "./predictions";
import { ActFooter, fitFontSize, ProjectorFrame, StaggeredLines, staggerDelay } from "./projector-frame";
import { ShrinkToFit } from "./shrink-to-fit";
import { SideBySide } from "./side-by-side";

/** Each site's load over the last few seconds, or a replica's lag, while the act runs. */
export function LiveLoad({ lab, pod }: { readonly lab: LabSnapshot; readonly pod: PodSnapshot }) {
  const nameOf = namesOfClass(lab);
  const lag = pod.live?.lag;
  if (lag?.kind === "lag")
    return (
      <LoadFrame
        headline={[`${nameOf(lag.site)} is ${formatDuration(lag.points.at(-1)?.lagMs ?? 0)} behind.`]}
        footer={<ActFooter lab={lab} right={lab.lesson?.act?.waitingFor} />}
      >
        <div className="text-[3.5rem]">
          <LagChart data={lag} nameOf={nameOf} />
        </div>
      </LoadFrame>
    );
  const sites = liveLoadsOf(pod);
  const { capacity } = pod.view.cluster;
  return (
    <LoadFrame
      headline={liveLoadHeadline(sites, nameOf)}
      footer={<ActFooter lab={lab} right={lab.lesson?.act?.waitingFor} />}
    >
      <LoadBars rows={loadRowsOf(sites, nameOf)} className="text-[2.25rem]" />
      <p className="text-[3.5rem] tracking-[-0.02em]">
        {capacity && `In this lab, a site can serve ${formatCount(capacity.opsPerSec, "request")} a second.`}
      </p>
    </LoadFrame>
  );
}

/** The load that an act measured, and how well the class predicted it. */
export function LoadResult({
  lab,
  act,
  load,
}: {
  readonly lab: LabSnapshot;
  readonly act: PlayedAct;
  readonly load: ActLoad;
}) {
  const nameOf = namesOfClass(lab);
  const { headline, mechanism } = accountOf(act, nameOf);
  const answers = lab.lesson?.act?.question?.answers ?? [];
  return (
    <LoadFrame
      headline={headline}
      footer={
        <ActFooter lab={lab} right={mechanism?.kind === "lag" ? undefined : describeRejections(load)} />
      }
    >
      {mechanism?.kind === "lag" ? (
        <div className="text-[2.75rem]">
          <LagChart data={mechanism} nameOf={nameOf} />
        </div>
      ) : (
        <LoadBars rows={loadRowsOf(load.sites, nameOf)} className="text-[2.25rem]" />
      )}
      <SideBySide lab={lab} act={act} />
      <div className="in-turn space-y-3" style={staggerDelay(2)}>
        <PredictionSummary act={act} answers={answers} />
        <Mistake act={act} answers={answers} />
        <Disruptions lab={lab} act={act} />
      </div>
    </LoadFrame>
  );
}

function LoadFrame({
  headline,
  footer,
  children,
}: {
  readonly headline: readonly string[];
  readonly footer: ReactNode;
  readonly children: ReactNode;
}) {
  return (
    <ProjectorFrame isLong>
      <main className="flex min-h-0 flex-1 flex-col px-24 pt-14 pb-12 portrait:px-10">
        <ShrinkToFit className="flex flex-col justify-between gap-6">
          <h1
            style={{ fontSize: fitFontSize(headline, 8) }}
            className="font-strong leading-[1.02] tracking-[-0.045em]"
          >
            <StaggeredLines lines={headline} />
          </h1>
          {children}
        </ShrinkToFit>
      </main>
      {footer}
    </ProjectorFrame>
  );
}
