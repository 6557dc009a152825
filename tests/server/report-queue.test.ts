import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { ok } from "@/lib/kernel/result";
import type { LabCode } from "@/lib/protocol/ids";
import { type BuiltReport, createReportQueue } from "@/server/report/report-queue";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const refused = { ok: false, error: { code: "UNAVAILABLE", retryAfter: 30 } };

/** A report's name starts with its lab's letter. Labs from `V` on are visitors'. */
function queueWith(spareMb: number) {
  const enqueue = createReportQueue(() => spareMb);
  const builds = new Map<string, { memoryMb: number; finish: () => void; fail: (why: Error) => void }>();
  const settle = () => vi.advanceTimersByTimeAsync(0);
  return {
    ask: (name: string, signal = new AbortController().signal) =>
      enqueue({
        lab: name.charAt(0) as LabCode,
        isClass: name < "V",
        signal,
        build: (memoryMb, stop) =>
          new Promise<BuiltReport>((resolve, fail) => {
            builds.set(name, { memoryMb, finish: () => resolve(ok(new Uint8Array())), fail });
            stop.addEventListener("abort", fail);
          }).finally(() => builds.delete(name)),
      }),
    builds,
    /** The memory of each report that is being built. */
    async running() {
      await settle();
      return Object.fromEntries([...builds].map(([name, { memoryMb }]) => [name, memoryMb]));
    },
    async finish(name: string) {
      await settle();
      builds.get(name)?.finish();
    },
  };
}

test.each([
  [500, { A: 500 }],
  [2_900, { A: 1_500 }],
  [3_000, { A: 1_500, B: 1_500 }],
  [64_000, { A: 1_500, B: 1_500, C: 1_500, D: 1_500 }],
])("%i MB to spare admits %o", async (spareMb, admitted) => {
  const queue = queueWith(spareMb);
  for (const name of ["A", "A2", "B", "C", "D", "E"]) void queue.ask(name);
  expect(await queue.running()).toEqual(admitted);
});

test("labs take turns, and classes go before visitors who asked earlier", async () => {
  const queue = queueWith(500);
  const answers = ["A", "V", "A2", "B"].map((name) => queue.ask(name));
  for (const name of ["A", "B", "A2", "V"]) {
    expect(await queue.running()).toEqual({ [name]: 500 });
    await queue.finish(name);
  }
  expect((await Promise.all(answers)).every((answer) => answer.ok)).toBe(true);
});

test("a class stops only the visitor's report that is in its way, and a visitor stops none", async () => {
  const queue = queueWith(3_000);
  const [, second] = ["V", "W", "X"].map((name) => queue.ask(name));
  expect(await queue.running()).toEqual({ V: 1_500, W: 1_500 });
  void queue.ask("A");
  expect(await second).toMatchObject(refused);
  expect(await queue.running()).toEqual({ V: 1_500, A: 1_500 });
});

test("a report that has waited 30 s is refused, and one that is being built goes on", async () => {
  const queue = queueWith(500);
  const [first, second] = ["A", "B"].map((name) => queue.ask(name));
  await vi.advanceTimersByTimeAsync(30_000);
  expect(await second).toMatchObject(refused);
  await queue.finish("A");
  expect(await first).toMatchObject({ ok: true });
  expect(await queue.running()).toEqual({});
});

test("reports that nobody wants any more make way", async () => {
  const queue = queueWith(500);
  const client = new AbortController();
  for (const name of ["A", "B"]) void queue.ask(name, client.signal);
  void queue.ask("C");
  expect(await queue.running()).toEqual({ A: 500 });
  client.abort();
  expect(await queue.running()).toEqual({ C: 500 });
});

test("a report that throws makes way", async () => {
  const queue = queueWith(500);
  const [first] = ["A", "B"].map((name) => queue.ask(name));
  await queue.running();
  queue.builds.get("A")?.fail(new Error("broken"));
  await expect(first).rejects.toThrow("broken");
  expect(await queue.running()).toEqual({ B: 500 });
});
