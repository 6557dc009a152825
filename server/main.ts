#!/usr/bin/env node
import { existsSync, readFileSync } from "node:fs";
import { unquote } from "../lib/cli/typed-values";
import { helpText, parseCommandLine } from "./cli-args";
import { openInBrowser, userDataFolder } from "./desktop";
import { commands, isPackage, isPortable, packageVersion, sourceDigestPath } from "./place";

/** The `faultline` command. Each subcommand loads only the modules it needs. */
async function run(args: readonly string[]): Promise<void> {
  const parsed = parseCommandLine(args);
  if (!parsed.ok) {
    process.stderr.write(`${parsed.error}\n`);
    process.exitCode = 2;
    return;
  }
  const { command, env } = parsed.value;
  Object.assign(process.env, env);
  if (isPortable && !unquote(process.env.DATA_DIR ?? "")) process.env.DATA_DIR = userDataFolder();
  switch (command) {
    case "serve":
      return serveBuilt(parsed.value.hasTunnel === true);
    case "sim":
    case "check":
      // Both are programs that read `process.argv`. They resolve paths against INIT_CWD, which is right only under
      // this repository's own npm scripts.
      process.argv.splice(2, 1);
      if (isPackage) delete process.env.INIT_CWD;
      await (command === "sim" ? import("../lib/cli/sim") : import("../lib/cli/check"));
      return;
    case "backup":
    case "restore":
      return (await import("./store/backup")).copyLabs(command, parsed.value.file);
    case "key":
      return (await import("./key-link")).showKeyLink();
    case "healthy":
      if (await isReady()) return;
      process.stderr.write("No Faultline server is ready on this port.\n");
      process.exitCode = 1;
      return;
    case "help":
      process.stdout.write(`${helpText()}\n`);
      return;
    case "version":
      process.stdout.write(`${packageVersion}\n`);
  }
}

/** Container health check: whether the local server is ready. */
async function isReady(): Promise<boolean> {
  return fetch(`http://127.0.0.1:${unquote(process.env.PORT ?? "") || 3000}/readyz`).then(
    ({ ok }) => ok,
    () => false,
  );
}

async function serveBuilt(hasTunnel: boolean): Promise<void> {
  if (!existsSync(sourceDigestPath)) {
    process.stderr.write(
      `The pages have not been built. \`${commands.start}\` builds them and serves the lab.\n`,
    );
    process.exitCode = 1;
    return;
  }
  const { serve } = await import("./serve");
  // Append the source digest, so that every distinct build is a distinct version.
  const version = `${packageVersion}+${readFileSync(sourceDigestPath, "utf8").slice(0, 8)}`;
  const address = await serve({ dev: false, version, hasTunnel });
  if (isPortable) openInBrowser(address);
}

await run(process.argv.slice(2));
