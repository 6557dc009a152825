import { consensus } from "./consensus";
import { sessionTokenPresets } from "./cosmos";
import { crdtPresets } from "./datatypes";
import { documents } from "./documents";
import { certificationPresets } from "./galera";
import { replicatedLogs } from "./kafka";
import { activeActivePresets } from "./many-writers";
import { primaryReplicaPresets } from "./one-writer";
import { postgres } from "./postgres";
import type { Preset } from "./preset";
import { quorums } from "./quorum";
import { rds } from "./rds";
import { redis } from "./redis";
import { coordinationPresets } from "./registries";

export const defaultPreset = "postgres-async";

/** All presets, in menu order. */
export const presets: readonly Preset[] = [
  ...postgres,
  ...redis,
  ...rds,
  ...primaryReplicaPresets,
  ...replicatedLogs,
  ...consensus,
  ...coordinationPresets,
  ...activeActivePresets,
  ...documents,
  ...crdtPresets,
  ...sessionTokenPresets,
  ...certificationPresets,
  ...quorums,
];
