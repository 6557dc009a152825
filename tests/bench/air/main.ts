/**
 * Counts what would cross the access point, with the real server and sessions in one process and in virtual time. The
 * teacher's laptop is the server. Arguments select acts. Exits with 1 if a count exceeds its budget.
 */

import { openMergeCalls } from "../../../lib/cluster/quickjs/for-rules";
import { assert, must } from "../../../lib/kernel/assert";
import { importableActs, lessonNamed } from "../../../lib/teaching/lesson/bundled/all";
import { handsOn } from "../../../lib/teaching/lesson/bundled/introductions";
import type { Act } from "../../../lib/teaching/lesson/schema";
import { hasActions } from "../../../lib/teaching/lesson/task-actions";
import { tasks } from "../../../lib/teaching/lesson/tasks";
import { startServer } from "../../server/harness";
import { installBrowserGlobals } from "../hall/browser-globals";
import { hallSize } from "../hall/lesson";
import { classBudgets, hallBudgets } from "./budgets";
import { type Classroom, openClassroom } from "./classroom";
import { installMemoryNetwork } from "./memory-network";
import {
  type AirCounts,
  countDirect,
  forgetPrimaries,
  meterWebSockets,
  startMeter,
  stopMeter,
} from "./meter";
import { busiestSecondOf, reportRates } from "./rates";
import { installVirtualTime } from "./virtual-time";

const classSize = 30;
const warmUpMs = 2_000;
const minSpanMs = 8_000;
/** Keepalives come in bursts, so only whole intervals are counted. */
const keepaliveMs = 4_000;
const partitionMs = 15_000;
const healMs = 6_000;

const wanted = process.argv.slice(2);
const lessons = [
  { id: handsOn.id, ...must(lessonNamed(handsOn.id), "the main lesson") },
  ...importableActs(),
];
await openMergeCalls();
installMemoryNetwork();
const time = installVirtualTime();
const server = await startServer({ config: { openCreate: true, labsPerHour: 2 * lessons.length } });
installBrowserGlobals(server.origin, countDirect);
meterWebSockets();
const verdicts: boolean[] = [];
await time.run(measureLessons());
assert(server.errors.length === 0, `the server failed: ${server.errors.join("\n")}`);
assert(verdicts.length > 0, `no act is called ${wanted.join(" or ")}`);
process.exit(verdicts.every(Boolean) ? 0 : 1);

async function measureLessons(): Promise<void> {
  const seen = new Set<string>();
  for (const { id, ...lesson } of lessons) {
    const acts = lesson.acts.filter((act) => {
      if (seen.has(loadOf(act)) || (wanted.length > 0 && !wanted.includes(act.id))) return false;
      seen.add(loadOf(act));
      return true;
    });
    if (acts.length === 0) continue;
    for (const students of id === handsOn.id ? [classSize, hallSize] : [hallSize]) {
      const room = await openClassroom(server, time, lesson, students);
      for (const act of acts)
        await measureAct(room, act, students, id === handsOn.id && act.result === "merge");
      await room.close();
    }
  }
}

/** Acts that agree in these settings differ only in their words and faults. */
function loadOf({ cluster, cities, task, traffic, writesPerSec, view }: Act): string {
  return JSON.stringify([cluster, cities, { ...task, ask: "" }, traffic, writesPerSec, view]);
}

async function measureAct(room: Classroom, act: Act, students: number, heals: boolean) {
  await room.startAct(act.id);
  forgetPrimaries();
  const stopTapping = room.startTapping();
  await time.sleep(warmUpMs);
  const title = `${students} students, ${act.id}`;
  const budgets = students === hallSize ? hallBudgets : classBudgets;
  // Every student has a turn, or the number of writes would be a matter of chance.
  const spanMs = Math.max(minSpanMs, room.snapshot().lesson?.act?.turnMs ?? 0);
  const steady = await listen(Math.ceil(spanMs / keepaliveMs) * keepaliveMs);
  verdicts.push(reportRates(`${title}, steady state`, () => steady, budgets.steady));
  if (heals) {
    const slots = await listenToHeal(room);
    verdicts.push(
      reportRates(
        `${title}, busiest second of the heal`,
        (field) => busiestSecondOf(slots, field),
        budgets.heal,
      ),
    );
  }
  // A class that cannot write would keep to any budget.
  const isIdle = stopTapping() === 0 && hasActions(act.task) && !tasks[act.task.do].isOncePerSite;
  if (isIdle) process.stderr.write(`missed: ${title}: no write was acknowledged\n`);
  verdicts.push(!isIdle);
}

async function listen(ms: number): Promise<AirCounts[]> {
  startMeter();
  await time.sleep(ms);
  return stopMeter();
}

/** Half the sites are cut off, each on its own, and all return at the same moment: the worst case. */
async function listenToHeal(room: Classroom): Promise<AirCounts[]> {
  const sites = room.snapshot().pods[0]?.view.members ?? [];
  for (const site of sites.slice(sites.length / 2)) await room.press({ do: "isolate", site });
  await time.sleep(partitionMs);
  const [slots] = await Promise.all([listen(healMs), room.press({ do: "heal" })]);
  return slots;
}
