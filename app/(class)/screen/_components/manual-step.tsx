import { mapModelOf } from "@/app/_shared/map/map-model";
import { WorldMap } from "@/app/_shared/map/world-map";
import { RoutingChart } from "@/app/_shared/mechanisms/routing";
import { liveSubjectOf } from "@/app/_shared/site/live-subject";
import { namesOfClass } from "@/app/_shared/site/names";
import { cx } from "@/app/_shared/ui/cx";
import { useTicking } from "@/app/_shared/ui/use-store";
import { hasSharedCities } from "@/app/(class)/_shared/lab/attendance";
import { describeWrite } from "@/app/(class)/_shared/lab/hand-step";
import { capitalise } from "@/lib/protocol/format";
import type { HandStep } from "@/lib/protocol/lab/hand-step";
import { pendingIn } from "@/lib/protocol/lab/hand-step";
import type { LabSnapshot, Outage, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { ProjectedBoard } from "./act-board";
import { withReading } from "./live-map";
import { liveRoutingOf } from "./live-routing";
import { OutageClock } from "./outage";
import { ActFooter, fitFontSize, ProjectorFrame } from "./projector-frame";
import { RejoinCode } from "./rejoin";
import { ShrinkToFit } from "./shrink-to-fit";
import { useReplicationFlow } from "./use-replication-flow";

const wording: Readonly<
  Record<
    HandStep["do"],
    { readonly who: string; readonly ask: string; readonly done: string; readonly timeout: string }
  >
> = {
  crash: {
    who: "Is your site listed?",
    ask: "Close your tab now.",
    done: "closed the tab",
    timeout: "The lab does it for you",
  },
  isolate: {
    who: "Is your site listed?",
    ask: "Go offline now.",
    done: "gone offline",
    timeout: "The lab does it for you",
  },
  restart: {
    who: "Is your site listed?",
    ask: "Come back now.",
    done: "returned, with the same disk",
    timeout: "The lesson continues",
  },
  promote: {
    who: "Are you on call?",
    ask: "Promote a replica.",
    done: "decided",
    timeout: "The lab does it for you",
  },
  op: {
    who: "Is it your turn?",
    ask: "Send a request.",
    done: "decided",
    timeout: "The lab does it for you",
  },
  resolve: {
    who: "Is it your turn?",
    ask: "Resolve the conflict.",
    done: "decided",
    timeout: "The lab does it for you",
  },
  heal: {
    who: "Are you offline?",
    ask: "Reconnect now.",
    done: "reconnected",
    timeout: "The lesson continues",
  },
};

/** The two headline lines: who is being asked, and what they should do. */
export function requestLines(
  { do: verb, request, sites, done }: HandStep,
  lab: LabSnapshot,
): readonly [string, string] {
  if ((verb === "heal" || verb === "restart") && sites.every((site) => done.includes(site)))
    return ["Everybody is back.", "Keep your page open."];
  const [only, ...others] = sites;
  const { who } = wording[verb];
  const ask = verb === "op" ? `${capitalise(describeWrite(request))}.` : wording[verb].ask;
  const city = only === undefined || others.length > 0 ? null : namesOfClass(lab)(only);
  if (!hasSharedCities(lab)) return [city === null ? who : `Are you ${city}?`, ask];
  // Only the student who runs the site should act, not the clients in the same city.
  if (city !== null) return [`Do you run the ${city} site?`, ask];
  return [verb === "heal" ? who : "Do you run a listed site?", ask];
}

type Props = {
  readonly lab: LabSnapshot;
  readonly step: HandStep;
  readonly pod: PodSnapshot;
  readonly outage: Outage | undefined;
};

const mapMargins = { top: 0.8, right: 1.5, bottom: 0.8, left: 1.2 };

/** Asks students to act, such as by closing their tab, beside the map on which the class sees the effect. */
export function ManualStep({ lab, step, pod, outage }: Props) {
  const lines = requestLines(step, lab);
  const { timeout } = wording[step.do];
  const nowMs = useTicking(pod.nowMs, true);
  const goesOnMs = lab.lesson?.act?.goesOnMs ?? null;
  const isRepair = step.do === "restart" || step.do === "heal";
  const { cities, links, sides } = mapModelOf(lab.cities, pod);
  const values = pod.live?.values && liveSubjectOf(pod, namesOfClass(lab))?.byCity;
  const hasBoard = lab.lesson?.act?.view === "board";
  const routing = liveRoutingOf(lab, pod);
  // The class watches the totals merge, and the board already lists who is still away.
  const isMerging = hasBoard && step.do === "heal" && outage === undefined;
  const flowing = useReplicationFlow(links, pod);
  return (
    <ProjectorFrame isLong>
      <main className="mb-7 grid min-h-0 flex-1 grid-cols-[38rem_minmax(0,1fr)_auto] grid-rows-[auto_minmax(0,1fr)] portrait:flex portrait:flex-col">
        <h1
          style={{ fontSize: fitFontSize(lines, isRepair ? 5.75 : 7) }}
          className="col-span-2 pt-14 pb-8 pl-24 font-strong leading-[1.02] tracking-[-0.045em] portrait:px-10"
        >
          <span className="block">{lines[0]} </span>
          {lines[1]}
        </h1>
        {!isMerging && (
          <div className="row-start-2 flex min-h-0 flex-col bg-line">
            {outage && <OutageClock lab={lab} pod={pod} outage={outage} />}
            <Progress lab={lab} step={step} />
          </div>
        )}
        <div
          className={cx(
            "row-start-2 grid min-h-0 grid-cols-1 grid-rows-1 text-wall-foot",
            isMerging ? "col-span-3" : "col-span-2",
            !hasBoard && "portrait:h-180",
          )}
        >
          {hasBoard ? (
            <ProjectedBoard
              lab={{ ...lab, cities: [] }}
              pod={pod}
              className={isMerging ? "px-24 pt-4" : "px-8"}
            />
          ) : routing ? (
            <div className="self-center px-10 text-[2.25rem]">
              <RoutingChart data={routing} nameOf={namesOfClass(lab)} />
            </div>
          ) : (
            <WorldMap
              cities={cities.map((city) => withReading(city, values?.get(city.id), cities.length))}
              links={flowing}
              sides={sides}
              heartbeats={pod.live?.heartbeats}
              margins={mapMargins}
            />
          )}
        </div>
        {isRepair && (
          <RejoinCode className="col-start-3 row-start-1 px-10 pt-13 landscape:grid landscape:grid-cols-[auto_fit-content(21rem)] landscape:items-center landscape:gap-x-4 landscape:[&>svg]:row-span-2 landscape:[&>svg]:size-72" />
        )}
      </main>
      <ActFooter
        lab={lab}
        more={isMerging ? `: ${step.done.length} of ${step.sites.length} reconnected` : ""}
        right={
          goesOnMs === null || pendingIn(step).length === 0
            ? ""
            : `${timeout} in ${Math.max(0, Math.ceil((goesOnMs - nowMs) / 1000))} s`
        }
      />
    </ProjectorFrame>
  );
}

function Progress({ lab, step }: Pick<Props, "lab" | "step">) {
  const nameOf = namesOfClass(lab);
  const sites = step.sites.toSorted((a, b) => nameOf(a).localeCompare(nameOf(b)));
  const isCrowded = sites.length > 8;
  const layout = "flex flex-col justify-center py-6 pr-6 pl-24 portrait:pl-10";
  if (sites.length === 1)
    return (
      <ShrinkToFit className={layout}>
        <p className="text-wall-foot">
          {step.done.length === 0 && "Waiting for "}
          <b className="block font-strong text-[4rem] leading-tight tracking-[-0.03em]">
            {sites.map(nameOf)}
          </b>
          {step.done.length > 0 && ` has ${wording[step.do].done}`}
        </p>
      </ShrinkToFit>
    );
  return (
    <ShrinkToFit className={layout}>
      <p className="text-wall-foot">
        <b
          className={cx(
            "font-strong tracking-[-0.045em]",
            isCrowded ? "text-wall-says" : "block text-[7.5rem] leading-none",
          )}
        >
          {step.done.length} of {sites.length}
        </b>{" "}
        {step.done.length === 1 ? "has" : "have"} {wording[step.do].done}
      </p>
      <ul
        className={cx(
          "mt-6 flex flex-wrap gap-x-[0.7em] font-strong leading-tight tracking-[-0.03em]",
          isCrowded ? "text-[2.25rem]" : "text-[3rem]",
        )}
      >
        {sites.map((site) => (
          <li key={site} className={cx(step.done.includes(site) && "text-muted line-through")}>
            {nameOf(site)}
            {step.done.includes(site) && <span className="sr-only">, done</span>}
          </li>
        ))}
      </ul>
    </ShrinkToFit>
  );
}
