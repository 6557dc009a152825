import { closeSync, openSync, readSync, statSync } from "node:fs";
import { pathOf } from "./typed-values";

/** How the simulator's own files begin. A live lab's trace does not match: it cannot be regenerated. */
const signatures = {
  report: /^\{"scenario":"(?:[^"\\]|\\.)*","seed":\d+,"config":/,
  trace: /^\{"v":"faultline-trace\/1","lab":null,/,
};

/** Checks before a run that its output can be written without destroying anything. Returns an error line or null. */
export function checkOutputs(files: Readonly<Record<keyof typeof signatures, string | null>>): string | null {
  const inodes = new Set<string>();
  for (const kind of ["report", "trace"] as const) {
    const file = files[kind];
    if (file === null) continue;
    const path = pathOf(file);
    try {
      closeSync(openSync(path, "a"));
      const stats = statSync(path, { bigint: true });
      if (!stats.isFile()) continue;
      const inode = `${stats.dev}:${stats.ino}`;
      if (inodes.has(inode)) return `${file}: expected different files for --report and --trace`;
      inodes.add(inode);
      if (stats.size > 0 && !signatures[kind].test(readHead(path)))
        return `${file}: expected a new file or an earlier simulator ${kind}; refusing to overwrite it`;
    } catch (error) {
      const code = error instanceof Error && "code" in error ? error.code : error;
      return `${file}: expected a writable file (${code})`;
    }
  }
  return null;
}

function readHead(path: string): string {
  const buffer = Buffer.alloc(4096);
  const descriptor = openSync(path, "r");
  try {
    return buffer.toString("utf8", 0, readSync(descriptor, buffer));
  } finally {
    closeSync(descriptor);
  }
}
