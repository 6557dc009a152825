import {
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { backUp, restore } from "../../server/store/backup";
import { withAttached } from "../../server/store/sqlite.js";
import { createSqliteStore } from "../../server/store/sqlite-store";

let folder: string;
const path = (name: string) => join(folder, name);
beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), "faultline-files-"));
  await (await createSqliteStore(folder)).close();
});
afterEach(() => rmSync(folder, { recursive: true }));

test("backup and restore leave other files alone, and no temporary ones", () => {
  const others = ["copy.db.partial", "restored.partial"];
  for (const name of others) writeFileSync(path(name), "mine");
  backUp(folder, path("copy.db"));
  const backup = readFileSync(path("copy.db"));
  restore(path("copy.db"), folder);
  for (const name of others) expect(readFileSync(path(name), "utf8")).toBe("mine");
  expect(readFileSync(path("copy.db")).equals(backup)).toBe(true);
  expect(readdirSync(folder).filter((name) => name.includes("partial"))).toEqual(others);
});

test("restore refuses anything but a backup", () => {
  writeFileSync(path("empty"), "");
  writeFileSync(path("notes"), "not a database");
  withAttached(path("other.db"), (database) => database.exec("CREATE TABLE attached.marks (n)"));
  for (const name of ["empty", "notes", "other.db"])
    expect(() => restore(path(name), folder)).toThrow("not a readable Faultline backup");
  expect(() => restore(path("faultline.db"), folder)).toThrow("own database");
});

test.runIf(process.platform === "linux")(
  "no database file stays open after close, backup and restore",
  () => {
    backUp(folder, path("copy.db"));
    restore(path("copy.db"), folder);
    const descriptors = readdirSync("/proc/self/fd").map((fd) => `/proc/self/fd/${fd}`);
    const open = descriptors.flatMap((link) => (existsSync(link) ? [readlinkSync(link)] : []));
    expect(open.filter((file) => file.startsWith(folder))).toEqual([]);
  },
);
