import type { Timing } from "@/lib/cluster/net/timing";
import { createMemoryDisk } from "@/lib/cluster/runtime/disk";
import type { SiteId } from "@/lib/protocol/ids";
import { writesIn } from "@/lib/simulator/verify/ground-truth/disks";

/** What the disks of one pod have held, by operation id. */
export type DiskFacts = {
  /** For each disk that still exists, every write that has ever been on it. */
  readonly surviving: Map<SiteId, Set<string>>;
  /** The writes that were at some moment on every disk. */
  readonly replicated: Set<string>;
  readonly lost: Set<SiteId>;
  /** A site got its disk after the first write. */
  hasLateDisk: boolean;
};

export function createWatchedDisk(site: SiteId, facts: DiskFacts, after: Timing["after"]) {
  const disk = createMemoryDisk(after);
  const held = new Set<string>();
  const disks = () => [...facts.surviving.values()];
  facts.hasLateDisk ||= disks().some(({ size }) => size > 0);
  facts.surviving.set(site, held);
  const write: typeof disk.write = (changes, done) => {
    for (const id of writesIn(changes.flatMap(({ records }) => records))) {
      if (held.has(id)) continue;
      held.add(id);
      if (disks().every((each) => each.has(id))) facts.replicated.add(id);
    }
    disk.write(changes, done);
  };
  return {
    write,
    read: disk.read,
    wipe() {
      disk.wipe();
      held.clear();
      facts.lost.add(site);
    },
    /** Unlike a wiped disk, it is never used again. */
    destroy() {
      facts.surviving.delete(site);
      facts.lost.add(site);
    },
  };
}
