/** Runs a page's real seat against a real server, in a simulated window without WebRTC. */
import "fake-indexeddb/auto";
import { IDBFactory } from "fake-indexeddb";
import { Window } from "happy-dom";
import { expect, onTestFinished, test, vi } from "vitest";
import { createSeat } from "@/lib/tab/seat/seat";
import { join } from "./fake-seat";
import { createLab, startServer } from "./harness";

function openWindow(url: string): Window {
  const window = new Window({ url });
  const { document, navigator, screen, sessionStorage } = window;
  const { fetch } = globalThis;
  const globals = {
    window,
    document,
    navigator,
    screen,
    sessionStorage,
    indexedDB: new IDBFactory(),
    matchMedia: (query: string) => window.matchMedia(query),
    fetch: (path: string, init?: RequestInit) => fetch(new URL(path, url), init),
  };
  for (const [name, value] of Object.entries(globals)) vi.stubGlobal(name, value);
  onTestFinished(() => void vi.unstubAllGlobals());
  return window;
}

test("a primary whose tab closes releases its lease, so the failover waits for no timeout", async () => {
  const server = await startServer();
  onTestFinished(() => server.close());
  const { code } = await createLab(server, { preset: "postgres-async", sites: 2 });
  const window = openWindow(`${server.origin}/lab/${code}`);
  const seat = createSeat({ code, preference: {} });
  onTestFinished(seat.close);
  await expect.poll(() => seat.run({ f: "put", key: "x", value: 1 })).toMatchObject({ status: "ok" });
  const replica = await join(server, code);
  onTestFinished(replica.close);
  replica.keepBeating();
  const messages: unknown[] = [];
  replica.coordination.onAny((_, message) => messages.push(message));

  window.dispatchEvent(new window.Event("pagehide"));
  await expect.poll(() => replica.received.view?.primary).toBe(replica.claim.site);
  const released = expect.objectContaining({
    primary: null,
    reason: "Mumbai shut down and released its lease.",
  });
  expect(messages).toContainEqual(expect.objectContaining({ type: "view", view: released }));
});
