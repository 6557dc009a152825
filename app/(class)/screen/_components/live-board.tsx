import { boardLayoutOf } from "@/app/_shared/board/panels";
import { commentaryOf } from "@/app/_shared/site/commentary";
import { describeSilence } from "@/app/_shared/site/live-subject";
import { groupNameOf } from "@/app/_shared/site/names";
import { useLandscape } from "@/app/_shared/ui/use-size";
import type { LabSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { maxRows, ProjectedBoard } from "./act-board";
import { HowToJoin } from "./joining";
import { describeLiveLosses } from "./live-map";
import { ActFooter, Headline, ProjectorFrame } from "./projector-frame";
import { isAwaitingStudents } from "./scene";

/** The projector's view of what each site holds. */
export function LiveBoard({ lab, pod }: { readonly lab: LabSnapshot; readonly pod: PodSnapshot }) {
  const { headline, detail } = commentaryOf(pod, lab.cities);
  const conflict =
    pod.sides.length > 0 || pod.comparison || pod.isMerging ? undefined : pod.conflicts[0]?.plain;
  const showsJoinPanel = useLandscape() && isAwaitingStudents(lab);
  const hasTiles = boardLayoutOf(pod, maxRows) === "tiles";
  return (
    <ProjectorFrame isLong>
      <main className="flex min-h-0 flex-1 flex-col">
        <Headline largest={6.5}>{headline}</Headline>
        <p className="px-24 pt-4 text-[2.5rem] leading-tight portrait:px-10">{detail}</p>
        <div className="flex min-h-0 flex-1 gap-16 px-24 pt-4 pb-8 portrait:px-10">
          {showsJoinPanel && (
            <HowToJoin className={hasTiles ? "mt-4 -mr-6 text-[0.56rem]" : "mt-6 text-[0.74rem]"} />
          )}
          <ProjectedBoard lab={lab} pod={pod} />
        </div>
      </main>
      <ActFooter
        lab={lab}
        more={lab.pods.length > 1 ? `, ${groupNameOf(pod.id)}` : ""}
        right={
          describeSilence(pod) ??
          conflict ??
          describeLiveLosses(lab, pod) ??
          (showsJoinPanel ? "" : undefined)
        }
      />
    </ProjectorFrame>
  );
}
