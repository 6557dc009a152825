import { expect, test } from "vitest";
import { cities } from "@/lib/cluster/presets/cities";
import { modeDefaults } from "@/lib/cluster/presets/cluster";
import type { Cluster } from "@/lib/protocol/cluster";
import { consensus, get, primaries, put, reasons } from "./consensus-pod";

const voting = ["mumbai", "pune", "delhi"];
const learning = ["lagos", "lima"];
const everybody = [...voting, ...learning];
const withLearners: Partial<Cluster> = { raft: { ...modeDefaults.consensus.raft, voters: 3 } };

test("[E126] a commit needs two of three voters, however fast the learners are", () => {
  const world = consensus(everybody, withLearners);
  for (const name of ["pune", "delhi"]) world.host(name).diskSlow = true;
  const write = world.client("mumbai", put("x", "A"));
  world.settle();
  expect(world.outcome(write), "one voter and both learners have it").toBeNull();
  world.host("delhi").diskSlow = false;
  world.settle();
  expect(world.outcome(write)?.status).toBe("ok");
});

test("[E126] a learner has the whole log, serves what its read level allows, and passes on the rest", () => {
  const world = consensus(everybody, { ...withLearners, readFrom: "local" });
  const write = world.client("lagos", put("x", "A"));
  world.settle();
  expect(world.outcome(write)).toMatchObject({ status: "ok", servedBy: "mumbai" });
  world.advance(1000);
  const read = world.client("lagos", get("x"));
  expect(world.outcome(read)).toMatchObject({ status: "ok", value: "A", servedBy: "lagos" });
  expect(world.snapshot("lima")).toMatchObject({ role: "replica", cannotWrite: null });
  expect(world.snapshot("lima").dataDigest).toBe(world.snapshot("mumbai").dataDigest);
});

test("[E126] a leader left with only learners is replaced, and learners never campaign", () => {
  const world = consensus(everybody, withLearners);
  for (const here of ["mumbai", ...learning]) for (const there of ["pune", "delhi"]) world.cut(here, there);
  const write = world.client("mumbai", put("x", "A"), undefined, 60_000);
  world.advance(9000);
  const [leader, ...others] = primaries(world).map(({ name }) => name);
  expect(others).toEqual([]);
  expect(["pune", "delhi"]).toContain(leader);
  expect(world.outcome(write)).toBeNull();
  expect(world.snapshot("mumbai").cannotWrite).toBe("This side has 1 of 3 voters: no majority.");
  expect(world.snapshot("lima")).toMatchObject({ role: "replica", primary: null });
  expect(world.snapshot("lima").cannotWrite).toMatch(
    /^There is no leader at the moment\. Lima has not heard from a leader for [\d.]+ s\. It is not a voter/,
  );
  expect(learning.flatMap((name) => reasons(world, name)).join()).not.toContain("started an election");
});

test.each([
  { sites: 12, appends: 20 },
  { sites: 13, appends: 1 },
])(
  "[E126] ten writes cost a learner $appends appends in a pod of $sites, and no commit waits",
  ({ sites, appends }) => {
    const names = cities.slice(0, sites).map(({ id }) => id);
    const [leader = "", learner = ""] = [names[0], names.at(-1)];
    let received = 0;
    const world = consensus(names, withLearners, {
      onDeliver({ to, message }) {
        if (to === learner && message.type === "entries") received += 1;
      },
    });
    world.advance(300);
    received = 0;
    for (let n = 0; n < 10; n += 1) {
      const write = world.client(leader, put("x", String(n)));
      world.settle();
      expect(world.outcome(write)?.status).toBe("ok");
    }
    world.advance(500);
    expect(world.snapshot(learner).keys.x?.value).toBe("9");
    expect(received).toBe(appends);
  },
);
