import { spawnSync } from "node:child_process";
import { longRunFlags } from "../support/node-flags";

/** The lecture replaces its process's clocks and sockets, so it gets a process of its own. */
export async function benchLecture(): Promise<void> {
  const program = ["lib/cli/run-bundled.js", "tests/soak/lecture.ts", "--minutes=50"];
  const { status } = spawnSync(process.execPath, [...longRunFlags, ...program], { stdio: "inherit" });
  if (status !== 0) throw new Error("The lecture failed, or its memory or snapshot did not level off.");
}
