import { describeEnd } from "@/app/_shared/board/captions";
import { RoutingChart } from "@/app/_shared/mechanisms/routing";
import { describeRouting, type Routing } from "@/app/_shared/mechanisms/routing-text";
import { namesOfClass } from "@/app/_shared/site/names";
import type { LabSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { OutageBanner } from "./outage";
import { ActFooter, fitFontSize, ProjectorFrame } from "./projector-frame";
import { ShrinkToFit } from "./shrink-to-fit";

/** Null unless the act is about routing, and has not asked for the map or the board. */
export function liveRoutingOf({ lesson }: LabSnapshot, { live, outage }: PodSnapshot): Routing | null {
  const routing = live?.routing;
  if (routing?.kind !== "routing" || lesson?.act?.view !== undefined) return null;
  if (outage?.firstOkMs !== null) return routing;
  // The lab knows of an outage before every client has run into it.
  return { ...routing, clients: routing.clients.map((group) => ({ ...group, isServed: false })) };
}

type Props = {
  readonly lab: LabSnapshot;
  readonly pod: PodSnapshot;
  readonly routing: Routing;
  readonly outage: PodSnapshot["outage"];
};

/** The live screen of an act about how clients find a site. */
export function LiveRouting({ lab, pod, routing, outage }: Props) {
  const nameOf = namesOfClass(lab);
  const isOver = lab.lesson?.act?.step === "explain";
  const lines = isOver ? [describeEnd(pod, nameOf)] : describeRouting(routing, nameOf);
  return (
    <ProjectorFrame isLong>
      <main className="flex min-h-0 flex-1 flex-col">
        {/* Both heads are equally tall, so that the picture stays in its place when an outage begins. */}
        <div className="shrink-0 landscape:h-80">
          {outage ? (
            <>
              <OutageBanner lab={lab} pod={pod} outage={outage} />
              <p className="px-24 pt-6 font-strong portrait:px-10">{lines.join(" ")}</p>
            </>
          ) : (
            <h1
              style={{ fontSize: fitFontSize(lines, 6.25) }}
              className="px-24 pt-16 font-strong leading-[1.02] tracking-[-0.045em] portrait:px-10"
            >
              <span className="block">{lines[0]} </span>
              {lines[1]}
            </h1>
          )}
        </div>
        <ShrinkToFit className="flex flex-col justify-center px-24 py-8 text-[2.875rem] portrait:px-10">
          <RoutingChart data={routing} nameOf={nameOf} />
        </ShrinkToFit>
      </main>
      <ActFooter lab={lab} />
    </ProjectorFrame>
  );
}
