import { type ChildProcess, spawn } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { LabCode } from "../../lib/protocol/ids";
import type { ClassReport } from "../../lib/protocol/lab/class-report";
import { reportTokenOf } from "../../server/lab/class/report";
import { hashSecret } from "../../server/secrets";
import { freePort } from "../support/free-port";

/** A production lab server with its own process, port and data folder. */
export type LabServer = {
  readonly origin: string;
  readonly port: number;
  readonly stdout: () => string;
  readonly pid: () => number | undefined;
  /** By default it sends SIGKILL, so there is no graceful shutdown. */
  readonly kill: (signal?: NodeJS.Signals) => Promise<void>;
  /** Suspends or resumes the process, as a laptop's sleep does. */
  readonly setAsleep: (isAsleep: boolean) => void;
  /** Restarts with the same port and data. `program` selects another build. */
  readonly start: (program?: string) => Promise<void>;
  /** Stops it and removes its data. */
  readonly close: () => Promise<void>;
};

export type CreatedLab = {
  code: string;
  key: string;
  replayToken: string;
  seatUrl: string;
  consoleUrl: string;
};

/** Starts a server, by default that of the present production build, and waits until it says it is ready. */
export async function startLabServer(
  env: Readonly<Record<string, string>> = {},
  main = "dist/main.js",
  flags: readonly string[] = [],
): Promise<LabServer> {
  const port = await freePort();
  const data = mkdtempSync(join(tmpdir(), "faultline-data-"));
  const origin = `http://${env.HOST ?? "localhost"}:${port}`;
  let stdout = "";
  let child: ChildProcess | null = null;

  async function start(program = main): Promise<void> {
    const started = spawn(process.execPath, [program, ...flags], {
      env: { ...process.env, PORT: String(port), DATA_DIR: data, NODE_ENV: "production", ...env },
      stdio: ["ignore", "pipe", "inherit"],
    });
    child = started;
    started.stdout.on("data", (text) => {
      stdout += text;
    });
    for (;;) {
      if (started.exitCode !== null) throw new Error(`the server ended with ${started.exitCode}`);
      const ready = await fetch(`${origin}/readyz`)
        .then((answer) => answer.ok)
        .catch(() => false);
      if (ready) return;
      await new Promise((resolve) => setTimeout(resolve, 50));
    }
  }

  async function kill(signal: NodeJS.Signals = "SIGKILL"): Promise<void> {
    const running = child;
    child = null;
    if (running === null || running.exitCode !== null) return;
    const ended = new Promise((resolve) => running.once("exit", resolve));
    running.kill(signal);
    await ended;
  }

  async function close(): Promise<void> {
    await kill();
    rmSync(data, { recursive: true, force: true });
  }

  await start();
  const setAsleep = (isAsleep: boolean) => void child?.kill(isAsleep ? "SIGSTOP" : "SIGCONT");
  return { origin, port, kill, setAsleep, start, close, stdout: () => stdout, pid: () => child?.pid };
}

/** Creates a lab over the public API. */
export async function createLab(
  server: Pick<LabServer, "origin">,
  body: Readonly<Record<string, unknown>>,
): Promise<CreatedLab> {
  const answer = await fetch(`${server.origin}/api/labs`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify(body),
  });
  if (answer.status !== 201) throw new Error(`create: ${answer.status} ${await answer.text()}`);
  return (await answer.json()) as CreatedLab;
}

/** A command's response. For `op` it includes the operation's result. */
type CommandResponse = {
  tookMs: number;
  status?: string;
  servedBy?: string | null;
  why?: string;
};

/** Sends one command as the console does, and fails the test when it is refused. */
export async function command(
  server: Pick<LabServer, "origin">,
  lab: Pick<CreatedLab, "code" | "key">,
  body: Readonly<Record<string, unknown>>,
): Promise<CommandResponse> {
  const answer = await fetch(`${server.origin}/api/labs/${lab.code}/command`, {
    method: "POST",
    headers: { "content-type": "application/json", authorization: `Bearer ${lab.key}` },
    body: JSON.stringify(body),
  });
  if (!answer.ok) throw new Error(`command ${JSON.stringify(body)}: ${answer.status} ${await answer.text()}`);
  return (await answer.json()) as CommandResponse;
}

/** Reads one of the lab's routes with the teacher's key. */
export async function readLab<Body>(
  server: Pick<LabServer, "origin">,
  lab: CreatedLab,
  route = "",
): Promise<Body> {
  const answer = await fetch(`${server.origin}/api/labs/${lab.code}${route}`, {
    headers: { authorization: `Bearer ${lab.key}` },
  });
  if (!answer.ok) throw new Error(`${route}: ${answer.status} ${await answer.text()}`);
  return (await answer.json()) as Body;
}

export function reportToken({ key, code }: CreatedLab): string {
  return reportTokenOf({ keyHash: hashSecret(key), code: code as LabCode });
}

export function lessonReport(server: LabServer, lab: CreatedLab): Promise<ClassReport> {
  return readLab(server, { ...lab, key: reportToken(lab) }, "/lesson-report");
}
