import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { nextBuild, pageDataPath, root, sourceDigestPath } from "../place";

/** Inputs of the page build. */
const sources = [
  "app",
  "lib",
  "public",
  "server/build",
  "next.config.js",
  "package-lock.json",
  "tsconfig.json",
];

/** What file managers and editors leave in a folder. No source is a hidden file. */
const litter = /^\.|~$|^#.*#$|^(thumbs\.db|ehthumbs\.db|desktop\.ini|icon\r)$/i;

/** Separate processes, because `server` may not import `app` and an up-to-date build should load no bundler. */
const steps = [
  [createRequire(import.meta.url).resolve("next/dist/bin/next"), "build"],
  ["--import", "tsx", "app/_build/write-page-data.ts", pageDataPath],
  ["--import", "tsx", "server/build/write-assets.ts"],
];

/** Builds the pages if there is no build of exactly these sources; false when that fails. */
export function ensureBuilt(): boolean {
  const present = digestOfSources();
  const hasBuild = existsSync(join(nextBuild, "BUILD_ID")) && existsSync(sourceDigestPath);
  if (hasBuild && readFileSync(sourceDigestPath, "utf8") === present) return true;
  process.stdout.write("Building the pages (only after a change) …\n");
  const dist = join(root, "dist");
  rmSync(dist, { recursive: true, force: true });
  mkdirSync(dist);
  const env = { ...process.env, NODE_ENV: "production" as const, NEXT_TELEMETRY_DISABLED: "1" };
  for (const step of steps) {
    if (spawnSync(process.execPath, step, { cwd: root, env, stdio: "inherit" }).status !== 0) return false;
  }
  writeFileSync(sourceDigestPath, present);
  return true;
}

/** Hashes contents, so that changed modification times alone do not trigger a rebuild. */
export function digestOfSources(folder = root): string {
  const hash = createHash("sha256");
  for (const file of sources.flatMap((name) => filesUnder(join(folder, name))).sort()) {
    hash
      .update(`${file.slice(folder.length)}\0`)
      .update(readFileSync(file))
      .update("\0");
  }
  return hash.digest("hex");
}

function filesUnder(path: string): string[] {
  if (!existsSync(path)) return [];
  if (statSync(path).isFile()) return [path];
  return readdirSync(path)
    .filter((name) => !litter.test(name))
    .flatMap((name) => filesUnder(join(path, name)));
}
