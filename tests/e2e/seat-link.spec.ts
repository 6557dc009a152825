import { expect } from "@playwright/test";
import { test } from "./fixtures";
import { createLab } from "./lab-server";
import { openSeat, putUntilOk, siteOf } from "./tabs";

test("a seat's link resumes the seat when punctuation follows it", async ({ context, server }) => {
  const lab = await createLab(server, { sites: 2 });
  // Without `?site=`, the browser would resume its idle seat even if it could not read the fragment.
  const tab = await openSeat(context, `${server.origin}/lab/${lab.code}?site=mumbai`);
  await putUntilOk(tab, "x", "A");
  const link = tab.page.url();
  for (const punctuation of [").", "。"]) {
    await tab.page.evaluate((url) => history.replaceState(history.state, "", url), link + punctuation);
    await tab.page.reload();
    expect(await siteOf(tab.page)).toBe(tab.site);
    expect(tab.page.url()).toBe(link);
  }
});
