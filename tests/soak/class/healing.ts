/** Heals a class, and judges its cluster by what the phones were told and what their disks held. */
import { isDeepStrictEqual } from "node:util";
import type { EngineSnapshot } from "@/lib/cluster/engine/types";
import { groupBy } from "@/lib/kernel/lists";
import type { PodId, SiteId } from "@/lib/protocol/ids";
import { placementOf } from "@/lib/protocol/ring";
import type { View } from "@/lib/protocol/view";
import { durabilityOf } from "@/lib/simulator/verify/ground-truth/promise";
import type { Invariant, Ledger, Write } from "./ledger";
import { type Classroom, command, followMoves, recoverIfOffered } from "./turnover";

type Survivor = { readonly site: SiteId; readonly engine: EngineSnapshot };
type Ending = { readonly pod: PodId; readonly view: View; readonly survivors: readonly Survivor[] };
type Problem = readonly [Invariant, string];

const healWithinMs = 120_000;
/** How long the teacher watches before each action. */
const patienceMs = 5000;

/** Nothing else may disturb the phones meanwhile. Resolves to the number of promised writes that it checked. */
export async function checkHealing(room: Classroom): Promise<number> {
  const { time, ledger } = room;
  const endMs = time.now() + healWithinMs;
  let hasSaved = false;
  for (;;) {
    await repair(room);
    const ending = endingOf(room);
    if (ending === null) continue;
    const { pod, view, survivors } = ending;
    // Most systems are right to refuse writes without a majority, and then need not converge either.
    if (2 * survivors.length <= view.members.length && time.now() >= endMs) {
      ledger.tell(`${pod}: has too few sites to be judged`);
      return 0;
    }
    const promised = promisedWrites(ending, ledger);
    const problems: readonly Problem[] = hasSaved
      ? [...disagreements(ending), ...brokenPromises(ending, promised, ledger)]
      : [["last-write", "no site of the healed cluster saved a write"]];
    if (problems.length === 0 || time.now() >= endMs) {
      for (const [invariant, how] of problems.slice(0, 1)) ledger.broke(invariant, `${pod}: ${how}`);
      return promised.length;
    }
    await recoverIfOffered(room);
    for (const { site, engine } of survivors)
      if (view.cluster.rejoin === "follow" && engine.diverged) await command(room, { do: "rejoin", site });
    hasSaved ||= await saveLastWrite(room);
  }
}

async function repair(room: Classroom): Promise<void> {
  for (const phone of room.phones.filter((each) => !each.isGone())) {
    phone.setLocked(false);
    phone.setOffline(false);
    void phone.reopen();
  }
  await followMoves(room);
  await command(room, { do: "repair" });
  await room.time.sleep(patienceMs);
}

async function saveLastWrite({ phones, ledger }: Classroom): Promise<boolean> {
  for (const phone of phones) {
    const outcome = await phone.tab()?.run({ f: "put", key: `last-${ledger.writes.length}`, value: 1 });
    if (outcome?.status === "ok") return true;
    if (outcome !== undefined) ledger.tell(`${phone.name}: the last write gets ${outcome.error}`);
  }
  return false;
}

function endingOf({ server, phones }: Classroom): Ending | null {
  const pod = server.process()?.lab.pods()[0];
  if (pod === undefined) return null;
  const { view } = pod.coordinator.snapshot();
  const survivors = phones.flatMap(({ site, tab }) => {
    const engine = tab()?.site()?.runtime()?.snapshot();
    return engine !== undefined && view.members.includes(site) ? [{ site, engine }] : [];
  });
  return { pod: pod.id, view, survivors };
}

function ownersOf(key: string, { view, survivors }: Ending): readonly Survivor[] {
  if (view.cluster.mode !== "quorum") return survivors;
  const placed = placementOf(view)(key);
  return survivors.filter(({ site }) => placed.includes(site));
}

const valueAt = ({ engine }: Survivor, key: string) => engine.keys[key]?.value ?? null;

function* disagreements(ending: Ending): Generator<Problem> {
  for (const key of new Set(ending.survivors.flatMap(({ engine }) => Object.keys(engine.keys)))) {
    const [first, ...others] = ownersOf(key, ending);
    const other = first && others.find((each) => !isDeepStrictEqual(valueAt(each, key), valueAt(first, key)));
    if (other) yield ["agreement", `${first.site} and ${other.site} ended with different values of "${key}"`];
  }
}

/** A pod promises what the weakest of its systems does, for as long as a disk that held the write survives. */
function promisedWrites(ending: Ending, ledger: Ledger): readonly Write[] {
  const { disks, clusters, isOverridden } = ledger.of(ending.pod);
  const durabilities = [...clusters].map(durabilityOf);
  const hasNewDisk = disks.hasLateDisk || disks.lost.size > 0;
  if (isOverridden || (hasNewDisk && durabilities.includes("replicated-if-intact"))) return [];
  // Under quorums, a site hands over the keys that a change of system takes from it, and drops its copy.
  const hasAlwaysOwned = (site: SiteId, key: string) =>
    [...clusters].every((cluster) =>
      ownersOf(key, { ...ending, view: { ...ending.view, cluster } }).some((owner) => owner.site === site),
    );
  return ledger.writes.filter(
    ({ id, op, status }) =>
      status === "ok" &&
      ownersOf(op.key, ending).some(
        ({ site }) => disks.surviving.get(site)?.has(id) && hasAlwaysOwned(site, op.key),
      ) &&
      (durabilities.every((each) => each === "acknowledged") || disks.replicated.has(id)),
  );
}

/** Judges only what nothing can have replaced: the one put to a key, and increments that the system adds up. */
function* brokenPromises(ending: Ending, promised: readonly Write[], ledger: Ledger): Generator<Problem> {
  const addsUp = [...ledger.of(ending.pod).clusters].every(
    ({ mode, merge }) => mode !== "quorum" && (mode !== "active-active" || merge === "crdt"),
  );
  for (const [key, writes] of groupBy(promised, ({ op }) => op.key)) {
    const sent = ledger.writes.filter(({ pod, op }) => pod === ending.pod && op.key === key);
    const [only] = sent.map(({ op }) => op);
    const isCounter = addsUp && sent.every(({ op }) => op.f === "increment" && op.by > 0);
    for (const owner of ownersOf(key, ending)) {
      const value = valueAt(owner, key);
      const isLost =
        sent.length === 1 && only?.f === "put"
          ? !isDeepStrictEqual(value, only.value)
          : isCounter && Number(value) < writes.length;
      if (isLost)
        yield [
          "durability",
          `${owner.site} has ${JSON.stringify(value)} for "${key}", although disks with ${writes.length} promised writes to it survive`,
        ];
    }
  }
}
