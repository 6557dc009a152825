import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import type { LabCode } from "../../lib/protocol/ids";
import type { ClaimReply } from "../../lib/protocol/lab/wire";
import { explainStoreError } from "../../server/start-error";
import { restore } from "../../server/store/backup";
import { openDatabase } from "../../server/store/sqlite.js";
import { createSqliteStore } from "../../server/store/sqlite-store";
import { storeVersion } from "../../server/store/version";
import { claimSeat, connect, followSnapshots, startServer, until } from "./harness";

type Row = Readonly<Record<string, string | number>>;
/** A version 0 lab with a seat, a link fault and some writes. */
type OldLab = {
  readonly code: string;
  readonly key: string;
  readonly seat: ClaimReply;
  readonly events: readonly Row[];
  readonly trace: readonly Row[];
  readonly trace_counter: readonly Row[];
};
const old: OldLab = JSON.parse(readFileSync(new URL("./version-0.json", import.meta.url), "utf8"));

let folder: string;
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "faultline-upgrade-"));
});
afterAll(() => rmSync(folder, { recursive: true }));

/** Creates a version 0 data folder. `change` can corrupt its events. */
function oldFolder(
  name: string,
  endsInMs: number,
  change: (json: string) => string = (json) => json,
): string {
  const path = join(folder, name);
  mkdirSync(path);
  const database = openDatabase(join(path, "faultline.db"));
  database.exec(`
    CREATE TABLE events (lab TEXT, n INTEGER, json TEXT NOT NULL, PRIMARY KEY (lab, n)) WITHOUT ROWID;
    CREATE TABLE trace (lab TEXT, pod TEXT, row INTEGER, site TEXT, e INTEGER, json TEXT NOT NULL,
      PRIMARY KEY (lab, pod, row)) WITHOUT ROWID;
    CREATE TABLE trace_counter (lab TEXT, pod TEXT, site TEXT, e INTEGER, PRIMARY KEY (lab, pod, site)) WITHOUT ROWID;
  `);
  for (const table of ["events", "trace", "trace_counter"] as const) {
    for (const row of old[table]) {
      const ends = `"expiresAtMs":${Date.now() + endsInMs}`;
      const values = Object.entries(row).map(([column, value]) =>
        column === "json" && table === "events"
          ? change(String(value).replace(/"expiresAtMs":[\d.]+/, ends))
          : value,
      );
      database.run(`INSERT INTO ${table} VALUES (${values.map(() => "?").join(",")})`, ...values);
    }
  }
  database.close();
  return path;
}

const headers = { Authorization: `Bearer ${old.key}` };

test("a version 0 lab migrates with its seats, faults, trace and key", async () => {
  let wasNotified = false;
  const onMigrate = () => {
    wasNotified = true;
  };
  const store = await createSqliteStore(oldFolder("whole", 3_600_000), { onMigrate });
  expect(wasNotified).toBe(true);
  const server = await startServer({ store });
  const lab = `${server.origin}/api/labs/${old.code}`;
  const { seatId, secret } = old.seat;
  const resumed = await claimSeat(server, old.code, { seatId, secret });
  expect(resumed).toMatchObject({ resumed: true, site: "mumbai", incarnation: 2 });
  const trace = await (await fetch(`${lab}/trace`, { headers })).text();
  expect(trace).toContain('"text":"line 2"');
  const lines = trace.trim().split("\n").length - 1;
  expect(lines).toBeGreaterThanOrEqual(old.trace.length);
  let faults = 0;
  const watch = await connect(server, "control", { as: "console", code: old.code, key: old.key }, (socket) =>
    followSnapshots(socket, ({ pods }) => {
      faults = pods[0]?.faults.links.length ?? 0;
    }),
  );
  await until("the slow link is still slow", () => faults === 2);
  watch.close();
  await server.close();
  expect(server.errors).toEqual([]);
});

test("an unreadable lab reports an error to its teacher and still expires", async () => {
  vi.useFakeTimers({ toFake: ["Date", "setInterval", "clearInterval"] });
  onTestFinished(() => void vi.useRealTimers());
  const spoil = (json: string) => (json.includes('"seat-claimed"') ? '{"type":"of a later version"}' : json);
  const server = await startServer({ store: await createSqliteStore(oldFolder("spoilt", 8_000, spoil)) });
  const ask = async () => (await fetch(`${server.origin}/api/labs/${old.code}`, { headers })).json();
  expect((await ask()).error.message).toMatch(/cannot be read.*create a new one.*deleted on/i);
  await expect(
    connect(server, "control", { as: "console", code: old.code, key: old.key }),
  ).rejects.toMatchObject({ data: { message: expect.stringContaining("cannot be read") } });
  vi.advanceTimersByTime(15_000);
  await until("its data has ended", async () => !(await ask()).error.message.includes("cannot be read"));
  await server.close();
  const left = await createSqliteStore(join(folder, "spoilt"));
  expect([...(await left.labs()).keys()]).toEqual([]);
  await left.close();
});

test("a newer data folder is refused with both versions and a restore command", async () => {
  const path = oldFolder("later", 3_600_000);
  const opened = await createSqliteStore(path);
  await opened.close();
  const set = (version: number) => {
    const database = openDatabase(join(path, "faultline.db"));
    database.exec(`PRAGMA user_version = ${version}`);
    database.close();
  };
  set(99);
  const refusal = await createSqliteStore(path).catch((error: unknown) => explainStoreError(error, path));
  expect(refusal).toMatch(new RegExp(`newer Faultline.*version 99.*version ${storeVersion}\\b`));
  const copy = join(path, "labs-version-0.db");
  expect(refusal).toContain(`restore -- "${copy}" --data-dir "${path}"`);
  restore(copy, path);
  const back = await createSqliteStore(path);
  expect([...(await back.labs()).keys()]).toEqual([old.code]);
  await back.close();
});

test("erasing a lab removes it from the migration backup, which is deleted once empty", async () => {
  const path = oldFolder("erased", 3_600_000);
  const store = await createSqliteStore(path);
  expect(existsSync(join(path, "labs-version-0.db"))).toBe(true);
  await store.erase(old.code as LabCode);
  expect(existsSync(join(path, "labs-version-0.db"))).toBe(false);
  const newer = Object.assign(new Error("version 99"), { code: "DATA_NEWER" });
  expect(explainStoreError(newer, path)).toContain("start with an empty folder");
  await store.close();
});
