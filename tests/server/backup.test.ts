import { execFile } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join as joinPath } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { afterAll, beforeAll, expect, test } from "vitest";
import { join } from "./fake-seat";
import { claimSeat, command, createLab, until } from "./harness";
import { startProcess } from "./process";

let folder: string;
beforeAll(() => {
  folder = mkdtempSync(joinPath(tmpdir(), "faultline-backup-"));
});
afterAll(() => rmSync(folder, { recursive: true }));

const cli = fileURLToPath(new URL("../../server/main.ts", import.meta.url));

/** Runs the CLI and returns stdout, or stderr on failure. */
async function run(verb: "backup" | "restore", file: string, dataDir: string): Promise<string> {
  const env = { ...process.env, DATA_DIR: dataDir };
  const args = ["--import", "tsx", cli, verb, file];
  return promisify(execFile)(process.execPath, args, { env }).then(
    ({ stdout }) => stdout,
    (error: { readonly stderr: string }) => error.stderr,
  );
}

test("a live backup contains all earlier acknowledged writes, and a new server resumes from it", async () => {
  const data = joinPath(folder, "data");
  const file = joinPath(folder, "copy.db");
  const first = await startProcess({ DATA_DIR: data });
  const lab = await createLab(first, { title: "Tuesday" });
  const seat = await join(first, lab.code);
  seat.edge.on("request", ({ opId }, answer) =>
    answer({ status: "ok", value: null, version: opId, servedBy: seat.claim.site, epoch: 1 }),
  );
  seat.keepBeating();
  let saved = 0;
  let isOver = false;
  const write = async () => {
    const op = { f: "put", key: "x", value: `write ${saved + 1}` };
    const { body } = await command(first, lab, { do: "op", session: "alice", site: "route", op });
    if (body.status === "ok") saved += 1;
  };
  const writing = (async () => {
    while (!isOver) await write();
  })();
  await until("the class writes", () => saved >= 5);
  const trace = async (origin: string) => {
    const headers = { Authorization: `Bearer ${lab.key}` };
    return (await fetch(`${origin}/api/labs/${lab.code}/trace`, { headers })).text();
  };
  const before = [...(await trace(first.origin)).matchAll(/"arg":"write \d+"/g)].map(([write]) => write);
  expect(before.length).toBeGreaterThan(0);

  expect(await run("backup", file, data)).toMatch(/^Backed up all labs from .* to .*copy\.db/);
  const during = saved;
  await until("the class never stopped", () => saved > during);
  expect(await run("backup", file, data)).toContain("already exists");
  expect(await run("restore", file, data)).toMatch(/is using the data folder .* Stop it, then restore again/);
  isOver = true;
  await writing;
  seat.close();
  await first.kill();

  expect(await run("restore", file, data)).toMatch(/The previous data is in .*before-\d+.faultline\.db/);
  const second = await startProcess({ DATA_DIR: data });
  const restored = await trace(second.origin);
  for (const write of before) expect(restored).toContain(write);
  const { seatId, secret } = seat.claim;
  expect(await claimSeat(second, lab.code, { seatId, secret })).toMatchObject({ resumed: true });
  expect(second.stderr()).toBe("");
  await second.kill();
});
