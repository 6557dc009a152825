import { expect, test } from "vitest";
import { type Carrier, createCarrier } from "@/lib/cluster/net/carrier";
import type { Relay } from "@/lib/cluster/net/relay";
import type { DirectEvents } from "@/lib/cluster/net/rtc-path";
import type { SiteId } from "@/lib/protocol/ids";
import { createVirtualTiming } from "./virtual-timing";

/** Two carriers joined by a fake relay and a direct path that can be blocked. */
function openPair(apartMs = 0, isLargePod = false) {
  const timing = createVirtualTiming();
  const network = { blocksUdp: false, hasRelay: true, relayed: 0, direct: 0, tripMs: 5 };
  const arrived: string[] = [];
  const ends: { carrier: Carrier; direct: DirectEvents }[] = [];
  const afterDelay = (run: () => void) => void timing.after(network.tripMs, run);

  function open(self: number): void {
    const other = () => ends[1 - self];
    const relay: Relay = {
      isReachable: () => network.hasRelay,
      send(_to, _lane, frame) {
        if (!network.hasRelay) return false;
        network.relayed += 1;
        afterDelay(() => other()?.carrier.relayFrame(frame.slice()));
        return true;
      },
      isIdle: () => true,
      close: () => undefined,
    };
    let events: DirectEvents | null = null;
    const carrier = createCarrier({
      peer: { site: `site-${1 - self}` as SiteId, incarnation: 1 },
      timing,
      relay,
      isLargePod: () => isLargePod,
      nextNumber: () => 1,
      onSignal: () => undefined,
      count: () => undefined,
      openDirect(given) {
        events = given;
        return {
          start: () => undefined,
          stop: () => undefined,
          signal: () => undefined,
          rebuild: () => undefined,
          isOpen: () => true,
          via: () => "direct" as const,
          reason: () => "",
          bufferedBytes: () => 0,
          send(_lane, frame) {
            network.direct += 1;
            if (!network.blocksUdp) afterDelay(() => other()?.direct.onFrame(frame.slice()));
            return true;
          },
        };
      },
      stamp: () => 1,
      isDead: () => false,
      events: {
        onMessage: (_lane, _port, payload) => arrived.push(new TextDecoder().decode(payload)),
        onLost: () => undefined,
        onChange: () => undefined,
      },
    });
    if (events === null) throw new Error("no direct path was made");
    ends.push({ carrier, direct: events });
  }

  open(0);
  open(1);
  for (const { direct } of ends) direct.onOpen();
  for (const [index, { carrier }] of ends.entries()) {
    const beat = (): void => {
      carrier.beat(false);
      timing.after(isLargePod ? 4_000 : 1_000, beat);
    };
    timing.after(index * apartMs, beat);
  }
  const [a] = ends;
  if (a === undefined) throw new Error("no end");
  return { timing, network, arrived, a: a.carrier };
}

const encode = (text: string) => new TextEncoder().encode(text);

test.each([0, 250, 500, 750])(
  "a blocked direct path fails over to the relay within 1.1 s without loss, and fails back (heartbeats %i ms apart)",
  (apartMs) => {
    const { timing, network, arrived, a } = openPair(apartMs);
    timing.advance(3_010 + apartMs);
    expect([a.path().via, network.relayed]).toEqual(["direct", 0]);
    network.blocksUdp = true;
    a.send("stream", "engine", encode("a copy"));
    a.send("replication", "engine", encode("a write"));
    timing.advance(1_100);
    expect(arrived.toSorted()).toEqual(["a copy", "a write"]);
    expect(a.path()).toMatchObject({ via: "relay", relayReason: "the direct connection is not responding" });
    network.blocksUdp = false;
    timing.advance(1_100);
    expect(a.path().via).toBe("direct");
    expect(arrived).toHaveLength(2);
  },
);

test("in a large pod an idle path sends only heartbeats, and one in use still fails over within 1.1 s", () => {
  const { timing, network, arrived, a } = openPair(0, true);
  timing.advance(1_000);
  network.direct = 0;
  timing.advance(40_000);
  expect(network.direct).toBe(20);
  network.blocksUdp = true;
  a.send("replication", "engine", encode("a write"));
  a.send("replication", "engine", encode("another"));
  timing.advance(1_100);
  expect([arrived, a.path().via]).toEqual([["a write", "another"], "relay"]);
});

test("in a large pod a lone message causes no probe, and a missed heartbeat recovers it", () => {
  const { timing, network, arrived, a } = openPair(0, true);
  timing.advance(1_000);
  network.direct = 0;
  a.send("replication", "engine", encode("a write"));
  timing.advance(2_000);
  expect(network.direct).toBe(1);
  timing.advance(1_100);
  network.blocksUdp = true;
  a.send("replication", "engine", encode("another"));
  timing.advance(5_500);
  expect([arrived, a.path().via]).toEqual([["a write", "another"], "relay"]);
});

test("repeated 0.4 s stalls do not trigger a relay fallback", () => {
  const { timing, network, a } = openPair(500);
  for (let n = 0; n < 60; n += 1) {
    network.tripMs = 400;
    timing.advance(430);
    network.tripMs = 5;
    timing.advance(600);
    expect(a.path().via).toBe("direct");
  }
  expect(network.relayed).toBe(0);
});

test("a longer stall uses the relay until the peer responds, and stream messages arrive once", () => {
  const { timing, network, arrived, a } = openPair();
  timing.advance(3_010);
  network.tripMs = 1_500;
  a.send("stream", "engine", encode("a copy"));
  timing.advance(1_400);
  expect(a.path().via).toBe("relay");
  network.tripMs = 5;
  timing.advance(1_100);
  expect(a.path().via).toBe("direct");
  expect(arrived).toEqual(["a copy"]);
});

test("a stalled direct path stays in use while the relay is unreachable", () => {
  const { timing, network, arrived, a } = openPair();
  timing.advance(3_010);
  network.hasRelay = false;
  network.tripMs = 1_500;
  timing.advance(1_400);
  a.send("stream", "engine", encode("a copy"));
  network.tripMs = 5;
  a.send("replication", "engine", encode("a write"));
  timing.advance(1_500);
  expect(arrived.toSorted()).toEqual(["a copy", "a write"]);
  expect([a.path().via, network.relayed]).toEqual(["direct", 0]);
});
