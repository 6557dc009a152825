import { expect, test } from "vitest";
import { verdictOf } from "../../../../app/check/_components/verdict";
import type { DeviceMeasurements, PathMeasurement } from "../../../../lib/protocol/lab/room-check";

const ids = ["laptop00", "phone001", "phone002"] as const;

/** A laptop and two phones with the same measurements on every path. */
function room(path: Omit<PathMeasurement, "to">, overrides: Partial<DeviceMeasurements> = {}) {
  return {
    devices: ids.map((id, i) => ({
      id,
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

/** Strips word joiners. */
const read = (headline: string) => headline.replaceAll("\u2060", "");

test("the room check gives a verdict on the network and a next step", () => {
  const blocked = verdictOf(room({ direct: "blocked", directMs: null, labMs: 24 }));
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
  expect(read(verdictOf(room({ direct: "open", directMs: 3, labMs: 9 })).headline)).toBe(
    "This Wi-Fi is good.",
  );
  const polling = verdictOf(room({ direct: "open", directMs: 3, labMs: 9 }, { socket: "polling" }));
  expect(polling.advice).toBe("Try a phone’s hotspot.");
  expect(read(verdictOf(room({ direct: "open", directMs: 3, labMs: 900 })).headline)).toBe(
    "This Wi-Fi is slow.",
  );
});

test("a lone device is reported as alone, and its clock is compared with the server's", () => {
  const alone = verdictOf({
    devices: [{ id: "laptop00", found: { kind: "laptop", socket: "websocket", clockMs: 4_000, paths: [] } }],
  });
  expect(alone.direct).toBe("alone");
  expect(alone.rows.at(-1)).toEqual({ icon: "refused", name: "Clock skew", value: "4 s" });
});

test("a laptop and one phone are not enough to test phone-to-phone connections", () => {
  const { devices } = room({ direct: "open", directMs: 3, labMs: 9 });
  const two = verdictOf({ devices: devices.slice(0, 2) });
  expect([two.headline, two.phonesNeeded]).toEqual(["One more phone.", 1]);
});
