import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { must } from "../../lib/kernel/assert";
import { randomStream } from "../../lib/kernel/random";
import type { LabCode, PodId } from "../../lib/protocol/ids";
import { newCode } from "../../server/secrets";
import { packLines } from "../../server/store/lab-store";
import { openDatabase } from "../../server/store/sqlite.js";
import { createSqliteStore } from "../../server/store/sqlite-store";
import { releasedFile } from "../contract/released";
import { firstSeed } from "../support/seeds";
import { createLab, startServer, until } from "./harness";

const pod = "pod-1" as PodId;

function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "faultline-erasure-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

/** The files below `folder` that contain these bytes. */
function filesWith(folder: string, text: string | Uint8Array): readonly string[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((file) => file.isFile())
    .filter((file) => readFileSync(join(file.parentPath, file.name)).includes(Buffer.from(text)))
    .map(({ name }) => name);
}

const textOf = (lab: LabCode) => `[words of ${lab}]`;
const chunkOf = (lab: LabCode) => ({ site: "lima", lastE: 1, events: 1, lines: `${textOf(lab)}\n` });

test.each(["deleted", "expired"])("a lab that was %s is in no file, before or after a stop", async (how) => {
  vi.useFakeTimers({ toFake: ["Date", "setInterval", "clearInterval"] });
  onTestFinished(() => void vi.useRealTimers());
  const folder = newFolder();
  const server = await startServer({ store: await createSqliteStore(folder) });
  const { code, key } = await createLab(server, { title: "Monday's secret", ttlMinutes: 1 });
  await createLab(server, { title: "Tuesday's class" });
  expect(filesWith(folder, "Monday's secret")).not.toEqual([]);
  if (how === "deleted") {
    const headers = { Authorization: `Bearer ${key}` };
    await fetch(`${server.origin}/api/labs/${code}`, { method: "DELETE", headers });
  } else {
    vi.advanceTimersByTime(65_000);
    await until("it is erased", () => filesWith(folder, "Monday's secret").length === 0);
  }
  expect(filesWith(folder, "Monday's secret")).toEqual([]);
  await server.close();
  expect(filesWith(folder, "Monday's secret")).toEqual([]);
  expect(filesWith(folder, "Tuesday's class")).toEqual(["faultline.db"]);
  expect(server.errors).toEqual([]);
});

test("labs that were written side by side leave no fragments in each other's pages", async () => {
  const random = randomStream(firstSeed, "lengths");
  const folder = newFolder();
  const store = await createSqliteStore(folder);
  const labs = Array.from({ length: 60 }, (_, n) => `LAB${100 + ((n * 37) % 60)}` as LabCode);
  const eventOf = (lab: LabCode) =>
    ({
      type: "phase",
      name: textOf(lab).repeat(1 + random.below(random.below(5) === 0 ? 100 : 12)),
    }) as const;
  for (let round = 0; round < 4; round += 1)
    for (const lab of labs) {
      await store.append(
        lab,
        Array.from({ length: 25 }, () => eventOf(lab)),
      );
      await store.appendTrace(lab, pod, [chunkOf(lab)]);
    }
  for (const lab of labs.slice(10)) {
    const packed = await packLines(chunkOf(lab).lines);
    expect(filesWith(folder, packed)).not.toEqual([]);
    await store.erase(lab);
    expect([...filesWith(folder, textOf(lab)), ...filesWith(folder, packed)]).toEqual([]);
  }
  for (const lab of labs.slice(0, 10)) expect(await store.read(lab)).toHaveLength(100);
  await store.close();
});

test("writes that arrive after the deletion are dropped", async () => {
  const folder = newFolder();
  const store = await createSqliteStore(folder);
  const lab = newCode();
  await store.append(lab, [{ type: "phase", name: "first" }]);
  await Promise.all([store.appendTrace(lab, pod, [chunkOf(lab)]), store.erase(lab)]);
  await store.append(lab, [{ type: "phase", name: textOf(lab) }]);
  expect(await store.readTrace(lab, pod, 0)).toBeNull();
  expect(filesWith(folder, textOf(lab))).toEqual([]);
  await store.close();
});

test("a lab that is deleted during a backup is gone once the backup has ended", async () => {
  const folder = newFolder();
  const store = await createSqliteStore(folder);
  const lab = newCode();
  await store.append(lab, [{ type: "phase", name: textOf(lab) }]);
  const reader = openDatabase(join(folder, "faultline.db"));
  reader.exec("BEGIN; SELECT * FROM ended");
  await store.erase(lab);
  expect(filesWith(folder, textOf(lab))).not.toEqual([]);
  reader.exec("COMMIT");
  await expect.poll(() => filesWith(folder, textOf(lab)), { timeout: 30_000 }).toEqual([]);
  await store.close();
  reader.close();
});

test("after an upgrade, no copy keeps a lab that is deleted, or that the release had deleted", async () => {
  const folder = newFolder();
  const file = join(folder, "faultline.db");
  writeFileSync(file, releasedFile("4f7835f1", "faultline.db"));
  const database = openDatabase(file);
  const created = "SELECT lab, json_extract(json, '$.keyHash') AS hash FROM events WHERE n = 1";
  const [first, ...others] = database.run(created) as { lab: LabCode; hash: string }[];
  const earlier = must(first, "a lab");
  database.run("DELETE FROM events WHERE lab = ?", earlier.lab);
  database.exec("PRAGMA wal_checkpoint(TRUNCATE)");
  database.close();
  // What an upgrade that was killed leaves behind.
  mkdirSync(join(folder, "faultline-partial-AbC123"));
  writeFileSync(join(folder, "faultline-partial-AbC123", "copy.db"), readFileSync(file));
  expect(filesWith(folder, earlier.hash)).toContain("faultline.db");

  const store = await createSqliteStore(folder);
  expect(filesWith(folder, earlier.hash)).toEqual([]);
  for (const { lab, hash } of others) {
    expect(filesWith(folder, hash)).toContain("labs-version-8.db");
    await store.erase(lab);
    expect(filesWith(folder, hash)).toEqual([]);
  }
  await store.close();
  expect(existsSync(join(folder, "labs-version-8.db"))).toBe(false);
});
