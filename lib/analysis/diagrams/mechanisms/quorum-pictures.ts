import type { MechanismOf } from "../../../protocol/lab/mechanism";
import type { Interval } from "../../history/interval";
import type { RunRecord } from "./picture";

/** The act's partition or, without one, the time since its first fault. */
function faultPeriodOf({ divergence, service, endMs, plan }: RunRecord): Interval {
  // A phone that falls asleep also counts as a partition.
  const cut = plan?.steps.some((step) => step.do === "partition" || step.do === "isolate")
    ? divergence?.partition
    : null;
  return { fromMs: cut?.sinceMs ?? service.sinceMs(), toMs: cut?.healedMs ?? endMs };
}

/** Null unless there were two sides, each with a write that shows whether it could save. */
function drawSides(run: RunRecord): MechanismOf<"quorum-sides"> | null {
  const all = run.result.partition?.sides ?? [];
  const partition = faultPeriodOf(run);
  const during = run.mechanisms.quorum.writesDuring(partition, run.isShown);
  const sides = all.flatMap(({ name, sites, canSave }) => {
    const isHere = (site: string) => sites.some((each) => each === site);
    const write = during.findLast(
      ({ coordinator, status, acknowledged }) =>
        isHere(coordinator) && (status === "ok") === canSave && acknowledged?.every(isHere),
    );
    if (write === undefined) return [];
    const { coordinator, status, acknowledged = [], toMs } = write;
    return { name, sites, coordinator, status, acknowledged, atMs: toMs };
  });
  const needed = sides.find(({ status }) => status === "ok")?.acknowledged.length ?? null;
  if (all.length !== 2 || sides.length !== 2) return null;
  return { kind: "quorum-sides", atMs: partition.toMs, needed, sides };
}

export const quorumPictures = {
  quorum: {
    label: "Read and write quorums",
    draw: (run: RunRecord) =>
      run.mechanisms.quorum.diagram(run.staleReads.reads(run.isShown), run.isShown, faultPeriodOf(run)),
  },
  "quorum-sides": { label: "A quorum write on each side of a partition", draw: drawSides },
};
