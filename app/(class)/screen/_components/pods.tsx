import type { CSSProperties } from "react";
import { mapModelOf } from "@/app/_shared/map/map-model";
import { ScreenReaderCities } from "@/app/_shared/map/marks";
import { WorldMap } from "@/app/_shared/map/world-map";
import { partitionHeadline } from "@/app/_shared/results/result-text";
import { commentaryOf } from "@/app/_shared/site/commentary";
import { groupNameOf } from "@/app/_shared/site/names";
import { useLandscape } from "@/app/_shared/ui/use-size";
import { seconds } from "@/lib/protocol/format";
import type { LabSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { HowToJoin } from "./joining";
import { describeLiveLosses } from "./live-map";
import { useOutageMs } from "./outage";
import { ActFooter, ProjectorFrame } from "./projector-frame";
import { clockedOutageOf, isAwaitingStudents } from "./scene";

const mapMargins = { top: 1.5, right: 1.5, bottom: 1.5, left: 1.5 };

/** Several pods side by side, each with its own headline and map. */
export function Pods({ lab, pods }: { readonly lab: LabSnapshot; readonly pods: readonly PodSnapshot[] }) {
  const showsJoinPanel = useLandscape() && isAwaitingStudents(lab);
  return (
    <ProjectorFrame isLong>
      <main className="flex min-h-0 flex-1 gap-18 px-24 py-12 portrait:px-10">
        <h1 className="sr-only">{pods.length} clusters side by side</h1>
        {showsJoinPanel && <HowToJoin className="self-center text-[0.74rem]" />}
        <div
          style={{ "--columns": Math.ceil(Math.sqrt(pods.length)) } as CSSProperties}
          className="grid min-w-0 flex-1 auto-rows-fr grid-cols-[repeat(var(--columns),minmax(0,1fr))] gap-x-10 gap-y-6 portrait:grid-cols-1"
        >
          {pods.map((pod) => (
            <PodPanel key={pod.id} lab={lab} pod={pod} />
          ))}
        </div>
      </main>
      <ActFooter lab={lab} right={showsJoinPanel ? "" : undefined} />
    </ProjectorFrame>
  );
}

function PodPanel({ lab, pod }: { readonly lab: LabSnapshot; readonly pod: PodSnapshot }) {
  const siteIds = new Set<string>(pod.sites.map(({ id }) => id));
  const clients = lab.cities.filter(({ servedBy }) => servedBy !== null && siteIds.has(servedBy));
  const { cities, links, sides } = mapModelOf(clients, pod);
  const outage = clockedOutageOf(pod);
  const isDown = outage !== null && outage.firstOkMs === null;
  const downMs = useOutageMs(pod.nowMs, outage);
  const headline = isDown
    ? `Nobody can write: ${seconds(downMs)}`
    : sides.length > 1
      ? partitionHeadline(pod.sides, pod.view.cluster.mode)
      : commentaryOf(pod).headline;
  return (
    <section aria-label={groupNameOf(pod.id)} className="@container flex min-h-0 flex-col">
      <h2
        className={`font-strong text-[min(3rem,8.5cqw)] leading-[1.15] tracking-[-0.03em] ${isDown ? "-mx-4 bg-outage px-4 text-outage-ink" : ""}`}
      >
        <span translate="no" className={`mr-[0.3em] font-medium ${isDown ? "" : "text-muted"}`}>
          {groupNameOf(pod.id)}
        </span>
        {headline}{" "}
        <span className={`inline-block ${isDown ? "" : "text-diverged"}`}>
          {describeLiveLosses(lab, pod)}
        </span>
      </h2>
      <div className="min-h-0 flex-1 text-section portrait:h-120 portrait:flex-none">
        <WorldMap cities={cities} links={links} sides={sides} margins={mapMargins} />
      </div>
      <ScreenReaderCities cities={cities} />
    </section>
  );
}
