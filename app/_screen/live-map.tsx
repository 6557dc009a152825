import { votersOf } from "@/lib/protocol/deciders";
import { linkCondition } from "@/lib/protocol/faults";
import type { SidePicture } from "@/lib/protocol/lab/lesson";
import type { LabPicture, PodPicture, SitePicture } from "@/lib/protocol/lab/picture";
import { isHere } from "@/lib/protocol/view";
import { clockTime } from "../_kit/format";
import { useLandscape } from "../_kit/use-size";
import { useTicking } from "../_kit/use-store";
import { CitiesAloud } from "../_map/marks";
import { leadersOf, mapOf } from "../_map/of-lab";
import { WorldMap } from "../_map/world-map";
import { decidersWords } from "../_site/majority";
import { namesOf, primaryTerm } from "../_site/names";
import { HowToJoin } from "./joining";
import { isGathering } from "./scene";
import { ActFoot, Headline, Wall } from "./wall";
import { countWord, riftHeadline, unitWithTraffic, unreachableWords } from "./words";

const room = { top: 5.6, right: 2.6, bottom: 3, left: 2.6 };
/** Left margin that makes space for the QR code, in label heights. */
const besideJoining = 16;
type LiveProps = { readonly lab: LabPicture; readonly pod: PodPicture };

/**
 * The projector's live view of the cluster. The connected and partitioned states share one component, so that the map
 * can animate between them.
 */
export function LiveMap({ lab, pod }: LiveProps) {
  const { cities, links } = mapOf(lab.cities, pod);
  const parts = pod.sides;
  const isTorn = parts.length > 0;
  const now = useTicking(pod.nowMs, isTorn);
  const unit = unitWithTraffic(lab);
  const sides = parts.map((side) => ({ ...side, figure: sideFigure(side, unit, pod) }));
  const apart =
    isTorn && pod.cutSinceMs !== null ? `, partitioned for ${clockTime(now - pod.cutSinceMs)}` : "";
  const isOpen = useLandscape() && isGathering(lab);
  const news = lostWords(lab, pod) ?? (isTorn || isOpen ? "" : undefined);
  return (
    <Wall>
      <main className="min-h-0 flex-1 text-wall-city">
        <WorldMap
          cities={cities}
          links={links}
          sides={sides}
          room={{ ...room, ...(isTorn && { top: 6.3 }), ...(isOpen && { left: besideJoining }) }}
          head={<Headline>{isTorn ? riftHeadline(parts) : calmHeadline(pod, lab.cities)}</Headline>}
          foot={<ActFoot lab={lab} more={apart} right={(!isTorn && pod.conflicts[0]?.plain) || news} />}
        />
        {isOpen && <HowToJoin className="absolute top-60 left-24 text-[0.74rem]" />}
        <CitiesAloud cities={cities} />
      </main>
    </Wall>
  );
}

/** A running count of lost writes for labs without a lesson, which have no result screen. Otherwise null. */
export function lostWords(
  { lesson }: LabPicture,
  { figures: { lostWrites }, sites }: PodPicture,
): string | null {
  if (lesson !== null || lostWrites === 0) return null;
  const soFar = sites.some(({ isUnreachable }) => isUnreachable) ? " (provisional)" : "";
  return `${lostWrites === 1 ? "1 saved write is" : `${lostWrites} saved writes are`} gone${soFar}.`;
}

/** The headline while there is no partition or outage: the most notable fault, or else who accepts writes. */
export function calmHeadline(pod: PodPicture, cities: LabPicture["cities"] = []): string {
  const leader = leaderOf(pod);
  const wrong = pod.faults.sites.find(({ condition }) => Math.abs(condition.skewMs) >= 1000);
  // Clock skew comes first, because nothing else on the projector reveals it.
  if (wrong !== undefined) {
    const by = Math.round(wrong.condition.skewMs / 1000);
    return `${namesOf(pod)(wrong.site)}’s clock is ${Math.abs(by)} s ${by > 0 ? "fast" : "slow"}.`;
  }
  const unreachable = pod.sites.filter(({ isUnreachable }) => isUnreachable).map(({ city }) => city);
  if (leader === null && unreachable.length > 0) return `${unreachableWords(unreachable)}.`;
  if (leader !== null) {
    if (pod.view.cluster.mode === "single") return `Everything is in ${leader}.`;
    if (isUnheard(pod)) return `The coordinator cannot hear ${leader}.`;
    if (hasSlowCopies(pod)) return `${leader}’s replicas are slow.`;
    const voters = votersOf(pod.view);
    const few =
      voters.length < pod.view.members.length
        ? ` ${countWord(voters.length)} ${voters.length === 1 ? "voter" : "voters"}.`
        : "";
    return `${leader} is the ${primaryTerm(pod)}.${few}`;
  }
  const writers = leadersOf(pod);
  if (writers.length === 0) return `There is no ${primaryTerm(pod)}.`;
  const apartMs = apartOf(pod);
  if (apartMs >= feltMs) return `Network latency is ${(apartMs / 1000).toFixed(1)} s.`;
  const gone = pod.sites.filter((site) => writers.includes(site.id) && !isHere(site));
  if (gone.length > 0) return goneWords(gone, writers.length);
  const hasCustomers = cities.some((city) => city.part === "customer" && city.isHere);
  return hasCustomers ? `${countWord(writers.length)} cities take writes.` : "Every city takes writes.";
}

/** Without a single primary a crash causes no outage or failover, so the headline has to report it. */
function goneWords([first, ...more]: readonly SitePicture[], writers: number): string {
  if (1 + more.length === writers) return "Every city is down.";
  const who = more.length === 0 ? `${first?.city} is` : `${countWord(1 + more.length)} cities are`;
  return `${who} down. The rest carry on.`;
}

/** A delay that students notice, and that therefore deserves the headline. */
const feltMs = 200;

/** The smallest injected delay among the site-to-site links that have a fault; 0 if there are none. */
function apartOf({ faults, view }: PodPicture): number {
  const isCity = (node: string) => view.members.some((site) => site === node);
  const between = faults.links.filter(({ from, to }) => isCity(from) && isCity(to));
  return between.length === 0 ? 0 : Math.min(...between.map(({ condition }) => condition.delayMs));
}

function hasSlowCopies({ view, faults }: PodPicture): boolean {
  return faults.sites.some(({ site, condition }) => site !== view.primary && condition.diskDelayMs >= feltMs);
}

function isUnheard({ view, faults }: PodPicture): boolean {
  return view.primary !== null && linkCondition(faults, view.primary, "coordinator").cut;
}

/** Null unless there is exactly one primary and it is reachable. */
export function leaderOf(pod: PodPicture): string | null {
  const [leader, ...others] = leadersOf(pod);
  return others.length > 0
    ? null
    : (pod.sites.find(({ id, isUnreachable }) => id === leader && !isUnreachable)?.city ?? null);
}

/** The figure shown on a side: its voter count, the count that stops it writing, or its acknowledged writes. */
export function sideFigure(
  side: SidePicture,
  unit: string,
  pod: PodPicture,
): { value: string; unit: string } {
  const { canWrite, why, saved } = side;
  const reason = decidersWords(side, pod) ?? (canWrite ? null : why);
  const [, value, rest] = /^(\d+) (.+)$/.exec(reason ?? "") ?? [];
  if (value !== undefined && rest !== undefined) return { value, unit: rest };
  return { value: String(saved), unit: saved === 1 ? unit : `${unit}s` };
}
