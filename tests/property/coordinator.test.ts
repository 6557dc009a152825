import fc from "fast-check";
import { expect, test } from "vitest";
import { isTuning } from "../../lib/cluster/coordinator/kind";
import { needsProof } from "../../lib/cluster/coordinator/lease";
import type { CoordinatorInput } from "../../lib/cluster/coordinator/types";
import { resolveCluster } from "../../lib/cluster/presets/cluster";
import { findChangedPresets } from "../../lib/cluster/presets/preset-of";
import { randomStream } from "../../lib/kernel/random";
import type { Cluster, ClusterPatch } from "../../lib/protocol/cluster";
import { hasSyncSet, isDecidedBySites } from "../../lib/protocol/deciders";
import type { SiteId } from "../../lib/protocol/ids";
import type { View } from "../../lib/protocol/view";
import { propertyRuns } from "../support/seeds";
import type { FakeSite } from "../unit/cluster/coordinator/fake-site";
import { cluster, trio, views } from "../unit/cluster/coordinator/helpers";
import { createPod, type TestPod } from "../unit/cluster/coordinator/pod";

/** One random action. `site` indexes the three test sites. */
type Action = { readonly verb: VerbName; readonly site: number; readonly value: number };

const patches: readonly ClusterPatch[] = [
  { preset: "postgres-async" },
  { preset: "postgres-sync" },
  { preset: "postgres-sync", sync: { strict: false } },
  { failover: "manual" },
  { detector: { heartbeatMs: 300, timeoutMs: 900 } },
  { detector: { heartbeatMs: 2000, timeoutMs: 9000 } },
  { preset: "yjs" },
  { failover: "topology", fencing: ["epoch"], detector: { kind: "topology" } },
  { preset: "rds-multi-az-cluster" },
  { preset: "redis-sentinel" },
  { preset: "keepalived-pair" },
  { preset: "etcd-raft" },
  { fencing: ["lease-request", "epoch", "stonith"], failback: "preempt" },
  { store: { members: ["mumbai", "pune", "delhi"] as SiteId[], failsafe: true } },
  { ack: "sync", sync: { rule: "any", count: 2 }, detector: { kind: "phi" } },
];

const sites = trio as readonly string[] as readonly SiteId[];

const verbs = {
  run: (pod, _, value) => pod.run(value * 40),
  wait: (pod, _, value) => pod.run(value * 4),
  join: (pod, site) => void pod.join(site),
  crash: ifRunning((pod, { site }) => pod.crash(site)),
  close: ifRunning((pod, { site }) => pod.close(site)),
  cut: ifRunning((_, life) => {
    life.cut = true;
  }),
  mend: ifRunning((pod, { site }) => pod.mend(site)),
  freeze: ifRunning((pod, { site }) => pod.freeze(site)),
  thaw: ifRunning((pod, { site }) => pod.thaw(site)),
  write: ifRunning((_, life, value) => {
    life.position = { epoch: life.view?.epoch ?? 0, lsn: value };
  }),
  propose: (pod, _, value) => {
    for (const life of pod.lives()) life.syncSet = sites.filter((__, i) => value & (1 << i));
  },
  forget: (pod, site) => pod.forget(site),
  promote: (pod, site) => pod.promote(site),
  failback: (pod, site) => pod.failback(site),
  rejoin: (pod, site) => pod.rejoin(site),
  /** Confirms the latest STONITH request. */
  prove(pod) {
    const last = pod.fences().at(-1);
    if (last !== undefined) pod.fenced(last.site, last.incarnation);
  },
  claim: ifRunning((pod, life, value) => {
    life.claim = pod.view().epoch + (value % 3);
    life.role = value % 2 === 0 ? "primary" : "replica";
  }),
  stream: ifRunning((pod, life, value) => {
    const from = pod.view().primary;
    life.upstream = from === null ? null : { site: from, ok: value % 3 > 0 };
  }),
  configure: (pod, _, value) => pod.configure(clusterAfter(pod, patches[value % patches.length] ?? {})),
  reset: (pod) => pod.reset(),
  restart: (pod, _, value) => {
    pod.stop();
    pod.run(value * 20);
    pod.start();
  },
  suspend: (pod, _, value) => pod.suspend(value * 40),
} satisfies Record<string, (pod: TestPod, site: string, value: number) => void>;
type VerbName = keyof typeof verbs;

/** Applies the patch to the running cluster, or to the defaults if the two are incompatible. */
function clusterAfter(pod: TestPod, patch: ClusterPatch) {
  const changed = resolveCluster(patch, pod.view().cluster);
  return changed.ok ? changed.value : cluster(patch);
}

function ifRunning(act: (pod: TestPod, life: FakeSite, value: number) => void) {
  return (pod: TestPod, site: string, value: number): void => {
    const life = pod.lives().findLast((one) => one.site === site);
    if (life !== undefined && !life.gone) act(pod, life, value);
  };
}

/** Relative action frequencies: mostly time passing, rarely a reconfiguration or reset. */
const weights: Readonly<Record<VerbName, number>> = {
  run: 12,
  wait: 5,
  join: 5,
  crash: 2,
  close: 2,
  cut: 1,
  mend: 4,
  freeze: 1,
  thaw: 3,
  write: 3,
  propose: 3,
  forget: 1,
  promote: 2,
  failback: 1,
  rejoin: 1,
  prove: 2,
  claim: 1,
  stream: 2,
  configure: 1,
  reset: 1,
  restart: 1,
  suspend: 1,
};

const acts = fc.array(
  fc.record({
    verb: fc.oneof(
      ...(Object.keys(weights) as VerbName[]).map((verb) => ({
        weight: weights[verb],
        arbitrary: fc.constant(verb),
      })),
    ),
    site: fc.nat(2),
    value: fc.nat(100),
  }),
  { minLength: 20, maxLength: 80, size: "max" },
);

/** Runs a test case over a network with random loss and delays of up to `delayMs`. */
function play(testCase: {
  acts: readonly Action[];
  seed: number;
  delayMs: number;
  lossPct: number;
  first: ClusterPatch;
}): TestPod {
  const random = randomStream(testCase.seed, "network");
  const network = () => (random.below(100) < testCase.lossPct ? null : random.below(testCase.delayMs + 1));
  const pod = createPod({ sites: trio, cluster: cluster(testCase.first), network });
  for (const site of trio) pod.join(site);
  for (const { verb, site, value } of testCase.acts) verbs[verb](pod, trio[site] ?? "mumbai", value);
  return pod;
}

const casesFrom = (first: fc.Arbitrary<ClusterPatch>) =>
  fc.record({
    acts,
    seed: fc.integer(),
    delayMs: fc.constantFrom(0, 5, 200, 2500),
    lossPct: fc.constantFrom(0, 0, 20),
    first,
  });
const testCases = casesFrom(fc.oneof(fc.constantFrom(...patches.slice(0, 3)), fc.constantFrom(...patches)));

/** Test cases whose initial cluster satisfies the predicate. A later `configure` may change that. */
function casesWhere(predicate: (cluster: Cluster) => boolean) {
  return casesFrom(fc.constantFrom(...patches.filter((patch) => predicate(cluster(patch)))));
}

/** Promotions decided by the coordinator, excluding those it only observed when sites elect the primary. */
function coordinatorPromotions(pod: TestPod) {
  return pod.promotions().filter(({ after }) => !isDecidedBySites(after.view.cluster));
}

/** Whether the input confirms that this incarnation was fenced. */
function confirmsFencing(input: CoordinatorInput, life: { site: SiteId; incarnation: number }): boolean {
  return input.type === "fenced" && input.site === life.site && input.incarnation === life.incarnation;
}

const settings: fc.Parameters<[Parameters<typeof play>[0]]> = { numRuns: propertyRuns(500) };

test("[C2] view numbers are consecutive and epochs never decrease", () => {
  let epochs = 0;
  fc.assert(
    fc.property(testCases, (testCase) => {
      const all = views(play(testCase)).map(({ view }) => view);
      epochs = Math.max(epochs, all.at(-1)?.epoch ?? 0);
      for (const [i, view] of all.entries()) {
        expect(view.number).toBe(i + 1);
        expect(view.epoch).toBeGreaterThanOrEqual(all[i - 1]?.epoch ?? 0);
      }
      // When sites elect the primary, two may claim one epoch; the view shows the second once the first steps down.
      const named = all.flatMap(({ cluster, epoch, primary }) =>
        primary === null || isDecidedBySites(cluster) ? [] : [`${epoch} ${primary}`],
      );
      expect(new Set(named).size).toBe(new Set(named.map((name) => name.split(" ")[0])).size);
    }),
    settings,
  );
  expect(epochs).toBeGreaterThan(3);
});

test("[C60] [C102] acknowledgement semantics never change within an epoch", () => {
  let changes = 0;
  fc.assert(
    fc.property(testCases, (testCase) => {
      const viewByEpoch = new Map<number, View>();
      for (const { view } of views(play(testCase))) {
        if (isDecidedBySites(view.cluster) || view.primary === null) continue;
        const before = viewByEpoch.get(view.epoch) ?? view;
        const presets = findChangedPresets(before.cluster, view.cluster);
        if (!isTuning(before.cluster, view.cluster, presets))
          throw new Error(`${before.reason} and ${view.reason} in epoch ${view.epoch}`);
        if (view.change !== null) expect(view.epoch).toBeGreaterThan(view.change.above);
        if (view.change !== viewByEpoch.get(view.epoch - 1)?.change) changes += 1;
        viewByEpoch.set(view.epoch, view);
      }
    }),
    settings,
  );
  expect(changes).toBeGreaterThan(100);
});

function describeLease({ life, from, until }: { life: FakeSite; from: number; until: number }): string {
  return `${life.site}#${life.incarnation} from ${from} to ${until}`;
}

test("[C31] [C32] [C33] leases of two incarnations never overlap, as computed by their holders", () => {
  let successions = 0;
  fc.assert(
    fc.property(testCases, (testCase) => {
      const leases = play(testCase)
        .lives()
        .flatMap((life) => life.leases.map((lease) => ({ ...lease, life })))
        .filter(({ from, until }) => until > from);
      for (const [i, one] of leases.entries()) {
        for (const other of leases.slice(i + 1).filter(({ life }) => life !== one.life)) {
          successions += 1;
          if (one.from < other.until && other.from < one.until)
            throw new Error(`${describeLease(one)} and ${describeLease(other)}`);
        }
      }
    }),
    settings,
  );
  expect(successions).toBeGreaterThan(1000);
});

test("[C32] [C33] [C36] promotion before lease expiry requires a release, a step-down or confirmed fencing", () => {
  let promotions = 0;
  fc.assert(
    fc.property(testCases, (testCase) => {
      const pod = play(testCase);
      const renewals = pod
        .happenings()
        .flatMap((happening, n) => (happening.what === "renewal" ? [{ ...happening, n }] : []));
      for (const { atMs, order, after } of coordinatorPromotions(pod)) {
        promotions += 1;
        for (const { n, site, incarnation, untilMs, atMs: renewedMs } of renewals) {
          // Events can share a millisecond, so use their order to skip renewals after the promotion.
          if (n >= order || untilMs <= atMs) continue;
          const life = pod.lives().find((one) => one.site === site && one.incarnation === incarnation);
          const hasSteppedDown = life?.obeyed.some(
            (seen) => renewedMs <= seen.at && seen.at <= atMs && seen.primary !== site,
          );
          const isSame = after.reign?.primary === site && after.reign.incarnation === incarnation;
          const isFenced = pod
            .inputs()
            .some(
              (input) =>
                confirmsFencing(input, { site, incarnation }) &&
                renewedMs <= input.mono &&
                input.mono <= atMs,
            );
          if (isSame || hasSteppedDown || life?.released || isFenced) continue;
          throw new Error(
            `${after.reign?.primary} at ${atMs}, though ${site}#${incarnation} had until ${untilMs}`,
          );
        }
      }
    }),
    settings,
  );
  expect(promotions).toBeGreaterThan(500);
});

test("[C51] synchronous replication promotes only the last primary or a member of the recorded sync set", () => {
  let successions = 0;
  fc.assert(
    fc.property(casesWhere(hasSyncSet), (testCase) => {
      for (const { before, after } of coordinatorPromotions(play(testCase))) {
        const isSync = hasSyncSet(before.view.cluster) && after.view.generation === before.view.generation;
        if (!isSync || before.reign === null || after.reign === null) continue;
        const { primary } = after.reign;
        if (primary !== before.reign.primary) successions += 1;
        const isEligible =
          primary === before.reign.primary ? !before.reign.diskLost : before.syncSet.includes(primary);
        // C130: once every disk that was known to hold the writes is gone, the best of the others continues.
        const holders = [...(before.reign.diskLost ? [] : [before.reign.primary]), ...before.syncSet];
        const isLastResort =
          /continues from|No running site has any data/.test(after.view.reason) &&
          (before.view.cluster.sync.rule === "any" ||
            before.disks.every(([site, { state }]) => !holders.includes(site) || state !== "member"));
        if (!isEligible && !isLastResort)
          throw new Error(`${primary} after ${JSON.stringify(before.reign)}, set ${before.syncSet}`);
      }
    }),
    settings,
  );
  expect(successions).toBeGreaterThan(5);
});

test("[C80] the coordinator grants no leases when sites elect the primary", () => {
  let observed = 0;
  fc.assert(
    fc.property(casesWhere(isDecidedBySites), (testCase) => {
      const pod = play(testCase);
      let isDecided = false;
      for (const happening of pod.happenings()) {
        if (happening.what === "view") isDecided = isDecidedBySites(happening.view.cluster);
        else if (happening.what === "renewal" && isDecided)
          throw new Error(`${happening.site} got a lease at ${happening.atMs}`);
      }
      observed += pod.promotions().length - coordinatorPromotions(pod).length;
    }),
    { numRuns: propertyRuns(300) },
  );
  expect(observed).toBeGreaterThan(5);
});

test("[C89] with STONITH, failover requires the old primary to step down, release its lease, or be fenced or given up", () => {
  let successions = 0;
  fc.assert(
    fc.property(casesWhere(needsProof), (testCase) => {
      const pod = play(testCase);
      for (const { atMs, before, after } of coordinatorPromotions(pod)) {
        const former = before.reign;
        const isSame = former?.primary === after.reign?.primary;
        if (former === null || isSame || !needsProof(before.view.cluster)) continue;
        if (after.view.generation !== before.view.generation) continue;
        successions += 1;
        const life = pod
          .lives()
          .find((one) => one.site === former.primary && one.incarnation === former.incarnation);
        const stopped = { site: former.primary, incarnation: former.incarnation };
        const earlier = pod.inputs().filter(({ mono }) => mono <= atMs);
        const isFenced = earlier.some((input) => confirmsFencing(input, stopped));
        const isGivenUp = earlier.some(
          (input) => input.type === "recover" || (input.type === "forget" && input.site === former.primary),
        );
        const hasObeyed = life?.obeyed.some(({ at, primary }) => at <= atMs && primary !== former.primary);
        if (!isFenced && !isGivenUp && !hasObeyed && !life?.released)
          throw new Error(`${after.reign?.primary} at ${atMs}, though ${former.primary} may be running`);
      }
    }),
    settings,
  );
  expect(successions).toBeGreaterThan(5);
});
