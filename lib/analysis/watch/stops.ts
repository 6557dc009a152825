import type { Mechanism } from "../../protocol/lab/mechanism";
import { groupLosses, type Loss } from "../diagrams/space-time/losses";
import type { SpaceTime } from "../diagrams/space-time/space-time";
import type { PrimaryChange } from "../history/cluster/primaries";
import type { StaleRead } from "../history/reads/stale-reads";
import type { PodWatch } from "./pod-watch";

/** The points of interest in a run, each list in time order. */
export type Stops = {
  readonly losses: readonly Loss[];
  readonly staleReads: readonly StaleRead[];
  readonly primaryChanges: readonly PrimaryChange[];
  readonly mechanisms: readonly Mechanism[];
  /** The pictures of each loss and each change of primary, by its index above. */
  readonly pictures: Readonly<Record<"losses" | "primaryChanges", readonly (readonly Mechanism[])[]>>;
};

export function stopsOf(watch: PodWatch, nowMs: number, { life }: SpaceTime): Stops {
  const losses = groupLosses([...watch.losses(nowMs), ...watch.unlocatedLosses(nowMs)], life);
  const act = watch.act(nowMs);
  const { mechanisms, judge } = act.evidence();
  const { ofLoss, ofChange } = mechanisms.explain(nowMs, act.result.merge?.votes ?? null);
  const writes = new Map(judge.lost().map((write) => [write.op, write]));
  const primaryChanges = watch.history.changes().filter(({ promotedMs }) => promotedMs !== null);
  const pictures = {
    losses: losses.map(({ op }) => writes.get(op)).map((write) => (write ? ofLoss(write) : [])),
    primaryChanges: primaryChanges.map(ofChange),
  };
  return { losses, staleReads: watch.staleReads(), primaryChanges, mechanisms: act.mechanisms(), pictures };
}
