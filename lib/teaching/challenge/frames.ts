/** Records an attempt for the board: what each site holds, and which writes have not crossed each link. */

import { stalledMs } from "../../analysis/history/cluster/conditions";
import type { Write } from "../../analysis/history/writes/write";
import { createHoldingTests } from "../../analysis/results/since/site-copy";
import { createPodWatch, type PodWatch } from "../../analysis/watch/pod-watch";
import { isRead } from "../../cluster/trace/outcomes";
import { must } from "../../kernel/assert";
import type { Json } from "../../kernel/json";
import type { SiteId } from "../../protocol/ids";
import type { PodSnapshot } from "../../protocol/lab/snapshot";
import { simulatedPodSnapshot } from "../../simulator/playback/snapshot";
import { snapshotEveryMs } from "../../simulator/playback/solo";
import { writtenKeyOf } from "../../simulator/playback/workload";
import { simulate } from "../../simulator/sim/run";
import type { World } from "../../simulator/sim/world";
import { type Attempt, moveAtMs, scenarioOf } from "./attempt";
import { planOfAttempt } from "./run";
import type { Challenge } from "./schema";

/** A write that was played as a move. `sites` have received it. */
export type PlayedWrite = {
  readonly op: string;
  readonly f: string;
  readonly arg: Json;
  readonly state: "kept" | "pending" | "lost";
  readonly sites: readonly SiteId[];
};

export type AttemptFrame = {
  readonly atMs: number;
  readonly pod: PodSnapshot;
  /** Null if no move writes. The board then shows the background traffic. */
  readonly played: { readonly key: string; readonly writes: readonly PlayedWrite[] } | null;
  /** How many of the writes on the board one site has accepted and another lacks. */
  readonly unreceived: readonly { readonly from: SiteId; readonly to: SiteId; readonly count: number }[];
  readonly isRepaired?: true;
};

/** The key that a challenge's moves write, if any does. */
function playedKeyOf({ moves }: Challenge): string | undefined {
  return moves.flatMap(({ verb }) => (verb.do === "op" && !isRead(verb.op.f) ? verb.op.key : []))[0];
}

/** As in an act, the board counts from the first fault. */
const routing = { clientCities: new Map(), isRouted: false, isAct: true };

/** A frame at the time of a move shows the cluster just before it. The last frame agrees with the verdict. */
export function framesOf(attempt: Attempt): readonly AttemptFrame[] {
  const { challenge } = attempt;
  const plan = planOfAttempt(attempt);
  const watch = createPodWatch(plan.sites);
  const key = playedKeyOf(challenge);
  const boardKey = key ?? writtenKeyOf(scenarioOf(attempt));
  const acknowledged = new Set<string>();
  let read = 0;

  function frameOf(world: World): AttemptFrame {
    const events = world.trace.events().slice(read);
    read += events.length;
    for (const event of events) {
      watch.add(event);
      if (event.kind === "ok") acknowledged.add(event.id);
    }
    const pod = simulatedPodSnapshot(world, plan.sites, watch, { routing, boardKey });
    return { atMs: pod.nowMs, pod, ...writesIn(watch, pod, key, acknowledged) };
  }

  const frames: AttemptFrame[] = [];
  const { world } = simulate(plan, {}, (started) => {
    for (let atMs = moveAtMs(challenge, 0); atMs <= plan.durationMs; atMs += snapshotEveryMs)
      started.schedule.after(atMs, () => frames.push(frameOf(started)));
  });
  const last = must(frames.pop(), "the last frame");
  return [...frames, endingOf(challenge, last, frameOf(world))];
}

function writesIn(
  watch: PodWatch,
  pod: PodSnapshot,
  key: string | undefined,
  acknowledged: ReadonlySet<string>,
) {
  const { judge } = watch.trackers();
  const { members } = pod.view;
  const all = judge.attempts();
  const shown = all.filter((write) => key === undefined || (write.key === key && !isSetup(write.op)));
  const testFor = createHoldingTests(all);
  const held = new Map(
    members.map((site) => {
      // A Raft follower traces an entry only once it is committed.
      const end = pod.sites.find(({ id }) => id === site)?.holding?.log?.end;
      const holds = testFor(
        site,
        ({ place }) => !!place && place.epoch === end?.epoch && place.lsn <= end.lsn,
      );
      return [site, shown.filter(holds)];
    }),
  );
  // The board does not draw a write whose confirmation may still come.
  const isDrawn = ({ op, atMs }: Write) => acknowledged.has(op) || pod.nowMs - atMs > stalledMs;
  const lost = new Set(judge.lost().map(({ op }) => op));
  const played = shown.map(
    (write): PlayedWrite => ({
      op: write.op,
      f: write.f,
      arg: write.arg,
      state: lost.has(write.op) ? "lost" : acknowledged.has(write.op) ? "kept" : "pending",
      sites: members.filter((site) => held.get(site)?.includes(write) || write.formerHolders.includes(site)),
    }),
  );
  const unreceived = [...held].flatMap(([from, own]) =>
    [...held].flatMap(([to, theirs]) => {
      const { length: count } = own.filter(
        (write) => write.author === from && isDrawn(write) && !theirs.includes(write),
      );
      return count === 0 ? [] : { from, to, count };
    }),
  );
  return { played: key === undefined ? null : { key, writes: played }, unreceived };
}

const isSetup = (op: string) => op.startsWith("setup:");

/**
 * The verdict is reached after every fault has been repaired. The picture keeps the faults, which explain the result,
 * unless the repair changes that result, as when two sides merge.
 */
function endingOf({ goal: [goal] }: Challenge, broken: AttemptFrame, repaired: AttemptFrame): AttemptFrame {
  const resultIn = ({ pod }: AttemptFrame) =>
    JSON.stringify([pod.figures.lostWrites, "key" in goal && pod.sites.map(({ holding }) => holding?.value)]);
  return resultIn(broken) === resultIn(repaired)
    ? broken
    : { ...repaired, atMs: broken.atMs, isRepaired: true };
}
