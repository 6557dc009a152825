import type { Cluster } from "./cluster";

/** How many load balancers still run. Null if clients are not routed through any. */
export function runningBalancers({ route }: Pick<Cluster, "route">, crashed = 0): number | null {
  if (typeof route !== "object" || !("proxyCheckMs" in route)) return null;
  return Math.max(0, (route.balancers ?? 1) - crashed);
}
