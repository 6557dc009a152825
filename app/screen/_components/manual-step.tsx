import { hasSharedCities } from "@/app/_shared/lab/attendance";
import { namesOfClass } from "@/app/_shared/site/names";
import { SiteIcon } from "@/app/_shared/site/site-mark";
import { siteStateOf } from "@/app/_shared/site/site-state";
import { cx } from "@/app/_shared/ui/cx";
import { useTicking } from "@/app/_shared/ui/use-store";
import type { HandStep } from "@/lib/protocol/lab/lesson";
import type { LabSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { ActFooter, fitFontSize, ProjectorFrame } from "./projector-frame";
import { RejoinCode } from "./rejoin";

const wording: Readonly<
  Record<
    HandStep["do"],
    { readonly who: string; readonly ask: string; readonly done: string; readonly timeout: string }
  >
> = {
  crash: {
    who: "Is your city listed?",
    ask: "Close your tab now.",
    done: "closed the tab",
    timeout: "The lab does it for you",
  },
  isolate: {
    who: "Is your city listed?",
    ask: "Go offline now.",
    done: "turned off Wi-Fi and mobile data",
    timeout: "The lab disconnects the rest",
  },
  restart: {
    who: "Is your city listed?",
    ask: "Come back now.",
    done: "returned, with the same disk",
    timeout: "The lesson continues",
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
  { do: verb, sites: [only, ...others] }: HandStep,
  lab: LabSnapshot,
): readonly [string, string] {
  const { who, ask } = wording[verb];
  const city = only === undefined || others.length > 0 ? null : namesOfClass(lab)(only);
  if (!hasSharedCities(lab)) return [city === null ? who : `Are you ${city}?`, ask];
  // Only the student who runs the site should act, not the clients in the same city.
  if (city !== null) return [`Do you run the ${city} site?`, ask];
  return [verb === "heal" ? who : "Do you run a listed site?", ask];
}

/** Asks students to cause or repair a fault for real, such as by closing their tab. Shows progress and the timeout. */
export function ManualStep({
  lab,
  step,
  pod,
}: {
  readonly lab: LabSnapshot;
  readonly step: HandStep;
  readonly pod: PodSnapshot;
}) {
  const lines = requestLines(step, lab);
  const { done, timeout } = wording[step.do];
  const nowMs = useTicking(pod.nowMs, true);
  const goesOnMs = lab.lesson?.act?.goesOnMs ?? null;
  const isRepair = step.do === "restart" || step.do === "heal";
  const sites = pod.sites
    .filter(({ id }) => step.sites.includes(id))
    .sort((a, b) => a.city.localeCompare(b.city));
  return (
    <ProjectorFrame isLong>
      <main className="flex min-h-0 flex-1 flex-col">
        <h1
          style={{ fontSize: fitFontSize(lines, 8.5) }}
          className="px-24 pt-18 pb-14 font-strong leading-[1.02] tracking-[-0.045em] portrait:px-10"
        >
          <span className="block">{lines[0]} </span>
          {lines[1]}
        </h1>
        <div className="mb-10 flex min-h-0 flex-1 items-center gap-16 bg-sand px-24 py-6 portrait:flex-col portrait:px-10">
          <div className="min-w-0 flex-1">
            <p className="text-wall-says leading-none">
              <b className="mr-4 font-strong text-[7.5rem] tracking-[-0.045em]">
                {step.done.length} of {sites.length}
              </b>{" "}
              {step.done.length === 1 ? "has" : "have"} {done}
            </p>
            <ul
              className={cx(
                "mt-10 flex flex-wrap gap-x-[0.9em] font-strong leading-tight tracking-[-0.03em]",
                sites.length > 8 ? "gap-y-1 text-[2.25rem]" : "gap-y-5 text-[3.4rem]",
              )}
            >
              {sites.map((site) => {
                const isDone = step.done.includes(site.id);
                return (
                  <li
                    key={site.id}
                    className={cx(
                      "flex items-center gap-[0.4em]",
                      isDone && "text-muted",
                      isDone && sites.length > maxIcons && "line-through",
                    )}
                  >
                    {sites.length <= maxIcons && (
                      <SiteIcon
                        state={
                          isDone === isRepair ? siteStateOf({ role: site.role, status: "alive" }) : "empty"
                        }
                        className="size-[1.5em]"
                      />
                    )}
                    {site.city}
                    {isDone && <span className="sr-only">, done</span>}
                  </li>
                );
              })}
            </ul>
          </div>
          {isRepair && <RejoinCode className="max-w-130" />}
        </div>
      </main>
      <ActFooter
        lab={lab}
        right={
          goesOnMs === null ? "" : `${timeout} in ${Math.max(0, Math.ceil((goesOnMs - nowMs) / 1000))} s`
        }
      />
    </ProjectorFrame>
  );
}

/** With more cities there is room only for their names. */
const maxIcons = 20;
