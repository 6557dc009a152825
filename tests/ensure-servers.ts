import { spawnSync } from "node:child_process";
import { apt, hasApt } from "./apt";

/** Programs that some tests put beside the server, and Debian's package of each. */
const programs: Readonly<Record<string, string>> = {
  "redis-server": "redis-server",
  nginx: "nginx",
  caddy: "caddy",
  turnserver: "coturn",
  ip: "iproute2",
};

/** Installs what is missing where that can be done; tests of what is missing still are left out, and say so. */
export function ensureServers({ say }: { say: (line: string) => void }): void {
  const missing = () => Object.keys(programs).filter((name) => !isThere(name));
  if (missing().length > 0 && hasApt()) apt(...missing().map((name) => programs[name] ?? name));
  for (const name of missing())
    say(`${name}: none, so its tests are left out; Debian has it as ${programs[name]}\n`);
}

export function isThere(name: string): boolean {
  return spawnSync("sh", ["-c", `command -v ${name}`], { stdio: "ignore" }).status === 0;
}
