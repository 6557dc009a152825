import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { z } from "zod";
import { backUp, restore } from "../../server/store/backup";
import { withAttached } from "../../server/store/sqlite.js";
import { createSqliteStore } from "../../server/store/sqlite-store";
import { storeVersion } from "../../server/store/version";
import { type Release, releasedFile, releases } from "./released";

const tablesSchema = z.array(z.object({ name: z.string(), sql: z.string() }));
const hex = (value: unknown) =>
  value instanceof ArrayBuffer || value instanceof Uint8Array
    ? Buffer.from(new Uint8Array(value)).toString("hex")
    : value;

/** A data folder as a release left it. */
function folderOf(release: Release) {
  const path = mkdtempSync(join(tmpdir(), "faultline-rollback-"));
  onTestFinished(() => rmSync(path, { recursive: true }));
  const file = join(path, "faultline.db");
  writeFileSync(file, releasedFile(release, "faultline.db"));
  return {
    path,
    run: (sql: string) => withAttached(file, (database) => database.exec(sql)),
    contents: () =>
      withAttached(file, (database) => {
        const all = (sql: string) => database.run(sql) as readonly object[];
        const tables = all("SELECT name, sql FROM attached.sqlite_master WHERE type = 'table' ORDER BY name");
        return {
          version: all("PRAGMA attached.user_version"),
          tables: tablesSchema.parse(tables).map(({ name, sql }) => ({
            sql,
            rows: all(`SELECT * FROM ${name}`).map((row) => Object.values(row).map(hex)),
          })),
        };
      }),
    /** Starts and stops today's store. Returns the backups that it announced. */
    async upgrade(): Promise<readonly string[]> {
      const announced: string[] = [];
      function onMigrate(copy: string): void {
        expect(existsSync(copy), `${copy} exists when it is announced`).toBe(true);
        announced.push(copy);
      }
      await (await createSqliteStore(path, { onMigrate })).close();
      return announced;
    },
  };
}

const formats = releases.map((release, format) => ({ release, format }));

test.each(formats.slice(0, storeVersion))(
  "an upgrade from format $format announces a backup that restores unchanged",
  async ({ release, format }) => {
    const folder = folderOf(release);
    const before = folder.contents();
    expect(before.version).toEqual([{ user_version: format }]);
    const copy = join(folder.path, `labs-version-${format}.db`);
    expect(await folder.upgrade()).toEqual([copy]);
    expect(await folder.upgrade()).toEqual([]);
    restore(copy, folder.path);
    expect(folder.contents()).toEqual(before);
  },
);

test.each(formats.slice(storeVersion))(
  "format $format opens unchanged, with no backup",
  async ({ release }) => {
    const folder = folderOf(release);
    const before = folder.contents();
    expect(await folder.upgrade()).toEqual([]);
    expect(folder.contents()).toEqual({ ...before, tables: expect.arrayContaining(before.tables) });
  },
);

test.each(["26d15ec", "64473bf"] as const)(
  "after a rollback to %s, the next upgrade backs up what was stored in between",
  async (release) => {
    const folder = folderOf(release);
    const [copy = ""] = await folder.upgrade();
    restore(copy, folder.path);
    folder.run("INSERT INTO events SELECT 'BCDFGH', n, json FROM events LIMIT 1");
    const before = folder.contents();
    expect(await folder.upgrade()).toEqual([copy]);
    restore(copy, folder.path);
    expect(folder.contents()).toEqual(before);
  },
);

test("an interrupted upgrade keeps the backup from before it began", async () => {
  const folder = folderOf("26d15ec");
  const before = folder.contents();
  const copy = join(folder.path, "labs-version-0.db");
  backUp(folder.path, copy);
  folder.run("CREATE TABLE attached.ended (lab TEXT PRIMARY KEY) WITHOUT ROWID");
  expect(await folder.upgrade()).toEqual([copy]);
  restore(copy, folder.path);
  expect(folder.contents()).toEqual(before);
});
