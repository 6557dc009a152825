import { expect, test } from "@playwright/test";
import { lanAddresses } from "../../server/adapters";
import { command, createLab, lessonReport, startLabServer } from "./lab-server";
import { openSeat, putUntilOk, type Tab } from "./tabs";

const longHost = "recommendations-measurement-somewhere-knowledge.tunnels.example";

test("console and projector follow a change of the server's address", async ({ context }) => {
  const server = await startLabServer();
  try {
    const { code, key } = await createLab(server, {});
    let host = "192.0.2.1";
    await context.route(`**/api/labs/${code}`, (route) =>
      route.fulfill({ json: { code, joinUrls: [`http://${host}/lab/${code}`] } }),
    );
    for (const path of [`console/${code}#key=${key}`, `screen/${code}`, `screen/${code}?at=http://${host}`]) {
      const page = await context.newPage();
      await Promise.all([
        page.waitForResponse(`**/api/labs/${code}`),
        page.goto(`http://127.0.0.1:${server.port}/${path}`),
      ]);
      await expect(page.locator("body")).toContainText(host);
    }
    host = "192.0.2.2";
    for (const page of context.pages()) await expect(page.locator("body")).toContainText(host);
  } finally {
    await server.close();
  }
});

test("the console names the adapter behind each address", async ({ page }) => {
  const [best] = lanAddresses();
  test.skip(best === undefined, "this machine has no network address");
  const server = await startLabServer();
  try {
    await page.goto((await createLab(server, { lesson: "hands-on" })).consoleUrl);
    await page.getByText("Use another address").click();
    const options = page.getByLabel("Address for students").getByRole("option");
    await expect(options.first()).toHaveText(`${best?.address}:${server.port} (${best?.label})`);
  } finally {
    await server.close();
  }
});

test("a HOST that is another name for loopback offers phones no address", async () => {
  // Every system resolves this name, and only the lookup shows that it is loopback.
  const server = await startLabServer({ HOST: "LOCALHOST" });
  try {
    await expect.poll(server.stdout).toContain("other devices cannot join");
    expect(server.stdout()).not.toContain("QR code");
  } finally {
    await server.close();
  }
});

test("the console says that a path in PUBLIC_URL is ignored", async ({ page }) => {
  const server = await startLabServer({ PUBLIC_URL: "https://school.example/faultline" });
  try {
    await page.goto((await createLab(server, { lesson: "hands-on" })).consoleUrl);
    await expect(page.getByText("needs its own host name")).toBeVisible();
  } finally {
    await server.close();
  }
});

test("an address as long as a tunnel's stays above the projector's footer", async ({ page }) => {
  const server = await startLabServer({ PUBLIC_URL: `https://${longHost}` });
  try {
    for (const request of [{ lesson: "hands-on" }, {}]) {
      await page.goto(`${server.origin}/screen/${(await createLab(server, request)).code}`);
      const address = page.getByRole("region", { name: "How to join" }).getByText(longHost);
      const bottom = await address.evaluate((text) => text.getBoundingClientRect().bottom);
      const footerTop = await page.locator("footer").evaluate((footer) => footer.getBoundingClientRect().top);
      expect(Math.floor(bottom)).toBeLessThanOrEqual(footerTop);
    }
  } finally {
    await server.close();
  }
});

test("an address as long as a tunnel's stays on one line of the rejoin bar", async ({ context, page }) => {
  const server = await startLabServer({ PUBLIC_URL: `https://${longHost}` });
  try {
    const lab = await createLab(server, { lesson: "hands-on" });
    const student = await openSeat(context, lab.seatUrl);
    await command(server, lab, { do: "addBots", count: 2 });
    await command(server, lab, { do: "act", id: "close-the-tab" });
    await student.page.close();
    await page.goto(`${server.origin}/screen/${lab.code}`);
    const bar = page.getByRole("complementary", { name: "How to rejoin" });
    const bottom = await bar.getByText(longHost).evaluate((text) => text.getBoundingClientRect().bottom);
    expect(bottom).toBeLessThanOrEqual(await bar.evaluate((box) => box.clientHeight));
    expect(await bar.evaluate((box) => box.clientHeight / innerHeight)).toBeLessThan(0.05);
  } finally {
    await server.close();
  }
});

test("a pause puts the QR code on the projector while a student is away", async ({ context, page }) => {
  const server = await startLabServer({ PUBLIC_URL: `https://${longHost}` });
  try {
    const lab = await createLab(server, { lesson: "hands-on" });
    const student = await openSeat(context, lab.seatUrl);
    await command(server, lab, { do: "addBots", count: 2 });
    await command(server, lab, { do: "act", id: "close-the-tab" });
    await command(server, lab, { do: "freeze" });
    await page.goto(`${server.origin}/screen/${lab.code}`);
    const qrCode = page.getByLabel(`QR code of https://${longHost}/lab/${lab.code}`);
    const banner = page.getByText("Paused by the teacher");
    await expect(banner).toBeVisible();
    await expect(qrCode).toHaveCount(0);

    await student.page.close();
    await expect(qrCode).toBeInViewport({ ratio: 1 });
    const bottom = await page.getByText(longHost).evaluate((text) => text.getBoundingClientRect().bottom);
    expect(bottom).toBeLessThanOrEqual(await banner.evaluate((box) => box.getBoundingClientRect().top));
    await command(server, lab, { do: "unfreeze" });
    await expect(qrCode).toHaveCount(0);
  } finally {
    await server.close();
  }
});

const predict = ({ page }: Tab) => page.getByText("Under 1.5 seconds").click();

test("the teacher removes the seats that students left at an old address", async ({
  browser,
  context,
  page,
}) => {
  const server = await startLabServer();
  try {
    const lab = await createLab(server, { lesson: "hands-on" });
    const oldAddress = await browser.newContext();
    const before = await openSeat(oldAddress, lab.seatUrl);
    await command(server, lab, { do: "addBots", count: 2 });
    await command(server, lab, { do: "act", id: "close-the-tab" });
    await predict(before);
    await page.goto(lab.consoleUrl);
    const projector = page.frameLocator("iframe[title=Projector]").locator("main");
    await expect(projector).toContainText(/1\s*of 1/);
    await oldAddress.close();
    const student = await openSeat(context, lab.seatUrl);
    await command(server, lab, { do: "act", id: "close-the-tab" });
    await expect(projector).toContainText(/1\s*of 2/);
    await expect(page.locator("footer")).toContainText("1has answered");
    await predict(student);
    await expect(projector).toContainText(/2\s*of 2/);
    await expect(page.getByText("1 phone is asleep or away")).toBeVisible();

    await page.getByRole("button", { name: "Remove absent students" }).click();
    await page.getByRole("dialog").getByRole("button", { name: "Remove" }).click();
    await expect(page.getByText("1 phone is asleep or away")).toBeHidden();
    await expect(projector).toContainText(/1\s*of 1/);
    expect(await lessonReport(server, lab)).toMatchObject({ students: 1, bots: 2 });
    await putUntilOk(student, "x", 1);
  } finally {
    await server.close();
  }
});
