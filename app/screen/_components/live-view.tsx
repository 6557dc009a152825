import { mapModelOf } from "@/app/_shared/map/map-model";
import { ScreenReaderCities } from "@/app/_shared/map/marks";
import { MechanismDiagrams } from "@/app/_shared/mechanisms/mechanism-diagram";
import { connectedHeadline } from "@/app/_shared/site/commentary";
import { namesOf } from "@/app/_shared/site/names";
import { votesKey } from "@/lib/protocol/lab/holding";
import type { Mechanism } from "@/lib/protocol/lab/mechanism";
import type { LabSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { LiveBoard } from "./live-board";
import { describeLiveLosses, LiveMap } from "./live-map";
import { ActFooter, Headline, ProjectorFrame } from "./projector-frame";
import { ShrinkToFit } from "./shrink-to-fit";

/** A running cluster, as its board or its map. A recent diagram takes their place. */
export function LiveView({ lab, pod }: { readonly lab: LabSnapshot; readonly pod: PodSnapshot }) {
  const diagrams =
    pod.sides.length > 0 || pod.comparison || pod.situation.is === "outage" ? [] : recentMechanisms(pod);
  if (diagrams.length === 0 && lab.lesson === null && lab.projector?.view !== "map")
    return <LiveBoard lab={lab} pod={pod} />;
  if (diagrams.length === 0) return <LiveMap lab={lab} pod={pod} />;
  return (
    <ProjectorFrame isLong>
      <main className="flex min-h-0 flex-1 flex-col">
        <Headline>{connectedHeadline(pod, lab.cities)}</Headline>
        <ShrinkToFit className="flex flex-col justify-center px-24 py-10 portrait:px-10">
          <MechanismDiagrams
            all={diagrams}
            nameOf={namesOf(pod)}
            className={diagrams.length > 1 ? "text-[2.1rem]" : "text-[2.75rem]"}
          />
        </ShrinkToFit>
        <ScreenReaderCities cities={mapModelOf(lab.cities, pod).cities} />
      </main>
      <ActFooter lab={lab} right={describeLiveLosses(lab, pod) ?? undefined} />
    </ProjectorFrame>
  );
}

/** Without a lesson there is no takeaway, so a diagram is shown during this period after the event. */
const diagramShownMs = { from: 3_000, to: 25_000 };

function recentMechanisms({ latest, nowMs, view }: PodSnapshot): readonly Mechanism[] {
  // The headline names the current primary, so the pictures of an earlier failover would contradict it.
  const isCurrent = (each: Mechanism) => {
    if (each.kind === "heartbeats") return each.to === view.primary;
    if (each.kind === "logs") return each.logs[1]?.site === view.primary;
    return each.kind !== "timeline" || each.atMs >= (latest?.primarySinceMs ?? 0);
  };
  return (latest?.mechanisms ?? []).filter(
    (each) =>
      nowMs - each.atMs >= diagramShownMs.from &&
      nowMs - each.atMs < diagramShownMs.to &&
      isCurrent(each) &&
      replacesMap(each),
  );
}

/** Ordinary conflicts never stop, and during a failed election the class needs the map to repair the cluster. */
function replacesMap(diagram: Mechanism): boolean {
  // The board already shows the votes under both rules.
  if ("key" in diagram && diagram.key === votesKey) return false;
  if (diagram.kind === "versions") return diagram.isAfterHeal === true;
  if (diagram.kind === "raft") return diagram.newLeader !== null;
  return diagram.kind !== "logs" || diagram.missed > 0;
}
