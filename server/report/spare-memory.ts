import { existsSync, readFileSync } from "node:fs";
import os from "node:os";

/** The rest is left for the operating system, and for the server to grow while a report is built. */
const usableShare = 0.85;

/** The memory that reports may take together, beside what the server itself uses now. */
export function spareMemoryMb(): number {
  // `process.availableMemory` would count a container's file cache as used, and the database soon fills that.
  const limit = Math.min(os.totalmem(), process.constrainedMemory() || Infinity, dataLimit());
  return Math.floor((usableShare * limit - process.memoryUsage.rss()) / 2 ** 20);
}

/** Linux's `ulimit -d` in bytes, which Node 20 does not count as a constraint. */
function dataLimit(): number {
  const limits = existsSync("/proc/self/limits") ? readFileSync("/proc/self/limits", "utf8") : "";
  return Number(/^Max data size +(\d+)/m.exec(limits)?.[1] ?? Infinity);
}
