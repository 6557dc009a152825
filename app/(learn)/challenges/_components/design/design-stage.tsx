import { useEffect, useState } from "react";
import { mapModelOf } from "@/app/_shared/map/map-model";
import { ScreenReaderCities } from "@/app/_shared/map/marks";
import { WorldMap } from "@/app/_shared/map/world-map";
import { encodeRunLink } from "@/app/_shared/player/run-link";
import { usePlayhead } from "@/app/_shared/player/use-playhead";
import { cx } from "@/app/_shared/ui/cx";
import { isSingleFile, pageHref } from "@/app/_shared/ui/page-links";
import { ProgressBar } from "@/app/_shared/ui/progress-bar";
import { formatCount, seconds } from "@/lib/protocol/format";
import type { SiteId } from "@/lib/protocol/ids";
import { frameAt } from "@/lib/simulator/playback/playhead";
import type { Moment } from "@/lib/simulator/playback/solo";
import { serversOf } from "@/lib/teaching/challenge/design/design";
import type { Counterexample } from "@/lib/teaching/challenge/design/judge";
import type { Brief } from "@/lib/teaching/challenge/design/schema";
import type { Step } from "@/lib/teaching/challenge/design/story";
import { focusOnMount, headline, plainButton, stageColumn, textButton } from "../play/board";
import { mapCitiesOf, SitePicker, toggled } from "./site-picker";
import type { DesignState } from "./use-design";

type Props = { readonly brief: Brief; readonly state: DesignState };

const mapClass = "relative h-52 text-note lg:h-auto lg:min-h-48 lg:flex-1 lg:text-lg";
const panelClass = "space-y-3 border-t border-line bg-surface p-5 text-base lg:px-10";
const margins = { top: 1, right: 1, bottom: 1, left: 1 };

/** The map of the design, or of the attack that beats it, above the verdict and the choice of sites. */
export function DesignStage({ brief, state }: Props) {
  const { draft, edit, verdict, isRunning, search } = state;
  return (
    <section
      aria-label="Your design"
      className={`${stageColumn} top-0 flex flex-col lg:sticky lg:h-page lg:overflow-y-auto`}
    >
      {verdict?.counterexample ? (
        <Attack frames={verdict.frames} counterexample={verdict.counterexample} />
      ) : (
        <div className={mapClass}>
          <WorldMap
            cities={mapCitiesOf(brief, draft)}
            links={[]}
            margins={margins}
            mark={0.7}
            onChoose={(site) => edit(toggled(draft, site as SiteId))}
          />
        </div>
      )}
      {isRunning && (
        <div className={panelClass}>
          <h2 ref={focusOnMount} tabIndex={-1} className={`${headline} scroll-mb-24`}>
            Attacking your design…
          </h2>
          <p className="text-muted">
            {search === null
              ? "First, a run without faults."
              : `It has survived ${search.done} of ${search.total} attacks.`}
          </p>
          <ProgressBar label="Attacks" value={search?.done ?? 0} max={search?.total ?? 1} />
        </div>
      )}
      {verdict?.passed && <Pass brief={brief} state={state} />}
      <div className={`${panelClass} lg:py-3`}>
        <SitePicker brief={brief} state={state} />
      </div>
    </section>
  );
}

function Pass({ brief, state: { verdict, design } }: Props) {
  const [servers, fewest] = [serversOf(design), Math.min(...brief.solutions.map(serversOf))];
  return (
    <div className={panelClass}>
      <h2 ref={focusOnMount} tabIndex={-1} className={`${headline} scroll-mb-[40dvh]`}>
        Solved. It survived {verdict?.attacksSurvived} attacks.
      </h2>
      <p className="text-muted">
        That is evidence, not proof: another moment or another fault could still break it. Your design uses{" "}
        {formatCount(servers, "server")}
        {servers > design.sites.length && ", counting load balancers"}.
        {servers > fewest && ` It can be done with ${fewest}.`}
      </p>
      <p>{brief.takeaway}</p>
    </div>
  );
}

const attackPace = 2;

function Attack({
  frames,
  counterexample,
}: {
  readonly frames: readonly Moment[];
  readonly counterexample: Counterexample;
}) {
  const { steps, scenario } = counterexample;
  const shownAtMs = (ms: number) => frameAt(frames, ms + 250)?.atMs ?? 0;
  // It stops on the last step, before the repair makes everything look well again.
  const untilMs = shownAtMs(Math.max(...steps.map(({ fromMs }) => fromMs)));
  const playhead = usePlayhead(frames, { untilMs, paceAt: () => attackPace, isSkippable: true });
  const frame = playhead.frame?.snapshot;
  const map = frame && mapModelOf([], frame);
  const [href, setHref] = useState<string>();
  useEffect(() => {
    void encodeRunLink({ scenario, atMs: 0 }).then((fragment) => setHref(`${pageHref("solo")}#${fragment}`));
  }, [scenario]);
  return (
    <>
      <div className={mapClass}>
        {map && <WorldMap {...map} margins={margins} mark={0.7} />}
        {map && <ScreenReaderCities cities={map.cities} />}
        <p
          aria-hidden
          className="absolute top-2 left-5 rounded-lg bg-canvas px-1.5 text-muted tabular-nums lg:left-10"
        >
          {seconds(frame?.nowMs ?? 0)}
        </p>
      </div>
      <div className={panelClass}>
        <div className="flex flex-wrap items-center justify-between gap-x-5 gap-y-2">
          <h2 ref={focusOnMount} tabIndex={-1} className={`${headline} scroll-mb-[40dvh]`}>
            {counterexample.headline}
          </h2>
          <div className="flex items-center gap-4">
            <button type="button" className={plainButton} onClick={() => playhead.do({ do: "go", atMs: 0 })}>
              Watch it again
            </button>
            {!isSingleFile && (
              <a href={href} className={textButton}>
                Open in the sandbox
              </a>
            )}
          </div>
        </div>
        <ol aria-label="The attack" className="flex gap-2.5 max-lg:flex-col">
          {steps.map((step) => (
            <StepCard key={step.text} step={step} isReached={playhead.atMs >= shownAtMs(step.fromMs)} />
          ))}
        </ol>
      </div>
    </>
  );
}

function StepCard({
  step: { fromMs, toMs = fromMs, text, detail },
  isReached,
}: {
  readonly step: Step;
  readonly isReached: boolean;
}) {
  const [from, to] = [seconds(fromMs), seconds(toMs)];
  return (
    <li
      className={cx(
        "space-y-0.5 rounded-2xl border p-3.5 text-note leading-snug text-muted lg:grow lg:basis-0",
        isReached ? "border-text inset-ring inset-ring-text" : "border-dashed border-outline",
      )}
    >
      <p>{from === to ? from : `${from} to ${to}`}</p>
      <p className="text-lg leading-tight font-strong text-text">{text}</p>
      {detail !== undefined && <p>{detail}</p>}
    </li>
  );
}
