import { execFile, spawn } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { build } from "esbuild";
import { bundleAliases } from "../../server/build/server-bundle";

type Result = { readonly status: number; readonly stdout: string; readonly stderr: string };

/** One of the project's CLIs, with a temporary working folder. */
type CommandLine = {
  readonly folder: string;
  /** Writes a file there; returns its name. */
  readonly write: (name: string, text: string) => string;
  readonly run: (...args: readonly string[]) => Promise<Result>;
  /** Closes stdout after the first output, like `head -1`. */
  readonly runForOneLine: (...args: readonly string[]) => Promise<Omit<Result, "stdout">>;
  readonly close: () => void;
};

/**
 * Runs a CLI as a user would: one process per call, outside the project folder. Bundles it once, because compiling
 * takes longer than most calls.
 */
export async function openCommandLine(entry: string): Promise<CommandLine> {
  const folder = mkdtempSync(join(tmpdir(), "faultline-command-"));
  const bundle = join(folder, "bundle.cjs");
  const options = {
    bundle: true,
    platform: "node",
    format: "cjs",
    outfile: bundle,
    alias: bundleAliases,
  } as const;
  await build({ entryPoints: [join(import.meta.dirname, "../..", entry)], ...options });
  const env = { ...process.env, INIT_CWD: folder };
  return {
    folder,
    write(name, text) {
      writeFileSync(join(folder, name), text);
      return name;
    },
    run: (...args) =>
      new Promise((resolve) => {
        execFile(process.execPath, [bundle, ...args], { env }, (error, stdout, stderr) => {
          resolve({ status: error === null ? 0 : Number(error.code), stdout, stderr });
        });
      }),
    runForOneLine: (...args) =>
      new Promise((resolve) => {
        const child = spawn(process.execPath, [bundle, ...args], { env, stdio: ["ignore", "pipe", "pipe"] });
        let stderr = "";
        child.stderr.on("data", (text) => {
          stderr += text;
        });
        child.stdout.once("data", () => child.stdout.destroy());
        child.once("close", (status) => resolve({ status: status ?? 0, stderr }));
      }),
    close: () => rmSync(folder, { recursive: true }),
  };
}
