import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { openSoloClient } from "@/app/_shared/player/solo-client";
import { simulateVariants } from "@/app/_shared/player/what-if/what-if-pool";
import { createCostStore } from "@/app/console/_components/cluster-editor/cost-panel";
import { modeDefaults } from "@/lib/scenario/cluster";
import { firstRun } from "@/lib/solo/first-run";

let workers: FakeWorker[] = [];

class FakeWorker {
  onmessage: ((event: { data: unknown }) => void) | null = null;
  onerror: (() => void) | null = null;
  postMessage = vi.fn<(request: { id: number; preset: string }) => void>();
  terminate = vi.fn();
  constructor() {
    workers.push(this);
  }
  respondWithRow(): void {
    const request = this.postMessage.mock.lastCall?.[0];
    this.onmessage?.({ data: { id: request?.id, row: { preset: request?.preset } } });
  }
}

beforeEach(() => {
  workers = [];
  vi.stubGlobal("Worker", FakeWorker);
  vi.stubGlobal("navigator", { hardwareConcurrency: 2 });
});
afterEach(() => {
  vi.unstubAllGlobals();
});

test("an idle Worker takes over the comparison of one that failed to load", () => {
  const events: string[] = [];
  const variants = ["a", "b"].map((id) => ({ id, script: firstRun, isFirst: false }));
  simulateVariants(
    variants,
    ({ preset }) => events.push(preset),
    () => events.push("end"),
  );
  const [healthy, broken] = workers;
  healthy?.respondWithRow();
  broken?.onerror?.();
  healthy?.respondWithRow();
  expect(events).toEqual(["a", "b", "end"]);
});

test("the sandbox reports a failed Worker and rejects pending and later queries", async () => {
  const client = openSoloClient({ scenario: firstRun, atMs: 0 });
  const pending = client.report();
  workers[0]?.onerror?.();
  expect(client.workerError.get()).toContain("Reload");
  await expect(pending).rejects.toThrow("stopped");
  await expect(client.scenario()).rejects.toThrow("stopped");
});

test("costs stop being pending when their Worker fails", () => {
  const store = createCostStore([]);
  store.setQueue([modeDefaults.single]);
  expect(store.costOf(modeDefaults.single)).toBeUndefined();
  workers[0]?.onerror?.();
  expect(store.costOf(modeDefaults.single)).toBeNull();
  store.setQueue([modeDefaults.quorum]);
  expect(store.costOf(modeDefaults.quorum)).toBeNull();
});
