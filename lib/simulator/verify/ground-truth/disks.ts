import type { SiteId } from "../../../protocol/ids";
import type { SimSite } from "../../sim/site";
import type { World } from "../../sim/world";

type JournalRecord = ReturnType<SimSite["disk"]["read"]>[number];

/** Which writes the simulated disks have held, by operation id. No engine is asked. */
export type DiskHistory = {
  /** True if the write has ever been on the disk that the site has now, even if the site has since erased it. */
  readonly hasHeld: (site: SiteId, write: string) => boolean;
  /** True if at some moment every disk in the cluster had held the write. */
  readonly wasReplicated: (write: string) => boolean;
  /** True if some site has lost its disk or arrived late. */
  readonly hasNewDisk: () => boolean;
};

/** Starts to follow the disks of a world in which nothing has been written yet. */
export function watchDisks({ hosts }: World): DiskHistory {
  const held = new Map(hosts.map(({ site }) => [site, new Set<string>()]));
  const replicated = new Set<string>();
  let hasNewDisk = hosts.some((host) => !host.isUp());
  const hasHeld = (site: SiteId, write: string) => held.get(site)?.has(write) === true;
  const isEverywhere = (write: string) =>
    hosts.every(({ site, isUp, disk }) => hasHeld(site, write) || (!isUp() && disk.read().length === 0));

  for (const { site, disk } of hosts) {
    disk.watch({
      onCommit(records) {
        for (const write of writesIn(records)) {
          if (hasHeld(site, write)) continue;
          held.get(site)?.add(write);
          if (isEverywhere(write)) replicated.add(write);
        }
      },
      onWipe() {
        held.get(site)?.clear();
        hasNewDisk = true;
      },
    });
  }
  return { hasHeld, wasReplicated: (write) => replicated.has(write), hasNewDisk: () => hasNewDisk };
}

/** The ids of the writes that these records store. A snapshot has only those that are still visible. */
export function writesIn(records: readonly JournalRecord[]): ReadonlySet<string> {
  const writes = new Set<string>();
  for (const record of records) if (storesData(record)) collect(record, writes);
  return writes;
}

/** A `truncate` record lists the writes that it removes. A hint is held for another site, and dropped once delivered. */
function storesData(record: JournalRecord): boolean {
  if (record.type === "quorum") return record.record.kind === "version" && !record.record.guest;
  return record.type !== "meta" && record.type !== "truncate";
}

/** Every mode names a write in a field `opId` or `version`, so this needs no knowledge of their formats. */
function collect(value: object, writes: Set<string>): void {
  for (const [field, member] of Object.entries(value)) {
    if (typeof member === "object" && member !== null) collect(member, writes);
    else if (typeof member === "string" && (field === "opId" || field === "version")) writes.add(member);
  }
}
