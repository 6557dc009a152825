import type { Cluster } from "@/lib/protocol/cluster";
import { loadSandboxIfNeeded } from "@/lib/sandbox/for-rules";
import type { City } from "@/lib/scenario/cities";
import { type Cost, costOf } from "@/lib/solo/cost";

/** A configuration to simulate. `name` is its cache key, echoed in the response. */
export type CostRequest = {
  readonly name: string;
  readonly cluster: Cluster;
  readonly sites: readonly City[];
};
export type CostResponse = { readonly name: string; readonly cost: Cost | null };

/** Runs the simulator off the main thread. */
self.onmessage = async ({ data }: MessageEvent<CostRequest>) => {
  await loadSandboxIfNeeded(data.cluster.app.rules);
  const response: CostResponse = { name: data.name, cost: costOf(data.cluster, data.sites) };
  self.postMessage(response);
};
