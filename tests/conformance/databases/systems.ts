import { chmodSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { etcd } from "./etcd";
import { hasMariadb, keysOfMariadb, prepareMariadb, putInMariadb } from "./mariadb";
import { virtualIp } from "./network";
import { patroniAsync, patroniSync } from "./patroni";
import { hasRedis, inspectRedis, putInRedis, redis, redisDataDir, redisOptions } from "./redis";
import { semisync } from "./semisync";
import { firstHealthySite, type RealSystem } from "./system";

/** MariaDB with Galera: every site takes writes. */
const galera: RealSystem = {
  packages: ["mariadb-server", "galera-4", "rsync"],
  versions: (of) => `MariaDB ${of("mariadb-server")} with Galera ${of("galera-4")}`,
  convergenceTimeoutMs: 40_000,
  prepare(sites, site) {
    const line = prepareMariadb(site, {
      "wsrep-on": "ON",
      "wsrep-provider": "/usr/lib/galera/libgalera_smm.so",
      "wsrep-cluster-address": `gcomm://${sites.map(({ network }) => network.address).join(",")}`,
      "wsrep-node-address": site.network.address,
      "wsrep-sst-method": "rsync",
      "wsrep-provider-options": '"evs.suspect_timeout=PT3S"',
      "binlog-format": "ROW",
      "innodb-autoinc-lock-mode": 2,
    });
    if (site.index > 0) return [line];
    // The first site bootstraps the cluster on its first start, and joins normally after that.
    return [
      `if [ -e ${join(site.disk, "data/grastate.dat")} ]; then ${line}; else ${line} --wsrep-new-cluster; fi`,
    ];
  },
  put: putInMariadb,
  has: hasMariadb,
  find: firstHealthySite,
  async inspect(address) {
    return { isPrimary: false, keys: await keysOfMariadb(address) };
  },
};

/** Two servers behind a virtual IP. keepalived stores no data, so each also runs Redis. */
const keepalived: RealSystem = {
  packages: ["keepalived", "redis-server"],
  versions: (of) => `keepalived ${of("keepalived")}, with Redis ${of("redis-server")} behind the address`,
  convergenceTimeoutMs: 15_000,
  prepare(sites, { index, disk }) {
    const other = sites.find((site) => site.index !== index)?.network.address;
    const [redis, config, lead, follow] = ["redis.conf", "keepalived.conf", "lead", "follow"].map((name) =>
      join(disk, name),
    ) as [string, string, string, string];
    writeFileSync(redis, `${redisOptions(disk).join("\n")}\n`);
    writeFileSync(lead, "#!/bin/sh\nredis-cli replicaof no one\n");
    writeFileSync(follow, `#!/bin/sh\nredis-cli replicaof ${other} 6379\n`);
    for (const script of [lead, follow]) chmodSync(script, 0o755);
    writeFileSync(
      config,
      `global_defs {
  script_user root
}
vrrp_instance lab {
  interface world
  virtual_router_id 51
  priority ${index === 0 ? 150 : 100}
  advert_int 1
  virtual_ipaddress {
    ${virtualIp}/32
  }
  notify_master ${lead}
  notify_backup ${follow}
}
`,
    );
    // Wait for Redis, because keepalived runs its notify script as soon as it starts.
    const waitForRedis = "until redis-cli ping | grep -q PONG; do sleep 0.1; done";
    const vrrp = `keepalived --dont-fork --log-console --vrrp --use-file=${config}`;
    return [`redis-server ${redis}`, `(${waitForRedis}; exec ${vrrp})`];
  },
  put: putInRedis,
  /** Reads also go through the virtual IP. */
  has: (_, key, timeoutMs) => hasRedis(virtualIp, key, timeoutMs),
  async find({ sites }) {
    const disk = await redisDataDir(virtualIp, 500).catch(() => null);
    return sites.find((site) => site.disk === disk);
  },
  inspect: inspectRedis,
};

/** The adapter for each preset in `plannedSystems`. */
export const realSystems: Readonly<Record<string, RealSystem>> = {
  "postgres-async": patroniAsync,
  "postgres-sync": patroniSync,
  "redis-sentinel": redis,
  "mysql-semisync": semisync,
  "keepalived-pair": keepalived,
  "etcd-raft": etcd,
  galera,
};
