import { once } from "node:events";
import { copyFileSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { startProcess } from "./process";

// Windows raises SIGHUP when a console closes, but one process cannot send it to another.
test.skipIf(process.platform === "win32")(
  "closing the terminal leaves every lab in faultline.db",
  async () => {
    const folder = mkdtempSync(join(tmpdir(), "faultline-hang-up-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const server = await startProcess({ DATA_DIR: join(folder, "data") });
    onTestFinished(server.kill);
    const request = { method: "POST", headers: { "content-type": "application/json" }, body: "{}" };
    const { code } = await (await fetch(`${server.origin}/api/labs`, request)).json();

    server.process.stdout?.destroy();
    server.process.stderr?.destroy();
    server.process.kill("SIGHUP");
    expect(await once(server.process, "exit")).toEqual([0, null]);

    copyFileSync(join(folder, "data", "faultline.db"), join(folder, "faultline.db"));
    const copy = await startProcess({ DATA_DIR: folder });
    onTestFinished(copy.kill);
    expect((await fetch(`${copy.origin}/api/labs/${code}`)).status).toBe(200);
  },
);
