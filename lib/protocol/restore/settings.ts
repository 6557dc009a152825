/** Converts the cluster settings in stored data, before it is validated. Anything malformed is left for the schema. */

import { digestOf } from "../../kernel/digest";
import { canonicalJson } from "../../kernel/json";
import type { Cluster } from "../cluster";

export type Fields = Readonly<Record<string, unknown>>;
type Converter = (fields: Fields) => Fields;

export const isFields = (value: unknown): value is Fields =>
  typeof value === "object" && value !== null && !Array.isArray(value);

const lessonPaths = ["acts.*.cluster", "acts.*.break.*.cluster", "acts.*.choice.options.*.cluster"];
/** Listed, not searched for, because a client's value may look like settings. */
const settingsPaths = [
  "cluster",
  "config",
  ...lessonPaths,
  ...lessonPaths.map((path) => `lesson.${path}`),
  ...["timeline.*", "act", "event", "formation", "verb", "memory.view", "meta.view"].map(
    (at) => `${at}.cluster`,
  ),
].map((path) => path.split("."));

function convertPath(value: unknown, [step, ...rest]: readonly string[], convert: Converter): unknown {
  if (step === "*")
    return Array.isArray(value) ? value.map((item) => convertPath(item, rest, convert)) : value;
  if (!isFields(value)) return value;
  if (step === undefined) return convert(value);
  return step in value ? { ...value, [step]: convertPath(value[step], rest, convert) } : value;
}

function convertSettings(value: unknown, convert: Converter): unknown {
  return settingsPaths.reduce((converted, path) => convertPath(converted, path, convert), value);
}

/** The SWIM detector is gone. Heartbeats with a fixed timeout take its place. */
export function replaceSwim(settings: Fields): Fields {
  const { detector } = settings;
  const isSwim = isFields(detector) && detector.kind === "swim";
  return isSwim ? { ...settings, detector: { ...detector, kind: "fixed" } } : settings;
}

/** What a preset has changed since, by the digest of its former settings. */
type PresetChanges = Readonly<Record<string, Partial<Cluster>>>;

/** Every cluster used to trust an empty disk, so these only state how it ran. */
const restatedPresets: PresetChanges = {
  // Riak, CouchDB
  f7b18446b8be986a8aede24ddc58b09f: { trustEmptyDisk: true },
  "2f64b54bbe777c0801fbc772968a237b": { trustEmptyDisk: true },
};

const correctedPresets: PresetChanges = {
  ...restatedPresets,
  // A single server with a lease
  fdba0730f858e90d116be62b4856be4a: { failover: "none", fencing: [] },
  // MySQL Group Replication with lease reads
  "48cb9ce31ed81be4bbf8f50c736c767a": { raft: { preVote: true, checkQuorum: false, reads: "read-index" } },
  // Riak without a proxy
  "397cd63e8006ed9c1451389798eeb5d7": {
    route: { proxyCheckMs: 1000, fall: 3, rise: 2 },
    trustEmptyDisk: true,
  },
  // RDS Multi-AZ with a 3 s timeout
  c3682d8b5effcbcbfc113a5c4b8e76da: { detector: { kind: "fixed", heartbeatMs: 1000, timeoutMs: 5000 } },
};

function updatePreset(settings: Fields, changes: PresetChanges): Fields {
  return replaceSwim({
    ...settings,
    ...changes[digestOf(canonicalJson({ ...settings, capacity: undefined }))],
  });
}

/** For a lesson, scenario, design or report. */
export function restoreSettings(file: unknown): unknown {
  return convertSettings(file, replaceSwim);
}

/** For a trace's header or view. It says what ran, so a preset that has since been corrected is not applied. */
export function restoreTracedSettings(line: unknown): unknown {
  return convertSettings(line, (settings) => updatePreset(settings, restatedPresets));
}

/** For a lab's event. One that states its `format` is current, and may match a former preset by the teacher's choice. */
export function restoreLabSettings(event: unknown): unknown {
  return restoreRunningCluster(event, "memory", Object(event).format === undefined);
}

/** For a journal's record, which must go on agreeing with the lab's view. A current one numbers its `disk`. */
export function restoreJournalSettings(record: unknown): unknown {
  return restoreRunningCluster(record, "meta", Object(record).meta?.disk === undefined);
}

function restoreRunningCluster(record: unknown, viewHolder: string, isOld: boolean): unknown {
  const updated = convertSettings(record, (settings) =>
    isOld ? updatePreset(settings, correctedPresets) : replaceSwim(settings),
  );
  return convertPath(updated, [viewHolder, "view"], (view) => ({
    ...view,
    lastReset: view.seed === null ? view.generation : (view.lastReset ?? 0),
  }));
}
