import type { ClusterPatch } from "../../protocol/cluster";
import type { Likelihood, StandardFault } from "../expected/expected";
import type { Source } from "./source";

/** One value of a setting, in the vendor's spelling. */
export type SettingValue = {
  readonly value: string;
  readonly patch: Omit<ClusterPatch, "preset" | "mode">;
  /** A phrase describing the value's effect, such as when a write is acknowledged. */
  readonly means: string;
  /**
   * Expected loss of acknowledged writes (`lost`) and stale reads (`stale`) per fault. Simulation tests check both.
   */
  readonly lost?: Readonly<Partial<Record<StandardFault, Likelihood>>>;
  readonly stale?: Readonly<Partial<Record<StandardFault, Likelihood>>>;
};

/** A key durability or consistency setting, under the vendor's name for it. */
export type Setting = {
  readonly presets: readonly string[];
  readonly name: string;
  readonly values: readonly SettingValue[];
  readonly sources: readonly Source[];
};

const noLoss = { crash: "no", "cut off": "no" } as const;

export const settings: readonly Setting[] = [
  {
    presets: ["postgres-async", "postgres-sync", "postgres-quorum-commit"],
    name: "synchronous_commit",
    values: [
      {
        value: "off",
        patch: { ack: "off" },
        lost: { crash: "yes", "cut off": "yes" },
        means: "acknowledged before the write reaches any disk",
      },
      {
        value: "local",
        patch: { ack: "async" },
        lost: { "cut off": "yes" },
        means: "flushed to the primary's disk; the same as “on” when there is no synchronous standby",
      },
      {
        value: "remote_write",
        patch: { ack: "remote-write" },
        lost: noLoss,
        means: "received by a standby, but not flushed to its disk",
      },
      { value: "on", patch: { ack: "sync" }, lost: noLoss, means: "flushed to a standby's disk (default)" },
      {
        value: "remote_apply",
        patch: { ack: "remote-apply" },
        lost: noLoss,
        means: "applied on a standby and visible to its readers",
      },
    ],
    sources: [{ of: "PostgreSQL", version: "18", pages: "write-ahead log settings" }],
  },
  {
    presets: ["kafka"],
    name: "acks",
    values: [
      {
        value: "1",
        patch: { ack: "async" },
        lost: { "cut off": "yes" },
        means: "the leader has the record",
      },
      {
        value: "all",
        patch: { ack: "remote-write" },
        lost: noLoss,
        means: "every in-sync replica has the record (default since 3.0)",
      },
    ],
    sources: [{ of: "Apache Kafka", version: "4.1", pages: "producer configuration" }],
  },
  {
    presets: ["kafka"],
    name: "min.insync.replicas",
    values: [
      {
        value: "1",
        patch: { guard: { replicas: 0 } },
        lost: noLoss,
        means: "the leader accepts writes with no other in-sync replica (default)",
      },
      {
        value: "2",
        patch: { guard: { replicas: 1 } },
        lost: noLoss,
        means: "the leader rejects writes if no other replica is in sync",
      },
    ],
    sources: [{ of: "Apache Kafka", version: "4.1", pages: "topic configuration" }],
  },
  {
    presets: ["kafka"],
    name: "unclean.leader.election.enable",
    values: [
      {
        value: "false",
        patch: { sync: { unclean: false } },
        lost: noLoss,
        means: "no leader is elected until an in-sync replica returns (default)",
      },
      {
        value: "true",
        patch: { sync: { unclean: true } },
        lost: noLoss,
        means:
          "an out-of-sync replica is elected if no in-sync one is left, and the records it missed are lost",
      },
    ],
    sources: [{ of: "Apache Kafka", version: "4.1", pages: "broker configuration" }],
  },
  {
    presets: ["sql-server-always-on"],
    name: "REQUIRED_SYNCHRONIZED_SECONDARIES_TO_COMMIT",
    values: [
      {
        value: "0",
        patch: { sync: { strict: false } },
        lost: noLoss,
        means: "the primary keeps committing without a secondary (default)",
      },
      {
        value: "1",
        patch: { sync: { strict: true } },
        lost: noLoss,
        means: "commits require a synchronised secondary",
      },
    ],
    sources: [
      { of: "Microsoft Learn, SQL Server", readIn: "December 2026", pages: "CREATE AVAILABILITY GROUP" },
    ],
  },
  {
    presets: ["redis-sentinel", "redis-cluster"],
    name: "WAIT",
    values: [
      {
        value: "none",
        patch: { ack: "async" },
        lost: { "cut off": "yes" },
        means: "the primary has the write (default)",
      },
      {
        value: "WAIT 1",
        patch: { ack: "remote-write", sync: anyOneReplica() },
        lost: { "cut off": "no" },
        means:
          "a replica has received the write. On timeout the write is not rolled back, and the client learns only that no replica confirmed it",
      },
      {
        value: "WAITAOF 1 1",
        patch: { ack: "sync", sync: anyOneReplica() },
        lost: { "cut off": "no" },
        means: "flushed to disk on the primary and one replica; otherwise like WAIT",
      },
    ],
    sources: [{ of: "Valkey", version: "9.0", pages: "WAIT, WAITAOF" }],
  },
  {
    presets: ["mongodb-replica-set"],
    name: "readConcern",
    values: [
      {
        value: "local",
        patch: { raft: { reads: "lease" } },
        stale: { calm: "no" },
        means: "the primary reads its local data (default)",
      },
      {
        value: "linearizable",
        patch: { raft: { reads: "read-index" } },
        stale: { calm: "no" },
        means: "the primary first confirms that it is still the primary",
      },
    ],
    sources: [{ of: "MongoDB manual", readIn: "December 2026", pages: "read concern" }],
  },
  {
    presets: ["consul"],
    name: "consistency mode",
    values: [
      {
        value: "default",
        patch: { readFrom: "primary", raft: { reads: "lease" } },
        stale: { calm: "no" },
        means: "the leader serves reads under its lease (default for the HTTP API)",
      },
      {
        value: "consistent",
        patch: { readFrom: "primary", raft: { reads: "read-index" } },
        stale: { calm: "no" },
        means: "the leader first checks with a majority",
      },
      {
        value: "stale",
        patch: { readFrom: "local", raft: { reads: "lease" } },
        stale: { "cut off": "yes" },
        means: "any server can serve reads, even with no leader (default for DNS)",
      },
    ],
    sources: [{ of: "Consul documentation", readIn: "December 2026", pages: "consistency modes" }],
  },
];

/** Waits for the first replica to respond, and never falls back to asynchronous replication. */
function anyOneReplica(): NonNullable<ClusterPatch["sync"]> {
  return { rule: "any", count: 1, strict: true };
}
