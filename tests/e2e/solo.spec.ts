import { expect, type Page } from "@playwright/test";
import { presets } from "../../lib/cluster/presets/all";
import { test } from "./fixtures";

/** The part of the page's scripting API that these tests use. */
type SoloScript = {
  readonly ready: Promise<void>;
  readonly pause: () => void;
  readonly goTo: (ms: number) => void;
  readonly perform: (verb: object) => void;
  readonly scenario: () => Promise<{ readonly durationMs: number }>;
};

/** Opens a new run and pauses it once it has a primary. */
async function openPaused(page: Page, origin: string): Promise<void> {
  await page.goto(`${origin}/solo`);
  await expect(page.getByRole("group", { name: "Frankfurt", exact: true })).toHaveText(/primary/);
  await page.evaluate(async () => {
    const run = Reflect.get(window, "faultline") as unknown as SoloScript;
    await run.ready;
    run.pause();
  });
}

test("a user breaks and heals a cluster, shares the run by link and compares systems", {
  tag: "@gate",
}, async ({ server, page, context }) => {
  await page.goto(`${server.origin}/solo`);
  const city = (name: string) => page.getByRole("group", { name, exact: true });
  await expect(city("Frankfurt")).toHaveText(/primary/);
  // The map is drawn before the run starts, and the site must hold a value when it crashes.
  const row = page.locator("[data-board] [data-site=frankfurt]");
  await expect(row).toHaveText(/Votes: \w+/);
  // Pause, so that slow clicks cannot miss the short outage.
  await page.getByRole("button", { name: "Pause playback" }).click();
  await page.getByRole("button", { name: /^Frankfurt/ }).click();
  await page.getByRole("button", { name: "Isolate" }).click();
  await expect(page.getByRole("region", { name: "Faults for Frankfurt" })).toHaveCount(0);
  await expect(page.getByRole("button", { name: /^Frankfurt,/ })).toBeFocused();
  await page.keyboard.press("Enter");
  await page
    .getByRole("region", { name: "Faults for Frankfurt" })
    .getByRole("button", { name: "Crash" })
    .click();
  await page.evaluate(async () => {
    const run = Reflect.get(window, "faultline") as unknown as SoloScript;
    run.goTo((await run.scenario()).durationMs + 2000);
  });
  const outage = page.getByText("Nobody can write");
  await expect(outage).toBeVisible();
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await expect(outage).toHaveCount(0);
  await expect(row).toHaveText(/dead.*Votes: \w+.*Restart/);
  await page.getByRole("button", { name: "Heal everything" }).click();
  await expect(city("Frankfurt")).toHaveText(/replica/);

  await page.getByRole("button", { name: "Pause playback" }).click();
  // The address already holds an earlier moment of the run, which must not pass for the link.
  await page.evaluate(() => history.replaceState(null, "", location.pathname));
  await page.getByRole("button", { name: "Copy link" }).click();
  await expect(page).toHaveURL(/#1./);
  const time = (on: typeof page) => on.getByLabel("Elapsed time").textContent();
  const other = await context.newPage();
  await other.goto(page.url());
  await other.getByRole("button", { name: "Pause playback" }).click();
  await expect(other.getByRole("group", { name: "Frankfurt", exact: true })).toHaveText(/replica/);
  expect(await time(other)).not.toBe("0:00");

  await other.close();
  await page.getByRole("button", { name: "What if?" }).click();
  await expect(page.getByRole("heading", { level: 1 })).toContainText("Your system lost");
  await expect(page.getByRole("row", { name: /^Raft consensus/ })).toBeVisible();
  const systems = page.getByRole("row").filter({ has: page.getByRole("cell") });
  await expect(systems).toHaveCount(4);
  await page.getByLabel("What to compare").selectOption("Compare all systems");
  // One row per preset, since all of them support five cities. That takes about 15 s of CPU time on a core shared with
  // other tests. The benchmark measures the speed.
  await expect(systems).toHaveCount(presets.length, { timeout: 150_000 });
  await expect(page.getByRole("row", { name: "Active-passive: one primary" })).toBeVisible();
  await page.getByLabel("Sort or group systems").selectOption("Can acknowledged writes be lost?");
  await expect(page.getByRole("row", { name: "Not in a crash or partition" })).toBeVisible();
  await page.getByLabel("Find a system").fill("valkey");
  await expect(systems).toHaveCount(2);
});

test("on a phone a fault does not shift the map, and What if? shows losses without scrolling", async ({
  server,
  page,
}) => {
  for (const width of [390, 360]) {
    await page.setViewportSize({ width, height: 844 });
    await openPaused(page, server.origin);
    const map = page.getByLabel("Map");
    const before = await map.boundingBox();
    await page.evaluate(() => {
      const run = Reflect.get(window, "faultline") as unknown as SoloScript;
      run.goTo(8000);
      run.perform({ do: "crash", site: "frankfurt" });
      run.goTo(10_000);
    });
    await expect(page.getByText("Nobody can write")).toBeVisible();
    await expect(page.getByRole("button", { name: "Heal everything" })).toBeInViewport({ ratio: 1 });
    // The presets load lazily.
    await expect(page.getByRole("option", { name: /^etcd/ })).toBeAttached();
    expect(await map.boundingBox()).toEqual(before);
  }
  await page.getByRole("button", { name: "What if?" }).click();
  const row = page.getByRole("row", { name: /^Raft consensus/ });
  await expect(row).toBeVisible();
  await expect(page.getByRole("columnheader", { name: "writes lost" })).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole("columnheader", { name: "longest wait" })).toBeInViewport({ ratio: 1 });
});

test("a link copied before the last action keeps the whole run when reshared and in What if?", async ({
  server,
  page,
}) => {
  await openPaused(page, server.origin);
  await page.evaluate(() => {
    const run = Reflect.get(window, "faultline") as unknown as SoloScript;
    run.goTo(8000);
    run.perform({ do: "crash", site: "frankfurt" });
    run.goTo(12_000);
    run.goTo(3000);
  });
  for (const time of ["first", "second"]) {
    await expect(page.getByLabel("Elapsed time"), time).toContainText("0:03");
    await page.getByRole("button", { name: "Copy link" }).click();
    await expect(page).toHaveURL(/#1./);
    await page.reload();
    await expect(page.getByRole("group", { name: "Frankfurt", exact: true })).toHaveText(/primary/);
    await page.evaluate(() => {
      const run = Reflect.get(window, "faultline") as unknown as SoloScript;
      run.pause();
      run.goTo(3000);
    });
  }
  await page.getByRole("button", { name: "What if?" }).click();
  await expect(page.getByText("same 23.0 s")).toBeVisible();
  await expect(page.getByRole("row", { name: /^Raft consensus/ })).toBeVisible();
});

test("a loss marker opens its explanation: a diagram, an event list and the violated guarantees", async ({
  server,
  page,
}) => {
  await openPaused(page, server.origin);
  // Frankfurt's local clients still reach it, so the writes it acknowledges are lost in the failover.
  await page.evaluate(() => {
    const run = Reflect.get(window, "faultline") as unknown as SoloScript;
    run.goTo(5000);
    run.perform({ do: "partition", groups: [["frankfurt"]] });
    run.goTo(6500);
    run.perform({ do: "crash", site: "frankfurt", disk: "kept" });
    run.goTo(12_000);
  });
  const result = page.getByRole("region", { name: "Latest result" });
  await expect(result.getByRole("heading")).toHaveText(/took over.*never received \d+ saved votes/);
  await expect(result.getByText("acknowledged and lost").first()).toBeAttached();
  await page.getByRole("button", { name: /lost at .*: why\?$/ }).click();
  const headline = page.getByRole("heading", { level: 1 });
  await expect(headline).toContainText("never crossed");
  await expect(headline).toContainText("took over");
  await page.getByText("Show these events as a list").click();
  await expect(page.getByText(/^.*Frankfurt saves .*’s vote/)).toBeVisible();
  await page.getByRole("button", { name: "Check consistency guarantees" }).click();
  await page
    .getByRole("button", { name: /^Show me/ })
    .first()
    .click();
  await expect(headline).toContainText("Guarantee violated:");
  await page.getByRole("button", { name: "Back to the run" }).click();
  await page.getByRole("button", { name: "Why?", exact: true }).click();
  await expect(headline).toContainText("never crossed");
  await page.keyboard.press("Escape");
  await expect(page.getByRole("button", { name: "Play", exact: true })).toBeVisible();
});

test("the layout scales with the window, including the city card and the timeline", async ({
  server,
  page,
}) => {
  const widthsAt = async (times: number) => {
    await page.setViewportSize({ width: 1366 * times, height: 768 * times });
    await openPaused(page, server.origin);
    await page.getByRole("button", { name: /^Frankfurt(?! to )/ }).click();
    const parts = [
      page.getByRole("button", { name: "What if?" }),
      page
        .getByRole("region", { name: "Faults for Frankfurt" })
        .getByRole("button", { name: "Crash", exact: true })
        .locator(".."),
      page.getByRole("region", { name: "Time" }).locator("circle"),
    ];
    return Promise.all(parts.map(async (part) => (await part.boundingBox())?.width ?? Number.NaN));
  };
  const [small, large] = [await widthsAt(1), await widthsAt(2)];
  for (const [n, width] of small.entries()) expect(Math.abs((large[n] ?? 0) / width - 2)).toBeLessThan(0.1);
});

test("a scenario from the list narrates events as they happen and pauses at its end", async ({
  server,
  page,
}) => {
  await page.goto(`${server.origin}/solo?scenario`);
  await page
    .getByRole("link", { name: "Failover with asynchronous replication loses an acknowledged write" })
    .click();
  const story = page.getByRole("list", { name: "The story so far" });
  await expect(story).toContainText(/\w/);
  // A second Worker writes the narration, by which time playback may have passed the failover.
  await page.evaluate(() => {
    const run = Reflect.get(window, "faultline") as unknown as SoloScript;
    run.pause();
    run.goTo(3000);
  });
  await expect(story).toContainText("x = A in Mumbai: acknowledged");
  await expect(story).not.toContainText("lost");
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await expect(page.getByRole("button", { name: "Pause playback" })).toBeVisible();
  await page.evaluate(() => (Reflect.get(window, "faultline") as unknown as SoloScript).goTo(25_000));
  await expect(story).toContainText(/1 acknowledged write lost.*Only Mumbai/);
  await expect(page.getByRole("button", { name: "Play", exact: true })).toBeVisible();
});

test("a broken link shows an error and offers a new run", async ({ server, page }) => {
  await page.goto(`${server.origin}/solo#1abc`);
  await expect(page.getByRole("heading", { level: 1 })).toContainText("cannot be opened");
  await page.getByRole("button", { name: "Start a new run" }).click();
  await expect(page.getByRole("group", { name: "Lagos", exact: true })).toHaveText(/replica/);
});

test("the map renders before the simulation Worker responds", async ({ server, page }) => {
  // A Worker that receives nothing never responds.
  await page.addInitScript(() => {
    Worker.prototype.postMessage = () => {};
  });
  await page.goto(`${server.origin}/solo`);
  await expect(page.getByRole("group", { name: "Frankfurt", exact: true })).toHaveText(/primary/);
  await expect(page.getByRole("button", { name: /^Frankfurt/ })).toBeVisible();
  await expect(page.getByLabel("Elapsed time")).toHaveText(/^0:00/);
});

test("the Save menu works where buttons take no focus, and shows its errors", async ({ server, page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.route(/one-file\.html/, (route) => route.abort());
  await openPaused(page, server.origin);
  // As in Safari: pressing a button clears the focus instead of taking it.
  await page.evaluate(() =>
    addEventListener("mousedown", (event) => {
      if (!(event.target instanceof Element && event.target.closest("button"))) return;
      event.preventDefault();
      if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
    }),
  );
  const [menu, csv] = [page.getByText("Save", { exact: true }), page.getByRole("button", { name: /^CSV/ })];
  await menu.click();
  await page.getByRole("button", { name: /^Web page/ }).click();
  await expect(page.getByText("Could not save")).toBeInViewport({ ratio: 1 });
  const download = page.waitForEvent("download");
  await csv.click();
  expect((await download).suggestedFilename()).toBe("faultline.csv");
  await menu.click();
  await expect(csv).toBeVisible();
  await page.getByLabel("Elapsed time").click();
  await expect(csv).toBeHidden();
});

test("What if? states its workload, blames a shared key for its losses and fits ten rows on a laptop", async ({
  server,
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 700 });
  await openPaused(page, server.origin);
  await page.evaluate(() => {
    const run = Reflect.get(window, "faultline") as unknown as SoloScript;
    run.goTo(500);
    run.perform({ do: "partition", groups: [["frankfurt"]] });
  });
  await page.getByRole("button", { name: "What if?" }).click();
  await expect(page.getByText(/5 clients.*one shared key/)).toBeVisible();
  await expect(page.getByRole("row", { name: /^Raft consensus/ })).toContainText("still down");
  await page.getByLabel("What to compare").selectOption("Compare all systems");
  const dynamo = page.getByRole("row", { name: /^DynamoDB/ }).getByRole("cell");
  const lost = dynamo.nth(1);
  await expect(lost).toHaveText(/^\s*[1-9]\d*$/, { timeout: 150_000 });
  const systems = page.getByRole("row").filter({ has: page.getByRole("cell") });
  await expect(systems.nth(9)).toBeInViewport({ ratio: 1 });
  await page.getByLabel("One key per client").check();
  await expect(lost).toHaveText("0", { timeout: 90_000 });
});

test("a link opens a rehearsal at the act it names, with that act's takeaway", async ({ server, page }) => {
  await page.goto(`${server.origin}/solo?lesson=taster&act=room-splits).`);
  await expect(page.getByLabel("Act", { exact: true })).toHaveValue("1");
  await expect(page.getByRole("region", { name: "Takeaway" })).toHaveText(/\w: \w/);
});
