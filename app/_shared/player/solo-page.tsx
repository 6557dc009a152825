"use client";
import { useCallback, useEffect, useLayoutEffect, useMemo, useRef, useState } from "react";
import { cityName } from "@/lib/cluster/presets/cities";
import { formatCount, seconds } from "@/lib/protocol/format";
import type { Command } from "@/lib/protocol/lab/command";
import type { PodSiteSnapshot } from "@/lib/protocol/lab/snapshot";
import type { ArchivedRun, SoloResult, SoloState } from "@/lib/simulator/playback/controller";
import { firstRun } from "@/lib/simulator/playback/first-run";
import type { Script } from "@/lib/simulator/playback/scripts";
import { isAway } from "../board/rows";
import { FaultMap, type MapSelection } from "../fault-controls/fault-map";
import type { CutLine } from "../map/cut-line";
import { lossWordsOf } from "../site/situation-text";
import { Button } from "../ui/button";
import { lazyComponent } from "../ui/lazy-component";
import { MessagePage } from "../ui/message-page";
import { Narrator } from "../ui/narrator";
import { useStore } from "../ui/use-store";
import { AvailabilityStrip } from "./availability-strip";
import { MapAndBoard } from "./map-and-board";
import { marginsBelowOutageCard, OutageCard } from "./outage-card";
import { describeVersionMismatch, type SharedMoment } from "./run-link";
import { titleOf } from "./scenario-title";
import { installSoloScript } from "./scripting";
import { SimulationLoading } from "./simulation-loading";
import { SoloBar } from "./solo-bar";
import { openSoloClient, type SoloClient, type SoloView } from "./solo-client";
import { TimeBar } from "./time-bar";

/** How often the run is saved to the URL, in simulated time. A reload loses at most this much. */
const urlSaveIntervalMs = 3000;
/** More sites have tiles, which leave room for the result. */
const rowsAboveResult = 5;
const noLab = { cities: [] };

const loadDeferredChunk = () => import("./deferred-chunk");
const LatestResult = lazyComponent(async () => (await loadDeferredChunk()).LatestResult);
const LoadButton = lazyComponent(async () => (await loadDeferredChunk()).LoadButton);
const ScenarioNarration = lazyComponent(async () => (await loadDeferredChunk()).ScenarioNarration);
const SiteInspector = lazyComponent(async () => (await loadDeferredChunk()).SiteInspector);
const WhatIf = lazyComponent(async () => (await loadDeferredChunk()).WhatIf, <SimulationLoading />);
const Why = lazyComponent(async () => (await loadDeferredChunk()).Why, <SimulationLoading />);

/** The single-user sandbox: a simulated cluster on an interactive map and the board, above a timeline. */
export function SoloPage({
  moment,
  first = null,
  isEmbedded,
  onBack,
}: {
  readonly moment: SharedMoment;
  /** The run's initial state, if precomputed. */
  readonly first?: SoloState | null;
  readonly isEmbedded: boolean;
  /** Returns to the page that opened this run. When set, the run is not saved to the URL. */
  readonly onBack?: () => void;
}) {
  const [client, setClient] = useState<SoloClient | null>(null);
  // A layout effect, so that the first paint already shows the run.
  useLayoutEffect(() => {
    const opened = openSoloClient(moment, first);
    const remove = installSoloScript(opened);
    setClient(opened);
    return () => {
      remove();
      opened.close();
    };
  }, [moment, first]);
  return client === null ? (
    <SimulationLoading />
  ) : (
    <SandboxView client={client} isEmbedded={isEmbedded} onBack={onBack ?? null} moment={moment} />
  );
}

function SandboxView({
  client,
  isEmbedded,
  onBack,
  moment,
}: {
  readonly client: SoloClient;
  readonly isEmbedded: boolean;
  readonly onBack: (() => void) | null;
  readonly moment: SharedMoment;
}) {
  const view = useStore(client.store);
  const workerError = useStore(client.workerError);
  const [chosen, setChosen] = useState<MapSelection | null>(null);
  const [line, setLine] = useState<CutLine | null>(null);
  const [inside, setInside] = useState<string | null>(null);
  const [whatIfScript, setWhatIfScript] = useState<Script | null>(null);
  const [whyAtMs, setWhyAtMs] = useState<number | null>(null);
  const difference = useVersionMismatch(moment.seen ?? null, view);
  useRunInAddress(client, onBack === null ? view?.state : undefined);
  const perform = useCallback(
    (...commands: readonly Command[]): Promise<boolean> => {
      client.perform(commands);
      return Promise.resolve(true);
    },
    [client],
  );
  const inspect = useCallback((id: string | null) => {
    setInside(id);
    setChosen(null);
  }, []);
  const snapshot = view?.state.snapshot ?? null;
  // The clock updates ten times a second, but the map changes far less often.
  const map = useMemo(
    () => (
      <FaultMap
        lab={noLab}
        pod={snapshot}
        run={(_, ...commands) => {
          // The menu would hide what happens next. Its city keeps the keyboard focus.
          document.querySelector<SVGElement>("g[aria-pressed=true]")?.focus();
          setChosen(null);
          return perform(...commands);
        }}
        chosen={chosen}
        onChoose={setChosen}
        cut={line}
        onCut={setLine}
        onDetails={() => inspect(chosen?.[0] ?? null)}
        margins={marginsBelowOutageCard}
      />
    ),
    [snapshot, chosen, line, perform, inspect],
  );
  if (workerError !== null)
    return (
      <MessagePage title="Sandbox">
        <p role="alert">{workerError}</p>
      </MessagePage>
    );
  if (view === null) return <SimulationLoading />;
  const { state, commandError } = view;
  const pod = state.snapshot;
  const nameOf = (id: string) => pod.sites.find((each) => each.id === id)?.city ?? id;

  if (whatIfScript !== null) {
    const open = (script: Script) => {
      client.do({ do: "open", scenario: script, atMs: state.headMs });
      setWhatIfScript(null);
    };
    const close = () => setWhatIfScript(null);
    // A preset may add cities that this run does not have, so `nameOf` would not know them.
    return (
      <WhatIf
        scenario={whatIfScript}
        baselinePreset={pod.preset}
        nameOf={cityName}
        onOpen={open}
        onClose={close}
      />
    );
  }
  if (whyAtMs !== null) {
    return <Why run={client} state={state} atMs={whyAtMs} nameOf={nameOf} onClose={() => setWhyAtMs(null)} />;
  }
  function openDiagram(atMs: number): void {
    client.do({ do: "pause" });
    setWhyAtMs(atMs);
  }
  const { capacity } = pod.view.cluster;
  const inspectedSite = pod.sites.find(({ id }) => id === inside);
  const renderButtons = (row: PodSiteSnapshot) => (
    <>
      <Button
        size="small"
        onClick={({ detail }) => {
          // The row moves away, so the second click of a double click would crash another site.
          if (detail < 2) client.perform([{ do: isAway(row) ? "restart" : "crash", site: row.id }]);
        }}
      >
        {isAway(row) ? "Restart" : "Crash"}
      </Button>
      <Button size="small" aria-label={`Inspect ${row.city}`} onClick={() => inspect(row.id)}>
        …
      </Button>
    </>
  );
  return (
    <main className="board fitted flex min-h-page flex-col bg-canvas">
      {!isEmbedded && (
        <SoloBar
          client={client}
          state={state}
          commandError={commandError}
          line={line}
          perform={perform}
          onBack={onBack}
          onWhy={() => openDiagram(state.atMs)}
          onWhatIf={setWhatIfScript}
        />
      )}
      {state.name !== firstRun.name && !isEmbedded && (
        <p className="px-6 pt-3 font-strong text-title max-lg:px-4 max-lg:text-words">
          {titleOf(state.name)}
        </p>
      )}
      {isUnalteredScenario(moment, state) && (
        <ScenarioNarration client={client} script={moment.scenario} atMs={state.atMs} nameOf={nameOf} />
      )}
      {difference !== null && (
        <p role="alert" className="px-6 pt-3 font-city max-lg:px-4">
          {difference}
        </p>
      )}
      <MapAndBoard
        pod={pod}
        controls={{ renderButtons, onChoose: ({ id }) => inspect(id) }}
        {...(state.experiment && { maxRows: rowsAboveResult })}
        result={state.experiment && <LatestResult experiment={state.experiment} />}
      >
        <div className="absolute inset-0">{map}</div>
        {!isEmbedded && capacity !== undefined && (
          <div className="absolute bottom-2 left-6 text-base max-lg:left-4">
            <LoadButton client={client} capacity={capacity} />
          </div>
        )}
        <OutageCard isCompact pod={pod} atMs={state.atMs} />
        {inspectedSite !== undefined && (
          <SiteInspector
            client={client}
            pod={pod}
            site={inspectedSite}
            inside={state.details[inspectedSite.id] ?? null}
            onClose={() => inspect(null)}
          />
        )}
      </MapAndBoard>
      {!isEmbedded && <PreviousRuns client={client} state={state} />}
      <TimeBar client={client} state={state} nameOf={nameOf} onWhy={openDiagram} onEdit={client.do} />
      <Narrator sentences={[pod.waitingFor, pod.conflicts[0]?.text ?? null]} />
    </main>
  );
}

/** Keeps the run in the URL, so that it survives a reload and can be bookmarked. An untouched, empty run needs none. */
function useRunInAddress(client: SoloClient, state: SoloState | undefined): void {
  const version =
    state && state.edits + state.actions.length > 0
      ? `${state.edits} ${state.isPlaying} ${Math.floor(state.atMs / urlSaveIntervalMs)}`
      : null;
  useEffect(() => {
    if (version === null) return;
    let isCurrent = true;
    void client.link().then((link) => isCurrent && history.replaceState(null, "", `#${link}`));
    return () => {
      isCurrent = false;
    };
  }, [client, version]);
}

/** Warns if the run's initial metrics differ from those that the link's author saw. */
function useVersionMismatch(seen: SharedMoment["seen"] | null, view: SoloView): string | null {
  const [difference, setDifference] = useState<string | null>(null);
  const isCompared = useRef(false);
  useEffect(() => {
    if (view === null || isCompared.current) return;
    isCompared.current = true;
    if (seen) setDifference(describeVersionMismatch(seen, view.state.snapshot.figures));
  }, [view, seen]);
  return difference;
}

/**
 * True for an authored scenario that the user has not altered. A link into the middle of one is recognised by its
 * expectations, which interactive runs lack.
 */
function isUnalteredScenario(
  { scenario, atMs }: SharedMoment,
  { actions, archivedRuns }: SoloState,
): boolean {
  const { timeline = [], expect = [] } = scenario;
  const isWritten = timeline.length > 0 && (atMs === 0 || expect.length > 0);
  return isWritten && actions.length === timeline.length && archivedRuns.length === 0;
}

/** Compares earlier runs with the current one and lets the user return to them. */
function PreviousRuns({ client, state }: { readonly client: SoloClient; readonly state: SoloState }) {
  const [last] = state.archivedRuns;
  if (last === undefined) return null;
  const others = state.archivedRuns.length - 1;
  return (
    <section
      aria-label="Previous run"
      className="flex flex-wrap items-center gap-x-6 gap-y-2 border-t border-line bg-surface px-6 py-2 max-lg:px-4"
    >
      <p>
        <b className="font-strong">Previous run:</b> {systemOf(last)}, after {seconds(last.headMs)}:{" "}
        {describeResult(last.result)}.
      </p>
      <AvailabilityStrip served={last.served} className="h-6 w-28 max-w-60 grow" />
      <p>
        <b className="font-strong">This run:</b>{" "}
        {describeResult(state.result, lossWordsOf(state.snapshot).fate)}.
      </p>
      <button
        type="button"
        className="ml-auto min-h-11 rounded-[0.875rem] bg-sunken px-4 font-city"
        onClick={() => client.do({ do: "return", run: 0 })}
      >
        Return to the previous run
      </button>
      {others > 0 && (
        <select
          aria-label="Older runs"
          value=""
          className="min-h-11 rounded-[0.875rem] bg-sunken px-3 font-city"
          onChange={({ target }) => client.do({ do: "return", run: Number(target.value) })}
        >
          <option value="" disabled>
            {others} older
          </option>
          {state.archivedRuns.slice(1).map((run, i) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: previous runs are identified by index.
            <option key={i} value={i + 1}>
              {systemOf(run)}: {describeResult(run.result)}
            </option>
          ))}
        </select>
      )}
    </section>
  );
}

const systemOf = ({ system }: ArchivedRun) => system ?? "Custom settings";

function describeResult(result: SoloResult, lost = "lost"): string {
  const { writes, rejections } = result;
  // Importing `downMsOf` would put the result's schemas in the first load.
  const downMs = result.outage?.downMs ?? 0;
  const load = rejections ? `, ${rejections.count} of ${rejections.requests} requests rejected` : "";
  return `${formatCount(writes.lost, "write")} ${lost}, ${downMs === 0 ? "no downtime seen" : `down for ${seconds(downMs)}`}${load}`;
}
