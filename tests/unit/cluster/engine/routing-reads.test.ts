import { expect, test } from "vitest";
import type { Operation, Outcome } from "@/lib/protocol/operation";
import type { Position } from "@/lib/protocol/position";
import type { SessionToken } from "@/lib/protocol/session-token";
import { createWorld, site, type World } from "./world";

const put = (key: string, value: string): Operation => ({ f: "put", key, value });
const get = (key: string): Operation => ({ f: "get", key });
const having = (position: Position | null, sinceWriteMs: number | null = null): SessionToken => ({
  position,
  sinceWriteMs,
});

/** Starts a read with this token, without delivering messages. */
function startRead(world: World, at: string, token: SessionToken, deadlineMs = 5000): string {
  return world.client(at, get("x"), undefined, deadlineMs, token);
}

/** Writes `x` at Mumbai and returns its position. */
function write(world: World, value: string): Position {
  const id = world.client("mumbai", put("x", value));
  world.settle();
  return positionOf(world.outcome(id));
}

function positionOf(outcome: Outcome | null): Position {
  if (outcome?.status !== "ok" || outcome.position === undefined) throw new Error("no position");
  return outcome.position;
}

function started(
  readFrom: "token" | { maxLagOps: number } | { pinMs: number },
  names = ["mumbai", "pune"],
): World {
  const world = createWorld(names, { readFrom });
  world.settle();
  return world;
}

test("[E75] a replica delays a read until the session's position is applied", () => {
  const world = started("token");
  world.host("pune").diskSlow = true;
  const seen = write(world, "A");
  const read = startRead(world, "pune", having(seen));
  const stranger = startRead(world, "pune", having(null));
  expect(world.outcome(stranger), "a session that has seen nothing waits for nothing").toMatchObject({
    status: "ok",
    value: null,
    position: { lsn: 0 },
  });
  world.settle();
  expect(world.outcome(read)).toBeNull();
  world.host("pune").diskSlow = false;
  world.settle();
  expect(world.outcome(read)).toMatchObject({ status: "ok", value: "A", servedBy: "pune", position: seen });
});

test("[E75] after one heartbeat of waiting the primary is asked instead", () => {
  const world = started("token");
  world.host("pune").diskSlow = true;
  const seen = write(world, "A");
  const read = startRead(world, "pune", having(seen));
  world.advance(900);
  expect(world.outcome(read)).toBeNull();
  world.advance(400);
  expect(world.outcome(read)).toMatchObject({ status: "ok", value: "A", servedBy: "mumbai" });
});

test("[E75] a primary delays a read of a position it has not acknowledged", () => {
  const world = started("token");
  world.host("mumbai").diskSlow = true;
  world.client("mumbai", put("x", "A"));
  world.settle();
  // Pune shows what is on its disk, so a session can be ahead of the primary's own readers.
  const ahead = startRead(world, "pune", having(null));
  const seen = positionOf(world.outcome(ahead));
  expect(seen).toEqual({ epoch: 1, lsn: 1 });
  const read = startRead(world, "mumbai", having(seen));
  world.settle();
  expect(world.outcome(read)).toBeNull();
  world.host("mumbai").diskSlow = false;
  world.settle();
  expect(world.outcome(read)).toMatchObject({ status: "ok", value: "A", servedBy: "mumbai" });
});

test("[E75] a lagging replica reports staleness if the primary is unreachable", () => {
  const world = started("token");
  world.cut("mumbai", "pune");
  const seen = write(world, "A");
  world.input("pune", { type: "link", peer: site("mumbai"), up: false });
  const read = startRead(world, "pune", having(seen));
  world.advance(1300);
  expect(world.outcome(read)).toMatchObject({
    status: "fail",
    error: "STALE",
    why: "Pune did not catch up with epoch 1, write 1 within 1.0 s.",
  });
});

test("[E75] a session whose write was lost is notified and starts again", () => {
  const world = started("token", ["mumbai", "pune", "delhi"]);
  world.cut("mumbai", "pune");
  world.cut("mumbai", "delhi");
  const lost = write(world, "A");
  world.change({ primary: site("pune") });
  world.settle();
  const read = startRead(world, "pune", having(lost));
  world.settle();
  expect(world.outcome(read)).toMatchObject({
    status: "fail",
    error: "SESSION_LOST",
    why: "This session had seen epoch 1, write 1, which was lost in a failover. Pune now has an empty log.",
  });
  const roaming = startRead(world, "delhi", having(lost));
  world.advance(1300);
  expect(world.outcome(roaming), "a replica cannot know that, so it asks").toMatchObject({
    error: "SESSION_LOST",
    servedBy: "pune",
  });
});

test("[E75] a token from an earlier epoch stays valid if its write survived", () => {
  const world = started("token", ["mumbai", "pune", "delhi"]);
  const seen = write(world, "A");
  world.change({ primary: site("pune") });
  world.settle();
  world.client("pune", put("x", "B"));
  world.settle();
  for (const at of ["mumbai", "pune", "delhi"]) {
    const read = startRead(world, at, having(seen));
    expect(world.outcome(read)).toMatchObject({ status: "ok", value: "B", servedBy: at });
  }
});

test("[E75] a token for a lost write is refused, even once the new log is longer", () => {
  const world = started("token");
  world.cut("mumbai", "pune");
  const lost = write(world, "A");
  world.change({ primary: site("pune") });
  world.settle();
  for (const value of ["B", "C"]) world.client("pune", put("x", value));
  world.settle();
  expect(world.snapshot("pune").position.lsn).toBeGreaterThan(lost.lsn);
  expect(world.outcome(startRead(world, "pune", having(lost)))).toMatchObject({ status: "fail" });
});

test("[E77] a replica serves reads while its known lag is small enough, and asks the primary above that", () => {
  const world = started({ maxLagOps: 1 });
  world.host("pune").diskSlow = true;
  write(world, "A");
  const near = startRead(world, "pune", having(null));
  expect(world.outcome(near), "one write behind is allowed").toMatchObject({ value: null, servedBy: "pune" });
  write(world, "B");
  const far = startRead(world, "pune", having(null));
  world.settle();
  expect(world.outcome(far)).toMatchObject({ value: "B", servedBy: "mumbai" });
  world.input("pune", { type: "link", peer: site("mumbai"), up: false });
  expect(world.outcome(startRead(world, "pune", having(null)))).toMatchObject({
    status: "fail",
    error: "STALE",
    why: "Pune is 2 writes behind. The limit for reads is 1.",
  });
});

test("[E77] a partitioned replica keeps using its last known lag", () => {
  const world = started({ maxLagOps: 0 });
  write(world, "A");
  world.cut("mumbai", "pune");
  for (const value of ["B", "C", "D"]) write(world, value);
  expect(world.snapshot("pune").lagOps).toBe(0);
  expect(world.outcome(startRead(world, "pune", having(null)))).toMatchObject({
    value: "A",
    servedBy: "pune",
  });
});

test("[E77] a replica does not forward to a primary that has been silent for a timeout", () => {
  const world = started({ maxLagOps: 0 });
  world.host("pune").diskSlow = true;
  write(world, "A");
  world.cut("mumbai", "pune");
  world.advance(2900);
  const patient = startRead(world, "pune", having(null));
  world.advance(1100);
  expect(world.outcome(patient)).toBeNull();
  expect(world.outcome(startRead(world, "pune", having(null)))).toMatchObject({
    status: "fail",
    error: "STALE",
  });
});

test("[E78] reads are pinned to the primary after a write, then local again", () => {
  const world = started({ pinMs: 2000 });
  world.host("pune").diskSlow = true;
  const seen = write(world, "A");
  const pinned = startRead(world, "pune", having(seen, 1999));
  world.settle();
  expect(world.outcome(pinned)).toMatchObject({ value: "A", servedBy: "mumbai" });
  for (const sinceWriteMs of [2000, null]) {
    const free = startRead(world, "pune", having(seen, sinceWriteMs));
    expect(world.outcome(free)).toMatchObject({ value: null, servedBy: "pune" });
  }
});

test("[E78] a primary without a lease refuses pinned reads", () => {
  const world = started({ pinMs: 2000 });
  world.silence(true);
  world.advance(3000);
  expect(world.outcome(startRead(world, "mumbai", having(null, 10)))).toMatchObject({ error: "NO_LEASE" });
  expect(world.outcome(startRead(world, "mumbai", having(null, 5000)))).toMatchObject({ status: "ok" });
});

test("[E71] redirect gives the client a target; reject names the primary only in the message", () => {
  for (const writeAt of ["redirect", "reject"] as const) {
    const world = createWorld(["mumbai", "pune"], { writeAt });
    world.settle();
    const outcome = world.outcome(world.client("pune", put("x", "A")));
    expect(outcome).toMatchObject({
      status: "fail",
      error: "NOT_PRIMARY",
      why: "Pune is a replica. Send writes to the primary, Mumbai.",
    });
    expect(outcome?.status === "fail" ? outcome.redirectTo : null).toBe(
      writeAt === "redirect" ? "mumbai" : undefined,
    );
  }
});

test("[E70] a standby that is not hot serves no reads, and says which kind it is", () => {
  for (const standby of ["warm", "cold"] as const) {
    const world = createWorld(["mumbai", "pune"], { standby });
    world.settle();
    expect(world.outcome(startRead(world, "pune", having(null)))).toMatchObject({
      status: "fail",
      error: "NOT_PRIMARY",
      why: expect.stringContaining(`Pune is a ${standby} standby`),
    });
    expect(world.outcome(startRead(world, "mumbai", having(null)))).toMatchObject({ status: "ok" });
  }
});
