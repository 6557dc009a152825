"use client";
import { Pause, Play } from "lucide-react";
import { useEffect, useState } from "react";
import { WithTerms } from "@/app/_shared/glossary/term";
import { usePlayhead } from "@/app/_shared/player/use-playhead";
import { clockTime } from "@/app/_shared/ui/format";
import { seconds } from "@/lib/protocol/format";
import type { ComparisonFrame } from "@/lib/teaching/compare/frames";
import {
  type Architecture,
  architectures,
  type SituationId,
  situationIds,
  situations,
} from "@/lib/teaching/compare/situations";
import type { FramePair } from "./compare-worker";
import { Half } from "./half";
import { useFrames } from "./use-frames";

export function Comparison() {
  const [id, setId] = useState<SituationId>("normal-day");
  useEffect(() => {
    function follow(): void {
      const linked = situationIds.find((each) => (location.hash || "#normal-day") === `#${each}`);
      if (linked) setId(linked);
    }
    follow();
    addEventListener("hashchange", follow);
    return () => removeEventListener("hashchange", follow);
  }, []);
  return (
    <div className="mt-3 flex flex-wrap items-center justify-between gap-x-8 gap-y-1 md:gap-y-2.5">
      <nav
        aria-label="Situations"
        className="flex rounded-2xl bg-sunken p-1 font-city whitespace-nowrap max-md:overflow-x-auto max-md:text-note md:flex-wrap"
      >
        {situationIds.map((each) => (
          <a
            key={each}
            href={`#${each}`}
            aria-current={each === id || undefined}
            className="grow rounded-xl px-3 py-2 text-center text-muted hover:text-text aria-[current]:bg-text aria-[current]:text-canvas sm:px-4"
          >
            {situations[each].title}
          </a>
        ))}
      </nav>
      <Experiment key={id} id={id} />
    </div>
  );
}

function Experiment({ id }: { readonly id: SituationId }) {
  const { setup, script, speed } = situations[id];
  const pace = speed ?? 1;
  const { pairs, error } = useFrames(id);
  const playhead = usePlayhead(pairs, { untilMs: script.durationMs, paceAt: () => pace, isSkippable: true });
  const { frame: pair, isPlaying } = playhead;
  const atMs = pair?.atMs ?? 0;
  const stepMs = pairs[0]?.atMs ?? 0;
  const trafficOf = (half: Architecture) => ({
    flights: pairs.flatMap((each) => each[half].flights),
    nowMs: isPlaying ? playhead.atMs : atMs,
    untilMs: playhead.nextMs,
    speed: isPlaying ? pace : 0,
  });
  if (error !== null) return <p role="alert">{error}</p>;
  const time = speed === undefined ? clockTime(atMs) : `${atMs} ms`;
  const Icon = isPlaying ? Pause : Play;
  return (
    <>
      <div className="top-0 z-10 flex grow basis-72 items-center gap-3 bg-canvas max-md:tall:sticky max-md:py-1 xl:max-w-100">
        <button
          type="button"
          aria-label={isPlaying ? "Pause playback" : "Play"}
          className="grid size-11 md:size-12 shrink-0 place-items-center rounded-2xl bg-text text-canvas"
          onClick={() => playhead.do(isPlaying ? { do: "pause" } : { do: "play", speed: 1 })}
        >
          <Icon aria-hidden="true" className="size-4 fill-current" />
        </button>
        <input
          type="range"
          aria-label="Playback position"
          aria-valuetext={time}
          min={stepMs}
          step={stepMs}
          max={script.durationMs}
          value={atMs}
          className="h-11 min-w-0 grow cursor-pointer accent-text"
          onChange={({ target }) => {
            playhead.do({ do: "pause" });
            playhead.do({ do: "go", atMs: target.valueAsNumber });
          }}
        />
        <b className="text-words font-strong whitespace-nowrap tabular-nums">{time}</b>
      </div>
      <p className="w-full text-muted max-md:order-1">
        <WithTerms text={setup} />
      </p>
      <div className="grid w-full grid-cols-1 gap-2 md:gap-4 md:grid-cols-2">
        {architectures.map((each) => (
          <Half key={each} id={id} architecture={each} frame={pair?.[each]} traffic={trafficOf(each)} />
        ))}
      </div>
      <Figures pair={pair} />
    </>
  );
}

const figures: Record<string, (frame: ComparisonFrame) => string | number> = {
  "Time when nobody could write": ({ downMs }) => (downMs === null ? "measuring…" : seconds(downMs)),
  "Writes refused or timed out": ({ pod }) => pod.figures.writesFailed + pod.figures.writesUnknown,
  "Writes lost after “saved”": ({ pod }) => pod.figures.lostWrites,
};

/** The names are in the middle column, so that each half's figures stand under its panel. */
function Figures({ pair }: { readonly pair: FramePair | undefined }) {
  return (
    <table className="w-full table-fixed max-md:order-1 text-center tabular-nums max-sm:text-note [&_td]:font-city [&_th]:font-medium [&_th]:text-muted [&_tr]:border-b [&_tr]:border-line [&_tr>*]:p-1">
      <thead>
        <tr>
          <th scope="col">Active-passive</th>
          <th scope="col" className="md:w-1/5">
            So far
          </th>
          <th scope="col">Active-active</th>
        </tr>
      </thead>
      <tbody>
        {Object.entries(figures).map(([label, read]) => (
          <tr key={label}>
            <td>{pair && read(pair["active-passive"])}</td>
            <th scope="row">{label}</th>
            <td>{pair && read(pair["active-active"])}</td>
          </tr>
        ))}
        <tr>
          <td>A short wait is better than a wrong answer: a bank</td>
          <th scope="row">Choose it when</th>
          <td>Writes must not stop, and can be merged: a cart</td>
        </tr>
      </tbody>
    </table>
  );
}
