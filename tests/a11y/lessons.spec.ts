import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { expect, type Page, test } from "@playwright/test";
import { must } from "../../lib/kernel/assert";
import { findOverlaps } from "../pictures/overlaps";
import { type Surface, surfaces } from "../pictures/page-state";
import { root } from "../root";
import { type Board, type BrowserFrame, frameOf } from "../storyboard/board";
import { openPlayer, showFrame } from "../storyboard/browser";
import { axeViolations } from "./axe-violations";

async function* boardsOf(suite: "acts" | "diagrams" | "load"): AsyncGenerator<Board> {
  const args = ["--max-semi-space-size=64", "tests/storyboard/run.js", "tests/a11y/print-boards.ts", suite];
  const child = spawn(process.execPath, args, { cwd: root, stdio: ["ignore", "pipe", "inherit"] });
  const exited = once(child, "exit");
  try {
    for await (const line of createInterface(child.stdout)) yield JSON.parse(line) as Board;
    expect(await exited).toEqual([0, null]);
  } finally {
    child.kill();
  }
}

async function overlapsIn(page: Page): Promise<string[]> {
  if ((await page.evaluate(findOverlaps)).length === 0) return [];
  // A map whose container has changed size is drawn again in the next frame.
  await page.evaluate(
    () => new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn))),
  );
  return page.evaluate(findOverlaps);
}

async function showAlone(page: Page, surface: Surface, frame: BrowserFrame): Promise<void> {
  await page.setViewportSize(surfaces[surface]);
  await showFrame(page, frame, true);
  await expect(page.getByRole("heading", { level: 1 })).toBeVisible();
}

/** The pages that are checked at each screen size, each as its frames in order. */
function pagesOf({ seats, moments }: Board): readonly (readonly [Surface, readonly BrowserFrame[][]])[] {
  const projector = moments.map((moment) => frameOf(moment));
  const teacher = moments.map(({ atMs, lab }) => ({ atMs, lab, surface: "console" }) as const);
  const students = [...new Set([seats[0], seats.at(-1)])].map((seat) =>
    moments.map((moment) => frameOf(moment, seat)),
  );
  return [
    ["wall", [projector]],
    ["laptop", students],
    ["window", [teacher, projector]],
    ["phone", students],
  ];
}

test.beforeEach(({ page }) => openPlayer(page));

test("no labels or markers overlap in any act of any lesson, on a projector, laptop or phone @untimed", async ({
  page,
}) => {
  const found: Record<string, string> = {};
  const checked = new Set<string>();
  let acts = 0;
  async function check(act: Board["act"], surface: Surface, frames: readonly BrowserFrame[]): Promise<void> {
    for (const [i, frame] of frames.entries()) {
      // Pages that differ only in their digits have the same layout.
      const layout = `${surface} ${(await showFrame(page, frame, i === 0)).replace(/\d/g, "0")}`;
      if (checked.has(layout)) continue;
      checked.add(layout);
      for (const fault of await overlapsIn(page))
        found[`${surface}: ${fault}`] ??= `${act}, ${frame.surface} at ${frame.atMs} ms`;
    }
  }
  for await (const board of boardsOf("acts")) {
    acts += 1;
    for (const [surface, pages] of pagesOf(board)) {
      await page.setViewportSize(surfaces[surface]);
      for (const frames of pages) await check(board.act, surface, frames);
    }
  }
  expect(acts).toBeGreaterThan(40);
  expect([...checked].filter((layout) => layout.startsWith("wall")).length).toBeGreaterThan(100);
  expect(found).toEqual({});
});

test("the diagrams fit small and large classes, and have no axe violations @untimed", async ({ page }) => {
  for await (const { act, seats, moments } of boardsOf("diagrams")) {
    const takeaway = must(
      moments.findLast(({ screen }) => screen === "takeaway"),
      "a takeaway",
    );
    for (const surface of ["wall", "phone"] as const) {
      const size = takeaway.lab.cities.length;
      const name = `${act} with ${size} cities on a ${surface}`;
      await showAlone(page, surface, frameOf(takeaway, surface === "phone" ? seats[0] : undefined));
      expect.soft(await page.locator("[data-mechanism]").count(), name).toBe(1);
      expect.soft(await overlapsIn(page), name).toEqual([]);
      // The other sizes repeat the same markup.
      if (size === 5) expect.soft(await axeViolations(page), name).toEqual([]);
    }
  }
});

test("the screens and the report about load have no axe violations @untimed", async ({ page }) => {
  for await (const { act, moments } of boardsOf("load"))
    for (const screen of act === "survivor" ? ["live-load", "result"] : ["result", "closing"]) {
      const moment = moments.findLast((each) => each.screen === screen);
      if (moment === undefined) continue;
      await showAlone(page, "wall", frameOf(moment));
      expect.soft(await axeViolations(page), `${act} ${screen}`).toEqual([]);
      if (screen !== "closing") continue;
      await showAlone(page, "phone", { ...moment, surface: "report" });
      expect.soft(await axeViolations(page), "the report").toEqual([]);
    }
});
