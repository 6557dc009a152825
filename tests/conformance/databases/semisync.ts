import { hasMariadb, keysOfMariadb, prepareMariadb, putInMariadb, queryMariadb } from "./mariadb";
import { firstWritableSite, type RealSystem, type Site } from "./system";

/** The script replaces a primary that has been unreachable for this long. */
const failureTimeoutMs = 3000;

/** MariaDB with semi-synchronous replication and a minimal failover script. */
export const semisync: RealSystem = {
  packages: ["mariadb-server"],
  versions: (of) => `MariaDB ${of("mariadb-server")}, semi-synchronous, promoted by a script`,
  convergenceTimeoutMs: 15_000,
  prepare: (_, site) => [
    prepareMariadb(site, {
      "server-id": site.index + 1,
      "log-bin": "log",
      "log-slave-updates": "ON",
      "gtid-strict-mode": "ON",
      "read-only": "ON",
      "rpl-semi-sync-slave-enabled": "ON",
      "rpl-semi-sync-master-timeout": 3000,
    }),
  ],
  createOperator() {
    let primary: Site | null = null;
    let lastContactMs = performance.now();
    return async (sites) => {
      const statuses = await Promise.all(sites.map(replicaStatusOf));
      const alive = statuses.filter((each) => each !== null);
      if (alive.some(({ site }) => site === primary)) lastContactMs = performance.now();
      if (performance.now() - lastContactMs >= failureTimeoutMs) {
        const [furthest] = (await stopReplication(alive)).toSorted((a, b) => b.received - a.received);
        if (furthest === undefined) return;
        await promote(furthest);
        primary = furthest.site;
        lastContactMs = performance.now();
      }
      const leader = primary;
      if (leader === null) return;
      const toRepoint = alive.filter(
        ({ site, follows }) => site !== leader && follows !== leader.network.address,
      );
      await Promise.all(toRepoint.map(({ site }) => follow(site, leader)));
    };
  },
  put: putInMariadb,
  has: hasMariadb,
  find: firstWritableSite(isWritable),
  async inspect(address) {
    return { isPrimary: await isWritable(address), keys: await keysOfMariadb(address) };
  },
};

async function isWritable(address: string): Promise<boolean> {
  const [row] = await queryMariadb("client", address, 500, "select @@read_only as isReadOnly");
  return row?.isReadOnly === 0;
}

type ReplicaStatus = {
  readonly site: Site;
  /** Address of its replication source, or null. */
  readonly follows: string | null;
  readonly position: string;
  /** GTID sequence number of the last transaction received. */
  readonly received: number;
};

/** Null for a server that does not answer. */
async function replicaStatusOf(site: Site): Promise<ReplicaStatus | null> {
  try {
    const [row] = await queryMariadb("operator", site.network.address, 500, "show slave status");
    const position = String(row?.Gtid_IO_Pos ?? "");
    const received = Number(position.split("-").at(-1));
    return { site, follows: row === undefined ? null : String(row.Master_Host), position, received };
  } catch {
    return null;
  }
}

/** Stops the replicas' I/O threads before reading positions, since an unresponsive primary could still send. */
async function stopReplication(alive: readonly ReplicaStatus[]): Promise<readonly ReplicaStatus[]> {
  const followers = alive.filter(({ follows }) => follows !== null);
  await Promise.all(followers.map(({ site }) => command(site, ["stop slave io_thread"])));
  const statuses = await Promise.all(alive.map(({ site }) => replicaStatusOf(site)));
  return statuses.filter((each) => each !== null);
}

async function promote({ site, follows, position }: ReplicaStatus): Promise<void> {
  const leave = [
    "stop slave io_thread",
    `select master_gtid_wait('${position}', 5)`,
    "stop slave",
    "reset slave all",
  ];
  const lead = ["set global rpl_semi_sync_master_enabled = on", "set global read_only = off"];
  await command(site, [...(follows === null ? [] : leave), ...lead]);
}

async function follow(site: Site, primary: Site): Promise<void> {
  const sourceOptions = [
    `master_host = '${primary.network.address}'`,
    "master_user = 'operator'",
    "master_use_gtid = slave_pos",
  ];
  await command(site, [
    "set global read_only = on",
    "set global rpl_semi_sync_master_enabled = off",
    "stop slave",
    `change master to ${sourceOptions.join(", ")}, master_demote_to_slave = 1`,
    "start slave",
  ]);
}

async function command({ network }: Site, sql: readonly string[]): Promise<void> {
  await queryMariadb("operator", network.address, 6000, sql);
}
