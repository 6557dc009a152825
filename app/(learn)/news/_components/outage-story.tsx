"use client";
import { type Dispatch, type SetStateAction, useEffect, useMemo, useState } from "react";
import { mapModelOf } from "@/app/_shared/map/map-model";
import { ScreenReaderCities } from "@/app/_shared/map/marks";
import { WorldMap } from "@/app/_shared/map/world-map";
import { OutageCard } from "@/app/_shared/player/outage-card";
import type { SharedMoment } from "@/app/_shared/player/run-link";
import { installSoloScript } from "@/app/_shared/player/scripting";
import { SimulationLoading } from "@/app/_shared/player/simulation-loading";
import { openSoloClient, type SoloClient } from "@/app/_shared/player/solo-client";
import { TimeBar } from "@/app/_shared/player/time-bar";
import { lazyComponent } from "@/app/_shared/ui/lazy-component";
import { useWide } from "@/app/_shared/ui/use-size";
import { useStore } from "@/app/_shared/ui/use-store";
import { cityName } from "@/lib/cluster/presets/cities";
import { must } from "@/lib/kernel/assert";
import type { Script } from "@/lib/simulator/playback/scripts";
import { outageNamed } from "@/lib/teaching/lesson/outages/all";
import type { Outage } from "@/lib/teaching/lesson/outages/outage";
import { OutageHeader, type OutageResults, type OutageVariant, Outcome, Question } from "./outage-panels";

const SoloPage = lazyComponent(
  async () => (await import("@/app/_shared/player/solo-page")).SoloPage,
  <SimulationLoading />,
);
const WhatIf = lazyComponent(
  async () => (await import("@/app/_shared/player/what-if/what-if")).WhatIf,
  <SimulationLoading />,
);

const widePadding = { top: 4, right: 3, bottom: 4, left: 3 };
const phonePadding = { top: 1.5, right: 2, bottom: 2.5, left: 2 };

const scriptOf = (outage: Outage, variant: OutageVariant) =>
  (variant === "incident" ? outage.incident : outage.remedy.scenario) as Script;

/**
 * Maps simulation time to the real incident's UTC time. Null if the sources give no time, or before the first they
 * give.
 */
function incidentClockAt({ clock, who }: Outage, atMs: number) {
  if (clock === undefined || atMs < clock.atMs) return null;
  const then = new Date(Date.parse(clock.utc) + (atMs - clock.atMs) * clock.timesAsFast);
  const pace = clock.timesAsFast === 1 ? "in real time" : `${clock.timesAsFast} times as fast`;
  return { clock: then.toISOString().slice(11, 19), pace: `UTC at ${who}. Simulated ${pace}.` };
}

/** The page of one real outage: the facts, a prediction question, the simulation and the fix. */
export function OutageStory({ id }: { readonly id: string }) {
  const outage = must(outageNamed(id), "an outage of this name");
  const [client, setClient] = useState<SoloClient | null>(null);
  const [results, setResults] = useState<OutageResults>({});
  useEffect(() => {
    const opened = openSoloClient({ scenario: scriptOf(outage, "incident"), atMs: 0 });
    opened.do({ do: "pause-at", atMs: outage.question.byMs });
    const remove = installSoloScript(opened);
    setClient(opened);
    return () => {
      remove();
      opened.close();
    };
  }, [outage]);
  return (
    <main className="grid min-h-page bg-canvas text-[clamp(1rem,1.318vw,1.75rem)] lg:h-page lg:grid-cols-[34em_minmax(0,1fr)] lg:grid-rows-[auto_minmax(0,1fr)_auto]">
      <OutageHeader outage={outage} isShort={results.incident !== undefined} />
      {client === null ? (
        <div className="max-lg:h-[calc(38*var(--vh))] lg:row-span-2" />
      ) : (
        <Stage outage={outage} client={client} results={results} onResults={setResults} />
      )}
    </main>
  );
}

function Stage({
  outage,
  client,
  results,
  onResults,
}: {
  readonly outage: Outage;
  readonly client: SoloClient;
  readonly results: OutageResults;
  readonly onResults: Dispatch<SetStateAction<OutageResults>>;
}) {
  const view = useStore(client.store);
  const workerError = useStore(client.workerError);
  const isWide = useWide();
  const [variant, setVariant] = useState<OutageVariant>("incident");
  const [answer, setAnswer] = useState<number | null>(null);
  const [sandbox, setSandbox] = useState<SharedMoment | null>(null);
  const [whatIfScript, setWhatIfScript] = useState<Script | null>(null);
  const script = scriptOf(outage, variant);
  const state = view?.state ?? null;
  const atMs = state?.atMs ?? 0;
  const isScriptLoaded = state?.name === script.name;
  const isOver = isScriptLoaded && atMs >= script.durationMs;
  const isPastQuestion = variant === "remedy" || atMs >= outage.question.byMs;
  const snapshot = state?.snapshot ?? null;
  const facts = useMemo(() => mapModelOf([], snapshot), [snapshot]);

  // Playback pauses twice: at the question until it is answered, then at the end of the scenario.
  useEffect(() => {
    if (isPastQuestion && isScriptLoaded) client.do({ do: "pause-at", atMs: script.durationMs });
  }, [client, isPastQuestion, isScriptLoaded, script]);
  useEffect(() => {
    if (!isOver) return;
    let isCurrent = true;
    void client.report().then((report) => {
      if (isCurrent) onResults((old) => ({ ...old, [variant]: outage.measured(report) }));
    });
    return () => {
      isCurrent = false;
    };
  }, [client, outage, variant, isOver, onResults]);

  function play(next: OutageVariant): void {
    setVariant(next);
    client.do({ do: "open", scenario: scriptOf(outage, next), atMs: 0 });
  }
  function choose(index: number): void {
    setAnswer(index);
    client.do({ do: "pause-at", atMs: script.durationMs });
    client.do({ do: "play", speed: state?.speed ?? 1 });
  }
  async function openSandbox(): Promise<void> {
    client.do({ do: "pause" });
    setSandbox({ scenario: await client.scenario(), atMs: Math.min(atMs, script.durationMs) });
  }

  if (sandbox !== null) {
    return (
      <div className="fixed inset-0 z-30 overflow-auto bg-canvas text-base [--nav-height:0px]">
        <SoloPage moment={sandbox} isEmbedded={false} onBack={() => setSandbox(null)} />
      </div>
    );
  }
  if (whatIfScript !== null) {
    return (
      <div className="fixed inset-0 z-30 overflow-auto bg-canvas text-base [--nav-height:0px]">
        <WhatIf
          scenario={whatIfScript}
          baselinePreset={snapshot?.preset ?? null}
          nameOf={cityName}
          onOpen={(scenario) => {
            setWhatIfScript(null);
            setSandbox({ scenario, atMs: 0 });
          }}
          onClose={() => setWhatIfScript(null)}
        />
      </div>
    );
  }
  const hasResult = results.incident !== undefined;
  return (
    <>
      <div className="relative min-h-0 max-lg:h-[calc(38*var(--vh))] lg:col-start-2 lg:row-span-2 lg:row-start-1">
        {snapshot === null || workerError !== null ? (
          <p role="status" className="flex h-full items-center justify-center text-muted">
            {workerError ?? "Starting the simulation…"}
          </p>
        ) : (
          <WorldMap {...facts} margins={isWide ? widePadding : phonePadding} mark={0.8} />
        )}
        {state !== null && <OutageCard pod={state.snapshot} atMs={state.atMs} />}
      </div>
      <section
        aria-label={hasResult ? "Outcome" : "Prediction"}
        className="bg-surface px-[2.2em] pb-[1.6em] max-lg:px-5 max-lg:pt-4 lg:col-start-1 lg:row-start-2 lg:overflow-auto lg:border-r lg:border-line"
      >
        {hasResult ? (
          <Outcome
            outage={outage}
            answer={answer}
            results={results}
            variant={variant}
            onPlay={play}
            onWhatIf={() => setWhatIfScript(outage.incident as Script)}
            onChange={() => void openSandbox()}
          />
        ) : (
          <Question
            question={outage.question}
            answer={answer}
            isWaiting={answer === null && isPastQuestion}
            isOver={isOver}
            onAnswer={choose}
          />
        )}
      </section>
      {state !== null && (
        <div className="text-base lg:col-span-2">
          <TimeBar
            client={client}
            nameOf={cityName}
            onWhy={null}
            lengthMs={script.durationMs}
            // Loss markers would give the answer away.
            state={hasResult ? state : { ...state, lossMarkers: [] }}
            incidentTime={variant === "incident" ? incidentClockAt(outage, atMs) : null}
          />
        </div>
      )}
      <ScreenReaderCities cities={facts.cities} />
    </>
  );
}
