import { expect, onTestFinished, test } from "vitest";
import { relayOverSocket } from "../../lib/cluster/net/relay";
import { socketAuthSchema } from "../../lib/protocol/lab/wire";
import { realTiming } from "../contract/real-timing";
import { startSlowProxy } from "../support/slow-proxy";
import { authOf, join } from "./fake-seat";
import { claimSeat, createLab, startServer, until } from "./harness";

test.each(["up", "down"] as const)(
  "relayed frames wait in our queue, not the radio's, on the way %s",
  async (way) => {
    const server = await startServer();
    const proxy = await startSlowProxy(Number(new URL(server.origin).port));
    const { code } = await createLab(server);
    const fast = await join(server, code);
    const slow = await claimSeat(server, code);
    const seen = { frames: 0 };
    const relay = relayOverSocket(proxy.origin, () => socketAuthSchema.parse(authOf(slow)))(
      {
        onFrame() {
          seen.frames += 1;
        },
        onDrain() {},
        onReachable() {},
      },
      realTiming,
    );
    onTestFinished(async () => {
      for (const each of [relay, fast, proxy, server]) await each.close();
    });
    await until("the relay is connected", () => relay.isReachable());
    proxy.limit(2_000);
    // 2.5 seconds' worth at once.
    const frames = Array.from({ length: 600 }, (_, n) => new Uint8Array(1_000).fill(n));
    for (const bytes of frames) {
      if (way === "up") relay.send(fast.claim, "replication", bytes);
      else fast.relay.emit("frames", [{ site: slow.site, incarnation: slow.incarnation, bytes }]);
    }
    await until("every frame has arrived", () => seen.frames + fast.received.frames.length === frames.length);
    expect(Math.max(...proxy[way]().waitsMs)).toBeLessThan(1_500);
  },
);
