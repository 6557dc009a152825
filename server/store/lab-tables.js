/**
 * Each lab has a table of its own. When SQLite rebalances a shared table, it leaves copies of rows in the unused parts
 * of its pages, which even `secure_delete` does not clear. Dropping a table overwrites all of its pages.
 */

/** The `log` of a lab's events. The batches of a pod's trace have the pod's id there. */
export const eventsLog = "events";

/** @param {string} lab */
export const tableOf = (lab) => `"lab_${lab.replaceAll('"', '""')}"`;

/**
 * `data` is an event's JSON, or a compressed batch of `events` trace lines.
 * @param {string} lab
 */
export const createTableOf = (lab) =>
  `CREATE TABLE IF NOT EXISTS ${tableOf(lab)} (row INTEGER PRIMARY KEY, log TEXT NOT NULL, events INTEGER NOT NULL, data NOT NULL, UNIQUE (log, row, events))`;

/** @param {string} lab */
export const selectEventsOf = (lab) =>
  `SELECT data AS json FROM ${tableOf(lab)} WHERE log = '${eventsLog}' ORDER BY row`;

/** @param {string} lab */
export const insertEventOf = (lab) =>
  `INSERT INTO ${tableOf(lab)} (log, events, data) VALUES ('${eventsLog}', 1, ?)`;

/**
 * The events of an attached backup, which keeps its own format. Up to format 8, all labs shared the table `events`.
 * @param {import("./sqlite.js").Database} database
 */
export function eventsIn(database) {
  /** @type {(column: string, sql: string, ...values: unknown[]) => string[]} */
  const select = (column, sql, ...values) =>
    /** @type {Record<string, unknown>[]} */ (database.run(sql, ...values)).map((row) => String(row[column]));
  const isShared = select("name", "SELECT name FROM attached.sqlite_master WHERE name = 'events'").length > 0;
  return {
    labs: () => select("lab", `SELECT DISTINCT lab FROM ${isShared ? "events" : "labs"}`),
    /** @param {string} lab */
    read: (lab) =>
      isShared
        ? select("json", "SELECT json FROM events WHERE lab = ? ORDER BY n", lab)
        : select("json", selectEventsOf(lab)),
    /** @type {(lab: string, json: string) => unknown} */
    append: (lab, json) =>
      isShared
        ? database.run("INSERT INTO events SELECT ?, MAX(n) + 1, ? FROM events WHERE lab = ?", lab, json, lab)
        : database.run(insertEventOf(lab), json),
  };
}
