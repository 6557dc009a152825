/** A recording is a list of frames in time order. Whatever a page shows of it follows from one playhead. */

export type Frame = { readonly atMs: number };
export type Playhead = Frame & { readonly isPlaying: boolean; readonly speed: number };
export type PlayheadCommand =
  | { readonly do: "play"; readonly speed: number }
  | { readonly do: "pause" }
  | { readonly do: "go"; readonly atMs: number };

/** The latest frame at or before `atMs`, or else the first. */
export const frameAt = <Each extends Frame>(frames: readonly Each[], atMs: number) =>
  frames.findLast((frame) => frame.atMs <= atMs) ?? frames[0];

/** A run that has ended plays again from its start. */
export function movePlayhead(playhead: Playhead, command: PlayheadCommand, endMs: number): Playhead {
  if (command.do === "pause") return { ...playhead, isPlaying: false };
  if (command.do === "go") return { ...playhead, atMs: Math.min(Math.max(0, command.atMs), endMs) };
  return { atMs: playhead.atMs < endMs ? playhead.atMs : 0, isPlaying: true, speed: command.speed };
}
