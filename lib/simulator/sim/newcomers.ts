import { admitsMembers } from "../../protocol/deciders";
import type { SiteId } from "../../protocol/ids";
import type { Plan } from "../scenario/plan";
import type { SimPod } from "./pod";

/** How often a newcomer asks again while the cluster cannot take it. */
const retryMs = 500;

/** Starts each of the plan's newcomers at its time, as a new member if it is not one yet. */
export function scheduleNewcomers(
  { newcomers = [], durationMs }: Plan,
  pod: SimPod,
  connect: () => void,
): void {
  const { schedule, coordinator } = pod;
  function arrive(site: SiteId): void {
    const view = coordinator.view();
    if (view.members.includes(site)) {
      pod.host(site)?.start();
      connect();
    } else if (schedule.nowMs() + retryMs < durationMs) {
      if (admitsMembers(view)) coordinator.join(site);
      schedule.after(retryMs, () => arrive(site));
    }
  }
  for (const { site, atMs } of newcomers) schedule.after(atMs, () => arrive(site));
}
