import {
  cpSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join, resolve } from "node:path";

/** A copy of the build that simulates the next release. */
type NextVersion = { readonly program: string; readonly remove: () => void };

/** Copies the build and bumps its wire version, making old and new tabs incompatible. Changed scripts get new URLs. */
export function makeNextVersion(): NextVersion {
  const folder = mkdtempSync(join(tmpdir(), "faultline-next-"));
  const isPacked = (path: string) => !/^\.next[\\/](cache|dev)$/.test(path);
  for (const name of ["dist", ".next", "package.json", "next.config.js"])
    cpSync(name, join(folder, name), { recursive: true, filter: isPacked });
  symlinkSync(resolve("node_modules"), join(folder, "node_modules"));
  writeFileSync(join(folder, "dist", "sources"), "next");
  bumpWireVersion(join(folder, ".next"));
  return {
    program: join(folder, "dist", "main.js"),
    remove: () => rmSync(folder, { recursive: true, force: true }),
  };
}

/** Changes `wireVersion` in the browser's scripts and renames them, as a real build would. */
function bumpWireVersion(build: string): void {
  const files = readdirSync(build, { recursive: true, encoding: "utf8" })
    .filter((name) => /\.js(on)?$/.test(name))
    .map((name) => join(build, name))
    .filter((path) => statSync(path).isFile());
  const read = (path: string) => readFileSync(path, "utf8");
  const scripts = files.filter(
    (path) => path.startsWith(join(build, "static")) && read(path).includes('"frame-version"'),
  );
  if (scripts.length === 0) throw new Error("no script of a seat reads frames");
  const newName = (script: string) => `next-${basename(script)}`;
  for (const file of files) {
    let text = read(file);
    for (const script of scripts) text = text.replaceAll(basename(script), newName(script));
    writeFileSync(file, scripts.includes(file) ? text.replaceAll(/\b242\b/g, "243") : text);
  }
  for (const script of scripts) renameSync(script, join(dirname(script), newName(script)));
}
