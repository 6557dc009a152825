import { ask, hasMariadb, keysOfMariadb, prepareMariadb, putInMariadb } from "./mariadb";
import { firstThat, type RealSystem, type Site } from "./system";

/** The script replaces a primary that has been unreachable for this long. */
const silentMs = 3000;

/** MariaDB with semi-synchronous replication and a minimal failover script. */
export const semisync: RealSystem = {
  packages: ["mariadb-server"],
  versions: (of) => `MariaDB ${of("mariadb-server")}, semi-synchronous, promoted by a script`,
  restMs: 15_000,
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
    let heardMs = performance.now();
    return async (sites) => {
      const standings = await Promise.all(sites.map(standingOf));
      const alive = standings.filter((each) => each !== null);
      if (alive.some(({ site }) => site === primary)) heardMs = performance.now();
      if (performance.now() - heardMs >= silentMs) {
        const [furthest] = (await withoutSource(alive)).toSorted((a, b) => b.received - a.received);
        if (furthest === undefined) return;
        await promote(furthest);
        primary = furthest.site;
        heardMs = performance.now();
      }
      const leader = primary;
      if (leader === null) return;
      const astray = alive.filter(({ site, follows }) => site !== leader && follows !== leader.place.address);
      await Promise.all(astray.map(({ site }) => follow(site, leader)));
    };
  },
  put: putInMariadb,
  has: hasMariadb,
  find: firstThat(takesWrites),
  async look(address) {
    return { isPrimary: await takesWrites(address), keys: await keysOfMariadb(address) };
  },
};

async function takesWrites(address: string): Promise<boolean> {
  const [row] = await ask("client", address, 500, "select @@read_only as isReadOnly");
  return row?.isReadOnly === 0;
}

type Standing = {
  readonly site: Site;
  /** Address of its replication source, or null. */
  readonly follows: string | null;
  readonly position: string;
  /** GTID sequence number of the last transaction received. */
  readonly received: number;
};

/** Null for a server that does not answer. */
async function standingOf(site: Site): Promise<Standing | null> {
  try {
    const [row] = await ask("operator", site.place.address, 500, "show slave status");
    const position = String(row?.Gtid_IO_Pos ?? "");
    const received = Number(position.split("-").at(-1));
    return { site, follows: row === undefined ? null : String(row.Master_Host), position, received };
  } catch {
    return null;
  }
}

/** Stops the replicas' I/O threads before reading positions, since an unresponsive primary could still send. */
async function withoutSource(alive: readonly Standing[]): Promise<readonly Standing[]> {
  const followers = alive.filter(({ follows }) => follows !== null);
  await Promise.all(followers.map(({ site }) => command(site, ["stop slave io_thread"])));
  const standings = await Promise.all(alive.map(({ site }) => standingOf(site)));
  return standings.filter((each) => each !== null);
}

async function promote({ site, follows, position }: Standing): Promise<void> {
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
  const whom = [
    `master_host = '${primary.place.address}'`,
    "master_user = 'operator'",
    "master_use_gtid = slave_pos",
  ];
  await command(site, [
    "set global read_only = on",
    "set global rpl_semi_sync_master_enabled = off",
    "stop slave",
    `change master to ${whom.join(", ")}, master_demote_to_slave = 1`,
    "start slave",
  ]);
}

async function command({ place }: Site, sql: readonly string[]): Promise<void> {
  await ask("operator", place.address, 6000, sql);
}
