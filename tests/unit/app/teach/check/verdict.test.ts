import { expect, test } from "vitest";
import { verdictOf } from "../../../../../app/(teach)/check/_components/verdict";
import type { DeviceMeasurements, PathMeasurement, Room } from "../../../../../lib/protocol/lab/room-check";

const ids = ["laptop00", "phone001", "phone002"] as const;

/** A laptop and two phones with the same measurements on every path. */
function room(path: Omit<PathMeasurement, "to">, overrides: Partial<DeviceMeasurements> = {}) {
  return {
    devices: ids.map((id, i) => ({
      id,
      source: i,
      found: {
        kind: i === 0 ? ("laptop" as const) : ("phone" as const),
        socket: "websocket" as const,
        clockMs: i * 50,
        paths: ids.filter((to) => to !== id).map((to) => ({ to, ...path })),
        ...overrides,
      },
    })),
  };
}

const rate = (measured: Pick<Room, "devices">) =>
  verdictOf(measured, { origin: "http://192.168.1.20:3000", isOverdue: false });

/** Strips word joiners. */
const read = (headline: string) => headline.replaceAll("\u2060", "");

test("the room check gives a verdict on the network and a next step", () => {
  const blocked = rate(room({ direct: "blocked", directMs: null, labMs: 24 }));
  expect([read(blocked.headline), blocked.advice]).toEqual([
    "This Wi-Fi will do.",
    "You are ready to teach.",
  ]);
  expect(blocked.rows.map(({ name, value }) => `${name}: ${value}`)).toEqual([
    "Phone to phone: blocked",
    "Through the server: 24 ms",
    "WebSocket: open",
    "Clock skew: 0.1 s",
  ]);
  expect(read(rate(room({ direct: "open", directMs: 3, labMs: 9 })).headline)).toBe("This Wi-Fi is good.");
  const polling = rate(room({ direct: "open", directMs: 3, labMs: 9 }, { socket: "polling" }));
  expect(polling.advice).toBe("Try another network.");
  expect(read(rate(room({ direct: "open", directMs: 3, labMs: 900 })).headline)).toBe("This Wi-Fi is slow.");
});

test("a lone device is reported as alone, and its clock is compared with the server's", () => {
  const alone = rate({
    devices: [
      {
        id: "laptop00",
        source: 0,
        found: { kind: "laptop", socket: "websocket", clockMs: 4_000, paths: [] },
      },
    ],
  });
  expect(alone.direct).toBe("alone");
  expect(alone.rows.at(-1)).toEqual({ icon: "refused", name: "Clock skew", value: "4 s" });
});

test("a laptop and one phone are not enough to test phone-to-phone connections", () => {
  const { devices } = room({ direct: "open", directMs: 3, labMs: 9 });
  const two = rate({ devices: devices.slice(0, 2) });
  expect([two.headline, two.phonesNeeded]).toEqual(["One more phone.", 1]);
});

test.each([
  ["on the server's machine, even if they emulate phones", "server", "phone"],
  ["on one laptop behind a tunnel", 0, "laptop"],
] as const)("tabs %s do not test the Wi-Fi", (_, source, kind) => {
  const { devices } = room({ direct: "open", directMs: 1, labMs: 1 }, { kind });
  expect(rate({ devices: devices.map((device) => ({ ...device, source })) })).toMatchObject({
    headline: "Add two phones.",
    detail: "More tabs on this computer do not test the Wi-Fi.",
    direct: "alone",
  });
});

test("three computers, or two phones behind one address, are enough", () => {
  const path = { direct: "open", directMs: 3, labMs: 9 } as const;
  expect(rate(room(path, { kind: "laptop" })).phonesNeeded).toBe(0);
  expect(rate({ devices: room(path).devices.map((device) => ({ ...device, source: 0 })) }).phonesNeeded).toBe(
    0,
  );
});

test.each([
  ["http://192.168.1.20:3000", "start Faultline with --tunnel"],
  ["https://lab.school.example", "Sign the phone in"],
  ["https://four-words.trycloudflare.com", "block trycloudflare.com"],
  ["https://four-words.trycloudflare.com", "30 minutes"],
  ["http://localhost:3000", "Connect this computer to a network"],
])("when no phone reaches %s, the advice fits that address", (origin, advice) => {
  const verdict = verdictOf(
    { devices: [{ id: "laptop00", source: "server", found: null }] },
    { origin, isOverdue: true },
  );
  expect(verdict.detail).toContain(advice);
});
