import type { ModeKind } from "../../cluster/engine/mode";
import type { DeciderKind, Parts, PartsNeeded } from "../../cluster/engine/parts";
import { createPrimaryReplica } from "../../cluster/engine/primary-replica";
import { hasMergeCalls } from "../../cluster/merge/rules/merge-function";
import { openMergeCalls } from "../../cluster/quickjs/for-rules";
import { untilLoaded } from "../until-loaded";

type Factory<Table, Kind extends keyof Table> = NonNullable<Table[Kind]>;
type Modes = { [Kind in ModeKind]?: Factory<Parts["modes"], Kind> };
/** Failure detection and failover protocols run by the sites: Sentinel (`votes`) and VRRP (`peer`). */
type Deciders = { [Kind in DeciderKind]?: Factory<Parts["deciders"], Kind> };

/** The engine modules loaded so far. Mutated in place, so that running engines see later additions. */
const loaded: { readonly modes: Modes; readonly deciders: Deciders } = {
  modes: { log: createPrimaryReplica },
  deciders: {},
};
export const engineParts: Parts = loaded;

const modeLoaders = {
  log: async () => createPrimaryReplica,
  consensus: async () => (await import("../../cluster/engine/consensus")).createConsensus,
  merge: async () => (await import("../../cluster/engine/active-active")).createActiveActive,
  quorum: async () => (await import("../../cluster/engine/quorum")).createQuorum,
} as const;
const deciderLoaders = {
  votes: async () => (await import("../../cluster/engine/failover/votes")).createVotes,
  peer: async () => (await import("../../cluster/engine/failover/peer")).createPeer,
} as const;

/** True once everything that a cluster needs is loaded: only then may an engine adopt its view. */
export function hasParts({ modes, deciders, hasFunctions }: PartsNeeded): boolean {
  if (hasFunctions && !hasMergeCalls()) return false;
  return modes.every((kind) => kind in loaded.modes) && deciders.every((kind) => kind in loaded.deciders);
}

let reportFailure: (error: unknown) => void;
/** Resolves with the error if a module was downloaded but cannot run. The site cannot go on without it. */
export const partsFailure = new Promise((resolve) => {
  reportFailure = resolve;
});

/** Lazily loads the modules that a cluster needs, including Yjs, and retries until they arrive. */
export async function loadParts({ modes, deciders, hasFunctions }: PartsNeeded): Promise<void> {
  await Promise.all([
    hasFunctions && untilLoaded(openMergeCalls),
    ...modes.map(async (kind) => {
      loaded.modes[kind] ??= await untilLoaded(modeLoaders[kind]);
    }),
    ...deciders.map(async (kind) => {
      loaded.deciders[kind] ??= await untilLoaded(deciderLoaders[kind]);
    }),
  ]).catch((error) => {
    reportFailure(error);
    throw error;
  });
}
