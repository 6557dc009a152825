import { z } from "zod";
import type { Timing } from "../../lib/cluster/net/timing";
import type { Cluster } from "../../lib/protocol/cluster";
import { type FaultState, linkCondition } from "../../lib/protocol/faults";
import type { SiteId } from "../../lib/protocol/ids";
import type { TraceBody } from "../../lib/protocol/trace";
import { type Connections, confirmWithinMs } from "./connections";

type StonithOptions = {
  readonly connections: Connections;
  readonly timing: Timing;
  readonly faults: () => FaultState;
  readonly cluster: () => Cluster;
  readonly syncSet: () => readonly SiteId[];
  /** The tab is silent, or has only just been heard again. */
  readonly isUnseen: (site: SiteId) => boolean;
  readonly record: (body: TraceBody) => void;
};

const confirmation = z.object({ ok: z.literal(true) });

/**
 * Node fencing (STONITH): makes sure that an old primary has stopped before a new one is promoted. Its tab is told to
 * crash and confirms it. A tab without a socket may still be running, so it counts as stopped only once it can
 * acknowledge no write. Behind an injected cut the site cannot be reached either, except by a cloud provider
 * (`managed`), which does not use its customers' network.
 */
export function createStonith(options: StonithOptions) {
  const { connections, timing, faults, cluster, syncSet, isUnseen, record } = options;
  const goneSince = new Map<string, number>();

  async function crash(site: SiteId): Promise<boolean> {
    record({ kind: "fault", verb: "crash", fields: { site, disk: "kept" }, cause: "reaction" });
    const control = connections.at(site)?.sockets.control;
    const answer: unknown = await control
      ?.timeout(confirmWithinMs)
      .emitWithAck("operate", { do: "crash", disk: "kept" })
      .catch(() => null);
    return confirmation.safeParse(answer).success;
  }

  /** Each of its writes needs a lease that has expired, or a standby that will refuse its epoch. */
  function isHarmless(incarnationKey: string): boolean {
    const { failover, fencing, detector } = cluster();
    const needsStandby = failover === "managed" && fencing.includes("epoch") && syncSet().length > 0;
    const since = goneSince.get(incarnationKey) ?? timing.now();
    goneSince.set(incarnationKey, since);
    return (needsStandby || fencing.includes("lease-request")) && timing.now() - since >= detector.timeoutMs;
  }

  /** Resolves to true once that incarnation is known to have stopped. */
  return async (site: SiteId, incarnation: number): Promise<boolean> => {
    const state = faults();
    const conditions = [linkCondition(state, "coordinator", site), linkCondition(state, site, "coordinator")];
    const isCut = conditions.some(({ cut, pulled }) => cut || pulled);
    if (isCut && cluster().failover !== "managed") return false;
    const seat = connections.at(site);
    const incarnationKey = `${site}#${incarnation}`;
    // A newer incarnation exists because the older one's sockets were closed by this server.
    if (seat !== null && seat.incarnation > incarnation) return true;
    if (seat === null) return isHarmless(incarnationKey);
    goneSince.delete(incarnationKey);
    // An order would arrive only with the tab's return, when the site steps down by itself and may be promoted again.
    if (isUnseen(site)) return false;
    return await crash(site);
  };
}
