"use client";
import { type ReactNode, useMemo, useState } from "react";
import { lossMarkersOf } from "@/lib/simulator/playback/loss-markers";
import type { Replay } from "@/lib/simulator/playback/recorded-run";
import { resample } from "@/lib/simulator/playback/resample";
import type { Script } from "@/lib/simulator/playback/scripts";
import type { Act } from "@/lib/teaching/lesson/schema";
import { mapModelOf } from "../map/map-model";
import { WorldMap } from "../map/world-map";
import { MapAndBoard } from "../player/map-and-board";
import { marginsBelowOutageCard, OutageCard } from "../player/outage-card";
import { SaveMenu } from "../player/save-menu";
import { TimeBar } from "../player/time-bar";
import { usePlayhead } from "../player/use-playhead";
import { WhatIf } from "../player/what-if/what-if";
import { WhatIfButton } from "../player/what-if/what-if-button";
import { Why } from "../player/why";
import { lossWordsOf } from "../site/situation-text";
import { AuthoredText } from "../ui/lesson-language";
import { MessagePage } from "../ui/message-page";
import { ProgressBar } from "../ui/progress-bar";
import { useWide } from "../ui/use-size";
import type { OpenFile } from "./open-replay";
import { useFrames } from "./use-frames";
import { TruncationNote } from "./verdicts";

const phonePadding = { top: 1.5, right: 2, bottom: 1.5, left: 2 };

/** Plays back a recorded pod on the map and the board, with a timeline and the same analysis views as a live run. */
export function Recording({
  replay,
  truncatedLine,
  run,
  title,
  takeaway,
  others,
  onPlay,
}: {
  readonly replay: Replay;
  readonly truncatedLine: number | null;
  readonly run: OpenFile["run"];
  readonly title: string;
  readonly takeaway: Act["takeaway"];
  /** Controls for switching to another recording. */
  readonly others: ReactNode;
  /** Called when the user opens the recorded scenario on another system. */
  readonly onPlay: (script: Script) => void;
}) {
  const { endMs, cities, result, actions } = replay;
  const frames = useFrames(run, endMs);
  const lossMarkers = useMemo(() => lossMarkersOf(frames), [frames]);
  const playhead = usePlayhead(frames, { untilMs: endMs });
  const { atMs } = playhead;
  const [whatIfScript, setWhatIfScript] = useState<Script | null>(null);
  const [whyAtMs, setWhyAtMs] = useState<number | null>(null);
  const isWide = useWide();
  const snapshot = playhead.frame?.snapshot;
  const facts = useMemo(() => mapModelOf([], snapshot ?? null), [snapshot]);
  const nameOf = useMemo(
    () => (site: string) => cities.find(({ id }) => id === site)?.city ?? site,
    [cities],
  );
  // The simulated runs start at the first operation, so the measured strip must start there too.
  const measured = useMemo(
    () =>
      whatIfScript && { ...result, served: resample(result.served, 1 - whatIfScript.durationMs / endMs, 1) },
    [whatIfScript, result, endMs],
  );
  const loadedMs = frames.at(-1)?.atMs ?? 0;
  if (snapshot === undefined) return <LoadingRecording title={title} />;
  // The viewer has jumped ahead of the frames.
  const isAhead = atMs > loadedMs;

  function openDiagram(whenMs: number): void {
    playhead.do({ do: "pause" });
    setWhyAtMs(whenMs);
  }
  if (whatIfScript !== null) {
    return (
      <WhatIf
        scenario={whatIfScript}
        baselinePreset={snapshot.preset}
        measured={measured}
        nameOf={nameOf}
        onOpen={onPlay}
        onClose={() => setWhatIfScript(null)}
      />
    );
  }
  const state = { ...playhead, headMs: endMs, served: result.served, actions, lossMarkers, snapshot };
  if (whyAtMs !== null) {
    return <Why run={run} state={state} atMs={whyAtMs} nameOf={nameOf} onClose={() => setWhyAtMs(null)} />;
  }
  const { writesOk, lostWrites } = snapshot.figures;
  const bar =
    "inline-flex min-h-11 items-center whitespace-nowrap rounded-[0.875rem] px-4 text-base font-city max-sm:px-2.5";
  const { atLeast, fate } = lossWordsOf(snapshot);
  const quiet = `${bar} bg-surface inset-ring-[1.5px] inset-ring-outline`;
  return (
    <main className="board fitted flex min-h-page flex-col bg-canvas">
      <header className="relative flex flex-wrap items-center gap-x-5 gap-y-2 px-6 pt-4 lg:py-3 max-lg:px-4">
        <h1 className="font-strong text-[1rem]">
          <AuthoredText>{title}</AuthoredText>
        </h1>
        {others}
        <p className="min-w-36 flex-1 text-muted tabular-nums">
          {!isAhead && `Writes: ${writesOk} acknowledged, ${atLeast}${lostWrites} ${fate}`}
        </p>
        <TruncationNote line={truncatedLine} />
        <div className="ml-auto flex flex-wrap gap-2.5">
          <SaveMenu write={run.save} className={quiet} />
          <button type="button" className={quiet} onClick={() => openDiagram(atMs)}>
            Why?
          </button>
          <WhatIfButton
            className={bar}
            onRequest={() => {
              playhead.do({ do: "pause" });
              void run.toScenario().then(setWhatIfScript);
            }}
          />
        </div>
      </header>
      {takeaway !== undefined && <Takeaway term={takeaway.term} text={takeaway.text} />}
      {isAhead ? (
        <div role="status" className="m-auto w-64 py-12 text-muted">
          Loading this moment…
          <ProgressBar label="Loaded" value={loadedMs} max={atMs} />
        </div>
      ) : (
        <MapAndBoard pod={snapshot}>
          <div className="absolute inset-0">
            <WorldMap {...facts} margins={isWide ? marginsBelowOutageCard : phonePadding} mark={0.68} />
          </div>
          <OutageCard isCompact pod={snapshot} atMs={atMs} />
        </MapAndBoard>
      )}
      <TimeBar client={playhead} state={state} nameOf={nameOf} onWhy={openDiagram} />
    </main>
  );
}

export function LoadingRecording({ title }: { readonly title: string }) {
  return (
    <MessagePage title={title}>
      <p role="status">Loading the recording…</p>
    </MessagePage>
  );
}

function Takeaway({ term, text }: NonNullable<Act["takeaway"]>) {
  return (
    <section aria-label="Takeaway" className="px-6 pb-2 wrap-anywhere max-lg:px-4 max-lg:pt-2 lg:text-words">
      <AuthoredText>
        <b className="font-strong">{term}:</b> {text}
      </AuthoredText>
    </section>
  );
}
