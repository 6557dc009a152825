import type { Page } from "@playwright/test";
import axe, { type RunOptions } from "axe-core";

/** Lists axe violations, one per line. Dark mode changes only colours, so it is checked for contrast alone. */
export async function faultsOf(page: Page): Promise<string[]> {
  // axe is half a megabyte, so inject it once per document.
  if (!(await page.evaluate(() => "axe" in window))) await page.evaluate(axe.source);
  const light = await look(page, {});
  await paint(page, "dark");
  const dark = await look(page, { runOnly: ["color-contrast"] });
  await paint(page, "light");
  return [...light, ...dark.map((fault) => `dark ${fault}`)];
}

function look(page: Page, options: RunOptions): Promise<string[]> {
  return page.evaluate(
    async (asked) => {
      const { run } = Reflect.get(window, "axe") as typeof axe;
      const { violations } = await run(document, asked);
      return violations.flatMap(({ id, nodes }) =>
        nodes.map((node) => `${id}: ${node.target.join(" ")}: ${node.html}`),
      );
    },
    { ...options, resultTypes: ["violations"] } satisfies RunOptions,
  );
}

/** Switches the colour scheme and finishes any CSS transitions. */
async function paint(page: Page, colorScheme: "light" | "dark"): Promise<void> {
  await page.emulateMedia({ colorScheme });
  await page.evaluate(() => {
    for (const each of document.getAnimations()) if (each instanceof CSSTransition) each.finish();
  });
}
