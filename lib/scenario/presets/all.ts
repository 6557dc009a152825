import { consensus } from "./consensus";
import { sessions } from "./cosmos";
import { datatypes } from "./datatypes";
import { documents } from "./documents";
import { certifying } from "./galera";
import { replicatedLogs } from "./kafka";
import { manyWriters } from "./many-writers";
import { oneWriter } from "./one-writer";
import { postgres } from "./postgres";
import type { Preset } from "./preset";
import { quorums } from "./quorum";
import { rds } from "./rds";
import { redis } from "./redis";
import { registries } from "./registries";

export const defaultPreset = "postgres-async";

/** All presets, in menu order. */
export const presets: readonly Preset[] = [
  ...postgres,
  ...redis,
  ...rds,
  ...oneWriter,
  ...replicatedLogs,
  ...consensus,
  ...registries,
  ...manyWriters,
  ...documents,
  ...datatypes,
  ...sessions,
  ...certifying,
  ...quorums,
];
