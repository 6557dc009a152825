import type { Timing } from "../../lib/net/timing";
import type { SiteId } from "../../lib/protocol/ids";

/** Finds the sites whose real network is too slow, from pings that no injected fault touches. */
export type Congestion = {
  /** Pings a site, one ping at a time, until the returned function is called. */
  readonly watch: (site: SiteId, ping: (onPong: () => void) => void) => () => void;
  readonly recordHeartbeat: (site: SiteId, isHidden: boolean) => void;
  /** The sites that have been slow at any time. A slow primary recovers once it is replaced, but its run is spoilt. */
  readonly slowSites: () => readonly SiteId[];
};

/** A round trip is counted in ticks. A busy server reads its sockets between any two, so it blames no network. */
const tickMs = 50;
/** Below the delay at which a full send queue holds a connection. */
const slowTicks = 6;
const pauseMs = 1_000;
/** An outage of any length delays one ping, and the burst after a heal one or two. */
const slowPings = 4;
const recentPings = 6;
/** A locked phone's radio may go on answering, slowly, so a ping counts only this soon after a visible page's heartbeat. */
const awakeMs = 3_000;

export function createCongestion(timing: Timing): Congestion {
  const awakeUntil = new Map<SiteId, number>();
  const recent = new Map<SiteId, readonly boolean[]>();
  const slow = new Set<SiteId>();

  function record(site: SiteId, isLate: boolean): void {
    const isAwake = timing.now() < (awakeUntil.get(site) ?? 0);
    const pings = [...(recent.get(site) ?? []), isLate && isAwake].slice(-recentPings);
    recent.set(site, pings);
    if (pings.filter(Boolean).length >= slowPings) slow.add(site);
  }

  return {
    watch(site, ping) {
      let cancel = timing.after(pauseMs, measure);
      let isWatching = true;
      let ticks = 0;

      function tick(): void {
        ticks += 1;
        if (ticks < slowTicks) cancel = timing.after(tickMs, tick);
      }

      function measure(): void {
        ticks = 0;
        cancel = timing.after(tickMs, tick);
        ping(() => {
          if (!isWatching) return;
          cancel();
          record(site, ticks >= slowTicks);
          cancel = timing.after(pauseMs, measure);
        });
      }

      return () => {
        isWatching = false;
        cancel();
      };
    },
    recordHeartbeat: (site, isHidden) => void awakeUntil.set(site, isHidden ? 0 : timing.now() + awakeMs),
    slowSites: () => [...slow],
  };
}
