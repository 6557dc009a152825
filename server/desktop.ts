/** What the portable archive does for a lecturer who has double-clicked it. */

import { spawn } from "node:child_process";
import { homedir } from "node:os";
import { join } from "node:path";

/** Outside the download, so that a newer one finds the labs. */
export function userDataFolder({
  env,
  platform,
}: Pick<NodeJS.Process, "env" | "platform"> = process): string {
  if (platform === "win32") return join(env.LOCALAPPDATA || join(homedir(), "AppData", "Local"), "Faultline");
  if (platform === "darwin") return join(homedir(), "Library", "Application Support", "Faultline");
  return join(env.XDG_DATA_HOME || join(homedir(), ".local", "share"), "faultline");
}

const openers: Partial<Record<NodeJS.Platform, readonly string[]>> = {
  win32: ["rundll32", "url.dll,FileProtocolHandler"],
  darwin: ["open"],
};

/** A failure needs no message, because the terminal shows the address. */
export function openInBrowser(url: string): void {
  const [program = "xdg-open", ...args] = openers[process.platform] ?? [];
  spawn(program, [...args, url], { stdio: "ignore", detached: true })
    .on("error", () => {})
    .unref();
}
