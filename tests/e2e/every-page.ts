import { type BrowserContext, expect } from "@playwright/test";
import { topicNames, topicUrl } from "../../app/docs/_components/topics";
import { sampleOf } from "../support/seeds";
import { createLab, type LabServer, reportToken } from "./lab-server";
import { gotoHydrated } from "./tabs";

/** Opens every kind of page, and returns their errors, policy violations and external requests. */
export async function openEveryPage(context: BrowserContext, server: Pick<LabServer, "origin">) {
  const lab = await createLab(server, { lesson: "hands-on" });
  const paths = [
    "/",
    "/lessons",
    "/lessons/taster",
    "/lesson",
    "/learn",
    "/learn/lecture-1#one-server",
    "/challenges",
    "/challenges/async-data-loss",
    "/challenges/review",
    "/practice",
    "/check",
    "/solo",
    "/solo?embed",
    "/merge",
    "/replay",
    "/news",
    "/news/pagerduty-2013",
    `/lab/${lab.code}`,
    `/console/${lab.code}#key=${lab.key}`,
    `/screen/${lab.code}`,
    `/report/${lab.code}#${reportToken(lab)}`,
    `/replay/${lab.code}#${lab.replayToken}`,
    // One component renders them all.
    ...sampleOf(topicNames, 5).map(topicUrl),
    "/docs/presets/etcd-raft",
  ];
  const problems: string[] = [];
  for (const path of paths) {
    const page = await context.newPage();
    page.on("pageerror", (error) => problems.push(`${path}: ${error.message}`));
    page.on("console", (message) => {
      if (message.type() === "error") problems.push(`${path}: ${message.text()}`);
    });
    page.on("request", (request) => {
      if (new URL(request.url()).origin !== server.origin) problems.push(`${path}: ${request.url()}`);
    });
    await gotoHydrated(page, `${server.origin}${path}`);
    await expect(page.locator("main[aria-busy=true]"), path).toHaveCount(0);
    await page.close();
  }
  return problems;
}
