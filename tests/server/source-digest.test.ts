import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { digestOfSources } from "../../server/build/ensure-built";

test("files that a file manager or an editor leaves behind cause no rebuild", () => {
  const folder = mkdtempSync(join(tmpdir(), "faultline-digest-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, "app"));
  const before = digestOfSources(folder);
  for (const name of [".DS_Store", "._page.tsx", "Thumbs.db", "Desktop.ini", ".page.tsx.swp", "page.tsx~"])
    writeFileSync(join(folder, "app", name), "x");
  expect(digestOfSources(folder)).toBe(before);
  writeFileSync(join(folder, "app", "page.tsx"), "x");
  expect(digestOfSources(folder)).not.toBe(before);
});
