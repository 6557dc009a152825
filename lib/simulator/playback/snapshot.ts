import { serviceFiguresOf, writeFiguresOf } from "../../analysis/snapshot/observation";
import { podSnapshotOf } from "../../analysis/snapshot/pod-snapshot";
import type { PodWatch } from "../../analysis/watch/pod-watch";
import type { City } from "../../cluster/presets/cities";
import { holdingOf, taskHoldingOf } from "../../cluster/runtime/holding";
import type { SiteId } from "../../protocol/ids";
import type { ActTask } from "../../protocol/lab/lesson";
import type { PodSnapshot } from "../../protocol/lab/snapshot";
import { type ClientRouting, observePod } from "../sim/observation";
import type { World } from "../sim/world";

/** Builds the same snapshot for a simulated pod as for a live one. Sites have holdings only with a `boardKey` or a `task`. */
export function simulatedPodSnapshot(
  world: World,
  cities: readonly City[],
  watch: PodWatch,
  {
    routing,
    boardKey,
    task,
  }: {
    readonly task?: ActTask;
    readonly routing?: ClientRouting;
    readonly boardKey?: string | undefined;
  } = {},
): PodSnapshot {
  const now = observePod(world, cities, watch, routing);
  function holdingAt(id: SiteId) {
    const host = world.hosts.find(({ site, incarnation }) => site === id && incarnation() > 0);
    if (task) return host && taskHoldingOf(host.lastSnapshot(), task);
    return host && boardKey !== undefined ? holdingOf(host.lastSnapshot(), boardKey) : undefined;
  }
  return podSnapshotOf({
    ...now,
    holdingOf: holdingAt,
    savedByRunner: watch.counts().savedByStudents(),
    ...((task || boardKey !== undefined) && { since: watch.since }),
    ...writeFiguresOf(watch),
    ...serviceFiguresOf(watch, now.nowMs),
  });
}
