import { expect, test } from "vitest";
import type { PodId } from "@/lib/protocol/ids";
import { createMissedActs, type UnsettledStore } from "@/lib/tab/seat/missed-acts";
import type { SeatConnection } from "@/lib/tab/server/seat-connection";

/** The server has nothing to say about the first act. */
const connection = {
  retryUntilAnswered: (ask: () => unknown) => ask(),
  missedAct: async (pod: PodId) => ({ act: pod === "pod-1" ? null : { pod } }),
} as unknown as SeatConnection;

test("missed acts are shown in order, also after a reload, until each is dismissed", async () => {
  let stored: ReturnType<UnsettledStore["get"]> = [1, 2, 3].map((n) => ({
    pod: `pod-${n}` as PodId,
    part: "customer",
  }));
  const store: UnsettledStore = {
    get: () => stored,
    set(places) {
      stored = places;
    },
  };
  async function loadPage(expected: string) {
    const missed = createMissedActs(connection, store, () => {});
    missed.recordAssignment({ part: "waiting" });
    await expect.poll(missed.current).not.toBeNull();
    expect(missed.current()?.pod).toBe(expected);
    return missed;
  }
  await loadPage("pod-2");
  (await loadPage("pod-2")).dismiss();
  (await loadPage("pod-3")).dismiss();
  expect(stored).toEqual([]);
});
