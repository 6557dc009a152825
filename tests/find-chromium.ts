import { existsSync } from "node:fs";
import { chromium } from "playwright";
import { findOnPath } from "./programs";

/**
 * Root needs `--no-sandbox`; candidates on loopback make the tests independent of the machine's network;
 * `lab.test` is an origin of plain http that is not localhost.
 */
export const flags = [
  "--no-sandbox",
  "--allow-loopback-in-peer-connection",
  "--disable-background-networking",
  "--host-resolver-rules=MAP lab.test 127.0.0.1",
];
const namesOnPath = ["chromium", "chromium-browser", "google-chrome", "google-chrome-stable"];
/** Debian's package and program of it have one name. */
const shellOnPath = "chromium-headless-shell";

/**
 * The browser as people have it: `FAULTLINE_CHROMIUM`, else the one Playwright installed, else one on
 * the PATH. Null where the machine has none.
 */
export function findChromium(): string | null {
  const named = process.env.FAULTLINE_CHROMIUM;
  if (named !== undefined && named !== "") return named;
  return hasPlaywrights() ? chromium.executablePath() : findOnPath(namesOnPath);
}

/**
 * How to launch the same browser without windows, found in the same order. Every page draws at its full pace,
 * as where each student has a machine; in tabs of one window only the one in front does. The tabs of one context
 * share a process, so that a class is there in half the time.
 */
export function headlessShell(): { readonly executablePath?: string; readonly args: string[] } {
  const args = [...flags, "--process-per-site"];
  // Left to itself, Playwright launches the shell that it installs with its browser.
  if (!process.env.FAULTLINE_CHROMIUM && hasPlaywrights()) return { args };
  const found = process.env.FAULTLINE_CHROMIUM || findOnPath([shellOnPath]) || findChromium();
  return found === null ? { args } : { executablePath: found, args };
}

const hasPlaywrights = () => existsSync(chromium.executablePath());
