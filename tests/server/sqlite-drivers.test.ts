import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { findCurrentNode, hasOwnSqlite } from "../support/nodes";
import { root } from "../support/root";
import { storeTestArgs } from "../support/store-tests";
import { createLab } from "./harness";
import { startProcess } from "./process";

const current = findCurrentNode();
/** With LIBSQL_JS_DEV, libsql finds no binary, so a run that passes has used Node's own driver. */
const builtIn = { node: current ?? "", env: { LIBSQL_JS_DEV: "1" } };
const libsql = {
  node: process.execPath,
  env: { NODE_OPTIONS: hasOwnSqlite ? "--no-experimental-sqlite" : "" },
};

describe.skipIf(current === null)("with a Node that has its own SQLite", () => {
  test("the store's tests pass on the driver that this Node does not use", () => {
    const { node, env } = hasOwnSqlite ? libsql : builtIn;
    const options = { cwd: root, env: { ...process.env, ...env }, encoding: "utf8" } as const;
    const { status, stdout, stderr } = spawnSync(node, storeTestArgs, options);
    expect(status, stdout + stderr).toBe(0);
  });

  test("each driver opens what the other left behind when it was killed", async () => {
    const DATA_DIR = mkdtempSync(join(tmpdir(), "faultline-drivers-"));
    onTestFinished(() => rmSync(DATA_DIR, { recursive: true }));
    const codes: string[] = [];
    for (const { node, env } of [libsql, builtIn, libsql]) {
      const server = await startProcess({ DATA_DIR, ...env }, node);
      onTestFinished(server.kill);
      for (const code of codes) expect((await fetch(`${server.origin}/api/labs/${code}`)).status).toBe(200);
      codes.push((await createLab(server)).code);
      await server.kill();
      expect(server.stderr()).toBe("");
    }
  });
});
