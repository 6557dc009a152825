import { spawn, spawnSync } from "node:child_process";
import { chmodSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

const scratchEnvName = "FAULTLINE_REAL_FOLDER";
const folderName = /^faultline-real-(\d+)-/;

/**
 * Re-executes this program in new network and PID namespaces with a scratch directory. Resolves to its exit status,
 * or null if already inside them. When this process exits, the children are killed and the directory is removed.
 */
export async function rerunInNamespaces(args: readonly string[]): Promise<number | null> {
  if (process.env[scratchEnvName] !== undefined) return null;
  removeLeftovers();
  const folder = mkdtempSync(join(tmpdir(), `faultline-real-${process.pid}-`));
  // PostgreSQL runs as another user, who has to enter the folder.
  chmodSync(folder, 0o711);
  const killWithParent = ["--pdeathsig", "KILL", "unshare"];
  const namespaces = ["--net", "--pid", "--fork", "--kill-child", "--mount-proc"];
  const program = [process.execPath, ...process.execArgv, process.argv[1] ?? "", ...args];
  const env = { ...process.env, [scratchEnvName]: folder };
  const child = spawn("setpriv", [...killWithParent, ...namespaces, ...program], { stdio: "inherit", env });
  process.once("exit", () => {
    child.kill("SIGKILL");
    remove(folder);
  });
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const)
    process.once(signal, () => process.exit(130));
  return new Promise((resolve) => {
    child.once("exit", (status) => resolve(status ?? 1));
  });
}

/** The scratch directory of the namespaced run. */
export function scratchFolder(): string {
  return process.env[scratchEnvName] ?? tmpdir();
}

/** Removes scratch directories left by runs that were killed. */
function removeLeftovers(): void {
  for (const name of orphanedFolders(readdirSync(tmpdir()), isAlive)) remove(join(tmpdir(), name));
}

/** Selects the scratch directories whose owning process has exited. */
export function orphanedFolders(
  names: readonly string[],
  isRunning: (pid: number) => boolean,
): readonly string[] {
  return names.filter((name) => {
    const [, pid] = folderName.exec(name) ?? [];
    return pid !== undefined && !isRunning(Number(pid));
  });
}

function isAlive(pid: number): boolean {
  return spawnSync("kill", ["-0", `${pid}`]).status === 0;
}

/** Retries because processes that are being killed may still write. */
function remove(folder: string): void {
  rmSync(folder, { recursive: true, force: true, maxRetries: 10 });
}
