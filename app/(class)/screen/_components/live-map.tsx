import { describeEnd, describeNoLoss, describeOutcome } from "@/app/_shared/board/captions";
import { mapModelOf } from "@/app/_shared/map/map-model";
import { ScreenReaderCities } from "@/app/_shared/map/marks";
import type { MapCity } from "@/app/_shared/map/types";
import { WorldMap } from "@/app/_shared/map/world-map";
import { partitionHeadline, unitOfTask } from "@/app/_shared/results/result-text";
import { commentaryOf } from "@/app/_shared/site/commentary";
import { describeData } from "@/app/_shared/site/comparison-text";
import { describeSilence, liveSubjectOf } from "@/app/_shared/site/live-subject";
import { namesOfClass } from "@/app/_shared/site/names";
import { describeOutageReason, sitesInReason } from "@/app/_shared/site/outage-reason";
import { isUnreachable } from "@/app/_shared/site/presence";
import { describeLowerBound, isToldByTotals, lossWordsOf } from "@/app/_shared/site/situation-text";
import { clockTime } from "@/app/_shared/ui/format";
import { useLandscape } from "@/app/_shared/ui/use-size";
import { useTicking } from "@/app/_shared/ui/use-store";
import { votersAmong } from "@/lib/analysis/snapshot/situation";
import { everySiteWrites, usesConsensus, votersOf } from "@/lib/protocol/deciders";
import { capitalise, describeBotLosses, formatCount } from "@/lib/protocol/format";
import type { SideSnapshot } from "@/lib/protocol/lab/lesson";
import type { LabSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { withFencing } from "./fencing";
import { HowToJoin } from "./joining";
import { ActFooter, Headline, ProjectorFrame } from "./projector-frame";
import { isAwaitingStudents } from "./scene";
import { useReplicationFlow } from "./use-replication-flow";

const mapMargins = { top: 5.6, right: 2.6, bottom: 3, left: 2.6 };
/** Left margin that makes space for the QR code, in label heights. */
const joinPanelMargin = 16;
type LiveProps = { readonly lab: LabSnapshot; readonly pod: PodSnapshot };

/**
 * The projector's live view of the cluster. The connected and partitioned states share one component, so that the map
 * can animate between them.
 */
export function LiveMap({ lab, pod }: LiveProps) {
  const { cities: places, links } = mapModelOf(lab.cities, pod);
  const flowing = useReplicationFlow(links, pod);
  const isOver = lab.lesson?.act?.step === "explain";
  const subject = isOver ? null : liveSubjectOf(pod, namesOfClass(lab));
  const outcome = lab.lesson && describeOutcome(pod);
  const named = places.map((city) => withReading(city, subject?.byCity?.get(city.id), places.length));
  const parts = pod.sides;
  const isPartitioned = parts.length > 0;
  const now = useTicking(pod.nowMs, isPartitioned);
  const unit = unitOfTask(lab.lesson?.act?.task.do);
  // Offline phones each have a countdown of their own.
  const votingText = describeVoting(lab, isPartitioned ? now : undefined);
  const captioned = parts.map((side) => ({
    ...side,
    figure: sideValue(side, pod, subject?.byCity) ?? sideFigure(side, unit, pod),
  }));
  const model = withFencing({ cities: named, links: flowing, sides: captioned }, pod);
  const { cities } = model;
  const durationText =
    isPartitioned && pod.cutSinceMs !== null ? `, partitioned for ${clockTime(now - pod.cutSinceMs)}` : "";
  const showsJoinPanel = useLandscape() && isAwaitingStudents(lab);
  const footerNote =
    (isPartitioned ? votingText : null) ??
    describeSilence(pod) ??
    describeOutageReason(pod) ??
    subject?.footer ??
    (lab.lesson && describeNoLoss(pod)) ??
    describeData(pod) ??
    describeLiveLosses(lab, pod) ??
    (isPartitioned || showsJoinPanel ? "" : undefined);
  const headline = isPartitioned
    ? partitionHeadline(parts, pod.view.cluster.mode)
    : (votingText ?? subject?.headline ?? outcome ?? commentaryOf(pod, lab.cities).headline);
  return (
    <ProjectorFrame>
      <main className="min-h-0 flex-1 text-wall-city">
        <WorldMap
          {...model}
          heartbeats={pod.live?.heartbeats}
          margins={{
            ...mapMargins,
            ...(isPartitioned && { top: 6.3 }),
            ...(showsJoinPanel && { left: joinPanelMargin }),
          }}
          head={<Headline>{isOver ? describeEnd(pod, namesOfClass(lab)) : headline}</Headline>}
          foot={
            <ActFooter
              lab={lab}
              more={(footerNote ? "" : durationText) + clientsKey(cities)}
              right={
                (lab.lesson === null &&
                  !isPartitioned &&
                  subject === null &&
                  !pod.comparison &&
                  pod.conflicts[0]?.plain) ||
                footerNote
              }
            />
          }
        />
        {showsJoinPanel && <HowToJoin className="absolute top-64 bottom-28 left-24 text-[0.74rem]" />}
        <ScreenReaderCities cities={cities} />
      </main>
    </ProjectorFrame>
  );
}

/** On a fuller map, only the sites have room for a reading. */
const maxCitiesWithReadings = 12;

export function withReading(city: MapCity, reading: string | undefined, cityCount: number): MapCity {
  if (reading === undefined || (city.state === "customer" && cityCount > maxCitiesWithReadings)) return city;
  // A count of clients after the label would read as part of the figure.
  return {
    ...city,
    clients: 0,
    label: `${city.name}: ${reading}`,
    description: `${city.description}, ${reading}`,
  };
}

/** In an act about one value, what a side's sites show. */
function sideValue({ cities }: SideSnapshot, { live }: PodSnapshot, byCity?: ReadonlyMap<string, string>) {
  if (live?.values === undefined) return null;
  const shown = new Set(cities.flatMap((city) => byCity?.get(city) ?? []));
  const { key } = live.values;
  return shown.size === 0
    ? { value: "No", unit: `${key} yet` }
    : { value: [...shown].join(", "), unit: `is the ${key}` };
}

/** Null if the act has no voting window, or the class is paused. Without `nowMs` there is no countdown. */
export function describeVoting({ lesson, frozen }: LabSnapshot, nowMs?: number): string | null {
  if (lesson?.act?.voting === undefined || frozen) return null;
  const { is, untilMs } = lesson.act.voting;
  if (is === "waiting") return "Voting opens during the partition.";
  if (is === "last-call") return "Online voting has closed.";
  if (is === "closed") return "Voting has closed.";
  if (is === "opening") return "Vote when your phone says so.";
  if (untilMs === undefined || nowMs === undefined) return "Vote now.";
  return `Vote now: ${Math.max(1, Math.ceil((untilMs - nowMs) / 1000))} s left.`;
}

/** Explains the counts beside city names, using one of them as the example. */
function clientsKey(cities: readonly MapCity[]): string {
  const count = Math.max(0, ...cities.map(({ clients = 0 }) => clients));
  return count === 0 ? "" : ` (+${count} means ${formatCount(count, "client")})`;
}

/** The running count of lost writes in a lab without a lesson. Null if the latest fault has added nothing to it. */
export function describeLiveLosses({ lesson }: LabSnapshot, pod: PodSnapshot): string | null {
  const { lostWrites } = pod.figures;
  if (lesson !== null || lostWrites === 0 || isToldByTotals(pod)) return null;
  const { since } = pod;
  // A single log loses writes only through a fault, and `since` outlasts one that lost any.
  const isOld = since ? since.lost === 0 && !since.hasMoreLost : !everySiteWrites(pod.view.cluster.mode);
  if (isOld) return null;
  if (pod.lostWithBots === lostWrites) return describeBotLosses(lostWrites);
  const { atLeast, fate } = lossWordsOf(pod);
  const inAll = since?.hasMoreLost || since?.lost === lostWrites ? "" : " in all";
  const writes = formatCount(lostWrites, "saved write is", "saved writes are");
  const whose = pod.trafficPerSec > 0 ? ", counting background traffic" : inAll;
  const count = capitalise(`${atLeast}${writes} ${fate === "lost" ? "gone" : fate}${whose}`);
  const doubt = describeLowerBound(pod);
  if (doubt) return `${count}. ${doubt}`;
  return `${count}${pod.sites.some(isUnreachable) ? " (provisional)" : ""}.`;
}

/** The unreachable cities that `connectedHeadline` reports. */
export function headlinedCities(pod: PodSnapshot): readonly string[] {
  const { reason, primary } = pod.situation;
  return reason?.kind === "absent" && primary === null ? sitesInReason(pod).map(({ city }) => city) : [];
}

/** The figure shown on a side: its voter count, the count that stops it writing, or the writes that it has added. */
export function sideFigure(
  side: SideSnapshot,
  unit: string,
  pod: PodSnapshot,
): { value: string; unit: string } {
  const { cities, canWrite, leaders, saved } = side;
  if (usesConsensus(pod.view.cluster))
    return {
      value: String(votersAmong(cities, pod).length),
      unit: `of the ${votersOf(pod.view).length} voters`,
    };
  const { mode, quorum } = pod.view.cluster;
  if (mode === "quorum" && !canWrite && leaders.length < quorum.w)
    return { value: String(leaders.length), unit: `of the ${quorum.w} replicas needed` };
  return { value: String(saved), unit: `${saved === 1 ? unit : `${unit}s`} since the partition` };
}
