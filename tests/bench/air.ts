import { spawnSync } from "node:child_process";
import { longRunFlags } from "../support/node-flags";
import { buildAirClass } from "./hall/programs";

/** The class replaces its process's clocks and sockets, so it gets a process of its own. */
export async function benchAir(): Promise<void> {
  const acts = process.env.BENCH_ACTS?.split(",") ?? [];
  const { status } = spawnSync(process.execPath, [...longRunFlags, await buildAirClass(), ...acts], {
    stdio: "inherit",
  });
  if (status !== 0) throw new Error("hall:air failed, or a class exceeded its Wi-Fi budget.");
}
