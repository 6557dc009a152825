import { spawnSync } from "node:child_process";
import { cpSync, existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createPool, type Pool, type RowDataPacket } from "mysql2/promise";
import { scratchFolder } from "./namespaces";
import { acknowledged, runAs, type Site, type WriteResult } from "./system";

const logSize = "--innodb-log-file-size=10M";

/** Creates a server's configuration and empty database, and returns its start command. */
export function prepareMariadb({ disk }: Site, settings: Readonly<Record<string, string | number>>): string {
  const template = join(scratchFolder(), "mariadb");
  if (!existsSync(template)) install(template);
  const data = join(disk, "data");
  cpSync(template, data, { recursive: true });
  const own = {
    datadir: data,
    socket: join(disk, "socket"),
    "pid-file": join(disk, "pid"),
    "bind-address": "0.0.0.0",
    "skip-name-resolve": "ON",
    "max-connections": 2000,
  };
  const lines = Object.entries({ ...own, ...settings }).map(([name, value]) => `${name}=${value}`);
  const file = join(disk, "my.cnf");
  writeFileSync(file, ["[mariadbd]", ...lines, ""].join("\n"));
  return runAs("mysql", disk, `mariadbd --defaults-file=${file} ${logSize}`);
}

/** A user with all privileges can write to a read-only server, so clients have a user of their own. */
const bootstrapSql = `flush privileges;
create user operator@'%';
grant all on *.* to operator@'%';
create user client@'%';
create database lab;
grant select, insert on lab.* to client@'%';
create table lab.kept (\`key\` varchar(64) primary key) engine=InnoDB;
`;

/** Initialises a template data directory. This takes seconds, so it runs once and each site copies it. */
function install(folder: string): void {
  const common = ["--no-defaults", "--user=root", `--datadir=${folder}`, logSize];
  mustRun("mariadb-install-db", [...common, "--skip-test-db"]);
  mustRun("mariadbd", [...common, "--bootstrap"], bootstrapSql);
}

function mustRun(program: string, args: readonly string[], input = ""): void {
  const { status, stderr } = spawnSync(program, args, { encoding: "utf8", input });
  if (status !== 0) throw new Error(`${program}: ${stderr}`);
}

export async function putInMariadb(address: string, key: string, timeoutMs: number): Promise<WriteResult> {
  try {
    await queryMariadb("client", address, timeoutMs, "insert into lab.kept values (?)", [key]);
    return acknowledged;
  } catch (error) {
    const { sqlState, message, code } = error as { sqlState?: string; message: string; code?: string };
    if (sqlState !== undefined) return { status: "fail", errorMessage: message };
    return { status: code === "ECONNREFUSED" ? "fail" : "unknown", errorMessage: null };
  }
}

export async function hasMariadb(address: string, key: string, timeoutMs: number): Promise<boolean> {
  const rows = await queryMariadb("client", address, timeoutMs, "select 1 from lab.kept where `key` = ?", [
    key,
  ]);
  return rows.length > 0;
}

export async function keysOfMariadb(address: string): Promise<readonly string[]> {
  const rows = await queryMariadb("client", address, 5000, "select `key` from lab.kept");
  return rows.map(({ key }) => String(key));
}

const pools = new Map<string, Pool>();

/**
 * Runs statements in order on a pooled connection and returns the first one's rows. The connection is destroyed on
 * error or timeout.
 */
export async function queryMariadb(
  user: "client" | "operator",
  host: string,
  timeoutMs: number,
  sql: string | readonly string[],
  values: readonly string[] = [],
): Promise<readonly RowDataPacket[]> {
  const name = `${user}@${host}`;
  const pool = pools.get(name) ?? createPool({ host, user, connectionLimit: 100, connectTimeout: 1000 });
  pools.set(name, pool);
  const connecting = pool.getConnection();
  const runStatements = async () => {
    const db = await connecting;
    const all: (readonly RowDataPacket[])[] = [];
    for (const each of [sql].flat()) all.push((await db.query<RowDataPacket[]>(each, [...values]))[0]);
    db.release();
    return all[0] ?? [];
  };
  const timeout = new Promise<never>((_, reject) => {
    setTimeout(() => reject(new Error("no answer")), timeoutMs);
  });
  try {
    return await Promise.race([runStatements(), timeout]);
  } catch (error) {
    void connecting.then((db) => db.destroy()).catch(() => {});
    throw error;
  }
}
