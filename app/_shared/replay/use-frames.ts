import { useEffect, useState } from "react";
import type { RecordedFrame } from "@/lib/simulator/playback/recorded-run";
import type { OpenFile } from "./open-replay";

/** A recording's frames so far. They arrive in batches, because all those of a long class take many seconds. */
export function useFrames(run: OpenFile["run"], endMs: number): readonly RecordedFrame[] {
  const [frames, setFrames] = useState<readonly RecordedFrame[]>([]);
  useEffect(() => {
    if ((frames.at(-1)?.atMs ?? 0) >= endMs) return;
    void run
      .frames(frames.length)
      .then((next) => setFrames((old) => (old === frames ? [...old, ...next] : old)));
  }, [run, endMs, frames]);
  return frames;
}
