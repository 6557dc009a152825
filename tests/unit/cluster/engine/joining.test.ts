import { expect, test } from "vitest";
import { modeDefaults } from "@/lib/cluster/presets/cluster";
import { consensus, get, primaries, put, three } from "./consensus-pod";
import { answer, quorumPod } from "./quorum-pod";
import { createWorld, site, type World } from "./world";

function replace(world: World, name: string): void {
  world.crash(name, "lost");
  world.restart(name);
}

test("[E200] [E201] a new replica serves no reads until it has the primary's log, however often it restarts", () => {
  const world = createWorld(three, modeDefaults["active-passive"]);
  world.change({ primary: site("mumbai") });
  world.settle();
  world.client("mumbai", put("x", "saved"));
  world.settle();
  world.cut("mumbai", "pune");
  replace(world, "pune");
  world.advance(1000);
  world.crash("pune");
  world.restart("pune");
  expect(world.outcome(world.client("pune", get("x")))).toMatchObject({ error: "REBUILDING" });
  world.mend("mumbai", "pune");
  world.advance(2000);
  expect(world.outcome(world.client("pune", get("x")))).toMatchObject({ status: "ok", value: "saved" });
});

test.each([
  [false, []],
  [true, ["delhi"]],
])(
  "[E123] [E203] with trustEmptyDisk %s, an empty voter and a stale one elect %j",
  (trustEmptyDisk, elected) => {
    const world = consensus(three, { trustEmptyDisk });
    world.cut("mumbai", "delhi");
    world.client("mumbai", put("x", "committed"));
    world.settle();
    world.crash("mumbai");
    replace(world, "pune");
    world.advance(30_000);
    expect(primaries(world).map(({ name }) => name)).toEqual(elected);
  },
);

test("[E201] a leader admits a new disk only once the other voters have confirmed it", () => {
  const world = consensus(three);
  world.cut("mumbai", "delhi");
  replace(world, "pune");
  const write = world.client("mumbai", put("x", "alone"));
  world.advance(2000);
  expect([world.snapshot("pune").role, world.outcome(write)]).toEqual(["rebuilding", null]);
  world.mend("mumbai", "delhi");
  world.advance(15_000);
  expect(world.snapshot("pune").role).toBe("replica");
  world.crash("mumbai");
  world.advance(15_000);
  expect(primaries(world)).toHaveLength(1);
});

test("[E202] a new generation's snapshot ends a join", () => {
  const world = consensus(three);
  world.crash("delhi");
  replace(world, "pune");
  world.advance(10_000);
  expect(primaries(world)).toEqual([]);
  world.change({ generation: 2, seed: site("mumbai"), epoch: 9 });
  world.advance(10_000);
  expect(primaries(world)).toHaveLength(1);
});

test("[E200] [E201] a new replica counts towards no quorum until it has merged every source", () => {
  const pod = quorumPod(three);
  pod.partition(["delhi"]);
  answer(pod, "mumbai", put("x", "saved"));
  pod.heal();
  pod.partition(["mumbai"]);
  pod.crash("pune");
  pod.restart("pune", "lost");
  pod.advance(1000);
  const read = pod.op("delhi", get("x"));
  pod.advance(6000);
  expect(pod.outcomes.get(read)?.status).toBe("fail");
  pod.heal();
  pod.advance(1000);
  pod.crash("mumbai");
  expect(answer(pod, "delhi", get("x"))).toMatchObject({ status: "ok", value: "saved" });
});
