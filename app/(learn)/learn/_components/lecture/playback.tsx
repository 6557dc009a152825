import { Pause, Play } from "lucide-react";
import { type ReactNode, useState } from "react";
import { usePlayhead } from "@/app/_shared/player/use-playhead";
import { Button } from "@/app/_shared/ui/button";
import { clockTime } from "@/app/_shared/ui/format";
import { Narrator } from "@/app/_shared/ui/narrator";
import type { Flight } from "@/lib/cluster/runtime/flights";
import { must } from "@/lib/kernel/assert";
import type { ReaderAct } from "@/lib/teaching/lesson/reading";
import type { ActFrame } from "@/lib/teaching/rehearsal/record";
import { frameCaptionsOf } from "./captions";
import { actionsClass, mainActionClass, Prose, StepHeading, StepTrail } from "./parts";
import { buttonLabelAt, stopFrom } from "./path";
import { ActStage } from "./stage";

type Props = {
  readonly act: ReaderAct;
  readonly frames: readonly ActFrame[];
  readonly flights: readonly Flight[];
  readonly back: ReactNode;
  readonly onEnd: () => void;
  /** The reader's prediction. */
  readonly children: ReactNode;
};

/** Plays a recorded act in real time, and waits for the reader before each fault. */
export function ActPlayback({ act, frames, flights, back, onEnd, children }: Props) {
  const [stop, setStop] = useState(() => stopFrom(frames, 0));
  const stopFrame = must(frames[stop], "a frame");
  const playhead = usePlayhead(frames, { untilMs: stopFrame.atMs });
  const { atMs, nextMs, isPlaying } = playhead;
  const { pod, step } = must(playhead.frame, "a frame");
  const isWaiting = atMs === stopFrame.atMs;
  const play = () => playhead.do({ do: "play", speed: 1 });
  const label = buttonLabelAt(stopFrame);
  function proceed(): void {
    if (!isWaiting) return;
    if (stopFrame.action === undefined) onEnd();
    else {
      setStop(stopFrom(frames, stop + 1));
      play();
    }
  }

  const { headline, footer } = frameCaptionsOf(act, pod);
  const time = clockTime(pod.nowMs);
  return (
    <>
      <StepTrail act={act} step={step === "break" ? "Break" : "See"} />
      <div className="max-lg:min-h-22">
        <StepHeading>{headline}</StepHeading>
        <p className="mt-2 min-h-lh">{footer}</p>
      </div>
      <div className="min-h-64">
        <ActStage act={act} pod={pod} flights={flights} frameMs={isPlaying ? nextMs - pod.nowMs : null} />
      </div>
      <Prose text={act.intro} />
      <p className="text-base text-muted">{children}</p>
      <div className={`${actionsClass} tall:sticky bottom-0 bg-canvas py-2`}>
        <div className="flex w-full items-center gap-3 text-base">
          <Button
            aria-label={isPlaying ? "Pause playback" : "Play"}
            disabled={isWaiting}
            onClick={isPlaying ? () => playhead.do({ do: "pause" }) : play}
          >
            {isPlaying ? <Pause aria-hidden className="size-4" /> : <Play aria-hidden className="size-4" />}
          </Button>
          <input
            type="range"
            aria-label="Time"
            aria-valuetext={time}
            max={frames.at(-1)?.atMs}
            step="any"
            value={atMs}
            onChange={({ target }) => playhead.do({ do: "go", atMs: target.valueAsNumber })}
            className="h-8 min-w-0 flex-1 accent-text"
          />
          <span className="tabular-nums">{time}</span>
          <Button
            aria-disabled={isWaiting}
            className="w-30 px-0! aria-disabled:border-transparent aria-disabled:bg-transparent"
            onClick={() => playhead.do({ do: "go", atMs: stopFrame.atMs })}
          >
            {isWaiting ? "Your turn" : "Skip ahead"}
          </Button>
        </div>
        {/* A disabled button would lose the focus between two faults. */}
        <button
          type="button"
          aria-disabled={!isWaiting}
          className={`${mainActionClass} max-sm:flex-1`}
          onClick={proceed}
        >
          {label}
        </button>
        {back}
      </div>
      <Narrator sentences={[isWaiting ? `${headline} Next: ${label}.` : headline]} />
    </>
  );
}
