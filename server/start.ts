import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { parseCommandLine } from "./cli-args";
import { readConfig } from "./config";
import { root } from "./place";

// `npm start`: builds the package in a child process and runs it. Running from source costs a seventh more CPU,
// because tsx names every function as it is created. Other subcommands and invalid arguments skip the build.
const parsed = parseCommandLine(process.argv.slice(2));
const isServing =
  parsed.ok && parsed.value.command === "serve" && readConfig({ ...process.env, ...parsed.value.env }).ok;
if (isServing) {
  const build = ["--import", "tsx", join("server", "build", "package.ts")];
  if (spawnSync(process.execPath, build, { cwd: root, stdio: "inherit" }).status !== 0) {
    process.stderr.write("The build failed; see the errors above.\n");
    process.exit(1);
  }
}
await import(isServing ? pathToFileURL(join(root, "dist", "main.js")).href : "./main");
