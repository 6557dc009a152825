import { createConsensus } from "./consensus";
import { createPeer } from "./deciding/peer";
import { createSwim } from "./deciding/swim";
import { createVotes } from "./deciding/votes";
import { createMachine } from "./machine";
import { createManyWriters } from "./many-writers";
import { createOneWriter } from "./one-writer";
import type { Parts } from "./parts";
import { createQuorum } from "./quorum";
import type { Engine, EngineIdentity } from "./types";

/** Every mode and decider, loaded eagerly. */
export const allParts: Parts = {
  modes: { log: createOneWriter, consensus: createConsensus, merge: createManyWriters, quorum: createQuorum },
  deciders: { votes: createVotes, peer: createPeer, swim: createSwim },
};

/** Creates one site's replication engine, ready for every cluster: see `createMachine`. */
export function createEngine(identity: EngineIdentity): Engine {
  return createMachine(identity, allParts);
}
