import { createHash } from "node:crypto";
import { cpSync, lstatSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, posix, sep } from "node:path";
import * as z from "zod/mini";

/** Maps each exported file to its SHA-256, so that the next export can tell its own files from the user's. */
const manifestName = ".faultline-export.json";
const relativePath = z.string().check(z.regex(/^\w[\w.-]*(\/\w[\w.-]*)*$/));
const manifestSchema = z.object({ files: z.record(relativePath, z.string()) });
type Digests = Readonly<Record<string, string>>;

/**
 * Copies `source` into `target`, replacing the previous export. Files that the user added or edited are never deleted
 * or overwritten: if one is in the way, this throws before changing anything.
 */
export function replaceExport(source: string, target: string): void {
  mkdirSync(target, { recursive: true });
  const [previous, files] = [readManifest(target), digestsIn(source)];
  for (const [name, digest] of Object.entries(files)) {
    const parent = blockingParent(target, name);
    if (parent !== null) throw conflict(join(target, parent));
    const path = join(target, name);
    const found = digestOf(path);
    // Identical content is accepted, so that an interrupted export can be repeated.
    if (statOf(path) !== undefined && found !== previous[name] && found !== digest) throw conflict(path);
  }
  for (const [name, digest] of Object.entries(previous)) {
    const path = join(target, name);
    if (blockingParent(target, name) === null && digestOf(path) === digest) rmSync(path);
  }
  writeFileSync(join(target, manifestName), JSON.stringify({ files }, null, 2));
  for (const name of Object.keys(files)) cpSync(join(source, name), join(target, name));
}

const statOf = (path: string) => lstatSync(path, { throwIfNoEntry: false });

const conflict = (path: string) =>
  new Error(
    `${path} is not a recorded file of an earlier export, or was edited since. Move it or choose another folder. Nothing was changed.`,
  );

function readManifest(folder: string): Digests {
  const path = join(folder, manifestName);
  if (statOf(path) === undefined) return {};
  try {
    return manifestSchema.parse(JSON.parse(readFileSync(path, "utf8"))).files;
  } catch {
    throw conflict(path);
  }
}

/** The first ancestor of `name` that is a file or a symbolic link, which could lead outside `folder`. */
function blockingParent(folder: string, name: string): string | null {
  const parent = posix.dirname(name);
  if (parent === ".") return null;
  return (
    blockingParent(folder, parent) ?? (statOf(join(folder, parent))?.isDirectory() === false ? parent : null)
  );
}

/** Null for anything but a regular file. */
function digestOf(path: string): string | null {
  return statOf(path)?.isFile() ? createHash("sha256").update(readFileSync(path)).digest("hex") : null;
}

function digestsIn(folder: string): Digests {
  return Object.fromEntries(
    readdirSync(folder, { recursive: true, encoding: "utf8" }).flatMap((name) => {
      const digest = digestOf(join(folder, name));
      return digest === null ? [] : [[name.replaceAll(sep, "/"), digest]];
    }),
  );
}
