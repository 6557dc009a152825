import { Window } from "happy-dom";
import { act, createElement } from "react";
import { createRoot, type Root } from "react-dom/client";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { usePlayhead } from "@/app/_shared/player/use-playhead";
import type { PlayheadCommand } from "@/lib/simulator/playback/playhead";

let root: Root;
let playhead: ReturnType<typeof usePlayhead>;
let hasMotion: boolean;

beforeEach(() => {
  vi.useFakeTimers();
  hasMotion = true;
  const window = new Window();
  for (const name of ["window", "document"] as const) vi.stubGlobal(name, window[name]);
  vi.stubGlobal("matchMedia", () => Object.assign(new EventTarget(), { matches: hasMotion }));
  vi.stubGlobal("IS_REACT_ACT_ENVIRONMENT", true);
  root = createRoot(document.createElement("div"));
});
afterEach(async () => {
  await act(async () => root.unmount());
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

type Props = Parameters<typeof usePlayhead>[1] & { readonly frames: readonly number[] };

function Player({ frames, ...options }: Props) {
  playhead = usePlayhead(
    frames.map((atMs) => ({ atMs })),
    options,
  );
  return null;
}

const show = (props: Props) => act(async () => root.render(createElement(Player, props)));
const send = (command: PlayheadCommand) => act(async () => playhead.do(command));
const frames = [250, 500, 750, 1000];

/** Plays until the playhead rests. Returns its positions, and the real time that this took. */
async function playOn() {
  const startMs = Date.now();
  const positions = [playhead.atMs];
  while (vi.getTimerCount() > 0) {
    await act(async () => vi.advanceTimersToNextTimer());
    positions.push(playhead.atMs);
  }
  return { positions, tookMs: Date.now() - startMs };
}

test("playback visits each frame in real time, waits at its limit and goes on when that grows", async () => {
  await show({ frames, untilMs: 500 });
  expect(await playOn()).toEqual({ positions: [250, 500], tookMs: 250 });
  expect(playhead.isPlaying).toBe(false);
  await show({ frames, untilMs: 1000 });
  expect(await playOn()).toEqual({ positions: [500, 750, 1000], tookMs: 500 });
});

test("fast playback skips frames, and slow playback moves between them", async () => {
  await show({ frames, untilMs: 1000, paceAt: () => 5 });
  expect(await playOn()).toEqual({ positions: [250, 750, 1000], tookMs: 150 });
  await show({ frames, untilMs: 500 });
  await send({ do: "go", atMs: 0 });
  await send({ do: "play", speed: 0.5 });
  expect(await playOn()).toEqual({ positions: [250, 400, 500], tookMs: 500 });
});

test("the playhead never passes the frames that have arrived", async () => {
  await show({ frames: [250, 500], untilMs: 1000 });
  await playOn();
  expect(playhead).toMatchObject({ atMs: 500, isPlaying: true });
  await show({ frames, untilMs: 1000 });
  expect((await playOn()).positions).toEqual([500, 750, 1000]);
});

test("a paused playhead seeks to a frame, and one press replays a run that has ended", async () => {
  await show({ frames, untilMs: 1000 });
  await send({ do: "pause" });
  await send({ do: "go", atMs: 600 });
  expect((await playOn()).positions).toEqual([600]);
  expect(playhead.frame).toEqual({ atMs: 500 });
  await send({ do: "go", atMs: 5000 });
  await send({ do: "play", speed: 1 });
  expect((await playOn()).positions).toEqual(frames);
});

test("with reduced motion, only skippable playback jumps, and it still plays on request", async () => {
  hasMotion = false;
  await show({ frames, untilMs: 1000 });
  expect(playhead.atMs).toBe(250);
  await show({ frames, untilMs: 1000, isSkippable: true });
  expect(playhead.atMs).toBe(1000);
  await send({ do: "play", speed: 1 });
  expect((await playOn()).positions).toEqual(frames);
});
