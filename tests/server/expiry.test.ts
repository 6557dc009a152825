import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { rehearsalOf } from "../../app/_shared/lab/api";
import { join } from "./fake-seat";
import { connect, createLab, startServer, type TestServer, until } from "./harness";

const labTtlMs = 3_600_000;
let server: TestServer;

beforeEach(async () => {
  // Expiry follows the system clock, not the server's.
  vi.useFakeTimers({ toFake: ["Date", "setInterval", "clearInterval"] });
  server = await startServer({ config: { labTtlMs } });
});
afterEach(async () => {
  await server.close();
  vi.useRealTimers();
});

const statusOf = async ({ code }: { readonly code: string }) =>
  (await fetch(`${server.origin}/api/labs/${code}`)).status;

test("an expired lab notifies its seats and is erased", async () => {
  const lab = await createLab(server);
  const tab = await join(server, lab.code);
  vi.setSystemTime(Date.now() + labTtlMs);
  vi.advanceTimersByTime(5000);
  await until("the seat is told", () => tab.received.over === "lab-ended");
  expect(await statusOf(lab)).toBe(404);
  tab.close();
});

test("time spent asleep counts towards a lab's expiry, but not for labs created afterwards", async () => {
  const before = await createLab(server);
  vi.setSystemTime(Date.now() + 2 * labTtlMs);
  const after = await createLab(server);
  expect(await statusOf(before)).toBe(404);
  expect(await statusOf(after)).toBe(200);
});

test("ttlMinutes can shorten a lab's life, but not lengthen it", async () => {
  const short = await createLab(server, { oneCluster: true, ttlMinutes: 5 });
  const long = await createLab(server, { ttlMinutes: 600 });
  vi.setSystemTime(Date.now() + 5 * 60_000);
  expect([await statusOf(short), await statusOf(long)]).toEqual([404, 200]);
  vi.setSystemTime(Date.now() + labTtlMs);
  expect(await statusOf(long)).toBe(404);
});

test("a rehearsal lasts one day", async () => {
  const dayMs = 86_400_000;
  await server.close();
  server = await startServer();
  const taught = await createLab(server, { lesson: "hands-on" });
  const rehearsed = await createLab(server, rehearsalOf({ lesson: "hands-on" }));
  vi.setSystemTime(Date.now() + dayMs);
  expect([await statusOf(taught), await statusOf(rehearsed)]).toEqual([200, 404]);
});

test("the console and the projector can tell an ended lab from one that the server does not know", async () => {
  const { code, key } = await createLab(server);
  await Promise.all(server.labs.all().map(server.labs.erase));
  for (const auth of [{ as: "console", key }, { as: "screen" }]) {
    const refusalOf = (code: string) =>
      connect(server, "control", { ...auth, code }).catch(({ data }) => data);
    const unknown = { code: "LAB_NOT_FOUND", message: expect.any(String) };
    expect(await refusalOf("ZZZZZZ")).toEqual(unknown);
    expect(await refusalOf(code)).toEqual({ ...unknown, ended: true });
  }
});
