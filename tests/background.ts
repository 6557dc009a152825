import { type ChildProcess, spawn } from "node:child_process";
import { existsSync, writeFile } from "node:fs";
import { constants, setPriority } from "node:os";
import { must } from "../lib/kernel/assert";

/** The lowest priority could starve a worker until Vitest gave up on it. */
const priority = constants.priority.PRIORITY_BELOW_NORMAL;

/**
 * With autogroups, Linux shares the processor equally between sessions, and a priority counts only within one
 * (`man 7 sched`). Playwright gives each browser a session, so a process yields to it only if its whole session does.
 */
const hasAutogroups = existsSync("/proc/self/autogroup");

/** Runs Node at a low priority, so that it does not slow down the tests that run in real time. */
export function spawnInBackground(args: readonly string[]): ChildProcess {
  // Through a pipe, a runner prints plain text instead of redrawing another runner's progress.
  const child = spawn(process.execPath, args, {
    stdio: ["ignore", "pipe", "inherit"],
    detached: hasAutogroups,
  });
  child.stdout.pipe(process.stdout);
  const pid = must(child.pid, "Node has started");
  setPriority(pid, priority);
  if (hasAutogroups) {
    // Linux refuses an ordinary user more than ten of these a second. The process then just runs sooner.
    writeFile(`/proc/${pid}/autogroup`, String(priority), () => {});
    forwardSignals(child, pid);
  }
  return child;
}

/** Ctrl+C does not reach another session. */
function forwardSignals(child: ChildProcess, pid: number): void {
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) {
    const forward = () => {
      process.kill(-pid, signal);
      // A listener replaces the default action, which is to exit.
      process.kill(process.pid, signal);
    };
    process.once(signal, forward);
    child.once("exit", () => process.off(signal, forward));
  }
}
