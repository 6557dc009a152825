import { expect, test } from "vitest";
import { consensus, isolate, primaries, put, raft, reasons, three } from "./consensus-pod";

test("[E110] the first member campaigns at once and wins with a majority", () => {
  const world = consensus(three);
  expect(primaries(world).map(({ name }) => name)).toEqual(["mumbai"]);
  expect(world.snapshot("mumbai").epoch).toBe(2);
  expect(reasons(world, "mumbai")).toContain("Mumbai won the election for term 2 with 2 of 3 votes.");
  world.advance(20_000);
  expect(world.snapshot("mumbai").epoch, "a healthy reign lasts").toBe(2);
});

test("[E110] after a crash a new leader is elected after T and within a few rounds", () => {
  const world = consensus(three);
  world.crash("mumbai");
  world.advance(2900);
  expect(primaries(world)).toEqual([]);
  world.advance(9000);
  expect(primaries(world)).toHaveLength(1);
});

test("[E111] a site votes once per term and persists the vote before replying", () => {
  const world = consensus(three, raft({ checkQuorum: false }));
  world.host("pune").diskSlow = true;
  const ask = (from: string, epoch: number) =>
    world.input("pune", {
      type: "message",
      from: world.host(from).name,
      message: { type: "vote-request", epoch, generation: 1, trial: false, end: { epoch: 9, lsn: 9 } },
    });
  const votes = () =>
    world.network.flatMap(({ from, to, message }) =>
      from === "pune" && message.type === "vote" ? [`${to} ${message.epoch} ${message.granted}`] : [],
    );
  ask("delhi", 5);
  expect(votes()).toEqual([]);
  ask("mumbai", 5);
  expect(votes()).toEqual(["mumbai 5 false"]);
  world.host("pune").diskSlow = false;
  world.flush("pune");
  expect(votes()).toContain("delhi 5 true");
  world.network.length = 0;
  world.crash("pune");
  world.restart("pune");
  ask("mumbai", 5);
  world.flush("pune");
  expect(votes(), "[E123] a restart does not forget it").toEqual(["mumbai 5 false"]);
});

test("[E111] nobody votes for a log that is behind its own", () => {
  const world = consensus(three, raft({ checkQuorum: false }));
  world.client("mumbai", put("x", "A"));
  world.settle();
  world.input("pune", {
    type: "message",
    from: world.host("delhi").name,
    message: { type: "vote-request", epoch: 7, generation: 1, trial: false, end: { epoch: 2, lsn: 1 } },
  });
  world.flush("pune");
  expect(world.network.at(-1)?.message).toMatchObject({ type: "vote", epoch: 7, granted: false });
});

test("[E112] a site that was cut off comes back without having raised the epoch", () => {
  const world = consensus(three);
  isolate(world, "delhi");
  world.advance(20_000);
  expect(world.snapshot("delhi")).toMatchObject({ role: "candidate", epoch: 2 });
  world.cuts.clear();
  world.advance(5000);
  expect(primaries(world).map(({ name }) => name)).toEqual(["mumbai"]);
  expect(world.snapshot("delhi")).toMatchObject({ role: "replica", epoch: 2 });
});

test("[E112] without preVote a rejoining site deposes a healthy leader", () => {
  const world = consensus(three, raft({ preVote: false }));
  isolate(world, "delhi");
  world.advance(20_000);
  const inflated = world.snapshot("delhi").epoch;
  expect(inflated).toBeGreaterThan(4);
  expect(world.snapshot("mumbai").epoch).toBe(2);
  world.cuts.clear();
  world.advance(2000);
  expect(reasons(world, "mumbai").at(-1)).toMatch(/^Delhi is in a newer term, \d+\.$/);
  world.advance(10_000);
  expect(primaries(world)).toHaveLength(1);
  expect(world.snapshot("mumbai").epoch).toBeGreaterThanOrEqual(inflated);
});

test("[E113] an isolated leader steps down within T, but only with checkQuorum", () => {
  for (const checkQuorum of [true, false]) {
    const world = consensus(three, raft({ checkQuorum }));
    world.advance(1000);
    isolate(world, "mumbai");
    world.advance(3100);
    expect(world.snapshot("mumbai").role).toBe(checkQuorum ? "replica" : "primary");
    if (checkQuorum) expect(reasons(world, "mumbai").at(-1)).toContain("without a majority");
    world.advance(7000);
    expect(primaries(world).filter(({ name }) => name !== "mumbai")).toHaveLength(1);
  }
});

test("[E113] a site with recent leader contact or a recent restart ignores newer terms", () => {
  const world = consensus(three);
  const ask = () => {
    world.input("pune", {
      type: "message",
      from: world.host("delhi").name,
      message: { type: "vote-request", epoch: 9, generation: 1, trial: false, end: { epoch: 9, lsn: 9 } },
    });
    world.settle();
  };
  ask();
  expect(world.snapshot("pune").epoch).toBe(2);
  world.cut("mumbai", "pune");
  world.crash("pune");
  world.restart("pune");
  ask();
  expect(world.snapshot("pune").epoch).toBe(2);
  world.freeze(3000);
  ask();
  expect(world.snapshot("pune").epoch).toBe(9);
});

test("[E123] state survives a restart of all three sites", () => {
  const world = consensus(three);
  world.client("mumbai", put("x", "A"));
  world.settle();
  for (const name of three) world.crash(name);
  for (const name of three) world.restart(name);
  expect(world.snapshot("mumbai").role).toBe("replica");
  world.advance(9000);
  expect(primaries(world)).toHaveLength(1);
  for (const name of three) expect(world.snapshot(name).keys.x?.value).toBe("A");
});
