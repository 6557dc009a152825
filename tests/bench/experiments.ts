import { must } from "../../lib/kernel/assert";
import { inOpenLab, type OpenLab } from "../server/open-lab";
import type { Time } from "../soak/class/time";
import { cpuMs, emit, quantile, round } from "./results";

const experiments = 50;
const students = 8;
const votesPerSec = 8;

/** How long the lab server's thread is held, and so its heartbeats wait, after a long session without a lesson. */
export async function benchExperiments(): Promise<void> {
  await measure("yjs", "merges", async (lab) => {
    await lab.command({ do: "partition", groups: [lab.phones.slice(0, 4).map(({ site }) => site)] }, 0);
    await voteFor(lab, 6);
    await lab.command({ do: "repair" }, 0);
    await voteFor(lab, 6);
  });
  await measure("postgres-async", "failovers", async (lab) => {
    await lab.command({ do: "crash", site: must(lab.pod().view.primary, "a primary") }, 0);
    await voteFor(lab, 6);
    await lab.command({ do: "repair" }, 0);
    await voteFor(lab, 6);
  });
}

async function voteFor({ phones, time }: OpenLab, seconds: number): Promise<void> {
  for (let n = 0; n < seconds * votesPerSec; n += 1) {
    void phones[n % students]?.tab()?.run({ f: "increment", key: "votes", by: 1 });
    await time.sleep(1000 / votesPerSec);
  }
}

async function measure(preset: string, kind: string, experiment: (lab: OpenLab) => Promise<void>) {
  let turns: number[] = [];
  const timed = (time: Time): Time => ({
    ...time,
    after: (ms, run) => time.after(ms, () => void turns.push(threadMs(run))),
  });
  await inOpenLab({ preset, students, isWatched: false, serverTime: timed }, async (lab) => {
    const listed = () => lab.lab().state().experiments.length;
    async function report(when: string, play: () => Promise<void>): Promise<void> {
      turns = [];
      await play();
      const totalMs = turns.reduce((sum, ms) => sum + ms, 0);
      emit({
        bench: "experiments",
        metric: `longest turn after ${experiments} ${kind}, ${when}`,
        value: round(quantile(turns, 1)),
        unit: "ms",
        n: turns.length,
        notes: `${round(totalMs, 0)} ms in all; ${listed()} experiments, ${lab.pod().figures.writesOk} writes`,
      });
    }
    while (listed() < experiments) await experiment(lab);
    await report("while the class votes", () => voteFor(lab, 30));
    await report("in one more", () => experiment(lab));
    await report("as a new site copies every write", () => lab.join(1).then(() => voteFor(lab, 10)));
  });
}

/** The clock also counts other processes, and the CPU time other threads, so the lower is the better bound. */
function threadMs(work: () => void): number {
  const startMs = performance.now();
  const cpu = cpuMs(work);
  return Math.min(cpu, performance.now() - startMs);
}
