import { expect, test } from "vitest";
import { caveatOf } from "@/app/_shared/cluster-editor/caveats";
import { rememberSystemName, systemName, systemOptionGroups } from "@/app/_shared/cluster-editor/systems";
import {
  isChosen,
  type Phrase,
  type Sentence,
  selectedTextsOf,
  tryClusterPatch,
} from "@/app/_shared/cluster-settings/phrase";
import { clusterSentencesOf } from "@/app/_shared/cluster-settings/sentences";
import { guaranteeLinesOf } from "@/app/(class)/console/_components/cluster-editor/cost-panel";
import { presets } from "@/lib/cluster/presets/all";
import { cities } from "@/lib/cluster/presets/cities";
import { modeDefaults, resolveCluster } from "@/lib/cluster/presets/cluster";
import { type Cluster, type ClusterPatch, clusterSchema } from "@/lib/protocol/cluster";
import { planOf } from "@/lib/simulator/scenario/plan";
import { runPlan } from "@/lib/simulator/sim/run";

const sites = cities.slice(0, 5);
const phrasesOf = (cluster: Cluster): readonly Phrase[] => {
  const { main, advanced } = clusterSentencesOf({ cluster, sites });
  return [...main, ...advanced].flat().filter((part): part is Phrase => typeof part !== "string");
};
const render = (cluster: Cluster, sentence: Sentence) =>
  sentence
    .map((part) => (typeof part === "string" ? part : selectedTextsOf(cluster, part).join(" and ")))
    .join("");

/** The paths that a patch sets: `sync.count`, `mode`. */
function pathsOf(patch: ClusterPatch): readonly string[] {
  return Object.entries(patch).flatMap(([axis, value]) =>
    typeof value === "object" && value !== null && !Array.isArray(value) && axis !== "upstream"
      ? Object.keys(value).map((field) => `${axis}.${field}`)
      : [axis],
  );
}

function patchesOf(phrase: Phrase): readonly ClusterPatch[] {
  switch (phrase.kind) {
    case "one":
      return phrase.answers.map(({ patch }) => patch);
    case "several":
      return [phrase.patch(phrase.options.map(({ value }) => value))];
    case "amount":
      return [phrase.patch(phrase.range[0])];
    case "rules":
      return [{ app: { rules: [] } }];
  }
}

test("every cluster setting is editable in some sentence", () => {
  const clusters = [
    ...presets.flatMap(({ name }) => {
      const cluster = resolveCluster({ preset: name });
      return cluster.ok ? [cluster.value] : [];
    }),
    ...(["votes", "lease"] as const).map((failover) => ({ ...modeDefaults["active-passive"], failover })),
    { ...modeDefaults["active-passive"], ack: "sync" as const, guard: { replicas: 1, maxLagMs: 3000 } },
    { ...modeDefaults["active-active"], merge: "lww-hlc" as const },
    { ...modeDefaults["active-active"], merge: "app" as const },
  ];
  const reached = new Set(clusters.flatMap((each) => phrasesOf(each).flatMap(patchesOf).flatMap(pathsOf)));
  const axes = Object.entries(modeDefaults.single).flatMap(([axis, value]) =>
    typeof value === "object" && !Array.isArray(value) && axis !== "upstream"
      ? Object.keys(value).map((field) => `${axis}.${field}`)
      : [axis],
  );
  // The mode is chosen with the system, in the title.
  expect(axes.filter((axis) => axis !== "mode" && !reached.has(axis))).toEqual([]);
});

test("the generic systems come first, and every system keeps the name under which it was chosen", () => {
  const groups = systemOptionGroups({ cluster: modeDefaults.single, sites }, { query: "", grouping: "" });
  expect(groups[0]?.options.map(({ text }) => text)).toContain("Generic active-active");
  for (const { text, cluster } of groups.flatMap(({ options }) => options)) {
    rememberSystemName(text);
    if (cluster !== null) expect(systemName(cluster)).toBe(text);
  }
});

test("every preset renders as full sentences, and each option gives a valid cluster or a reason", () => {
  for (const { name, title } of presets) {
    const cluster = resolveCluster({ preset: name });
    if (!cluster.ok) throw new Error(name);
    expect(systemName(cluster.value)).toBe(title);
    const { main, advanced } = clusterSentencesOf({ cluster: cluster.value, sites });
    for (const sentence of [...main, ...advanced]) {
      expect(render(cluster.value, sentence), name).toMatch(/^[A-Z0-9].*\.$/);
      expect(render(cluster.value, sentence), name).not.toContain("a custom setting");
    }
    for (const patch of phrasesOf(cluster.value).flatMap(patchesOf)) {
      const result = tryClusterPatch({ cluster: cluster.value, sites }, patch);
      if (result.ok) expect(clusterSchema.safeParse(result.value).success, JSON.stringify(patch)).toBe(true);
      else expect(result.error).toMatch(/\w+ \w+/);
    }
  }
});

test("the selected option appears in the sentence", () => {
  const start = modeDefaults["active-passive"];
  const ack = phrasesOf(start)[0];
  if (ack?.kind !== "one") throw new Error("the first sentence is about writes");
  for (const answer of ack.answers) {
    const result = tryClusterPatch({ cluster: start, sites }, answer.patch);
    if (!result.ok) throw new Error(result.error);
    expect(isChosen(result.value, answer)).toBe(true);
    expect(selectedTextsOf(result.value, phrasesOf(result.value)[0] ?? ack)).toEqual([answer.text]);
  }
});

test("the durability guarantee matches the system, including conflict losses under last-write-wins", () => {
  const first = (preset: string) => {
    const cluster = resolveCluster({ preset });
    return cluster.ok ? guaranteeLinesOf(cluster.value)[0] : null;
  };
  expect(first("dynamodb-global-tables")).toEqual({
    text: "Conflicting writes are lost",
    holds: false,
  });
  expect(first("postgres-async")?.text).toBe("Acknowledged writes can be lost");
  // Yjs acknowledges a write on one disk; etcd waits for a majority.
  expect(first("yjs")).toEqual({ text: "Writes survive if their site does", holds: true });
  expect(first("etcd-raft")?.text).toBe("Acknowledged writes survive");
});

test("synchronous replication promises nothing if the monitors may promote a replica that no write waited for", () => {
  const cluster = {
    preset: "redis-sentinel",
    ack: "sync",
    sync: { strict: true },
    monitors: { count: 5, quorum: 2 },
  };
  const five = ["mumbai", "pune", "tokyo", "lima", "dublin"];
  const plan = planOf({
    name: "Two sites keep the last write",
    seed: 1,
    durationMs: 40_000,
    sites: five,
    cluster,
    timeline: [
      { atMs: 5_000, do: "partition", groups: [five.slice(0, 2)] },
      { atMs: 5_100, do: "op", session: "client", site: "mumbai", op: { f: "put", key: "x", value: 1 } },
      { atMs: 25_000, do: "heal" },
    ],
  });
  if (!plan.ok) throw new Error(plan.error.expected);
  expect(runPlan(plan.value, { checks: [] }).report.metrics.lostWrites).toBe(1);
  expect(guaranteeLinesOf(plan.value.cluster)[0]?.text).toBe("Acknowledged writes can be lost");
});

test("a merge function forces causal delivery", () => {
  const rules = [{ key: "*", rule: "code", code: "function merge(a) { return a; }" }] as const;
  const advancedText = (merge: Cluster["merge"]) => {
    const cluster = { ...modeDefaults["active-active"], merge, app: { rules: [...rules] } };
    return clusterSentencesOf({ cluster, sites })
      .advanced.map((sentence) => render(cluster, sentence))
      .join(" ");
  };
  expect(advancedText("app")).toContain("applied in causal order");
  expect(advancedText("lww")).toContain("applied on arrival");
});

test.each<[Cluster["mode"], ClusterPatch, string]>([
  ["active-passive", { standby: "warm" }, "Where are reads served?"],
  ["active-passive", { fencing: [] }, "What if the lease store is unreachable?"],
  ["active-passive", { failover: "peer" }, "How are failures detected?"],
  ["active-passive", { failover: "votes", ack: "sync" }, "Is unclean failover allowed?"],
  ["active-passive", { detector: { kind: "phi-exponential" } }, "What is the failure timeout?"],
  ["active-passive", { mode: "active-active" }, "What is the failure timeout?"],
  ["active-passive", { mode: "single" }, "How are clients routed?"],
  ["consensus", { readFrom: "local" }, "How does the leader validate reads?"],
  ["quorum", { quorum: { scope: "each" } }, "What is the write quorum (W)?"],
  ["active-active", { merge: "crdt" }, "How long are tombstones kept?"],
])("%s with %j discloses the limits of “%s”", (mode, change, title) => {
  const before = { cluster: modeDefaults[mode], sites };
  const after = tryClusterPatch(before, change);
  if (!after.ok) throw new Error(after.error);
  const [patch = {}] = phrasesOf(after.value)
    .filter((phrase) => phrase.title === title)
    .flatMap(patchesOf);
  expect(caveatOf(before.cluster, patch)).toBeNull();
  expect(caveatOf(after.value, patch)).not.toBeNull();
});

test("certification offers no delivery order, because one log orders every write", () => {
  const patches = phrasesOf({ ...modeDefaults["active-active"], merge: "certify" }).flatMap(patchesOf);
  expect(patches.flatMap(pathsOf)).not.toContain("causal");
});
