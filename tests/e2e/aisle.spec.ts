import { expect, type Page } from "@playwright/test";
import { axeViolations } from "../a11y/axe-violations";
import { test } from "./fixtures";
import { createLab } from "./lab-server";
import { gotoHydrated, openDetails, openSeat, waitForMesh } from "./tabs";

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const question = (page: Page) => page.getByRole("region", { name: "Which side of the room are you on?" });

test("phones name their side beside a working Vote button, and the split follows the aisle", async ({
  browser,
  page: teacher,
  server,
}) => {
  const lab = await createLab(server, { preset: "yjs", oneCluster: true });
  await gotoHydrated(teacher, lab.consoleUrl);
  const join = async () =>
    openSeat(await browser.newContext({ viewport: { width: 375, height: 553 } }), lab.seatUrl);
  const [first, second, third] = [await join(), await join(), await join()];
  await waitForMesh([first, second, third]);

  const vote = first.page.getByRole("button", { name: /^Vote/ });
  await expect(question(first.page)).toBeInViewport({ ratio: 1 });
  await expect(vote).toBeInViewport({ ratio: 1 });
  await vote.click();
  await expect(first.page.getByText(/^Saved/).first()).toBeVisible();
  expect(await axeViolations(first.page)).toEqual([]);

  for (const { page } of [first, second]) await button(page, "Left").click();
  await button(third.page, "Skip").click();
  for (const { page } of [first, second, third]) await expect(question(page)).toBeHidden();
  await first.page.reload();
  await openDetails(first);
  await expect(button(first.page, "Left")).toHaveAttribute("aria-pressed", "true");
  await button(first.page, "Right").click();
  await expect(button(first.page, "Right")).toHaveAttribute("aria-pressed", "true");
  await waitForMesh([first, second, third]);

  await button(teacher, "Split the class in two").click();
  await expect(second.page.getByRole("heading", { level: 1 })).toContainText("the right side");
  await button(first.page, "Left").click();
  await expect(question(first.page).getByRole("alert")).toContainText("cannot change during a fault");
});
