import { createRequire } from "node:module";

/**
 * One connection, whichever driver is behind it. Errors have a `code` such as `SQLITE_FULL`.
 * @typedef {object} Database
 * @property {(sql: string) => void} exec
 * @property {(sql: string, ...values: unknown[]) => unknown} run Returns the rows, or else the number of changes.
 * @property {() => boolean} inTransaction
 * @property {() => void} close
 */

const require = createRequire(import.meta.url);

/** Node's own driver, which has all that is needed from 22.16. Null on an older Node. */
function builtInDriver() {
  const { emitWarning } = process;
  // Before 24.15, loading it prints a warning that a lecturer could do nothing about.
  process.emitWarning = () => {};
  try {
    const { DatabaseSync, StatementSync } = require("node:sqlite");
    return "columns" in StatementSync.prototype ? DatabaseSync : null;
  } catch {
    return null;
  } finally {
    process.emitWarning = emitWarning;
  }
}

/** Loads a driver on first use, since a server on Redis needs none. */
export function loadDriver() {
  try {
    return builtInDriver() ?? require("libsql");
  } catch (cause) {
    const reason = String(cause instanceof Error ? cause.message : cause).split("\n")[0];
    const message = `Node ${process.versions.node} has no usable SQLite of its own, and the fallback, libsql, did not load (${reason})`;
    throw Object.assign(new Error(message, { cause }), { code: "SQLITE_NO_DRIVER" });
  }
}

/**
 * Node's driver reports SQLite's result codes only as numbers.
 * @type {Record<number, string>}
 */
const resultCodes = {
  5: "BUSY",
  8: "READONLY",
  10: "IOERR",
  11: "CORRUPT",
  13: "FULL",
  14: "CANTOPEN",
  26: "NOTADB",
};

/**
 * @template T
 * @param {() => T} work
 */
function withNamedErrors(work) {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof Error && "errcode" in error)) throw error;
    throw Object.assign(error, { code: `SQLITE_${resultCodes[Number(error.errcode) & 0xff] ?? "ERROR"}` });
  }
}

/** Each lab has statements of its own, so the cache needs a bound. */
const maxStatements = 500;

/**
 * @param {string} file
 * @returns {Database}
 */
export function openDatabase(file) {
  const Driver = loadDriver();
  const connection = withNamedErrors(() => new Driver(file));
  const statements = new Map();
  return {
    exec: (sql) => void withNamedErrors(() => connection.exec(sql)),
    run: (sql, ...values) =>
      withNamedErrors(() => {
        const statement = statements.get(sql) ?? connection.prepare(sql);
        if (statements.size >= maxStatements) statements.clear();
        statements.set(sql, statement);
        return statement.columns().length > 0 ? statement.all(...values) : statement.run(...values).changes;
      }),
    inTransaction: () => connection.isTransaction ?? connection.inTransaction,
    close: () => void connection.close(),
  };
}

/**
 * Reused, because libsql 0.5.29 frees a connection twice on closing it, which can crash on macOS and Windows:
 * https://github.com/tursodatabase/libsql/issues/2251
 * @type {Database | undefined}
 */
let scratch;

/**
 * Runs `use` with `file` attached as the schema `attached`, then closes the file. libsql's `close()` leaves a file open
 * until its prepared statements are garbage collected, and Windows cannot move or delete an open file. DETACH closes it
 * at once.
 * @template T
 * @param {string} file
 * @param {(database: Database) => T} use
 */
export function withAttached(file, use) {
  scratch ??= openDatabase(":memory:");
  scratch.run("ATTACH ? AS attached", file);
  try {
    return use(scratch);
  } finally {
    scratch.exec("DETACH attached");
  }
}
