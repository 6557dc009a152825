import { createActiveActive } from "./active-active";
import { createConsensus } from "./consensus";
import { createPeer } from "./failover/peer";
import { createVotes } from "./failover/votes";
import { createMachine } from "./machine";
import type { Parts } from "./parts";
import { createPrimaryReplica } from "./primary-replica";
import { createQuorum } from "./quorum";
import type { Engine, EngineIdentity } from "./types";

/** Every mode and decider, loaded eagerly. */
export const allParts: Parts = {
  modes: {
    log: createPrimaryReplica,
    consensus: createConsensus,
    merge: createActiveActive,
    quorum: createQuorum,
  },
  deciders: { votes: createVotes, peer: createPeer },
};

/** Creates one site's replication engine, ready for every cluster: see `createMachine`. */
export function createEngine(identity: EngineIdentity): Engine {
  return createMachine(identity, allParts);
}
