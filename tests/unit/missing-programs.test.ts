import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { playwright } from "../suites";

test("a required program that is missing is reported, and Playwright still finds its tests", () => {
  const folder = mkdtempSync(join(tmpdir(), "faultline-programs-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const list = join(folder, "missing.txt");
  const { args } = playwright("listed", ["--list", "--reporter=list", "portable.spec"]);
  const env = { ...process.env, PATH: folder, FAULTLINE_REQUIRE_PROGRAMS: "1", MISSING_PROGRAMS_FILE: list };
  const { stdout } = spawnSync(process.execPath, args, { env, encoding: "utf8" });
  expect(stdout).toMatch(/Total: [1-9]\d* tests/);
  expect(readFileSync(list, "utf8").split("\n")).toContain("wine");
});
