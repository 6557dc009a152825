import { expect } from "@playwright/test";
import { must } from "../../lib/kernel/assert";
import { randomStream } from "../../lib/kernel/random";
import type { Report } from "../../lib/protocol/report";
import { lessonNamed } from "../../lib/teaching/lesson/bundled/all";
import { taskOf } from "../../lib/teaching/lesson/submissions";
import { shortLesson } from "../support/lessons";
import { firstSeed, sampleOf } from "../support/seeds";
import { type Phone, test } from "./classroom";
import { type CreatedLab, command, createLab, type LabServer, lessonReport, readLab } from "./lab-server";
import { advanceTo, run, siteOf, until } from "./tabs";

/** The seed fixes the order of the students' actions, but not how they interleave with the lesson's timers. */
const seed = Number(process.env.FAULTLINE_UNRULY_SEED ?? firstSeed);
const turnsPerAct = 24;

type Student = {
  readonly phone: Phone;
  readonly city: string;
  is: "here" | "closed" | "asleep" | "offline";
  /** The test's own ledger: the elements acknowledged to this student in the current act. */
  acknowledged: string[];
};

const tabOf = ({ phone, city }: Student) => ({ page: phone.page(), site: city });

async function write(student: Student, key: string, element: string): Promise<void> {
  if (student.is === "closed" || student.is === "asleep") return;
  if ((await run(tabOf(student), "add", key, element)).status === "ok") student.acknowledged.push(element);
}

async function comeBack(student: Student, code: string): Promise<void> {
  student.phone.setAsleep(false);
  student.phone.goOnline();
  if (student.is === "closed") expect(await student.phone.scan(code)).toBe(student.city);
  student.is = "here";
}

/** `roll` is from 0 to 4. */
async function misbehave(student: Student, code: string, roll: number): Promise<void> {
  const { phone, is } = student;
  if (roll === 0 && (is === "here" || is === "offline")) {
    await phone.page().close();
    student.is = "closed";
  } else if (is !== "here") await comeBack(student, code);
  else if (roll === 1) {
    await expect(async () => {
      await phone.page().reload();
      await phone.page().waitForFunction(() => "faultline" in window, null, { timeout: 10_000 });
    }).toPass();
    expect(await siteOf(phone.page())).toBe(student.city);
  } else if (roll === 2) {
    phone.setAsleep(true);
    student.is = "asleep";
  } else {
    (roll === 3 ? phone.goOffline : phone.loseSignal)();
    student.is = "offline";
  }
}

/** Every acknowledged write is in the report once, and is either in the final data or counted as its author's loss. */
async function audit(
  server: LabServer,
  lab: CreatedLab,
  act: string,
  key: string,
  students: readonly Student[],
): Promise<void> {
  const { ops, ledger, final } = await readLab<Report>(server, lab, "/report");
  const { acts, cities } = await lessonReport(server, lab);
  const [data = [], ...replicas] = Object.values(final).map(({ keys }) => (keys[key] ?? []) as unknown[]);
  for (const replica of replicas) expect(replica).toEqual(data);
  expect(ledger.unaccounted).toBe(0);
  expect(acts.find(({ id }) => id === act)?.result?.missing).toEqual([]);
  for (const { phone, city, acknowledged } of students) {
    // It may have more than the ledger: an answer can be lost on its way to the phone.
    const saved = ops
      .filter((op) => op.status === "ok" && op.key === key && op.session.startsWith(`${city}.`))
      .map(({ arg }) => String(arg));
    expect(saved.filter((element) => acknowledged.includes(element)).sort()).toEqual(acknowledged.toSorted());
    const lost = saved.filter((element) => !data.includes(element)).length;
    const reported = cities.find(({ site }) => site === city)?.deeds.find((action) => action.act === act);
    expect(reported?.own, city).toEqual({ saved: saved.length, lost });
    await expect(async () => {
      const shown = String(await phone.page().getByRole("heading", { level: 1 }).textContent());
      expect(
        Number(/^(\d+) \w+ were saved/.exec(shown)?.[1] ?? shown.includes("was saved, then lost")),
        `${city}: ${shown}`,
      ).toBe(lost);
    }).toPass();
  }
}

const lessons = [
  ["hands-on", must(lessonNamed("hands-on"), "a lesson"), ["close-the-tab", "offline-lww", "offline-crdt"]],
  ["their own lesson", shortLesson, ["leader-dies", "room-splits"]],
] as const;

for (const [lesson, taught, acts] of sampleOf(lessons, 2))
  test(`an unruly class plays ${lesson} with seed ${seed}, and every write and prediction is accounted for`, {
    tag: "@long",
  }, async ({ classroom: { server, newPhone } }) => {
    test.setTimeout(900_000);
    // Lines can be told apart, unlike votes. A result counts none that is written after its act has ended, so each act
    // lasts until the test ends it.
    const untimed = taught.acts.map((act) => ({
      ...act,
      task: { do: "write", ask: act.task.ask, by: act.task.by } as const,
      seeMs: 600_000,
    }));
    const lab = await createLab(server, { lesson: { ...taught, acts: untimed } });
    const random = randomStream(seed, lesson);
    const students: Student[] = [];
    async function join(): Promise<void> {
      const phone = await newPhone();
      students.push({ phone, city: await phone.scan(lab.code), is: "here", acknowledged: [] });
    }
    while (students.length < 3) await join();

    for (const act of acts) {
      const task = taskOf(
        must(
          untimed.find(({ id }) => id === act),
          "an act",
        ),
      );
      // A result counts only the task's keys.
      const key = task.key.replace("$city", "ledger");
      const predictions = students.map(({ phone }) =>
        phone.page().getByRole("button", { name: /^A:/ }).click(),
      );
      await Promise.all([command(server, lab, { do: "act", id: act, step: "predict" }), ...predictions]);
      if (students.length === 3) await join();
      for (const { phone } of students.slice(0, predictions.length))
        await expect(phone.page().getByText("You predict A.")).toBeVisible();
      for (const student of students)
        await until(tabOf(student), "in the act", (seat) => seat.act?.id === act);
      await command(server, lab, { do: "next" });
      // The pod forms again for the latecomer, and is final once it has saved a write.
      const { pods } = await readLab<{ pods: { id: string }[] }>(server, lab);
      for (const student of students) {
        await expect.poll(() => student.phone.page().evaluate("faultline.pod")).toBe(pods[0]?.id);
        let attempt = 0;
        await expect(async () => {
          attempt += 1;
          await write(student, key, `${student.city} attempt ${attempt}`);
          expect(student.acknowledged).toHaveLength(1);
        }).toPass({ timeout: 120_000 });
      }

      let turn = 0;
      async function takeTurn(): Promise<number> {
        turn += 1;
        await Promise.all(students.map((student) => write(student, key, `${student.city} ${turn}`)));
        await misbehave(
          must(students[random.below(students.length)], "a student"),
          lab.code,
          random.below(5),
        );
        return turn;
      }
      await expect.poll(takeTurn, { intervals: [900], timeout: 300_000 }).toBe(turnsPerAct);
      for (const student of students) await comeBack(student, lab.code);
      await advanceTo(server, lab, "explain");

      await expect(() => audit(server, lab, act, key, students)).toPass({
        timeout: 60_000,
        intervals: [2000],
      });
      const report = await readLab<{ acts: { predictions: { counts: number[] } }[] }>(server, lab, "/report");
      expect(report.acts.at(-1)?.predictions.counts).toEqual([predictions.length, 0, 0]);
      expect(students.flatMap(({ acknowledged }) => acknowledged.splice(0)).length).toBeGreaterThan(0);
    }
  });
