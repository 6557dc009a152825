import { spawnSync } from "node:child_process";

// npm also runs `prepare` after every install in a clone, where `npm start` builds on demand. This variable is set
// only while packing (`npm pack`, or an install from a git URL), which needs the build here.
if (process.env.npm_package_resolved !== undefined) {
  const { status } = spawnSync("npm", ["run", "build"], {
    stdio: "inherit",
    shell: process.platform === "win32",
  });
  process.exitCode = status ?? 1;
}
