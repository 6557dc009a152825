import { expect, type Page } from "@playwright/test";
import { must } from "../../lib/kernel/assert";

/** The code and key of the lab that this console or rehearsal created. */
export async function labInTab(page: Page): Promise<{ code: string; key: string }> {
  const code = must(/(?:console\/|lab=)(\w+)/.exec(page.url())?.[1], "a lab code");
  const key = await page.evaluate((name) => sessionStorage.getItem(name), `faultline:key:${code}`);
  return { code, key: must(key, "the lab's key") };
}

/** Opens a section of the console's Details. */
export async function openSection(console: Page, title: string): Promise<void> {
  const menu = console.getByRole("navigation", { name: "Details" });
  // A selected city has its own Details button, earlier in the DOM.
  const details = console.getByRole("button", { name: "Details", exact: true }).last();
  await expect(details.or(menu)).toBeVisible();
  if (await details.isVisible()) await details.click();
  await menu.getByRole("button", { name: title, exact: true }).click();
}

/** Changes a setting in the cluster's prose description: clicks its current value and picks `choice`. */
export async function changeSetting(console: Page, current: string, choice: string): Promise<void> {
  await console.getByRole("button", { name: current, exact: true }).click();
  await console.getByRole("radio", { name: choice }).press("Space");
}

/** Picks a preset from the menu in the heading. */
export async function chooseSystem(console: Page, title: string): Promise<void> {
  await console.getByRole("heading", { level: 1 }).getByRole("button").click();
  await console.getByRole("group", { name: "Which system?" }).getByText(title, { exact: true }).click();
}

/** Applies the edited configuration and waits until it is in use. */
export async function applySettings(console: Page): Promise<void> {
  await console.getByRole("button", { name: "Apply", exact: true }).click();
  await expect(console.getByRole("button", { name: "In use" })).toBeVisible();
}
