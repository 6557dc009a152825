import { expect, test } from "vitest";
import type { SiteId } from "../../lib/protocol/ids";
import { createDesertion } from "../../server/pod/connections";
import { createTraffic } from "../../server/pod/traffic";
import { createVirtualTiming } from "../unit/net/virtual-timing";

test("background traffic stops in an empty lab and resumes when a tab returns", () => {
  const timing = createVirtualTiming();
  let tabs: readonly never[] = [undefined as never];
  let asked = 0;
  const traffic = createTraffic({
    ...{ sites: ["mumbai" as SiteId], timing, firstNumber: 1 },
    run: async () => {
      asked += 1;
    },
    isDeserted: createDesertion({ all: () => tabs }, timing.now),
  });
  traffic.set({ ratePerSec: 10, mix: { put: 50, get: 50 }, keys: ["x"] });
  timing.advance(5_000);
  expect(asked).toBeGreaterThanOrEqual(50);
  tabs = [];
  timing.advance(60_000);
  asked = 0;
  timing.advance(3_600_000);
  expect(asked).toBe(0);
  tabs = [undefined as never];
  timing.advance(2_000);
  expect(asked).toBeGreaterThanOrEqual(10);
  traffic.close();
});
