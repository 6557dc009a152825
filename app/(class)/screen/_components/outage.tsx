import { useState } from "react";
import { clientLinksOf, mapModelOf } from "@/app/_shared/map/map-model";
import { ScreenReaderCities } from "@/app/_shared/map/marks";
import type { MapCity, MapLink } from "@/app/_shared/map/types";
import { WorldMap } from "@/app/_shared/map/world-map";
import { primaryTermOf } from "@/app/_shared/site/names";
import { describeOutageReason } from "@/app/_shared/site/outage-reason";
import { absenceOf, isUnreachable, mayBeWriting } from "@/app/_shared/site/presence";
import { clockTime } from "@/app/_shared/ui/format";
import { useTicking } from "@/app/_shared/ui/use-store";
import { clientsIn } from "@/app/(class)/_shared/lab/attendance";
import { describeBalancers } from "@/lib/cluster/faults/balancer";
import { formatCount, formatSetting } from "@/lib/protocol/format";
import type { LabSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { ActFooter, Headline, ProjectorFrame } from "./projector-frame";

type OutageProps = {
  readonly lab: LabSnapshot;
  readonly pod: PodSnapshot;
  readonly outage: NonNullable<PodSnapshot["outage"]>;
};

/** Snapshots come every second, so after this long the server is not watching. */
const maxUnseenMs = 2_000;

/** While it runs, the clock waits instead of going back if a snapshot is late or revises the outage's start. */
export function useOutageMs(nowMs: number, outage: PodSnapshot["outage"]): number {
  const isRunning = outage?.firstOkMs === null;
  const now = Math.min(useTicking(nowMs, isRunning), nowMs + maxUnseenMs);
  const [shown, setShown] = useState({ ms: 0, atMs: 0 });
  if (outage === null) return 0;
  const ms = Math.max(0, (outage.firstOkMs ?? now) - outage.lastOkMs);
  if (!isRunning) return ms;
  // An outage that began after the last reading is a new one.
  const leastMs = outage.lastOkMs < shown.atMs ? shown.ms : 0;
  if (ms > leastMs) setShown({ ms, atMs: now });
  return Math.max(ms, leastMs);
}

function useDowntime({ pod, outage }: OutageProps): { readonly value: string; readonly unit: string } {
  const ms = useOutageMs(pod.nowMs, outage);
  if (ms < 100_000) return { value: (ms / 1000).toFixed(1), unit: "s" };
  return { value: clockTime(ms), unit: "" };
}

export function outageTitleOf({ pod, outage }: Omit<OutageProps, "lab">): readonly string[] {
  if (outage.firstOkMs !== null) return ["Outage", "lasted"];
  return pod.outage?.firstOkMs === null ? ["Nobody", "can write"] : ["Clients", "still wait"];
}

/** The outage screen's map and status line. */
export function outageModelOf({ lab, pod, outage }: OutageProps, oldPrimaryId: string | null) {
  const { cities } = mapModelOf(lab.cities, pod);
  const oldPrimary = cities.find(({ id }) => id === oldPrimaryId);
  const isOver = outage.firstOkMs !== null;
  const newPrimary = cities.find(
    ({ id, state }) => id === pod.view.primary && state !== "dead" && (isOver || id !== oldPrimaryId),
  );
  const failed = pod.sites.find(({ id }) => id === oldPrimaryId);
  const term = primaryTermOf(pod);
  const hasNoMajority = pod.situation.reason?.kind === "no-majority";
  // If a partition leaves no majority, the leader has not failed: its own side can still reach it.
  const isSplitWithoutMajority = hasNoMajority && pod.sides.length > 0;
  // A primary that is only cut off is still running, and the partition is the cause to show.
  const groups = pod.sides.map((side) => side.cities.filter((id) => pod.view.members.includes(id)));
  const isCutOff =
    failed?.status === "partitioned" ||
    groups.some((side) => failed && side.includes(failed.id) && 2 * side.length <= groups.flat().length);
  // A healthy primary can refuse writes too, for lack of a replica.
  const isSilent =
    failed !== undefined &&
    (absenceOf(failed) !== null || failed.status === "suspect" || pod.countdown !== undefined);
  const shown = cities.map(({ label: _, ...city }): MapCity => {
    const site = pod.sites.find(({ id }) => id === city.id);
    if (city.id === newPrimary?.id) {
      const isRestoring = pod.view.cluster.standby === "cold" && site?.role !== "primary";
      return { ...city, label: `${city.name} (${isRestoring ? "restoring" : term})`, isHighlighted: true };
    }
    const absence = site === undefined ? null : absenceOf(site);
    if (hasNoMajority && absence !== null && city.id !== oldPrimaryId)
      return { ...city, label: `${city.name} is ${absence}` };
    if (city.id !== oldPrimary?.id || newPrimary !== undefined || isSplitWithoutMajority) return city;
    if (absence === null && isCutOff)
      return { ...city, label: `${city.name} is cut off`, isHighlighted: true };
    if (!isSilent) return city;
    const state = absence === null || mayBeWriting(failed, pod) ? "suspect" : "dead";
    return { ...city, state, label: `${city.name} is ${absence ?? "silent"}`, isHighlighted: true };
  });
  const isAwaited = failed !== undefined && isSilent && newPrimary === undefined && pod.sides.length === 0;
  const links = isAwaited
    ? mapModelOf(lab.cities, {
        ...pod,
        situation: { ...pod.situation, primaries: [failed.id] },
      }).links.flatMap((link): MapLink | [] => {
        if (link.to !== failed.id) return [];
        // A primary that has lost only the coordinator still reaches its replicas.
        return absenceOf(failed) === null && link.kind === "replication"
          ? link
          : { ...link, kind: "waiting" };
      })
    : pod.live?.clientOutage
      ? clientLinksOf(lab.cities, pod)
      : [];
  // A site has its new role before it can save a write, as when a leader must first commit an entry of its term.
  const progress = pod.outage?.firstOkMs === null ? "is taking over as" : "is the new";
  const promotion =
    newPrimary !== undefined && oldPrimaryId !== null && newPrimary.id !== oldPrimaryId
      ? `${newPrimary.name} ${progress} ${term}.`
      : null;
  const statusText = isOver
    ? (promotion ?? "The outage is over.")
    : (describeOutageReason(pod) ?? promotion ?? "");
  return { cities, shown, links, failed, isOver, statusText };
}

/** The "Nobody can write" screen: a large downtime counter above a map that follows the failover. */
export function Outage(props: OutageProps) {
  const { lab, pod } = props;
  const { value, unit } = useDowntime(props);
  // Captured on mount, because the primary may change before the outage ends. A load balancer outage blames no site.
  const [oldPrimaryId] = useState(() => (pod.isBalancerDown ? null : lastPrimaryOf(pod)));
  const { cities, shown, links, failed, isOver, statusText } = outageModelOf(props, oldPrimaryId);
  const title = outageTitleOf(props);
  return (
    <ProjectorFrame>
      <main className="flex min-h-0 flex-1 flex-col">
        <div
          role="timer"
          aria-label={title.join(" ")}
          className="flex h-108 shrink-0 items-center justify-between gap-8 overflow-hidden bg-outage pr-23 pl-22 text-outage-ink portrait:h-auto portrait:flex-col portrait:items-start portrait:px-10 portrait:py-10"
        >
          <h1 className="text-wall-question leading-[0.92] font-strong whitespace-nowrap uppercase">
            {title[0]}
            <br />
            {title[1]}
          </h1>
          <strong
            className={`leading-none font-strong tracking-[-0.045em] whitespace-nowrap ${value.length > 3 ? "text-[17.5rem]" : "text-[25.875rem]"}`}
          >
            {value}
            <small className="ml-[0.1em] text-[0.46em] tracking-normal">{unit}</small>
          </strong>
        </div>
        {failed !== undefined && pod.countdown !== undefined && !isOver && (
          <Countdown city={failed.city} nowMs={pod.nowMs} {...pod.countdown} />
        )}
        <div className="min-h-0 flex-1 text-wall-foot">
          <WorldMap
            cities={shown}
            links={links}
            heartbeats={pod.live?.heartbeats}
            sides={pod.sides.map((side) => ({ ...side, canWrite: true }))}
            margins={{ top: 1.2, right: 2.7, bottom: pod.sides.length > 0 ? 4.2 : 3.2, left: 2.7 }}
            foot={<ActFooter lab={lab} right={describeBalancers(pod) ?? statusText} />}
          />
          <ScreenReaderCities cities={cities} />
        </div>
      </main>
    </ProjectorFrame>
  );
}

/** The downtime counter, for a screen whose headline is a request. */
export function OutageClock(props: OutageProps) {
  const { value, unit } = useDowntime(props);
  const title = outageTitleOf(props).join(" ");
  return (
    <p
      role="timer"
      aria-label={title}
      className="shrink-0 bg-outage py-6 pl-24 font-strong text-outage-ink portrait:pl-10"
    >
      <span className="block uppercase">{title}</span>
      <span className="text-[7.5rem] leading-none tracking-[-0.045em] tabular-nums">{`${value} ${unit}`}</span>
    </p>
  );
}

/** The downtime counter below a headline. */
export function OutageStrip({ reason, ...props }: OutageProps & { readonly reason: string | null }) {
  const { value, unit } = useDowntime(props);
  const title = outageTitleOf(props).join(" ");
  return (
    <p
      role="timer"
      aria-label={title}
      className="mt-3 flex shrink-0 items-center gap-8 bg-outage px-24 py-2 text-[2.25rem] leading-tight text-outage-ink portrait:flex-wrap portrait:px-10"
    >
      <b className="shrink-0 text-[3rem] font-strong uppercase">{title}</b>{" "}
      <span className="min-w-0 flex-1">{reason}</span>{" "}
      <b className="shrink-0 text-[3rem] font-strong tabular-nums">{`${value} ${unit}`}</b>
    </p>
  );
}

/** The downtime counter as a one-line headline. */
export function OutageBanner(props: OutageProps) {
  const { value, unit } = useDowntime(props);
  const title = outageTitleOf(props).join(" ");
  return (
    <div
      role="timer"
      aria-label={title}
      className="flex shrink-0 flex-wrap items-center justify-between bg-outage px-24 py-4 font-strong leading-none tracking-[-0.045em] text-outage-ink portrait:px-10"
    >
      <h1 className="text-[7rem] uppercase">{title}</h1>
      <span className="text-[10rem] tabular-nums">{`${value} ${unit}`}</span>
    </div>
  );
}

/** The failure timeout running out. */
function Countdown({
  city,
  nowMs,
  lastBeatMs,
  timeoutMs,
}: NonNullable<PodSnapshot["countdown"]> & { readonly city: string; readonly nowMs: number }) {
  const silentMs = Math.min(timeoutMs, useTicking(nowMs, true) - lastBeatMs);
  return (
    <p className="flex shrink-0 items-center gap-8 bg-canvas px-24 py-3 text-wall-foot portrait:flex-wrap portrait:px-10">
      <span className="shrink-0">{`No heartbeat from ${city}`}</span>
      <span aria-hidden="true" className="h-8 min-w-40 flex-1 overflow-hidden rounded-full bg-line">
        <span style={{ width: `${(100 * silentMs) / timeoutMs}%` }} className="block h-full bg-suspect" />
      </span>
      <span className="shrink-0">{`timeout: ${formatSetting(timeoutMs)}`}</span>
    </p>
  );
}

/**
 * The primary that failed. A crashed primary keeps its role until it is replaced, unless it lost its disk;
 * then it is identified as the only dead site.
 */
export function lastPrimaryOf({ view, sites, outage }: PodSnapshot): string | null {
  // A busy server may report the outage only after the promotion.
  const isHealthy = sites.some(
    (site) => site.id === view.primary && site.status === "alive" && !isUnreachable(site),
  );
  if (isHealthy && outage?.replaced !== undefined) return outage.replaced;
  const primaries = sites.filter(({ role }) => role === "primary");
  const [one, ...others] = primaries.length > 0 ? primaries : sites.filter(({ status }) => status === "dead");
  return view.primary ?? (others.length > 0 ? null : (one?.id ?? null));
}

/** The outage screen for a single server: every client's link ends at a marker that counts the downtime. */
export function SingleServerOutage(props: OutageProps) {
  const { lab, pod } = props;
  const { value, unit } = useDowntime(props);
  const { cities, links } = mapModelOf(lab.cities, pod);
  const server = pod.sites.find(({ status }) => status !== "empty");
  const clientCount = lab.cities.reduce((sum, city) => sum + clientsIn(city), 0);
  return (
    <ProjectorFrame>
      <main className="min-h-0 flex-1 text-wall-city">
        <WorldMap
          cities={cities}
          links={links}
          margins={{ top: 5.6, right: 2.7, bottom: 3, left: 2.7 }}
          mark={0.36}
          outageMark={{
            city: server?.id ?? "",
            value,
            unit,
            label: props.outage.firstOkMs === null ? "nobody can write" : "of downtime",
          }}
          head={<Headline>{`Everything was in ${server?.city}.`}</Headline>}
          foot={<ActFooter lab={lab} right={`${formatCount(clientCount, "client")}, no replica`} />}
        />
        <ScreenReaderCities cities={cities} />
      </main>
    </ProjectorFrame>
  );
}
