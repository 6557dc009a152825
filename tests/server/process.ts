import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { freePort } from "../support/free-port";

/** The real server in a process of its own. */
export type ServerProcess = {
  readonly origin: string;
  readonly port: number;
  readonly process: ChildProcess;
  /** What it wrote to stderr so far. */
  readonly stderr: () => string;
  /** Sends SIGKILL and waits for the exit. */
  readonly kill: () => Promise<void>;
};

const script = fileURLToPath(new URL("./serve.ts", import.meta.url));

/** Starts it, on a free port unless `PORT` names one; resolves when it listens and its labs are open. */
export async function startProcess(
  env: { readonly DATA_DIR: string } & Record<string, string>,
  node = process.execPath,
): Promise<ServerProcess> {
  // From the sources: a test needs no build.
  const child = spawn(node, ["--max-semi-space-size=64", "--import", "tsx", script], {
    env: { ...process.env, PORT: String(await freePort()), HOST: "127.0.0.1", ...env },
    stdio: ["ignore", "pipe", "pipe"],
  });
  let stderr = "";
  child.stderr.on("data", (text) => {
    stderr += text;
  });
  const [line] = await Promise.race([
    once(createInterface(child.stdout), "line"),
    once(child, "exit").then(() => {
      throw new Error(`the server did not start: ${stderr}`);
    }),
  ]);
  const port = Number(line);
  return {
    port,
    origin: `http://127.0.0.1:${port}`,
    process: child,
    stderr: () => stderr,
    async kill() {
      if (child.exitCode !== null || child.signalCode !== null) return;
      const gone = once(child, "exit");
      child.kill("SIGKILL");
      await gone;
    },
  };
}
