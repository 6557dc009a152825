import { spawnSync } from "node:child_process";
import type { PlannedRun } from "../../../lib/simulator/scenario/measured/measured";
import type { SiteNetwork } from "./network";

/** A real system's site: its network and data directory. */
export type Site = { readonly index: number; readonly network: SiteNetwork; readonly disk: string };

/** Outcome of a write: `fail` is definite, whereas `unknown` may have taken effect. */
export type WriteResult = {
  readonly status: "ok" | "fail" | "unknown";
  /** The server's error message, if the server rejected the write. */
  readonly errorMessage: string | null;
};

export const acknowledged: WriteResult = { status: "ok", errorMessage: null };

/** An external client's host list, in order, and the hosts on which its requests have failed. */
type HostList = { readonly sites: readonly Site[]; readonly failed: ReadonlySet<Site> };

/** Adapter through which the conformance harness starts, queries and inspects a real system. */
export type RealSystem = {
  readonly packages: readonly DebianPackage[];
  /** Describes the set-up, given a lookup of Debian package versions. */
  readonly versions: (of: (name: DebianPackage) => string | null) => string;
  /** Maximum wait for convergence after the schedule. */
  readonly convergenceTimeoutMs: number;
  /** Shell commands for services that belong to no site and are exempt from faults. */
  readonly externalServices?: (disk: string) => readonly string[];
  /** Writes the site's configuration and returns the shell commands that start it. */
  readonly prepare: (sites: readonly Site[], site: Site, run: PlannedRun) => readonly string[];
  /** Creates a failover script, which is called repeatedly during the run. */
  readonly createOperator?: () => (sites: readonly Site[]) => Promise<void>;
  /** Writes a unique key. */
  readonly put: (address: string, key: string, timeoutMs: number) => Promise<WriteResult>;
  /** Whether a reader at this address finds the key. */
  readonly has: (address: string, key: string, timeoutMs: number) => Promise<boolean>;
  /**
   * Locates the site to write to, as the system's own clients would. Returns undefined or rejects if there is none.
   */
  readonly find: (choice: HostList) => Promise<Site | undefined>;
  readonly inspect: (
    address: string,
  ) => Promise<{ readonly isPrimary: boolean; readonly keys: readonly string[] }>;
};

/** Routing when every site accepts writes: stay with one until it fails. */
export async function firstHealthySite({ sites, failed }: HostList): Promise<Site | undefined> {
  return sites.find((site) => !failed.has(site)) ?? sites[0];
}

/** Multi-host driver routing: picks the first writable site, trying failed ones last. */
export function firstWritableSite(isWritable: (address: string) => Promise<boolean>) {
  return async ({ sites, failed }: HostList): Promise<Site | undefined> => {
    const candidates = [...sites.filter((site) => !failed.has(site)), ...failed];
    for (const site of candidates) if (await isWritable(site.network.address).catch(() => false)) return site;
    return undefined;
  };
}

/** Debian packages, each with the systemd service that installing it starts. */
const services = {
  "etcd-server": "etcd",
  "galera-4": null,
  iproute2: null,
  keepalived: "keepalived",
  "mariadb-server": "mariadb",
  patroni: "patroni",
  postgresql: "postgresql",
  "python3-etcd": null,
  "redis-server": "redis-server",
  rsync: null,
  socat: null,
  "util-linux": null,
} as const;
export type DebianPackage = keyof typeof services;

/** The installed upstream version, e.g. 7.0.15 for `5:7.0.15-1~deb12u5`; null if not installed. */
export function versionOf(name: DebianPackage): string | null {
  const { stdout } = spawnSync("dpkg-query", ["--status", name], { encoding: "utf8" });
  const isInstalled = /^Status: .* installed$/m.test(stdout ?? "");
  const [, version] = /^Version: (?:\d+:)?([\d.]+)/m.exec(stdout ?? "") ?? [];
  return isInstalled ? (version ?? null) : null;
}

/** A command that installs the packages and disables their auto-started services. */
export function installCommand(missing: readonly DebianPackage[]): string {
  const started = missing.flatMap((name) => services[name] ?? []);
  const stop = started.length === 0 ? "" : ` && systemctl disable --now ${started.join(" ")}`;
  return `apt-get install --no-install-recommends ${missing.join(" ")}${stop}`;
}

/** Gives `user` the data directory and wraps a command to run as that user, since databases refuse to run as root. */
export function runAs(user: string, disk: string, line: string): string {
  spawnSync("chown", ["--recursive", `${user}:`, disk]);
  return `setpriv --reuid=${user} --regid=${user} --init-groups env HOME=${disk} ${line}`;
}
