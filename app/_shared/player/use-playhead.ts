import { useEffect, useState } from "react";
import { type Frame, frameAt, movePlayhead, type PlayheadCommand } from "@/lib/simulator/playback/playhead";
import { useMotion } from "../ui/use-size";

/** Playback steps from frame to frame, but within these bounds of real time. */
const minStepMs = 100;
const maxStepMs = 300;

type Options = {
  /** Playback waits here, and goes on if this grows. */
  readonly untilMs: number;
  readonly startMs?: number;
  /** Simulated milliseconds per real one, at normal speed. */
  readonly paceAt?: (atMs: number) => number;
  /** For playback that only illustrates a result: with reduced motion, it jumps there. */
  readonly isSkippable?: boolean;
};

/** Plays a recording, which may still be growing. The playhead waits for frames that have not arrived. */
export function usePlayhead<Each extends Frame>(
  frames: readonly Each[],
  { untilMs, startMs = 0, paceAt, isSkippable = false }: Options,
) {
  const [playhead, setPlayhead] = useState({ atMs: startMs, isPlaying: true, speed: 1 });
  // Stored, so that playback goes on from here when `untilMs` grows again.
  if (playhead.atMs > untilMs) setPlayhead({ ...playhead, atMs: untilMs });
  const firstMs = frames[0]?.atMs ?? 0;
  const atMs = Math.min(Math.max(firstMs, playhead.atMs), untilMs);
  const isPlaying = playhead.isPlaying && atMs < untilMs;
  const rate = playhead.speed * (paceAt?.(atMs) ?? 1);
  const dueMs = frames.find((frame) => frame.atMs > atMs)?.atMs;
  const nextMs =
    isPlaying && dueMs !== undefined
      ? Math.min(Math.max(dueMs, atMs + minStepMs * rate), atMs + maxStepMs * rate, untilMs)
      : atMs;
  useEffect(() => {
    if (nextMs === atMs) return;
    // A command that has not been rendered yet takes precedence.
    const step = () => setPlayhead((old) => (old === playhead ? { ...old, atMs: nextMs } : old));
    const timer = setTimeout(step, (nextMs - atMs) / rate);
    return () => clearTimeout(timer);
  }, [playhead, atMs, nextMs, rate]);

  const skips = !useMotion() && isSkippable && frames.length > 0;
  useEffect(() => {
    if (skips) setPlayhead((old) => ({ ...old, atMs: untilMs }));
  }, [skips, untilMs]);

  const endMs = Math.max(untilMs, frames.at(-1)?.atMs ?? 0);
  return {
    atMs,
    /** Where the playhead will be at the next render. */
    nextMs,
    isPlaying,
    speed: playhead.speed,
    frame: frameAt(frames, atMs),
    do: (command: PlayheadCommand) => setPlayhead((old) => movePlayhead(old, command, endMs)),
  };
}
