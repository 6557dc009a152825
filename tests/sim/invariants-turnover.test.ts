import { describe, expect, test } from "vitest";
import { must } from "@/lib/kernel/assert";
import { turnoverRows } from "@/tests/swarm/turnover-rows";
import { verifySeed } from "@/tests/swarm/verify";
import { swarmSeeds } from "../support/seeds";

describe.each(turnoverRows)("$name", (row) => {
  test.each(swarmSeeds(row))("its guarantees hold with seed %i", (seed) => {
    expect(verifySeed(row.swarm, seed, row.holds).violations).toEqual([]);
  });
});

test.each([
  ["a replica's new disk has applied none of its last one's versions", "quorum R+W>N, turnover", 5006],
  ["a managed failover does not wait for a log that a full sync will replace", "consensus, turnover", 10009],
  [
    "a primary that copies its own lost log does not resume its epoch",
    "mongodb-replica-set, turnover",
    20005,
  ],
  ["a late answer to a request for a copy is no leader's snapshot", "active-active lww, turnover", 20158],
  ["a delayed write does not outlive its purged tombstone", "quorum with sessions, turnover", 40144],
  ["a certifying cluster has not settled without its leader", "active-active lww, turnover", 40190],
  ["a newcomer joins if the primary left before it reported a write", "mysql-semisync, turnover", 50344],
  ["a read during a drain asks the key's usual owners", "quorum R+W>N, turnover", 50347],
  ["monitors renew an epoch that a promotion left behind", "redis-sentinel, turnover", 70148],
  ["a lone site's restart keeps what routed clients wrote", "active-active siblings, turnover", 266851716],
  ["a seed need not keep a key that it has handed to its owners", "consul, turnover", 153603936],
  [
    "the operator gives up a newcomer that never got through",
    "consensus, a core healed, turnover",
    153604000,
  ],
  ["the operator gives up a new disk that never got through", "async, a core healed, turnover", 248052352],
  ["monitors replace a primary that forgot its re-election", "redis-sentinel, turnover", 265885315],
  ["a recovery finds the copy that a lost seed had just given", "consensus, turnover", 343644720],
  ["a retried write survives as its earlier attempt", "mysql-semisync, turnover", 714031100],
  [
    "a recovery awaits a new disk that copied the data and never reported",
    "rds-multi-az, turnover",
    636354018,
  ],
])("%s (%s, seed %i)", (_, name, seed) => {
  const row = must(
    turnoverRows.find((each) => each.name === name),
    "the row exists",
  );
  expect(verifySeed(row.swarm, seed, row.holds).violations).toEqual([]);
});
