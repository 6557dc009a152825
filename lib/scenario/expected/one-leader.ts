import type { Range, SystemFamily } from "./expected";
import { allCities, consensusFamilies, linkToLeader, negligibleS, noFault, wholeFaultS } from "./majority";

const leaseS: Range = [1.5, 5];
/** Expectations for a primary with one synchronous standby. */
function synchronousPair(downS: Range, crashReason: string): SystemFamily["expects"] {
  const longS: Range = [wholeFaultS[0], wholeFaultS[1] + downS[1] / 2];
  return {
    calm: noFault,
    crash: { ...{ served: allCities, downS, worstS: downS, lost: "no", stale: "no" }, why: crashReason },
    freeze: {
      ...{ served: allCities, downS, worstS: downS, lost: "no", stale: "no" },
      why: "Same as a crash: a primary that has lost its lease or been powered off acknowledges no writes.",
    },
    "cut off": {
      ...{ served: [4, 4], downS, worstS: longS, lost: "no", stale: "perhaps" },
      why: "The isolated primary cannot replicate, so it acknowledges no writes, and nothing is lost when the standby is promoted.",
    },
    split: {
      ...{ served: [0, 2], downS: [9, longS[1]], worstS: longS, lost: "no", stale: "perhaps" },
      why: "The only synchronous standby is on the primary's side, so none of the other three can safely be promoted.",
    },
    "lost link": {
      ...{ served: [4, 4], downS: [1.5, 7], worstS: wholeFaultS, lost: "no", stale: "perhaps" },
      why: "The failed link led to the synchronous standby, so commits block until that standby is dropped.",
    },
  };
}

/** Systems in which one site accepts all writes. */
export const singleWriterFamilies: readonly SystemFamily[] = [
  {
    presets: ["postgres-async"],
    conflicts: false,
    expects: {
      calm: noFault,
      crash: {
        ...{ served: allCities, downS: leaseS, worstS: leaseS, lost: "perhaps", stale: "perhaps" },
        why: "The leader key expires (ttl) and a replica is promoted, without any writes that had not yet been replicated.",
      },
      freeze: {
        ...{ served: allCities, downS: leaseS, worstS: leaseS, lost: "perhaps", stale: "perhaps" },
        why: "Same as a crash. A watchdog stops the old primary from acknowledging writes when it resumes.",
      },
      "cut off": {
        ...{ served: [4, 4], downS: [0, 4.5], worstS: [9, 16], lost: "yes", stale: "perhaps" },
        why: "The primary acknowledges local writes until its leader key expires. Those votes were never replicated and are lost.",
      },
      split: {
        ...{ served: [3, 3], downS: [0, 4.5], worstS: [9, 16], lost: "yes", stale: "perhaps" },
        why: "The leader key is stored on the majority side, where a new primary is promoted. Writes acknowledged on the minority side are lost.",
      },
      "lost link": linkToLeader,
    },
  },
  {
    presets: ["postgres-sync", "oracle-data-guard"],
    conflicts: false,
    expects: synchronousPair(
      leaseS,
      "The standby has every acknowledged vote and is promoted after the failure timeout.",
    ),
  },
  {
    presets: ["rds-multi-az"],
    conflicts: false,
    // Typically 60 to 120 s.
    expects: synchronousPair(
      [3.5, 11],
      "The standby has every acknowledged vote. AWS must detect the failure, promote it and update the DNS record, which clients may have cached.",
    ),
  },
  {
    presets: ["postgres-quorum-commit", "rds-multi-az-cluster"],
    conflicts: false,
    expects: {
      calm: noFault,
      crash: {
        ...{ served: allCities, downS: [1.5, 5.5], worstS: [1.5, 5.5], lost: "no", stale: "no" },
        why: "At least one replica has every acknowledged vote, and comparing the reachable replicas shows which.",
      },
      freeze: {
        ...{ served: allCities, downS: [1.5, 5.5], worstS: [1.5, 5.5], lost: "no", stale: "no" },
        why: "Same as a crash.",
      },
      "cut off": {
        ...{ served: [4, 4], downS: [1.5, 5.5], worstS: wholeFaultS, lost: "no", stale: "perhaps" },
        why: "The isolated primary cannot reach a replica, so it acknowledges no writes. One of the other four is promoted.",
      },
      split: {
        ...{ served: [0, 3], downS: [1.5, 18], worstS: wholeFaultS, lost: "no", stale: "perhaps" },
        why: "If commits need two replicas, the minority cannot commit and the majority takes over. If they need only one, the minority may still commit, so failover is unsafe.",
      },
      "lost link": linkToLeader,
    },
  },
  {
    presets: ["single"],
    conflicts: false,
    expects: {
      calm: noFault,
      crash: {
        ...{ served: [0, 0], downS: wholeFaultS, worstS: wholeFaultS, lost: "no", stale: "no" },
        why: "There is no replica to fail over to. The disk survives, so no votes are lost.",
      },
      freeze: {
        ...{ served: [0, 0], downS: wholeFaultS, worstS: wholeFaultS, lost: "no", stale: "no" },
        why: "There is no replica to fail over to.",
      },
      "cut off": {
        ...{ served: [1, 1], downS: [0, 5], worstS: wholeFaultS, lost: "no", stale: "no" },
        why: "The server needs no lease or quorum, so it keeps serving its local clients.",
      },
      split: {
        ...{ served: [2, 2], downS: [0, 4.5], worstS: wholeFaultS, lost: "no", stale: "no" },
        why: "The server keeps serving clients on its side of the partition.",
      },
      "lost link": linkToLeader,
    },
  },
  {
    presets: ["redis-sentinel"],
    conflicts: false,
    isElected: true,
    expects: {
      calm: noFault,
      crash: {
        ...{ served: allCities, downS: [2.5, 7], worstS: [2.5, 7.5], lost: "perhaps", stale: "perhaps" },
        why: "Two Sentinels agree and promote a replica, usually within 7 s. If both request votes at once, the election is split and is retried after failover-timeout. The old primary restarts as a primary, and any writes it then accepts are discarded.",
      },
      freeze: {
        ...{ served: allCities, downS: [2.5, 7], worstS: [2.5, 7.5], lost: "perhaps", stale: "perhaps" },
        why: "Same as a crash. It resumes as a primary until a Sentinel demotes it.",
      },
      "cut off": {
        ...{ served: [1, 5], downS: [0, 5], worstS: [2.5, 18], lost: "yes", stale: "perhaps" },
        why: "The old primary is not fenced. Its local clients keep writing, and all of those votes are eventually discarded.",
      },
      split: {
        ...{ served: [2, 2], downS: [0, 4.5], worstS: wholeFaultS, lost: "no", stale: "perhaps" },
        why: "Two of the three Sentinels are on the primary's side, so there is no failover and the other three cities must wait.",
      },
      "lost link": linkToLeader,
    },
  },
  {
    presets: ["mysql-semisync"],
    conflicts: false,
    expects: {
      calm: noFault,
      crash: {
        ...{ served: allCities, downS: [2, 6.5], worstS: [2, 7], lost: "perhaps", stale: "perhaps" },
        why: "The replicas have also lost the primary, so it is declared dead. The proxy needs several health checks to switch to the new one.",
      },
      freeze: {
        ...{ served: allCities, downS: [2, 6.5], worstS: [2, 7], lost: "perhaps", stale: "perhaps" },
        why: "Same as a crash, and the old primary is not fenced when it resumes.",
      },
      "cut off": {
        ...{ served: allCities, downS: [1.5, 6.5], worstS: [2, 7], lost: "yes", stale: "perhaps" },
        why: "The primary waits for a replica, then silently falls back to asynchronous replication. Its local clients' votes are lost.",
      },
      split: {
        ...{ served: allCities, downS: negligibleS, worstS: [2, 7], lost: "yes", stale: "perhaps" },
        why: "Each side has a primary and a replica to acknowledge its writes (split brain). One side's votes are lost.",
      },
      "lost link": linkToLeader,
    },
  },
  {
    presets: ["sql-server-always-on"],
    conflicts: false,
    expects: {
      calm: noFault,
      crash: {
        ...{ served: allCities, downS: leaseS, worstS: leaseS, lost: "no", stale: "no" },
        why: "Every synchronised secondary has every acknowledged vote, and the cluster promotes one.",
      },
      freeze: {
        ...{ served: allCities, downS: leaseS, worstS: leaseS, lost: "no", stale: "no" },
        why: "Same as a crash. The primary's lease has expired when it resumes, so it rejects requests.",
      },
      "cut off": {
        ...{ served: [4, 4], downS: leaseS, worstS: wholeFaultS, lost: "no", stale: "no" },
        why: "The isolated primary cannot replicate or reach the cluster, so its database goes offline. One of the other four is promoted.",
      },
      split: {
        ...{ served: [3, 3], downS: leaseS, worstS: wholeFaultS, lost: "no", stale: "no" },
        why: "The side with three sites has the cluster quorum and synchronised secondaries. The other two go offline.",
      },
      "lost link": {
        ...{ served: [4, 4], downS: [1.5, 7], worstS: wholeFaultS, lost: "no", stale: "no" },
        why: "Commits wait for the unreachable secondary until it times out (SESSION_TIMEOUT).",
      },
    },
  },
  {
    presets: ["redis-cluster"],
    conflicts: false,
    isElected: true,
    expects: {
      calm: noFault,
      crash: {
        ...{ served: allCities, downS: [2.5, 7], worstS: [2.5, 7.5], lost: "perhaps", stale: "perhaps" },
        why: "A majority of primaries must detect the failure and elect a replica, which may be missing the latest votes.",
      },
      freeze: {
        ...{ served: allCities, downS: [2.5, 7], worstS: [2.5, 7.5], lost: "perhaps", stale: "perhaps" },
        why: "Same as a crash. On resuming, the primary has been out of contact for too long and stops serving.",
      },
      "cut off": {
        ...{ served: [4, 4], downS: [0, 5], worstS: [9, 16], lost: "yes", stale: "perhaps" },
        why: "The primary acknowledges local writes until cluster-node-timeout. Those votes were never replicated and are lost.",
      },
      split: {
        ...{ served: [2, 2], downS: negligibleS, worstS: wholeFaultS, lost: "no", stale: "perhaps" },
        why: "Only shard primaries vote on failover. Two of the three are on this primary's side, so it keeps its role.",
      },
      "lost link": linkToLeader,
    },
  },
  {
    presets: ["kafka"],
    conflicts: false,
    expects: {
      calm: noFault,
      crash: {
        ...{ served: allCities, downS: [1.5, 5.5], worstS: [1.5, 5.5], lost: "no", stale: "perhaps" },
        why: "Every in-sync replica has every acknowledged vote. The controller makes one the leader after the session timeout.",
      },
      freeze: {
        ...{ served: allCities, downS: [1.5, 5.5], worstS: [1.5, 5.5], lost: "no", stale: "perhaps" },
        why: "Same as a crash. When the old leader resumes, no replica fetches from it, so it cannot acknowledge writes.",
      },
      "cut off": {
        ...{ served: [4, 4], downS: [1.5, 5.5], worstS: wholeFaultS, lost: "no", stale: "perhaps" },
        why: "With acks=all, the leader waits for unreachable replicas and cannot remove them from the ISR.",
      },
      split: {
        ...{ served: [3, 3], downS: [1.5, 5.5], worstS: wholeFaultS, lost: "no", stale: "perhaps" },
        why: "The controller and three in-sync replicas are on one side, which gets a new leader. The other two cannot acknowledge writes.",
      },
      "lost link": {
        ...{ served: [4, 4], downS: [1.5, 7], worstS: wholeFaultS, lost: "no", stale: "perhaps" },
        why: "Writes block until the unreachable replica is removed from the ISR (replica.lag.time.max.ms).",
      },
    },
  },
  {
    presets: ["keepalived-pair"],
    conflicts: false,
    expects: {
      calm: noFault,
      crash: {
        ...{ served: allCities, downS: [2, 5], worstS: [2, 5.5], lost: "perhaps", stale: "perhaps" },
        why: "After three missed advertisements, the next server takes over the virtual IP, however stale its data is.",
      },
      freeze: {
        ...{ served: allCities, downS: [2, 5], worstS: [2, 5.5], lost: "yes", stale: "perhaps" },
        why: "The old primary resumes with the higher priority and reclaims the virtual IP. The others discard the writes they accepted.",
      },
      "cut off": {
        ...{ served: allCities, downS: negligibleS, worstS: [2, 5.5], lost: "yes", stale: "perhaps" },
        why: "Two servers hold the virtual IP (split brain). One side's votes are discarded.",
      },
      split: {
        ...{ served: allCities, downS: negligibleS, worstS: [2, 5.5], lost: "yes", stale: "perhaps" },
        why: "Both sides hold the virtual IP (split brain). One side's votes are discarded.",
      },
      "lost link": {
        ...{ served: allCities, downS: negligibleS, worstS: [0, 5.5], lost: "yes", stale: "perhaps" },
        why: "The second server receives no advertisements and takes the virtual IP although no server is down: split brain.",
      },
    },
  },
  ...consensusFamilies,
];
