#!/usr/bin/env node
import { existsSync, readFileSync } from "node:fs";
import { helpText } from "./config";
import { commands, packageVersion, sourcesMark } from "./place";

/** The program, from the repository or from the package: serves the lab, or does what its first word says. */
async function run([verb, ...more]: readonly string[]): Promise<void> {
  switch (verb) {
    case undefined:
      return serveBuilt();
    case "backup":
    case "restore":
      return (await import("./store/backup")).copyLabs(verb, more);
    case "healthy":
      process.exitCode = (await isReady()) ? 0 : 1;
      return;
    case "--help":
    case "-h":
      process.stdout.write(`${helpText()}\n`);
      return;
    default:
      process.stderr.write(`unknown argument ${verb}; \`${commands.help}\` lists what there is\n`);
      process.exitCode = 2;
  }
}

/** For a container's health check: whether the server of this machine answers and has its labs open. */
async function isReady(): Promise<boolean> {
  return fetch(`http://127.0.0.1:${process.env.PORT || 3000}/readyz`).then(
    ({ ok }) => ok,
    () => false,
  );
}

async function serveBuilt(): Promise<void> {
  if (!existsSync(sourcesMark)) {
    process.stderr.write(
      `The pages have not been built. \`${commands.start}\` builds them and serves the lab.\n`,
    );
    process.exitCode = 1;
    return;
  }
  const { serve } = await import("./serve");
  // A build of other sources is another version, whatever the package says.
  const version = `${packageVersion}+${readFileSync(sourcesMark, "utf8").slice(0, 8)}`;
  await serve({ dev: false, version });
}

await run(process.argv.slice(2));
