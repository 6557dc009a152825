import { expect, test } from "vitest";
import { randomStream } from "@/lib/kernel/random";
import { pick } from "../oracle/cases";
import { type ConsoleFault, consoleFaults, playFaults } from "../oracle/fault-results";
import { inOpenLab } from "../server/open-lab";
import { sampleOf, seedRange } from "../support/seeds";

const faults = Object.keys(consoleFaults) as ConsoleFault[];
const presets = [
  "postgres-async",
  "postgres-sync",
  "etcd-raft",
  "yjs",
  "dynamodb-global-tables",
  "cassandra-local-quorum",
];
const cases = presets.flatMap((preset) => faults.map((fault) => ({ preset, fault })));

test.each([
  ...sampleOf(cases, 4).map((each) => ({ ...each, students: 5 })),
  ...sampleOf(cases, 17).map((each) => ({ ...each, students: 30 })),
])("[H19] $preset with $students students: $fault", ({ preset, students, fault }) =>
  inOpenLab({ preset, students }, async (lab) => {
    expect(await playFaults(lab, [fault])).not.toEqual([]);
  }),
);

function playPair(seed: number) {
  const random = randomStream(seed, "faults");
  const [first, second, third] = [pick(faults, random), pick(faults, random), pick(faults, random)];
  return inOpenLab({ preset: pick(presets, random), students: 5 }, async (lab) => {
    await playFaults(lab, [first, second]);
    await lab.command({ do: "reset" }, 8000);
    expect(lab.pod().result).toBeUndefined();
    await playFaults(lab, [third]);
  });
}

test.each(seedRange(8))("[H19] a pair of faults, a reset and another fault: seed %i", playPair);

test.each([
  [503, "a skewed clock's losses from before a split have a result of their own"],
  [532, "a pause does not end when its site crashes"],
  [544, "a side that is isolated during a split counts its votes from before that"],
  [288397061, "the votes that are waiting when their site crashes are counted"],
])("seed %i: %s", (seed) => playPair(seed));
