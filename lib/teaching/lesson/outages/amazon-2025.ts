import { clientsIn, type Outage, type Source } from "./outage";

const report: Source = {
  title: "Summary of the Amazon DynamoDB Service Disruption in the Northern Virginia (US-EAST-1) Region",
  publisher: "Amazon Web Services",
  date: "October 2025",
  url: "https://aws.amazon.com/message/101925/",
};

const put = (plan: string) => ({ f: "put", key: "address", value: plan }) as const;
const swap = (from: string, to: string) => ({ f: "cas", key: "address", from, to }) as const;

/** `late` is the slow worker's write, issued while plan 1 was still current. */
const plans = (late: ReturnType<typeof put | typeof swap>): Outage["incident"]["timeline"] => [
  { atMs: 1000, do: "op", session: "planner", site: "virginia", op: put("plan 1") },
  { atMs: 2500, do: "link", from: "chicago", to: "virginia", oneWay: true, delayMs: 6000 },
  { atMs: 3000, do: "op", session: "slow-worker", site: "chicago", op: late },
  { atMs: 6000, do: "op", session: "fast-worker", site: "dallas", op: put("plan 9") },
  // The clean-up deletes plan 2, assuming that such an old plan cannot be in use.
  { atMs: 11_000, do: "op", session: "clean-up", site: "dallas", op: swap("plan 2", "no address") },
];

const incident: Outage["incident"] = {
  name: "Amazon 2025: a stale DNS plan overwrites a newer one",
  durationMs: 16_000,
  timeoutMs: 15_000,
  sites: ["virginia", "chicago", "dallas"],
  cluster: { preset: "postgres-async" },
  network: { delayMs: 20, jitterMs: 10 },
  traffic: clientsIn(["virginia", "dallas"], { keys: ["orders"], toMs: 15_000 }),
  timeline: plans(put("plan 2")),
  expect: [{ key: "address", everywhere: "no address" }],
};

export const amazon2025: Outage = {
  id: "amazon-2025",
  who: "Amazon",
  when: "20 October 2025",
  title: "Who deleted the DNS record?",
  lasted: "14.5 hours",
  facts: [
    { says: "Clients find DynamoDB through a DNS record, which several workers update.", source: report },
    { says: "One worker is delayed, and overwrites a new DNS plan with an old one.", source: report },
    { says: "Another worker then deletes old plans.", source: report },
  ],
  question: {
    ask: "Plan 9 is applied. Then plan 2 arrives late, and a clean-up deletes old plans. What is left?",
    answers: ["Plan 9, the newest", "Plan 2, the last to arrive", "No address at all"],
    right: 2,
    byMs: 8500,
  },
  reportedImpact: {
    says: "Clients could not reach DynamoDB for almost three hours. Services that depend on it were disrupted for over 14.",
    source: report,
  },
  measured: ({ final }) => `The DNS record reads “${String(final.virginia?.keys.address ?? "nothing")}”.`,
  simplified: "In the simulation the DNS record is an ordinary key, and the clients do not depend on it.",
  clock: { atMs: 11_000, utc: "2025-10-20T06:48:00Z", timesAsFast: 1000 },
  incident,
  remedy: {
    says: "Use compare-and-swap: write plan 2 only if plan 1 is still current, in one atomic step.",
    scenario: {
      ...incident,
      name: "Amazon 2025: compare-and-swap rejects the stale plan",
      timeline: plans(swap("plan 1", "plan 2")),
      expect: [{ key: "address", everywhere: "plan 9" }],
    },
  },
};
