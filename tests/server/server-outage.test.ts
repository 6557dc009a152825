import { expect, test } from "vitest";
import { findingsOf } from "@/lib/analysis/results/findings";
import { askedTo, inActOf, resultOf } from "./in-act";

test("[H12] a server restart during a failover disturbs the run, and marks no answer", () =>
  inActOf("hands-on", "primary-offline", async (room) => {
    await room.press({ do: "next" });
    const primary = await askedTo(room, "isolate");
    await room.until(primary.isOffline, 30_000);
    await room.time.sleep(1000);
    room.server.inject({ kind: "crash", forMs: 8000 });
    await room.time.sleep(9000);
    const result = await resultOf(room);
    expect(result).toMatchObject({ verdict: { inconclusive: "disturbed", truth: null } });
    expect(result.failover).toBeUndefined();
    expect(findingsOf({ asks: "failoverMs", result }).hasFigures).toBe(false);
  }));

test("[H12] a server restart after the result leaves it as it was", () =>
  inActOf("hands-on", "primary-offline", async (room) => {
    await room.press({ do: "next" });
    const {
      verdict: { truth },
      failover,
    } = await resultOf(room);
    expect(failover?.tookMs).toBeLessThan(4000);
    room.server.inject({ kind: "crash", forMs: 8000 });
    await room.time.sleep(20_000);
    expect(room.result()).toMatchObject({ verdict: { truth }, failover });
  }));
