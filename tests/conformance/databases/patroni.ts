import { writeFileSync } from "node:fs";
import { join } from "node:path";
import postgres from "postgres";
import { etcdCommand } from "./etcd";
import { externalAddress } from "./network";
import { acknowledged, type RealSystem, runAs, versionOf } from "./system";

const user = "postgres";
const etcdPort = 2379;

/** PostgreSQL with Patroni. The etcd that holds the leader key is exempt from faults. */
function patroni(synchronous: Readonly<Record<string, boolean>>): RealSystem {
  return {
    packages: ["postgresql", "patroni", "python3-etcd", "etcd-server"],
    versions: (of) => `PostgreSQL ${of("postgresql")} with Patroni ${of("patroni")} on etcd, no watchdog`,
    // A returning site waits for its old key to expire, then rewinds and restarts.
    convergenceTimeoutMs: 60_000,
    externalServices(disk) {
      const url = `http://${externalAddress}:${etcdPort}`;
      const urls = { "listen-client-urls": url, "advertise-client-urls": url };
      return [etcdCommand({ "data-dir": join(disk, "etcd"), "enable-v2": "true", ...urls })];
    },
    prepare(_, { index, disk, network }) {
      const file = join(disk, "patroni.json");
      writeFileSync(file, JSON.stringify(configOf(index, network.address, disk, synchronous)));
      return [runAs(user, disk, `patroni ${file}`)];
    },
    async put(address, key, timeoutMs) {
      try {
        await runQuery(address, timeoutMs, (sql) => sql`insert into kept values (${key})`);
        return acknowledged;
      } catch (error) {
        if (error instanceof postgres.PostgresError) return { status: "fail", errorMessage: error.message };
        return { status: String(error).includes("ECONNREFUSED") ? "fail" : "unknown", errorMessage: null };
      }
    },
    async has(address, key, timeoutMs) {
      const rows = await runQuery(address, timeoutMs, (sql) => sql`select 1 from kept where key = ${key}`);
      return rows.length > 0;
    },
    /** The driver is given every host and connects to the first writable one. */
    async find({ sites }) {
      const host = sites.map(({ network }) => network.address);
      const sql = postgres({ ...options, host, target_session_attrs: "primary", connect_timeout: 1 });
      const [row] = await sql<{ at: string }[]>`select host(inet_server_addr()) as at`.finally(() =>
        sql.end(),
      );
      return sites.find(({ network }) => network.address === row?.at);
    },
    async inspect(address) {
      const [row] = await runQuery(address, 5000, (sql) => sql`select pg_is_in_recovery() as follows`);
      const kept = await runQuery(address, 5000, (sql) => sql`select key from kept`);
      return { isPrimary: row?.follows === false, keys: kept.map(({ key }) => String(key)) };
    },
  };
}

export const patroniAsync = patroni({});
export const patroniSync = patroni({ synchronous_mode: true, synchronous_mode_strict: true });

function configOf(
  index: number,
  address: string,
  disk: string,
  synchronous: Readonly<Record<string, boolean>>,
) {
  const bin = `/usr/lib/postgresql/${versionOf("postgresql")}/bin`;
  const access = ["local all all trust", "host all all all trust", "host replication all all trust"];
  return {
    scope: "lab",
    name: `site${index}`,
    restapi: { listen: "0.0.0.0:8008", connect_address: `${address}:8008` },
    // Use the v2 API. With `etcd3`, this Patroni version renews its key without compare-and-set, so a paused primary
    // can reclaim it and all its successor's writes are lost (183 in one of two runs).
    etcd: { host: `${externalAddress}:${etcdPort}` },
    bootstrap: {
      dcs: { ttl: 9, loop_wait: 3, retry_timeout: 3, ...synchronous, postgresql: { use_pg_rewind: true } },
      initdb: [{ auth: "trust" }, { encoding: "UTF8" }, { locale: "C" }],
      post_init: `${bin}/psql -c "create table kept (key text primary key)"`,
    },
    postgresql: {
      listen: "0.0.0.0:5432",
      connect_address: `${address}:5432`,
      data_dir: join(disk, "data"),
      bin_dir: bin,
      pg_hba: access,
      authentication: { superuser: { username: user }, replication: { username: user } },
      // Each write that waits for a standby holds a connection, and the clients send more meanwhile.
      parameters: { unix_socket_directories: disk, max_connections: 1000 },
    },
  };
}

const options = {
  user,
  database: user,
  max: 1,
  fetch_types: false,
  backoff: () => 0,
  onnotice: false,
} as const;

/** Runs a query on a fresh connection: a stale one would hide that a paused site has resumed. */
async function runQuery(
  host: string,
  timeoutMs: number,
  query: (sql: postgres.Sql) => Promise<readonly postgres.Row[]>,
): Promise<readonly postgres.Row[]> {
  const seconds = Math.ceil(timeoutMs / 1000);
  const sql = postgres({ ...options, host, connect_timeout: seconds, query_timeout: seconds });
  const timeout = new Promise<never>((_, reject) => {
    setTimeout(() => reject(new Error("no answer")), timeoutMs);
  });
  return Promise.race([query(sql), timeout]).finally(() => void sql.end().catch(() => {}));
}
