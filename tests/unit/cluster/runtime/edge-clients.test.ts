import { expect, test } from "vitest";
import type { SelfReport } from "../../../../lib/cluster/coordinator/routes/environment";
import { firstView } from "../../../../lib/cluster/coordinator/view";
import { resolveCluster } from "../../../../lib/cluster/presets/cluster";
import type { ClientRequest } from "../../../../lib/cluster/runtime/clients";
import { createEdgeClients } from "../../../../lib/cluster/runtime/edge-clients";
import type { ClusterPatch } from "../../../../lib/protocol/cluster";
import { opIdOf, type SessionId, type SiteId } from "../../../../lib/protocol/ids";
import { type Outcome, unserved } from "../../../../lib/protocol/operation";
import { createSessionTokens } from "../../../../lib/protocol/session-token";
import { createFakeTiming } from "./fake-timing";

const sites = ["mumbai", "pune", "lima"] as SiteId[];
const mumbai = sites[0] as SiteId;
const session = "mumbai.1" as SessionId;

/** Clients in Mumbai. Latency between sites is proportional to their distance in `sites`. */
function createRig(patch: ClusterPatch) {
  const timing = createFakeTiming();
  const down = new Set<string>();
  const writes = new Map<string, number>();
  const requests: (ClientRequest & { readonly site: SiteId; readonly atMs: number })[] = [];
  const outcomes: Outcome[] = [];
  const report = (site: SiteId): SelfReport => ({
    role: "primary",
    epoch: 1,
    configured: null,
    writes: writes.get(site) ?? 0,
  });
  const clients = createEdgeClients({
    portsOf: (home) => ({
      timing,
      timeoutMs: 5000,
      retry: false,
      record: () => undefined,
      tokens: createSessionTokens(timing.now),
      carry: (site, request) => void requests.push({ ...request, site, atMs: timing.now() }),
      around: {
        ...(home !== null && { home }),
        isConnected: (site) => !down.has(site),
        probe: (site) => (down.has(site) ? null : report(site)),
        delayMs: (from, to) => 10 * Math.abs(sites.indexOf(from) - sites.indexOf(to)),
      },
    }),
    canReachCity: () => true,
  });
  const cluster = resolveCluster(patch);
  if (!cluster.ok) throw new Error(cluster.error.expected);
  const view = { ...firstView(sites, cluster.value), number: 1, primary: mumbai };
  clients.publishView(view);
  clients.of(null).setView(view);
  let n = 0;
  return {
    timing,
    down,
    writes,
    asked: requests,
    told: outcomes,
    ask(home: SiteId | null = mumbai) {
      n += 1;
      const operation = {
        opId: opIdOf(session, n),
        session,
        op: { f: "increment", key: "x", by: 1 },
      } as const;
      clients.of(home).run(operation, (outcome) => outcomes.push(outcome));
      return operation.opId;
    },
    answer(outcome: Outcome) {
      const last = requests.at(-1);
      if (last !== undefined) clients.of(mumbai).answer(last.opId, outcome);
    },
  };
}

const acknowledgedBy = (site: string): Outcome => ({
  status: "ok",
  value: 1,
  version: "v",
  servedBy: site,
  epoch: 1,
});

test("[C113] clients use their local site, fail over to the next, and fail back once it has caught up", () => {
  const { timing, down, writes, asked: requests, ask, answer } = createRig({ mode: "active-active" });
  const served = () => {
    ask();
    timing.advance(900);
    const { site } = requests.at(-1) ?? {};
    answer(acknowledgedBy(site ?? ""));
    timing.advance(100);
    return site;
  };
  ask();
  answer(acknowledgedBy("mumbai"));
  expect(requests.map(({ site }) => site)).toEqual(["mumbai"]);
  down.add("mumbai");
  expect(served()).toBe("pune");
  writes.set("pune", 50).set("mumbai", 20);
  down.delete("mumbai");
  for (let second = 0; second < 5; second += 1) expect(served()).toBe("pune");
  writes.set("mumbai", 49);
  expect(served()).toBe("pune");
  writes.set("mumbai", 50);
  expect(served()).toBe("mumbai");
});

test("an unknown outcome is retried with the same id only if the system deduplicates", () => {
  const one = createRig({ preset: "postgres-async" });
  const opId = one.ask();
  one.timing.advance(1500);
  expect(one.asked.map((request) => request.opId)).toEqual([opId, opId]);
  one.answer(acknowledgedBy("mumbai"));
  expect(one.told).toMatchObject([{ status: "ok" }]);
  const many = createRig({ mode: "active-active" });
  many.ask();
  many.timing.advance(9000);
  expect(many.asked).toHaveLength(1);
  expect(many.told).toMatchObject([{ status: "unknown", error: "TIMEOUT" }]);
});

test("transient errors are retried until the deadline, and permanent ones fail immediately", () => {
  const { timing, asked: requests, told: outcomes, ask, answer } = createRig({ preset: "postgres-async" });
  ask();
  answer(unserved("fail", "NO_LEASE"));
  timing.advance(150);
  expect(requests).toHaveLength(2);
  answer(unserved("fail", "WRONG_TYPE"));
  expect(outcomes).toMatchObject([{ status: "fail", error: "WRONG_TYPE" }]);
  ask();
  for (let ms = 0; ms < 5000; ms += 50) {
    answer(unserved("fail", "NO_LEASE"));
    timing.advance(50);
  }
  expect(outcomes.at(-1)).toMatchObject({ status: "fail", error: "NO_LEASE" });
  expect(requests.length).toBeGreaterThan(6);
});

test("clients without a home city do not retry", () => {
  const { timing, asked: requests, told: outcomes, ask } = createRig({ preset: "postgres-async" });
  ask(null);
  timing.advance(5000);
  expect(requests).toHaveLength(1);
  expect(outcomes).toMatchObject([{ status: "unknown" }]);
});
