import { expect, type Page } from "@playwright/test";
import { must } from "../../lib/kernel/assert";
import { withoutDeadlines } from "../../lib/teaching/lesson/by-hand";
import { shortLesson } from "../support/lessons";
import { startSchoolProxy } from "../support/school-proxy";
import { test } from "./fixtures";
import { command, createLab } from "./lab-server";
import { crashAndRestartWhenAsked } from "./pacing";
import { openClass, pressNext, primaryOf, run, showTakeaway, state, until, waitForMesh } from "./tabs";

test("with WebSocket and WebRTC blocked, a class completes an act over HTTP polling", {
  tag: "@long",
}, async ({ context, server }) => {
  // Relay-only ICE without a TURN server yields no candidates, so every direct connection fails.
  await context.addInitScript(() => {
    const Real = window.RTCPeerConnection;
    window.RTCPeerConnection = class extends Real {
      constructor(config?: RTCConfiguration) {
        super({ ...config, iceServers: [], iceTransportPolicy: "relay" });
      }
    };
  });
  const proxy = await startSchoolProxy(server.port, "refuses");
  const lesson = withoutDeadlines(shortLesson);
  const lab = await createLab(server, { lesson });
  const teacher = await context.newPage();
  await teacher.goto(`${proxy.origin}/console/${lab.code}#key=${lab.key}`);
  const students = [];
  for (let n = 0; n < 3; n += 1) {
    const page = await context.newPage();
    await page.goto(`${proxy.origin}/lab/${lab.code}`);
    students.push(page);
    await expect(teacher.getByText(new RegExp(`^${n + 1}students? here$`))).toBeVisible();
  }
  const now = teacher.getByRole("region", { name: "Now" });
  const step = (name: string) => expect(now.locator("[aria-current=step]")).toHaveText(name);
  await teacher.bringToFront();
  await pressNext(teacher);
  await step("Predict");
  await pressNext(teacher);
  await step("Break");
  // Next would bring the partition forward, perhaps to before any write has been replicated.
  await crashAndRestartWhenAsked(students);
  await step("Explain");
  await showTakeaway(teacher);
  await pressNext(teacher);
  await expect(teacher.getByRole("list", { name: "Earlier acts" })).toContainText(
    /The primary crashes\s*\d+ [a-z ]+ lost/,
  );
  expect(proxy.count("refuses")).toBeGreaterThan(0);
  proxy.close();
});

test("behind a proxy that silently drops WebSockets, pages use polling and upgrade once WebSockets work", async ({
  browser,
  server,
}) => {
  const proxy = await startSchoolProxy(server.port, "swallows");
  const lab = await createLab(server, { lesson: shortLesson });
  /** The transports with which each page and its frames tried to connect, in order. */
  const transportsByPage = new Map<Page, string[]>();
  /** Opens a page in its own context without WebRTC, which forces the relay. */
  async function open(path: string): Promise<Page> {
    const page = await (await browser.newContext()).newPage();
    await page.addInitScript(() => Reflect.deleteProperty(window, "RTCPeerConnection"));
    const tried: string[] = [];
    transportsByPage.set(page, tried);
    // With a session id it is an attempt to upgrade, which can come at any time.
    page.on("websocket", (socket) => {
      if (!socket.url().includes("sid=")) tried.push("websocket");
    });
    page.on("request", (request) => {
      if (/\/rt\/.*transport=polling/.test(request.url()) && !request.url().includes("sid="))
        tried.push("polling");
    });
    await page.goto(`${proxy.origin}${path}`);
    return page;
  }
  const teacher = await open(`/console/${lab.code}#key=${lab.key}`);
  const projectorLink = teacher.getByRole("link", { name: "Open the projector" });
  await expect(projectorLink).toBeVisible();
  const projector = await open(`/screen/${lab.code}`);
  await expect(projector.getByRole("heading", { name: "Scan to join" })).toBeVisible();
  const seats: Page[] = [];
  for (const count of [/^1 site/, /^2 sites/]) {
    const seat = await open(`/lab/${lab.code}`);
    seats.push(seat);
    await expect(seat.getByRole("heading", { level: 1 })).toHaveText(/^You are /);
    await expect(projector.getByRole("heading", { level: 1 })).toHaveText(count);
  }
  await command(server, lab, { do: "next" });
  const relayed = (page: Page) =>
    state({ page }).then(({ links }) => links.map(({ status, via }) => `${status} via ${via}`).join());
  // The time to connect is covered by the contract tests.
  for (const seat of seats) await expect.poll(() => relayed(seat)).toBe("up via relay");

  // The console connects twice: for itself and, some time later, for its preview of the projector.
  const tried = must(transportsByPage.get(teacher), "the console's transports");
  await expect.poll(() => tried.filter((transport) => transport === "polling")).toHaveLength(2);
  // The working transport is remembered across a reload.
  const before = tried.length;
  await teacher.reload();
  await expect(projectorLink).toBeVisible();
  await expect.poll(() => tried.slice(before)).toEqual(["polling", "polling"]);

  const connections = () =>
    [...transportsByPage.values()].flat().filter((transport) => transport === "polling").length;
  const begun = connections();
  proxy.treat("carries");
  // One each for console, preview and projector, two for a seat with its relay. Each tries again every 30 s.
  await expect.poll(() => proxy.count("carries"), { timeout: 100_000 }).toBe(7);
  await expect.poll(() => relayed(seats[0] as Page)).toBe("up via relay");
  expect(connections()).toBe(begun);
  proxy.close();
});

test("a synchronous write falls back to the relay when UDP is blocked mid-lesson", async ({
  context,
  server,
}) => {
  await context.addInitScript(() => {
    const { send } = RTCDataChannel.prototype;
    // As behind a firewall that drops datagrams: the channel looks open, and nothing arrives.
    RTCDataChannel.prototype.send = function (this: RTCDataChannel, data: never) {
      if (!("isUdpBlocked" in window)) send.call(this, data);
    };
  });
  const lab = await createLab(server, { preset: "postgres-sync", sites: 3 });
  const tabs = await openClass(context, server, lab, 3);
  await waitForMesh(tabs, "direct");
  const primary = await primaryOf(tabs);
  expect(await run(primary, "put", "x", "before")).toMatchObject({ status: "ok" });
  await Promise.all(
    tabs.map(({ page }) => page.evaluate(() => Object.assign(window, { isUdpBlocked: true }))),
  );
  // The one-second fallback delay is unit-tested in virtual time.
  expect(await run(primary, "put", "x", "after")).toMatchObject({ status: "ok" });
  await until(primary, "says that it is relayed", ({ links }) => links.every(({ via }) => via === "relay"));
});
