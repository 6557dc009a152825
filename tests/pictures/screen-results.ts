import type { SiteId } from "@/lib/protocol/ids";
import { aResult } from "./lab-builders";

export const failover = aResult({
  outage: { downMs: 4200, phases: { noticedMs: 3100, decidedMs: 400, savedMs: 700 } },
  writes: {
    lost: 3,
    lostBy: (["lagos", "lima", "tokyo"] as SiteId[]).map((site) => ({ site, count: 1 })),
    cause: "Mumbai had not replicated them yet",
  },
  verdict: { truth: 1 },
  requests: { staleReads: 5 },
});
const lost = { tokyo: 3, montreal: 3, london: 2, beijing: 2, almaty: 2, istanbul: 1, helsinki: 1 };

export const merge = aResult({
  writes: {
    lost: 14,
    conflicts: 1,
    lostBy: Object.entries(lost).map(([site, count]) => ({ site: site as SiteId, count })),
  },
  requests: { staleReads: 11 },
  merge: {
    votes: {
      cast: 23,
      lww: 9,
      crdt: 23,
      siblings: [14, 9],
      bySide: [
        { name: "North", cast: 14, kept: 0, crdt: 14 },
        { name: "South", cast: 9, kept: 9, crdt: 9 },
      ],
    },
  },
});
