import { SiteBoard } from "@/app/_shared/board/board";
import { boardCaptionsOf, describeEnd, describeOutcome } from "@/app/_shared/board/captions";
import { type Asked, boardLayoutOf } from "@/app/_shared/board/panels";
import { occupiedSitesOf } from "@/app/_shared/board/rows";
import { ValueBoard } from "@/app/_shared/board/value-board";
import { namesOf, namesOfClass } from "@/app/_shared/site/names";
import { SiteIcon } from "@/app/_shared/site/site-mark";
import { cx } from "@/app/_shared/ui/cx";
import { useTicking } from "@/app/_shared/ui/use-store";
import type { LabSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { describeVoting } from "./live-map";
import { OutageBanner } from "./outage";
import { ActFooter, Headline, ProjectorFrame } from "./projector-frame";
import { ShrinkToFit } from "./shrink-to-fit";

type Props = { readonly lab: LabSnapshot; readonly pod: PodSnapshot };

/** The live screen of an act about what the sites hold. */
export function ActBoardScreen({ lab, pod, outage }: Props & { readonly outage?: PodSnapshot["outage"] }) {
  const { headline, footer } = boardCaptionsOf(pod, namesOfClass(lab), lab.cities);
  const { step, voting } = lab.lesson?.act ?? {};
  const nowMs = useTicking(pod.nowMs, voting?.untilMs !== undefined);
  const outcome = describeOutcome(pod);
  // Offline phones each have a countdown of their own.
  const prompt = outcome === null && describeVoting(lab, pod.sides.length > 1 ? nowMs : undefined);
  return (
    <ProjectorFrame isLong>
      <main className="flex min-h-0 flex-1 flex-col">
        {outage ? (
          <OutageBanner lab={lab} pod={pod} outage={outage} />
        ) : (
          <Headline largest={7}>
            {step === "explain" ? describeEnd(pod, namesOfClass(lab)) : prompt || headline}
          </Headline>
        )}
        {pod.live?.leases && <CoordinatorBar pod={pod} />}
        <ProjectedBoard lab={lab} pod={pod} className="px-24 pt-10 pb-8" />
      </main>
      <ActFooter lab={lab} right={footer ?? (prompt ? headline : undefined)} />
    </ProjectorFrame>
  );
}

function CoordinatorBar({ pod }: Pick<Props, "pod">) {
  const holder = pod.live?.leases?.find(({ isExpired }) => !isExpired);
  return (
    <p className="mx-24 mt-10 flex items-center gap-[0.4em] rounded-[0.5em] bg-sunken px-[0.7em] py-[0.4em] text-wall-words portrait:mx-10">
      <SiteIcon state="replica" variant="coordinator" className="size-[1.5em] shrink-0" />
      <b className="font-strong">Coordinator</b>{" "}
      {holder ? `has granted the lease to ${namesOf(pod)(holder.site)}` : "listens for heartbeats"}
    </p>
  );
}

/** As many as fit at the smallest size that the back row can read. */
export const maxRows = 6;
/** Without a lesson, a few rows spread out to fill the screen. Panels always do. */
const spreadRowEm = 5;
const spreadBoardEm = 15;

type BoardProps = Props & { readonly asked?: Asked | undefined; readonly className?: string };

export function ProjectedBoard({ lab, pod, asked, className = "" }: BoardProps) {
  // A request to several students needs their sites.
  const values = asked ? undefined : pod.live?.versions;
  if (values)
    return (
      <ShrinkToFit className={cx("text-wall-words portrait:px-10", className)}>
        <ValueBoard values={values} nameOf={namesOfClass(lab)} />
      </ShrinkToFit>
    );
  const layout = boardLayoutOf(pod, maxRows);
  const rows = lab.lesson || layout !== "rows" ? 0 : occupiedSitesOf(pod).length;
  // A tile lights up as its count grows. Once voting has closed, that is only a late report of earlier votes.
  const isClosed = lab.lesson?.act?.voting?.is === "closed";
  const sites = isClosed ? pod.sites.map(({ saved: _, ...site }) => site) : pod.sites;
  return (
    <ShrinkToFit
      className={cx("text-wall-words portrait:px-10", layout !== "rows" && "grid grid-cols-1", className)}
    >
      <div
        style={{ minHeight: `${Math.min(rows * spreadRowEm, spreadBoardEm)}em` }}
        className={cx("grid grid-cols-1", layout === "rows" && "*:grid-rows-[min-content]")}
      >
        <SiteBoard
          pod={{ ...pod, sites }}
          cities={lab.cities}
          task={lab.lesson?.act?.task.do}
          maxRows={maxRows}
          asked={asked}
        />
      </div>
    </ShrinkToFit>
  );
}
