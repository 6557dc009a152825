import {
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { backUp, restore } from "../../server/store/backup";
import { createTableOf, eventsIn } from "../../server/store/lab-tables.js";
import { withAttached } from "../../server/store/sqlite.js";
import { createSqliteStore } from "../../server/store/sqlite-store";

let folder: string;
const path = (name: string) => join(folder, name);
beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), "faultline-files-"));
  await (await createSqliteStore(folder)).close();
});
afterEach(() => rmSync(folder, { recursive: true }));

test("backup and restore leave other files alone, and no temporary ones", () => {
  const others = ["copy.db.partial", "restored.partial"];
  for (const name of others) writeFileSync(path(name), "mine");
  backUp(folder, path("copy.db"));
  const backup = readFileSync(path("copy.db"));
  restore(path("copy.db"), folder);
  for (const name of others) expect(readFileSync(path(name), "utf8")).toBe("mine");
  expect(readFileSync(path("copy.db")).equals(backup)).toBe(true);
  expect(readdirSync(folder).filter((name) => name.includes("partial"))).toEqual(others);
});

test("restore refuses anything but a backup", () => {
  writeFileSync(path("empty"), "");
  writeFileSync(path("notes"), "not a database");
  withAttached(path("other.db"), (database) => database.exec("CREATE TABLE attached.marks (n)"));
  for (const name of ["empty", "notes", "other.db"])
    expect(() => restore(path(name), folder)).toThrow("not a readable Faultline backup");
  expect(() => restore(path("faultline.db"), folder)).toThrow("own database");
});

test.runIf(process.platform === "linux")(
  "no database file stays open after close, backup and restore",
  () => {
    backUp(folder, path("copy.db"));
    restore(path("copy.db"), folder);
    const descriptors = readdirSync("/proc/self/fd").map((fd) => `/proc/self/fd/${fd}`);
    const open = descriptors.flatMap((link) => (existsSync(link) ? [readlinkSync(link)] : []));
    expect(open.filter((file) => file.startsWith(folder))).toEqual([]);
  },
);

test.each([
  ["is intact", "", { incarnation: 1_007, number: 1_009, epoch: 105 }],
  ["is damaged", "not a database", { incarnation: 1_002, number: 1_003, epoch: 101 }],
])(
  "a restore passes the numbers that tabs may hold, if the database that it replaces %s",
  (_, damage, numbers) => {
    const seat = (seatId: string, incarnation: number) => ({
      type: "incarnated",
      seatId,
      incarnation,
      isClaim: false,
    });
    const view = (pod: string, number: number, epoch: number) => ({
      type: "remembered",
      pod,
      memory: { view: { number, epoch, primary: "lima" }, quietMs: 0 },
    });
    const lab = "BCDFGH";
    withAttached(path("faultline.db"), (database) => {
      database.exec(createTableOf(lab).replace("EXISTS ", "EXISTS attached."));
      database.run("INSERT INTO labs (lab) VALUES (?)", lab);
    });
    const append = (...events: readonly object[]) =>
      withAttached(path("faultline.db"), (database) => {
        for (const event of events) eventsIn(database).append(lab, JSON.stringify(event));
      });
    const ended = [
      seat("left", 1),
      { type: "seat-freed", seatId: "left" },
      view("pod-1", 1, 1),
      { type: "pod-closed", pod: "pod-1" },
    ];
    const backedUp = [...ended, seat("here", 2), view("pod-2", 3, 1)];
    append(...backedUp);
    backUp(folder, path("copy.db"));
    const late = { type: "seat-claimed", seatId: "late", site: "osaka" };
    append(seat("here", 7), late, seat("late", 1), view("pod-2", 9, 5));
    if (damage !== "") writeFileSync(path("faultline.db"), damage);
    const replaced = readFileSync(path("faultline.db"));
    const before = restore(path("copy.db"), folder) ?? "";
    const events = [
      ...backedUp,
      seat("here", numbers.incarnation),
      view("pod-2", numbers.number, numbers.epoch),
      ...(damage === "" ? [late, seat("late", 1_001), { type: "seat-freed", seatId: "late" }] : []),
    ];
    expect(withAttached(path("faultline.db"), (database) => eventsIn(database).read(lab))).toEqual(
      events.map((each) => JSON.stringify(each)),
    );
    expect(readFileSync(join(before, "faultline.db")).equals(replaced)).toBe(true);
  },
);
