/** The experiments of /learn. Each runs the same clients and faults against both architectures. */

import type { SessionId, SiteId } from "../../protocol/ids";
import type { Operation } from "../../protocol/operation";
import type { Script } from "../../simulator/playback/scripts";

export const architectures = ["active-passive", "active-active"] as const;
export type Architecture = (typeof architectures)[number];

const mumbai = "mumbai" as SiteId;
const lima = "lima" as SiteId;
/** Mumbai is the first primary. They are nearly antipodal, so 150 ms each way is realistic. */
const sites = [mumbai, lima];
const faultMs = 5100;

function likes(everyMs: number, fromMs = 0) {
  return sites.map((site, i) => ({
    session: site,
    site,
    everyMs,
    fromMs: fromMs + 20 * (i + 1),
    mix: { increment: 1 },
    keys: ["likes"],
  }));
}

function request(atMs: number, site: SiteId, op: Operation, session: string = site) {
  return { atMs, do: "op", session: session as SessionId, site, op } as const;
}

export const situationIds = [
  "normal-day",
  "site-fails",
  "network-splits",
  "same-row",
  "traffic-doubles",
] as const;
export type SituationId = (typeof situationIds)[number];

type Situation = {
  readonly title: string;
  readonly setup: string;
  readonly script: Partial<Script> & Pick<Script, "durationMs">;
  /** The active-active system, where the data is not a counter that Yjs could merge. */
  readonly activePreset?: string;
  readonly speed?: number;
};

export const situations: Record<SituationId, Situation> = {
  "normal-day": {
    title: "A normal day",
    setup:
      "Clients (users’ apps) in two cities press “like” on a post. Each like is a write: a change that both data centres must store.",
    script: { durationMs: 8000, traffic: likes(250) },
  },
  "site-fails": {
    title: "A data centre fails",
    setup:
      "Mumbai loses power at 0:05, and what it was sending to Lima never arrives. A load balancer directs each write to a data centre, and checks both twice a second. Clients wait up to 2 s.",
    script: {
      durationMs: 12_000,
      timeoutMs: 2000,
      cluster: { route: { proxyCheckMs: 500, fall: 2, rise: 2 } },
      traffic: likes(250).map((client) => ({ ...client, site: "route", home: client.site })),
      // A failed data centre is silent. A crash would close its ports, which the load balancer notices at once.
      timeline: [
        // Only for long enough to drop the write in flight, because Mumbai's clients use this link too.
        { atMs: faultMs, do: "cut", from: mumbai, to: lima, oneWay: true },
        { atMs: faultMs, do: "pause", site: mumbai },
        { atMs: faultMs + 100, do: "mend", from: mumbai, to: lima, oneWay: true },
      ],
    },
  },
  "network-splits": {
    title: "The network splits",
    setup:
      "From 0:05 to 0:12 both data centres are running, but cannot reach each other. Mumbai stays primary only because the coordinator, which decides on failover, still hears it.",
    script: {
      durationMs: 15_000,
      traffic: likes(250),
      timeline: [
        { atMs: faultMs, do: "partition", groups: sites.map((site) => [site]) },
        { atMs: 12_100, do: "heal" },
      ],
    },
  },
  "same-row": {
    title: "Two users, one row",
    setup:
      "In slow motion: Asha in Mumbai and Luis in Lima book the same seat, one row of the database, 20 ms apart. Active-active now uses last-write-wins. A CRDT that kept both bookings would also sell the seat twice.",
    activePreset: "dynamodb-global-tables",
    speed: 0.1,
    script: {
      durationMs: 750,
      timeline: [
        request(20, mumbai, { f: "put", key: "seat", value: "free" }, "airline"),
        request(400, mumbai, { f: "cas", key: "seat", from: "free", to: "Asha" }),
        request(420, lima, { f: "cas", key: "seat", from: "free", to: "Luis" }),
      ],
    },
  },
  "traffic-doubles": {
    title: "Traffic doubles",
    setup:
      "Each data centre can save 20 writes a second, and copying one is a quarter of the work. At 0:05, the total traffic doubles from 14 writes a second to 28. Writes are refused once a queue is full.",
    script: {
      durationMs: 15_000,
      cluster: { capacity: { opsPerSec: 20 } },
      traffic: [...likes(142), ...likes(142, 5041)],
    },
  },
};

export function scenarioOf(id: SituationId, architecture: Architecture) {
  const { title, script, activePreset = "yjs" } = situations[id];
  return {
    ...script,
    name: `${title}: ${architecture}`,
    seed: 1,
    sites,
    network: { delayMs: 150 },
    cluster: {
      ...script.cluster,
      preset: architecture === "active-passive" ? "postgres-async" : activePreset,
    },
  } satisfies Script;
}
