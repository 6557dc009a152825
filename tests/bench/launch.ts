import { type Browser, chromium } from "@playwright/test";
import { ensureChromium } from "../ensure-browsers";

let executablePath: string | undefined;

/** The browser of every benchmark, with the flags of the end-to-end tests. */
export function launch(): Promise<Browser> {
  executablePath ??= ensureChromium({ say: (line) => process.stderr.write(line) });
  return chromium.launch({
    executablePath,
    args: ["--no-sandbox", "--allow-loopback-in-peer-connection", "--disable-background-networking"],
  });
}
