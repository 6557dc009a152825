import { runningBalancers } from "../../protocol/balancers";
import type { PodSnapshot } from "../../protocol/lab/snapshot";
import type { Fault } from "./fault";

export const crashBalancer: Fault<"crashBalancer"> = {
  description:
    "Crashes one load balancer of a proxy route, until `heal`. Routed requests fail once all `route.balancers` (default 1) are down. Other routes are not affected.",
  effect: "interrupts",
  inject: (faults) => ({ ...faults, crashedBalancers: (faults.crashedBalancers ?? 0) + 1 }),
  actionLabel: () => "Crash a load balancer",
  timelineLabel: () => "load balancer down",
  clause: () => ({ subject: "a load balancer", predicate: "crashes" }),
  announcement: () => "A load balancer crashed",
};

/** The state of a pod's load balancers, or null unless one has crashed. */
export function describeBalancers({ view, faults: { crashedBalancers } }: PodSnapshot): string | null {
  const running = runningBalancers(view.cluster, crashedBalancers);
  if (running === null || crashedBalancers === undefined) return null;
  if (running === 0) return "The load balancer is down.";
  return `${crashedBalancers} of ${crashedBalancers + running} load balancers ${crashedBalancers === 1 ? "is" : "are"} down.`;
}
