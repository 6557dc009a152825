import { createConsensus } from "./consensus";
import { createPeer } from "./deciding/peer";
import { createSwim } from "./deciding/swim";
import { createVotes } from "./deciding/votes";
import { createMachine } from "./machine";
import { createActiveActive } from "./many-writers";
import { createPrimaryReplica } from "./one-writer";
import type { Parts } from "./parts";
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
  deciders: { votes: createVotes, peer: createPeer, swim: createSwim },
};

/** Creates one site's replication engine, ready for every cluster: see `createMachine`. */
export function createEngine(identity: EngineIdentity): Engine {
  return createMachine(identity, allParts);
}
