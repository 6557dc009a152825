/** What every timeline starts from: the act's fault, and the change of primary that followed it. */

import type { EventOf } from "../../../cluster/trace/outcomes";
import { everySiteWrites } from "../../../protocol/deciders";
import type { Mechanism } from "../../../protocol/lab/mechanism";
import { heartbeatGapMs } from "../../history/cluster/absences";
import type { Condition } from "../../history/cluster/conditions";
import type { Fault } from "../../history/cluster/faults";
import type { Request } from "../../results/chronicle";
import type { Picture, RunRecord } from "../mechanisms/picture";

export type Story = RunRecord & {
  readonly conditions: readonly Condition[];
  readonly requests: readonly Request[];
  /** Each time that a site became a primary. */
  readonly promotions: readonly EventOf<"role">[];
  readonly faults: readonly LabelledFault[];
  /** The first of them. A cut link counts only if nothing else failed. */
  readonly fault: LabelledFault | undefined;
  /** The promotions of the primary at the time of the fault, and of the site that replaced it. */
  readonly old: EventOf<"role"> | undefined;
  readonly next: EventOf<"role"> | undefined;
  readonly unit: "vote" | "write";
};

type LabelledFault = Fault & { readonly label: string };

const faultLabels: Readonly<Record<string, string>> = {
  crash: "crash",
  crashBalancer: "crash",
  pause: "pause",
  isolate: "cut off",
  partition: "cut off",
  cut: "cut off",
};

export function fromStory(draw: (story: Story) => Mechanism | null): Picture["draw"] {
  return (run) => {
    const { chronicle } = run;
    const conditions = run.history.conditions().filter(({ atMs }) => atMs < run.endMs);
    const promotions = run.history.promotions().filter(({ atMs }) => atMs < run.endMs);
    const faults = faultsOf(run, conditions);
    const fault = faults.find((each) => each.do !== "cut") ?? faults[0];
    const tenures = everySiteWrites(run.cluster.mode) ? [] : promotions;
    // A closing tab hands over before the lab sees it go, so the timed failover says who the old primary was.
    const from = run.result.failover?.from;
    const old = fault && tenures.findLast(({ site, atMs }) => atMs <= fault.atMs && site === (from ?? site));
    return draw({
      ...run,
      conditions,
      requests: chronicle.requests(),
      promotions,
      faults,
      fault,
      old,
      next: old && tenures.find(({ site, atMs }) => atMs > old.atMs && site !== old.site),
      unit: [...run.saved].some(([op, { isVote }]) => isVote && run.isShown(op)) ? "vote" : "write",
    });
  };
}

/** The faults that were injected or asked of a student. */
function faultsOf({ plan }: RunRecord, conditions: readonly Condition[]): readonly LabelledFault[] {
  return conditions.flatMap(({ fault }) => {
    if (fault === null) return [];
    const { site, atMs, cause } = fault;
    const label = faultLabels[fault.do];
    const wasAsked = plan?.steps.some(
      (step) => step.sites.some((each) => each === site) && atMs >= step.fromMs - heartbeatGapMs,
    );
    return label !== undefined && (cause !== "accident" || wasAsked) ? { ...fault, label } : [];
  });
}
