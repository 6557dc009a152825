/**
 * The causal context of one key in quorum mode: exactly the writes that a session has read, or that those had replaced.
 *
 * A plain version vector cannot say this, because a site that has handed off a key forgets it, and its next write can
 * be read without its earlier ones. As with Riak's per-key actor epochs, each entry therefore covers one run of a
 * stream's writes: `"lima@5": 9` covers numbers 5 to 9, and `"lima": 9` covers 1 to 9. Adjacent epochs are merged, so a
 * context without gaps is a plain version vector.
 */

import { limits } from "../../protocol/limits";
import type { Vector } from "../../protocol/vector";

/** The writes to a key that a stream numbered `first` to `last`. */
export type ActorEpoch = { readonly stream: string; readonly first: number; readonly last: number };

type Dot = { readonly stream: string; readonly seq: number };

/** True if `context` covers the write with this dot, whose own context is `read`. */
export function coversWrite(context: Vector, { stream, seq }: Dot, read: Vector): boolean {
  // An entry may skip over a forgotten write, which shows if its context is missing.
  if ((context[stream] ?? 0) >= seq)
    return Object.entries(read).every(([name, last]) => name.includes("@") || (context[name] ?? 0) >= last);
  const prefix = `${stream}@`;
  return Object.entries(context).some(
    ([name, last]) => last >= seq && name.startsWith(prefix) && epochOf(name, last).first <= seq,
  );
}

/**
 * The context of a read that returned the writes in `found`, whose own contexts are `replaced`. Like Riak, it prunes
 * old entries. That loses no data: at worst a replica that was away brings back a replaced value as a sibling.
 */
export function readContextOf(found: readonly ActorEpoch[], replaced: readonly Vector[]): Vector {
  const past = merge(
    replaced.flatMap((context) => Object.entries(context).map((entry) => epochOf(...entry))),
  );
  const isRecent = ({ stream }: ActorEpoch, i: number) => past[i + limits.epochsPerStream]?.stream !== stream;
  const kept = past.filter((epoch, i) => epoch.first === 1 || isRecent(epoch, i));
  return Object.fromEntries(
    merge([...kept, ...found]).map(({ stream, first, last }) => [
      first === 1 ? stream : `${stream}@${first}`,
      last,
    ]),
  );
}

function epochOf(name: string, last: number): ActorEpoch {
  const [stream = name, first = 1] = name.split("@");
  return { stream, first: Number(first), last };
}

/** Joins epochs that overlap or touch. The result is grouped by stream, oldest first. */
function merge(epochs: readonly ActorEpoch[]): readonly ActorEpoch[] {
  const byStream = new Map<string, ActorEpoch[]>();
  for (const epoch of epochs.toSorted((a, b) => a.first - b.first)) {
    const merged = byStream.get(epoch.stream) ?? [];
    byStream.set(epoch.stream, merged);
    const previous = merged.at(-1);
    if (previous === undefined || epoch.first > previous.last + 1) merged.push(epoch);
    else merged[merged.length - 1] = { ...previous, last: Math.max(previous.last, epoch.last) };
  }
  return [...byStream.values()].flat();
}
