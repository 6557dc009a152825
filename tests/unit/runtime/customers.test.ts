import { expect, test } from "vitest";
import type { SelfReport } from "../../../lib/coordinator/routes/surroundings";
import { firstView } from "../../../lib/coordinator/view";
import type { ClusterPatch } from "../../../lib/protocol/cluster";
import { opIdOf, type SessionId, type SiteId } from "../../../lib/protocol/ids";
import { type Outcome, unserved } from "../../../lib/protocol/operation";
import { createSessionTokens } from "../../../lib/protocol/session-token";
import type { ClientRequest } from "../../../lib/runtime/clients";
import { createCustomers } from "../../../lib/runtime/customers";
import { resolveCluster } from "../../../lib/scenario/cluster";
import { createFakeTiming } from "./fake-timing";

const sites = ["mumbai", "pune", "lima"] as SiteId[];
const mumbai = sites[0] as SiteId;
const session = "mumbai.1" as SessionId;

/** Clients in Mumbai. Latency between sites is proportional to their distance in `sites`. */
function people(patch: ClusterPatch) {
  const timing = createFakeTiming();
  const down = new Set<string>();
  const writes = new Map<string, number>();
  const asked: (ClientRequest & { readonly site: SiteId; readonly atMs: number })[] = [];
  const told: Outcome[] = [];
  const report = (site: SiteId): SelfReport => ({
    ...{ role: "primary", epoch: 1, configured: null, writes: writes.get(site) ?? 0 },
  });
  const customers = createCustomers({
    portsOf: (home) => ({
      ...{ timing, timeoutMs: 5000, retry: false, record: () => undefined },
      tokens: createSessionTokens(timing.now),
      carry: (site, request) => void asked.push({ ...request, site, atMs: timing.now() }),
      around: {
        ...(home !== null && { home }),
        isConnected: (site) => !down.has(site),
        ask: (site) => (down.has(site) ? null : report(site)),
        delayMs: (from, to) => 10 * Math.abs(sites.indexOf(from) - sites.indexOf(to)),
      },
    }),
    hears: () => true,
  });
  const cluster = resolveCluster(patch);
  if (!cluster.ok) throw new Error(cluster.error.expected);
  const view = { ...firstView(sites, cluster.value), number: 1, primary: mumbai };
  customers.tell(view);
  customers.of(null).setView(view);
  let n = 0;
  return {
    ...{ timing, down, writes, asked, told },
    ask(home: SiteId | null = mumbai) {
      n += 1;
      const wish = { opId: opIdOf(session, n), session, op: { f: "increment", key: "x", by: 1 } } as const;
      customers.of(home).run(wish, (outcome) => told.push(outcome));
      return wish.opId;
    },
    answer(outcome: Outcome) {
      const last = asked.at(-1);
      if (last !== undefined) customers.of(mumbai).answer(last.opId, outcome);
    },
  };
}

const saved = (site: string): Outcome => ({
  ...{ status: "ok", value: 1, version: "v", servedBy: site, epoch: 1 },
});

test("[C120] clients use their local site, fail over to the next, and fail back once it has caught up", () => {
  const { timing, down, writes, asked, ask, answer } = people({ mode: "active-active" });
  const served = () => {
    ask();
    timing.advance(900);
    const { site } = asked.at(-1) ?? {};
    answer(saved(site ?? ""));
    timing.advance(100);
    return site;
  };
  ask();
  answer(saved("mumbai"));
  expect(asked.map(({ site }) => site)).toEqual(["mumbai"]);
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
  const one = people({ preset: "postgres-async" });
  const opId = one.ask();
  one.timing.advance(1500);
  expect(one.asked.map((request) => request.opId)).toEqual([opId, opId]);
  one.answer(saved("mumbai"));
  expect(one.told).toMatchObject([{ status: "ok" }]);
  const many = people({ mode: "active-active" });
  many.ask();
  many.timing.advance(9000);
  expect(many.asked).toHaveLength(1);
  expect(many.told).toMatchObject([{ status: "unknown", error: "TIMEOUT" }]);
});

test("transient errors are retried until the deadline, and permanent ones fail immediately", () => {
  const { timing, asked, told, ask, answer } = people({ preset: "postgres-async" });
  ask();
  answer(unserved("fail", "NO_LEASE"));
  timing.advance(150);
  expect(asked).toHaveLength(2);
  answer(unserved("fail", "WRONG_TYPE"));
  expect(told).toMatchObject([{ status: "fail", error: "WRONG_TYPE" }]);
  ask();
  for (let ms = 0; ms < 5000; ms += 50) {
    answer(unserved("fail", "NO_LEASE"));
    timing.advance(50);
  }
  expect(told.at(-1)).toMatchObject({ status: "fail", error: "NO_LEASE" });
  expect(asked.length).toBeGreaterThan(6);
});

test("clients without a home city do not retry", () => {
  const { timing, asked, told, ask } = people({ preset: "postgres-async" });
  ask(null);
  timing.advance(5000);
  expect(asked).toHaveLength(1);
  expect(told).toMatchObject([{ status: "unknown" }]);
});
