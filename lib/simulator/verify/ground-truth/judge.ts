/** Judges a finished run by what its disks held and its clients were told. It uses nothing from `lib/analysis`. */

import { covers } from "../../../cluster/clock/vector";
import { canonicalJson, type Json } from "../../../kernel/json";
import { groupBy } from "../../../kernel/lists";
import type { SiteId } from "../../../protocol/ids";
import { placementOf } from "../../../protocol/ring";
import type { TraceEvent } from "../../../protocol/trace";
import type { Plan } from "../../scenario/plan";
import { healedHosts } from "../../sim/settle";
import type { World } from "../../sim/world";
import { type DiskHistory, writesIn } from "./disks";
import { lastWriteSession } from "./last-write";
import { type Durability, durabilityOf } from "./promise";

export const groundTruthProperties = ["last-write", "agreement", "durability"] as const;
export type GroundTruthProperty = (typeof groundTruthProperties)[number];

export type GroundTruth = {
  /** The first violation of each property, or null. */
  readonly violations: Readonly<Record<GroundTruthProperty, string | null>>;
  /** True if the run kept to one configuration, which trusted no new disk and which no operator overrode. */
  readonly isOneSystem: boolean;
  /** True if every write that a client saved or read has been on a disk that survives. */
  readonly isRecoverable: boolean;
};

/** A healed member at the end of the run. */
type Survivor = {
  readonly site: SiteId;
  readonly read: (key: string) => Json;
  readonly keys: readonly string[];
  readonly onDisk: ReadonlySet<string>;
};

type Answer = Extract<TraceEvent, { kind: "ok" }>;

type Ending = {
  readonly events: readonly TraceEvent[];
  readonly answers: readonly Answer[];
  readonly disks: DiskHistory;
  readonly survivors: readonly Survivor[];
  /** The survivors that should store a key. */
  readonly ownersOf: (key: string) => readonly Survivor[];
};

export function judgeGroundTruth(plan: Plan, world: World, disks: DiskHistory): GroundTruth {
  const ending = endingOf(plan, world, disks);
  const { events, answers, survivors } = ending;
  const own = canonicalJson(plan.cluster as Json);
  const isReconfigured = events.some(
    (event) => event.kind === "view" && canonicalJson(event.cluster as Json) !== own,
  );
  const isMisled = durabilityOf(plan.cluster) === "replicated-if-intact" && disks.hasNewDisk();
  const isOverridden = plan.timeline.some(
    (verb) => verb.do === "recover" || (verb.do === "configure" && verb.force === true),
  );
  const known = answers.flatMap(({ f, id, version }) => (f === "get" ? (version ?? []) : id));
  return {
    violations: {
      "last-write": failedLastWrite(ending),
      agreement: disagreement(ending),
      durability: isOverridden ? null : brokenPromise(ending),
    },
    isOneSystem: !isReconfigured && !isMisled && !isOverridden,
    isRecoverable: known.every((write) => survivors.some(({ site }) => disks.hasHeld(site, write))),
  };
}

function endingOf(plan: Plan, world: World, disks: DiskHistory): Ending {
  const view = world.coordinator.view();
  const events = world.trace.events();
  const members = healedHosts(plan, world).filter(({ site }) => view.members.includes(site));
  const survivors = members.map(({ site, disk, lastSnapshot }): Survivor => {
    const { keys } = lastSnapshot();
    const read = (key: string) => keys[key]?.value ?? null;
    return { site, read, keys: Object.keys(keys), onDisk: writesIn(disk.read()) };
  });
  const placement = view.cluster.mode === "quorum" ? placementOf(view) : () => view.members;
  return {
    events,
    answers: events.filter((event) => event.kind === "ok"),
    disks,
    survivors,
    ownersOf: (key) => survivors.filter(({ site }) => placement(key).includes(site)),
  };
}

function failedLastWrite({ events, answers }: Ending): string | null {
  if (answers.some(({ session }) => session === lastWriteSession)) return null;
  const errors = events.flatMap((event) =>
    "error" in event && event.session === lastWriteSession ? event.error : [],
  );
  return `No site of the healed cluster saved a write: ${[...new Set(errors)].sort().join(", ")}.`;
}

function disagreement({ survivors, ownersOf }: Ending): string | null {
  for (const key of new Set(survivors.flatMap(({ keys }) => keys))) {
    const [first, ...others] = ownersOf(key);
    if (first === undefined) continue;
    const other = others.find(({ read }) => !isSame(read(key), first.read(key)));
    if (other !== undefined)
      return `${first.site} and ${other.site} ended with different values of "${key}".`;
  }
  return null;
}

/** Only a put that nothing else can have replaced is judged, so that its absence has no innocent explanation. */
function brokenPromise(ending: Ending): string | null {
  const { events, answers, disks, ownersOf } = ending;
  const writes = events.flatMap((event) => (event.kind === "invoke" && event.f !== "get" ? event : []));
  const writesOf = groupBy(writes, ({ key }) => key);
  // Under `rejoin: discard`, a returning site erases its own data, which has the same effect as a lost disk.
  const hasEmptied =
    events.some(({ kind }) => kind === "discard") &&
    events.some((event) => event.kind === "view" && event.cluster?.rejoin === "discard");
  const hasHadEmptyDisk = disks.hasNewDisk() || hasEmptied;
  const durabilities = events.flatMap((event) =>
    event.kind === "view" && event.cluster ? durabilityOf(event.cluster) : [],
  );
  if (hasHadEmptyDisk && durabilities.includes("replicated-if-intact")) return null;
  for (const answer of answers) {
    const { id, f, key, arg } = answer;
    if (f !== "put" || writesOf.get(key)?.length !== 1) continue;
    const holder = ownersOf(key).find(
      ({ site }) => disks.hasHeld(site, id) && !hasHandedOver(site, answer, events),
    );
    if (holder === undefined || !isPromised(id, durabilities, disks) || followsErasedEdit(id, ending))
      continue;
    const lacking = ownersOf(key).find(({ read, onDisk }) => !isSame(read(key), arg) || !onDisk.has(id));
    if (lacking !== undefined)
      return `${id} saved "${key}" and the disk of ${holder.site} survives, but ${lacking.site} lacks the write.`;
  }
  return null;
}

/** After a change to quorums, a site keeps only the keys that it owns. */
function hasHandedOver(site: SiteId, { key, atMs }: Answer, events: readonly TraceEvent[]): boolean {
  return events.some((event) => {
    if (event.kind !== "view" || event.atMs < atMs || event.cluster?.mode !== "quorum") return false;
    const { cluster, members } = event;
    return members.includes(site) && !placementOf({ cluster, members, phase: "serving" })(key).includes(site);
  });
}

/** Yjs never integrates an update whose predecessor is on no disk, nor any later one from the same lost disk. */
function followsErasedEdit(write: string, { events, disks, survivors }: Ending): boolean {
  if (!events.some((event) => event.kind === "view" && event.merge === "crdt")) return false;
  const appends = events.flatMap((event) => (event.kind === "append" ? event : []));
  const past = appends.find(({ op }) => op === write)?.shadow ?? {};
  return appends.some(
    ({ op, shadow }) => covers(past, shadow) && !survivors.some(({ site }) => disks.hasHeld(site, op)),
  );
}

/** A site that has missed a view writes under an older one, so a run promises what its weakest configuration does. */
function isPromised(write: string, durabilities: readonly Durability[], disks: DiskHistory): boolean {
  return durabilities.every((each) => each === "acknowledged") || disks.wasReplicated(write);
}

const isSame = (a: Json, b: Json) => canonicalJson(a) === canonicalJson(b);
