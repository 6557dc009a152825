import { expect, type Page } from "@playwright/test";

/** Opens a part of what the console keeps behind Details. */
export async function openSection(console: Page, title: string): Promise<void> {
  const menu = console.getByRole("navigation", { name: "Details" });
  // A city's own way there stands before the page's.
  const details = console.getByRole("button", { name: "Details", exact: true }).last();
  await expect(details.or(menu)).toBeVisible();
  if (await details.isVisible()) await details.click();
  await menu.getByRole("button", { name: title, exact: true }).click();
}

/** In the configuration that is read aloud: opens the underlined words and gives another answer. */
export async function answer(console: Page, words: string, choice: string): Promise<void> {
  await console.getByRole("button", { name: words, exact: true }).click();
  await console.getByRole("radio", { name: choice }).press("Space");
}

/** The same for the system as a whole: its name is the title. */
export async function chooseSystem(console: Page, title: string): Promise<void> {
  await console.getByRole("heading", { level: 1 }).getByRole("button").click();
  await console.getByRole("group", { name: "Which system?" }).getByText(title, { exact: true }).click();
}

/** Takes what was chosen to the class, and waits until it runs. */
export async function takeIt(console: Page): Promise<void> {
  await console.getByRole("button", { name: "Apply", exact: true }).click();
  await expect(console.getByRole("button", { name: "In use" })).toBeVisible();
}
