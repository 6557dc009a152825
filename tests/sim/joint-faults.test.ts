import { expect, test } from "vitest";
import { playJointFault, ways } from "../oracle/joint-faults";
import { inOpenLab } from "../server/open-lab";
import { sideOfStudent } from "../soak/class/seating";
import { sampleOf } from "../support/seeds";

const cases = ["postgres-async", "yjs", "etcd-raft", "postgres-sync", "cassandra-local-quorum"]
  .flatMap((preset) =>
    (Object.keys(ways) as (keyof typeof ways)[]).flatMap((way) =>
      (["left", "right", undefined] as const).map((side) => ({ preset, way, side })),
    ),
  )
  .map((each, seed) => ({ ...each, seed }));

/** In these, one of a side's votes is saved after others have begun to fail. */
const lateSaves = cases.filter(
  ({ preset, way, side }) => preset === "postgres-sync" && way === "goes offline" && side !== undefined,
);

test.each([
  ...[...new Set([...lateSaves, ...sampleOf(cases, 5)])].map((each) => ({ ...each, students: 12 })),
  ...sampleOf(cases, 45).map((each) => ({ ...each, students: 30 })),
])("[H26] $preset with $students students: side $side $way", ({ preset, students, ...plan }) =>
  inOpenLab({ preset: "postgres-async", students, seating: "even" }, async (lab) => {
    // As the console changes the system, which gives a cluster of a fixed size as many sites as it can have.
    await lab.command({ do: "reset", cluster: { preset } }, 10_000);
    const members = lab.pod().view.members;
    const asked = lab.phones.filter(
      ({ site }, i) =>
        members.includes(site) && sideOfStudent(i, "even") === (plan.side ?? sideOfStudent(i, "even")),
    );
    const { result } = await playJointFault(lab, plan);
    expect(result.joint?.failed.toSorted()).toEqual(asked.map(({ site }) => site).sort());
  }),
);
