import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { parseCommandLine } from "./cli-args";
import { readConfig } from "./config";
import { root } from "./place";

// `npm start`: builds what `npm pack` packs, in a process of its own, and runs that. Loaded from the sources the server
// takes a seventh more processor time, since tsx has every function named as it is made. Neither anything else that is
// asked for nor a typing error should cost a build.
const parsed = parseCommandLine(process.argv.slice(2));
const isServing =
  parsed.ok && parsed.value.command === "serve" && readConfig({ ...process.env, ...parsed.value.env }).ok;
if (isServing) {
  const build = ["--import", "tsx", join("server", "deploy", "package.ts")];
  if (spawnSync(process.execPath, build, { cwd: root, stdio: "inherit" }).status !== 0) {
    process.stderr.write("The build failed; see the errors above.\n");
    process.exit(1);
  }
}
await import(isServing ? pathToFileURL(join(root, "dist", "main.js")).href : "./main");
