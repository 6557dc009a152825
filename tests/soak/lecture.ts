/**
 * `npm run soak:lecture`: runs one lab for a whole lecture in virtual time, and exits with 1 if the server's memory or
 * the projector's snapshot does not level off. The first 50 minutes are merges, and the rest are failovers.
 */
import { parseArgs } from "node:util";
import { openMergeCalls } from "../../lib/cluster/quickjs/for-rules";
import { assert, must } from "../../lib/kernel/assert";
import { installMemoryNetwork } from "../bench/air/memory-network";
import { installVirtualTime } from "../bench/air/virtual-time";
import { emit, ratio, round } from "../bench/results";
import { createDice } from "./class/time";
import { installBotsInThread } from "./lecture/bots-in-thread";
import { type Lecture, openLecture, type Sample, startLectureServer } from "./lecture/open-lecture";

/** By then the bots' logs are full. */
const settledMinute = 5;
const mergeMinutes = 50;
const maxGrowthMb = 100;
/** The failovers add the replicas' logs, and the archive of votes is not yet full. */
const maxLaterGrowthMb = 40;
/** Counters gain digits, and one result is not quite as long as another. */
const maxSnapshotRatio = 1.1;
const experimentMs = 10_000;
const experimentsPerMinute = 60_000 / experimentMs;

const { values } = parseArgs({
  options: { minutes: { type: "string", default: "90" }, seed: { type: "string", default: "1" } },
});
const minutes = Number(values.minutes);
assert(minutes > settledMinute, `--minutes must be more than ${settledMinute}`);
await openMergeCalls();
installMemoryNetwork();
installBotsInThread();
const time = installVirtualTime();
Math.random = createDice(Number(values.seed), "lecture").unit;
const server = await startLectureServer();
const samples = await time.run(openLecture(server, time).then(play));
process.exit([reportMemory(), reportSnapshot()].every(Boolean) ? 0 : 1);

/** Returns a sample from the end of each minute. */
async function play(lecture: Lecture): Promise<Sample[]> {
  const taken: Sample[] = [];
  for (let minute = 1; minute <= minutes; minute += 1) {
    if (minute === mergeMinutes + 1) await lecture.configure("postgres-async");
    const inject = minute <= mergeMinutes ? lecture.split : lecture.crashPrimary;
    for (let n = 0; n < experimentsPerMinute; n += 1) await inject(experimentMs);
    const sample = lecture.measure();
    process.stderr.write(`${JSON.stringify({ minute, ...sample })}\n`);
    // A lab that has stopped working would level off too.
    const { writes = 0, experiments = 0 } = taken.at(-1) ?? {};
    assert(
      sample.writes > writes && sample.experiments > experiments,
      `minute ${minute} had no vote or result`,
    );
    taken.push(sample);
  }
  return taken;
}

function reportMemory(): boolean {
  const heaps = samples.map(({ heapMb }) => heapMb);
  const settled = must(heaps[settledMinute - 1], "a sample");
  const [merged, peak] = [Math.max(...heaps.slice(0, mergeMinutes)), Math.max(...heaps)];
  const lastMerge = Math.min(minutes, mergeMinutes);
  emit({
    bench: "lecture",
    metric: `the server's growth with 20 voting bots, from minute ${settledMinute} to minute ${lastMerge}`,
    value: round(merged - settled),
    unit: "MB",
    n: samples[lastMerge - 1]?.writes ?? 0,
    notes: `retained after garbage collection: from ${settled} to a peak of ${merged}, and ${peak} by minute ${minutes}; n is votes`,
  });
  return merged - settled <= maxGrowthMb && peak - merged <= maxLaterGrowthMb;
}

function reportSnapshot(): boolean {
  const [first, sixth] = [must(samples[0], "a sample"), must(samples[settledMinute], "a sample")];
  const peak = Math.max(...samples.slice(0, mergeMinutes).map(({ projectorKb }) => projectorKb));
  emit({
    bench: "lecture",
    metric: `the projector's snapshot after ${sixth.experiments} merges`,
    value: sixth.projectorKb,
    unit: "KB",
    baseline: first.projectorKb,
    ratio: ratio(sixth.projectorKb, first.projectorKb),
    n: sixth.experiments,
    notes: `baseline: after ${first.experiments}; at most ${peak} after any; the console's is ${sixth.consoleKb}`,
  });
  return peak <= maxSnapshotRatio * first.projectorKb;
}
