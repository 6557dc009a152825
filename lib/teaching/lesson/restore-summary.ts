import type { Lesson } from "./schema";

/** Lecture 2's rows of plain text, each with its act. Copies that were saved before rows had `act` do not name it. */
const actOfRow = new Map([
  ["Two primaries accept writes: A lease", "fencing-with-a-lease"],
  ["A paused primary outlives its lease: A fencing token", "paused-primary"],
  ["A replica lacks your own write: A session token", "bring-a-token"],
  ["Clients keep the old address: A shorter TTL", "by-name"],
  ["A cold standby is slow and behind: A running replica, plus backups", "cold-standby"],
]);

export function restoreSummary(lesson: Lesson): Lesson {
  const { summary, acts } = lesson;
  if (summary === undefined) return lesson;
  const rows = summary.rows.map((row) => {
    const original = actOfRow.get(`${row.label}: ${row.cells.join()}`);
    if (original === undefined || row.act !== undefined) return row;
    // The editor renames an act whose experiment has been changed.
    return { ...row, act: acts.find(({ id }) => id === `own-${original}`)?.id ?? original };
  });
  return { ...lesson, summary: { ...summary, rows } };
}
