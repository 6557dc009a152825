import { expect, test } from "vitest";
import { reduceFaults } from "../../lib/cluster/faults/reducer";
import type { Timing } from "../../lib/cluster/net/timing";
import { resolveCluster } from "../../lib/cluster/presets/cluster";
import { type FaultState, noFaults } from "../../lib/protocol/faults";
import type { SiteId } from "../../lib/protocol/ids";
import type { SeatConnection } from "../../server/pod/connections";
import { createStonith } from "../../server/pod/stonith";
import { inOpenLab } from "./open-lab";

const mumbai = "mumbai" as SiteId;
const pune = "pune" as SiteId;

/** Stubs the parts of a pod that STONITH uses. */
function setUp(failover: "lease" | "managed" = "lease") {
  const cluster = resolveCluster({ preset: "postgres-sync", failover });
  if (!cluster.ok) throw new Error(cluster.error.expected);
  const state = {
    now: 0,
    faults: noFaults as FaultState,
    seat: null as SeatConnection | null,
    orders: [] as unknown[],
  };
  /** A tab whose control socket answers an order with `answer`. */
  function tab(incarnation: number, answer: unknown): SeatConnection {
    const emitWithAck = async (_: string, order: unknown) => {
      state.orders.push(order);
      return answer;
    };
    const control = { timeout: () => ({ emitWithAck }) };
    return { seatId: "s", site: mumbai, incarnation, sockets: { control } } as unknown as SeatConnection;
  }
  const fence = createStonith({
    connections: { at: () => state.seat } as never,
    timing: { now: () => state.now } as unknown as Timing,
    faults: () => state.faults,
    cluster: () => ({ ...cluster.value, fencing: ["lease-request", "stonith"] }),
    syncSet: () => [],
    isUnseen: () => false,
    record: () => {},
  });
  return { state, tab, fence };
}

test("[C89] fencing succeeds only if the tab confirms its crash", async () => {
  const { state, tab, fence } = setUp();
  state.seat = tab(1, { ok: true, value: null });
  expect(await fence(mumbai, 1)).toBe(true);
  expect(state.orders).toEqual([{ do: "crash", disk: "kept" }]);
  state.seat = tab(1, null);
  expect(await fence(mumbai, 1)).toBe(false);
});

test("[C89] a newer incarnation is not crashed, and fencing fails across a partition", async () => {
  const { state, tab, fence } = setUp();
  state.seat = tab(2, { ok: true, value: null });
  expect(await fence(mumbai, 1)).toBe(true);
  expect(state.orders).toEqual([]);
  const sites = [mumbai, pune];
  state.faults = reduceFaults(noFaults, { do: "isolate", site: mumbai }, sites);
  expect(await fence(mumbai, 2)).toBe(false);
  expect(state.orders).toEqual([]);
});

test("[C89] managed failover fences across a partition", async () => {
  const { state, tab, fence } = setUp("managed");
  state.seat = tab(1, { ok: true, value: null });
  state.faults = reduceFaults(noFaults, { do: "isolate", site: mumbai }, [mumbai, pune]);
  expect(await fence(mumbai, 1)).toBe(true);
  expect(state.orders).toEqual([{ do: "crash", disk: "kept" }]);
});

test("[C89] a disconnected tab counts as fenced once its lease must have expired", async () => {
  const { state, fence } = setUp();
  expect(await fence(mumbai, 1)).toBe(false);
  state.now = 2000;
  expect(await fence(mumbai, 1)).toBe(false);
  state.now = 10_000;
  expect(await fence(mumbai, 1)).toBe(true);
});

test.each([
  ["rds-multi-az", "is killed"],
  ["rds-multi-az", "goes offline"],
  ["rds-multi-az-cluster", "is killed"],
  ["rds-multi-az-cluster", "loses only the lab server"],
])("[C89] %s fails over, and loses no saved vote, if its primary's tab %s", (preset, fault) =>
  inOpenLab({ preset, students: 3 }, async (lab) => {
    const old = lab.phone(0);
    await lab.vote(0, 1);
    if (fault === "is killed") old.close(false);
    else if (fault === "goes offline") old.setOffline(true);
    else old.setNetwork({ hasServer: false });
    let saved = 2;
    for (let second = 0; second < 25; second += 1) {
      const vote = old.tab()?.run({ f: "increment", key: "votes", by: 1 });
      void vote?.then((outcome) => (saved += Number(outcome?.status === "ok")));
      await lab.time.sleep(1_000);
    }
    const primary = lab.pod().sites.find(({ id }) => id === lab.pod().view.primary);
    expect(lab.experiments().map(({ result }) => result.failover?.from)).toEqual([old.site]);
    expect(primary?.holding?.value).toBeGreaterThanOrEqual(saved);
  }),
);
