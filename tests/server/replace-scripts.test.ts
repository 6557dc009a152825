import {
  accessSync,
  constants,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { replaceScripts } from "../../server/build/replace-scripts";

test("a build touches only the scripts that have changed", () => {
  const folder = mkdtempSync(join(tmpdir(), "faultline-dist-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const name of ["same.js", "changed.js", "stale.js", "pages.json"])
    writeFileSync(join(folder, name), "old");
  utimesSync(join(folder, "same.js"), 1, 1);
  const script = (name: string, text: string) => ({ path: join(folder, name), contents: Buffer.from(text) });

  replaceScripts(folder, [script("same.js", "old"), script("changed.js", "new"), script("added.js", "#!")]);

  expect(readdirSync(folder).sort()).toEqual(["added.js", "changed.js", "pages.json", "same.js"]);
  expect(statSync(join(folder, "same.js")).mtimeMs).toBe(1000);
  expect(readFileSync(join(folder, "changed.js"), "utf8")).toBe("new");
  expect(() => accessSync(join(folder, "added.js"), constants.X_OK)).not.toThrow();
});
