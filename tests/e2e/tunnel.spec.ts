import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { type Browser, test as base, expect, type Page } from "@playwright/test";
import { io } from "socket.io-client";
import { socketPath } from "../../lib/protocol/lab/wire";
import { hasNginx, startNginx } from "../server/proxies";
import { cloudflaredLog, writeFakeCloudflared } from "../support/fake-cloudflared";
import { headlessShell } from "../support/find-chromium";
import { freePort } from "../support/free-port";
import { hasProgram } from "../support/programs";
import { labInTab } from "./console-page";
import { command, type LabServer, startLabServer } from "./lab-server";
import { openSeat, primaryOf, putUntilOk, type Tab, until, waitForMesh } from "./tabs";

type Tunnel = {
  readonly server: LabServer;
  readonly publicUrl: string;
  readonly pid: number;
  readonly cutSilently: () => Promise<void>;
};

const fakeHosts = new URL("../support/fake-hosts.js", import.meta.url);

/** nginx plays the tunnel: it terminates TLS, and reports every visitor at the campus's public address. */
const test = base.extend<{ tunnel: Tunnel }>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the parameter list.
  tunnel: async ({}, use, testInfo) => {
    const [key, certificate] = [testInfo.outputPath("key.pem"), testInfo.outputPath("certificate.pem")];
    const request = "req -x509 -newkey rsa:2048 -nodes -subj /CN=tunnel.example".split(" ");
    execFileSync("openssl", [...request, "-keyout", key, "-out", certificate], { stdio: "ignore" });
    const port = await freePort();
    const publicUrl = `https://tunnel.example:${port}`;
    const folder = testInfo.outputPath("bin");
    writeFakeCloudflared(folder, [...cloudflaredLog.created(publicUrl), cloudflaredLog.connected], "stay");
    const server = await startLabServer(
      { PATH: folder, NODE_EXTRA_CA_CERTS: certificate, NODE_OPTIONS: `--import=${fakeHosts}` },
      "dist/main.js",
      ["--tunnel"],
    );
    const proxy = await startNginx("nginx.conf", {
      "127.0.0.1:3000": `127.0.0.1:${server.port}`,
      "location /": `listen 127.0.0.1:${port} ssl http2; ssl_certificate "${certificate}"; ssl_certificate_key "${key}"; location /`,
      $proxy_add_x_forwarded_for: "198.51.100.7",
    });
    const { pid } = JSON.parse(readFileSync(`${folder}/started.json`, "utf8"));
    let stopped: Promise<void> | undefined;
    const cutSilently = () => (stopped ??= proxy.stop());
    await use({ server, publicUrl, pid, cutSilently });
    await cutSilently();
    await server.kill("SIGTERM");
    await server.close();
    await expect(() => expect(() => process.kill(pid, 0)).toThrow()).toPass();
  },
});

const shell = headlessShell();
test.use({
  launchOptions: { ...shell, args: shell.args.map((arg) => arg.replace("lab.test", "tunnel.example")) },
});
test.skip(!hasNginx || !hasProgram("openssl"), "nginx or openssl is not installed");
test.afterEach(({ browser }) => Promise.all(browser.contexts().map((context) => context.close())));

/** A phone that can reach only the tunnel. */
async function isolatedPhone(browser: Browser) {
  const phone = await browser.newContext({ ignoreHTTPSErrors: true, isMobile: true, hasTouch: true });
  await phone.addInitScript("delete window.RTCPeerConnection");
  return phone;
}

async function scan(page: Page): Promise<string> {
  const label = await page
    .getByRole("img", { name: /^QR code of/ })
    .first()
    .getAttribute("aria-label");
  return label?.replace("QR code of ", "") ?? "";
}

test("the room check ignores local tabs, and finds phones that arrive through a tunnel", async ({
  browser,
  context,
  page,
  tunnel,
}) => {
  const url = `${tunnel.server.origin}/check`;
  for (const tab of [await context.newPage(), await context.newPage(), page]) await tab.goto(url);
  const headline = page.getByRole("heading", { level: 1 });
  await expect(page.getByText("More tabs")).toBeVisible();
  await expect(headline).toContainText("No phone");

  const invitation = await scan(page);
  expect(invitation).toContain(`${tunnel.publicUrl}/check#`);
  for (const verdict of [/One more/, /will do\.$/]) {
    await (await (await isolatedPhone(browser)).newPage()).goto(invitation);
    await expect(headline).toHaveText(verdict);
  }
  await expect(page.getByText("3 devices")).toBeVisible();
});

test("isolated phones join from the projector and fail over through a tunnel", async ({
  browser,
  page,
  tunnel: { server, publicUrl },
}) => {
  const lab = await startLesson(page, server);
  await page.goto(`${server.origin}/screen/${lab.code}`);
  await expect.poll(() => scan(page)).toBe(`${publicUrl}/lab/${lab.code}`);
  const tabs: Tab[] = [];
  for (let n = 0; n < 3; n += 1) tabs.push(await openSeat(await isolatedPhone(browser), await scan(page)));
  await command(server, lab, { do: "next" });
  await waitForMesh(tabs, "relay");

  const primary = await primaryOf(tabs);
  await primary.page.close();
  const survivors = tabs.filter((tab) => tab !== primary);
  await putUntilOk(await primaryOf(survivors), "x", 1);
  for (const tab of survivors) await until(tab, "has the new primary's write", ({ keys }) => keys.x === 1);
});

test("the pages withdraw the address of a tunnel that has closed", async ({ page, tunnel }) => {
  await page.goto(tunnel.server.origin);
  await page.getByRole("button", { name: /Failover, hands on/ }).click();
  const views = [page, page.frameLocator("iframe[title=Projector]")];
  for (const view of views) await expect(view.locator("main")).toContainText("tunnel.example");

  process.kill(tunnel.pid);
  for (const view of views) {
    await expect(view.getByText("The tunnel is down, so phones cannot")).toBeVisible();
    await expect(view.locator("main")).not.toContainText("tunnel.example");
    await expect(view.getByLabel(/^QR code of/)).toHaveCount(0);
  }
  await page.goto(`${tunnel.server.origin}/check`);
  await expect(page.getByText("The tunnel is down.")).toBeVisible();
});

async function startLesson(page: Page, server: LabServer) {
  await page.goto(server.origin);
  await page.getByRole("button", { name: /Failover, hands on/ }).click();
  await page.waitForURL(/console/);
  return labInTab(page);
}

test("a silent drop in an act is noticed, and not blamed on the phones", async ({
  browser,
  page,
  tunnel,
}) => {
  await expect.poll(tunnel.server.stdout, { timeout: 30_000 }).toContain("Looked up tunnel.example");
  const lab = await startLesson(page, tunnel.server);
  const tabs: Tab[] = [];
  for (let n = 0; n < 3; n += 1)
    tabs.push(await openSeat(await isolatedPhone(browser), `${tunnel.publicUrl}/lab/${lab.code}`));
  await command(tunnel.server, lab, { do: "next" });
  await waitForMesh(tabs, "relay");
  await command(tunnel.server, lab, { do: "next" });

  await tunnel.cutSilently();
  await expect(page.getByText("The tunnel is down, so phones cannot")).toBeVisible({ timeout: 60_000 });
  expect(tunnel.server.stdout()).toContain("The tunnel has dropped");
  await expect(page.getByText("Our lab server has lost contact with your sites")).toBeVisible();
  await expect(page.getByText(/unlock (your|their) phone/i)).toHaveCount(0);
});

test("the console warns before the class fills the tunnel", async ({
  page,
  tunnel: { server, publicUrl },
}) => {
  const { code } = await startLesson(page, server);
  const sockets = Array.from({ length: 120 }, () =>
    io(server.origin, {
      path: socketPath,
      transports: ["websocket"],
      forceNew: true,
      extraHeaders: { host: new URL(publicUrl).host },
    }),
  );
  const warning = page.getByText("The tunnel is getting full.");
  try {
    await expect(warning).toBeVisible({ timeout: 30_000 });
    // The console and its projector are on this computer, and do not count.
    const state = await (await fetch(`${server.origin}/api/labs/${code}`)).json();
    expect(state.tunnelConnections).toBe(120);
  } finally {
    for (const socket of sockets) socket.close();
  }
  await expect(warning).toBeHidden({ timeout: 30_000 });
});

test("a visitor can try it alone through a tunnel, but needs the key for a class", async ({
  browser,
  tunnel,
}) => {
  const page = await (await isolatedPhone(browser)).newPage();
  await page.goto(tunnel.publicUrl);
  await page.getByRole("button", { name: /Failover, hands on/ }).click();
  await expect(page.getByLabel("Server key")).toBeFocused();
  await page.keyboard.press("Escape");
  await page.getByRole("link", { name: "Try it alone" }).click();
  await expect(page.getByRole("button", { name: "Close Tokyo" })).toBeEnabled();
});
