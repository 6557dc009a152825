import { type Browser, type BrowserContext, expect, type Page } from "@playwright/test";
import type { ActStep } from "../../lib/protocol/lab/lesson";
import { type CreatedLab, command, type LabServer, readLab } from "./lab-server";

/** Explicit, because the benchmarks use these helpers without Playwright's configuration. */
const timeout = 60_000;

/** The part of a seat's `window.faultline` API that the tests use. */
type SeatScript = {
  ready: Promise<unknown>;
  site: string;
  pod: string;
  state: () => SeatState;
  crash: () => Promise<void>;
} & Record<string, (...args: unknown[]) => Promise<OpResult>>;
type OpResult = {
  status: string;
  value: unknown;
  version: string | null;
  error: string | null;
  tookMs: number;
};
type SeatState = {
  role: string;
  epoch: number;
  primary: string | null;
  position: { epoch: number; lsn: number };
  lagOps: number | null;
  links: { to: string; status: string; via: string; rttMs: number | null }[];
  keys: Record<string, unknown>;
  merges: Record<string, Record<string, unknown>>;
  act: { id: string; step: string; prompt: string | null } | null;
};

/** One real tab that runs a site. */
export type Tab = { readonly page: Page; readonly site: string };

/** Navigates and waits for hydration, which can follow the load event. Until then, a page's controls have no handlers. */
export async function gotoHydrated(page: Page, url: string): Promise<void> {
  await page.goto(url);
  // Next adds this element once the page has hydrated.
  await expect(page.locator("next-route-announcer"), url).toBeAttached();
}

/** Opens a seat and waits until its site runs. */
export async function openSeat(context: BrowserContext, url: string): Promise<Tab> {
  const page = await context.newPage();
  await page.goto(url);
  return { page, site: await siteOf(page) };
}

/** Waits until the seat is ready and returns its site. */
export async function siteOf(page: Page): Promise<string> {
  await page.waitForFunction(() => "faultline" in window);
  return page.evaluate(async () => {
    const script = (window as unknown as { faultline: SeatScript }).faultline;
    await script.ready;
    return script.site;
  });
}

/** Opens `count` seats in tabs of one browser context. */
export async function openClass(
  context: BrowserContext,
  server: Pick<LabServer, "origin">,
  lab: CreatedLab,
  count: number,
): Promise<Tab[]> {
  const tabs: Tab[] = [];
  for (let n = 0; n < count; n += 1) tabs.push(await openSeat(context, `${server.origin}/lab/${lab.code}`));
  return tabs;
}

/** Too narrow for the live map. Several maps drawn without a GPU starve the sites of a small machine. */
export const narrowWindow = { viewport: { width: 600, height: 720 } };

/** Opens `count` seats, each in a browser context of its own (as on different machines). */
export async function openSeparateClass(
  browser: Browser,
  server: LabServer,
  lab: CreatedLab,
  count: number,
): Promise<Tab[]> {
  const tabs: Tab[] = [];
  for (let n = 0; n < count; n += 1) {
    tabs.push(await openSeat(await browser.newContext(), `${server.origin}/lab/${lab.code}`));
  }
  return tabs;
}

/** Playwright keeps every page visible. */
export function setHidden(page: Page, value: boolean): Promise<void> {
  return page.evaluate((value) => {
    Object.defineProperty(document, "hidden", { value, configurable: true });
    document.dispatchEvent(new Event("visibilitychange"));
  }, value);
}

/** Opens each seat's Details view. */
export async function openDetails(...tabs: readonly Pick<Tab, "page">[]): Promise<void> {
  for (const { page } of tabs) {
    await page.getByRole("button", { name: "Details" }).click();
    await expect(page.getByRole("button", { name: "Close" })).toBeVisible();
  }
}

/** Reads the seat's state through its scripting API. */
export function state(tab: Pick<Tab, "page">): Promise<SeatState> {
  return tab.page.evaluate(() => (window as unknown as { faultline: SeatScript }).faultline.state());
}

/** Runs one operation in the tab, as a student's script would. */
export function run(tab: Pick<Tab, "page">, verb: string, ...args: unknown[]): Promise<OpResult> {
  return tab.page.evaluate(
    ([name, given]) => {
      const script = (window as unknown as { faultline: SeatScript }).faultline;
      const call = script[name];
      if (call === undefined) throw new Error(`no ${name}`);
      return call(...given);
    },
    [verb, args] as const,
  );
}

/** Waits until `probe` of the tab's state is true, and returns that state. */
export async function until(tab: Tab, what: string, probe: (seat: SeatState) => boolean): Promise<SeatState> {
  let last: SeatState | null = null;
  await expect
    .poll(
      async () => {
        last = await state(tab);
        // Return the state instead of false, so that a failure prints it.
        return probe(last) || last;
      },
      { message: `${tab.site}: ${what}`, timeout, intervals: [100] },
    )
    .toBe(true);
  if (last === null) throw new Error("no state");
  return last;
}

/** Waits until the tabs form a full mesh, optionally over the given path. */
export async function waitForMesh(tabs: readonly Tab[], via?: string): Promise<void> {
  for (const tab of tabs) {
    await until(tab, "linked with every other tab", ({ links }) => {
      const up = links.filter((link) => link.status === "up" && (via === undefined || link.via === via));
      return up.length === tabs.length - 1;
    });
  }
}

/** Waits until one of the tabs is primary and returns it. */
export async function primaryOf(tabs: readonly Tab[]): Promise<Tab> {
  let found: Tab | undefined;
  async function isFound(): Promise<boolean> {
    for (const tab of tabs) if ((await state(tab)).role === "primary") found = tab;
    return found !== undefined;
  }
  await expect.poll(isFound, { intervals: [100] }).toBe(true);
  if (found === undefined) throw new Error("no primary");
  return found;
}

export const putUntilOk = (tab: Tab, key: string, value: unknown) => writeUntilOk(tab, "put", key, value);

/** Retries a write until it is acknowledged: a site that is short of processor time refuses some. */
export async function writeUntilOk(tab: Tab, verb: string, key: string, value: unknown): Promise<OpResult> {
  let last: OpResult | null = null;
  await expect
    .poll(
      async () => {
        last = await run(tab, verb, key, value);
        return last.status;
      },
      { timeout, intervals: [50] },
    )
    .toBe("ok");
  if (last === null) throw new Error("no result");
  return last;
}

/** Sends Next until the act is at `step`. One Next may not do: the server ignores it just after an automatic step. */
export async function advanceTo(server: LabServer, lab: CreatedLab, step: ActStep): Promise<void> {
  await expect(async () => {
    const { lesson } = await readLab<{ lesson: { act: { step: ActStep } | null } }>(server, lab);
    if (lesson.act?.step !== step) await command(server, lab, { do: "next" });
    expect(lesson.act?.step).toBe(step);
  }).toPass({ intervals: [1000], timeout });
}

export const nextButton = (teacher: Page) => teacher.getByRole("button", { name: /^Next/ });

/** Presses Next by a key, once the guard against double presses has ended. */
export async function pressNext(teacher: Page, key = "Space"): Promise<void> {
  await expect(nextButton(teacher)).toBeEnabled();
  await teacher.keyboard.press(key);
}

/** Passes over slides until Next has this label. */
export async function pressNextUntil(teacher: Page, label: string, key = "Space"): Promise<void> {
  for (;;) {
    await expect(nextButton(teacher)).toBeEnabled();
    const shown = (await nextButton(teacher).textContent()) ?? "";
    if (shown.includes(label)) return;
    await pressNext(teacher, key);
    await expect(nextButton(teacher)).not.toHaveText(shown);
  }
}

/** Goes from an act's result to its takeaway. */
export async function showTakeaway(teacher: Page, key = "Space"): Promise<void> {
  await expect(nextButton(teacher)).toContainText("Show the takeaway");
  await pressNext(teacher, key);
  await expect(nextButton(teacher)).not.toContainText("Show the takeaway");
}

/** Goes from an act's result through its takeaway and check question to the answer. */
export async function showCheckAnswer(teacher: Page, key = "Space"): Promise<void> {
  await showTakeaway(teacher, key);
  await pressNextUntil(teacher, "check question", key);
  await pressNext(teacher, key);
  await expect(nextButton(teacher)).toContainText("Show the answer");
  await pressNext(teacher, key);
  await expect(nextButton(teacher)).not.toContainText("Show the answer");
}
