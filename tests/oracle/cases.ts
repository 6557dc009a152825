/** Random runs in which every write leaves a mark that the oracle can look for. */

import { presets } from "@/lib/cluster/presets/all";
import { must } from "@/lib/kernel/assert";
import { type Random, randomStream } from "@/lib/kernel/random";
import type { ClusterPatch } from "@/lib/protocol/cluster";
import type { Operation } from "@/lib/protocol/operation";
import type { ScenarioInput } from "@/lib/simulator/scenario/schema";
import { machineFaults, networkFaults } from "@/tests/swarm/row";
import { swarmScenario } from "@/tests/swarm/swarm";
import { stock } from "./oracle";

/** A client does `first`. Then it does `next` a moment later, or another client does `rival` at once or `later`. */
type Turn = { readonly first: Operation } & Partial<Record<"next" | "rival" | "later", Operation>>;
type Workload = (i: number, below: Random["below"]) => Turn;

const put = (key: string, value: string) => ({ f: "put", key, value }) as const;
const add = (i: number) => ({ f: "add", key: "cart", value: `v${i}` }) as const;
const insert = (key: string, i: number, at: number) =>
  ({ f: "insert", key, at, text: String.fromCharCode(0x4e00 + i) }) as const;
const patch = (field: number, i: number) =>
  ({ f: "patch", key: "record", field: `f${field}`, value: `v${i}` }) as const;

/** Totals have room for this many digits. */
const digits = 24;

const workloads = {
  votes: () => ({ first: { f: "increment", key: "votes", by: 1 } }),
  sums: (i) => ({
    first: { f: "increment", key: `n${Math.floor(i / digits)}`, by: 4 ** (1 + (i % digits)) },
  }),
  stock: (i) => ({
    first: i < digits ? { f: "reserve", key: "stock", amount: 4 ** i } : { f: "get", key: "stock" },
  }),
  set: (i) => ({ first: add(i) }),
  cart: (i, below) => ({ first: add(i), ...(below(3) === 0 && { next: { ...add(i), f: "remove" } }) }),
  text: (i, below) => ({ first: insert("page", i, below(5)) }),
  erasures: (i) => ({ first: insert(`t${i}`, i, 0), later: { f: "erase", key: `t${i}`, at: 0, length: 1 } }),
  fields: (i) => ({ first: patch(i, i) }),
  "shared fields": (i, below) => ({ first: patch(below(6), i) }),
  puts: (i) => ({ first: put(`k${i}`, `v${i}`) }),
  "rival puts": (i) => ({ first: put(`k${i}`, `v${i}`), rival: put(`k${i}`, `w${i}`) }),
  "shared puts": (i, below) => ({ first: put(`k${below(8)}`, `v${i}`) }),
  "reads and puts": (i, below) => {
    const key = `k${below(3)}`;
    return { first: { f: "get", key }, next: put(key, `v${i}`) };
  },
  deletes: (i, below) => ({
    first: put(`k${i}`, `v${i}`),
    [below(2) === 0 ? "rival" : "later"]: { f: "delete", key: `k${i}` },
  }),
  "shared deletes": (i, below) => ({
    first: below(3) === 0 ? { f: "delete", key: `k${below(10)}` } : put(`k${below(10)}`, `v${i}`),
  }),
  "cleared fields": (i, below) => ({
    first: below(6) === 0 ? { f: "delete", key: "record" } : patch(below(4), i),
  }),
  "cleared cart": (i, below) => ({ first: below(8) === 0 ? { f: "delete", key: "cart" } : add(i) }),
  seats: (i, below) => ({
    first: { f: "cas", key: `seat-${Math.floor(i / 3) + below(3)}`, from: null, to: `v${i}` },
  }),
} satisfies Record<string, Workload>;

type System = { readonly name: string; readonly cluster: ClusterPatch; readonly sites: number };

const modelled = presets.map(({ name, sites }): System => ({ name, cluster: { preset: name }, sites }));
const canLoseWrites =
  /postgres-async|redis|semisync|keepalived|dynamodb|pgactive|yjs|couch|directory|antidote|cosmos|cassandra|riak/;
const lossy = modelled.filter(({ name }) => canLoseWrites.test(name));
const plain = (["lww-hlc", "siblings", "siblings-vv", "app"] as const).map(
  (merge): System => ({ name: merge, cluster: { mode: "active-active", merge }, sites: 3 }),
);
export const presetSystems = [...modelled, ...lossy, ...lossy];
const allSystems = [
  ...presetSystems,
  ...plain,
  { name: "quorum", cluster: { mode: "quorum" }, sites: 4 } as const,
];

export const pick = <Item>(items: readonly Item[], { below }: Random) =>
  must(items[below(items.length)], "an item");

export function splitInTwo<Item>(items: readonly Item[], random: Random): Item[][] {
  const shuffled = items.map((item) => ({ item, rank: random.unit() })).sort((a, b) => a.rank - b.rank);
  const size = 1 + random.below(items.length - 1);
  return [shuffled.slice(0, size), shuffled.slice(size)].map((side) => side.map(({ item }) => item));
}

export type Step<Client> = { readonly atMs: number; readonly client: Client; readonly op: Operation };

/** The operations of a random workload, in order. Each turn has a number, which a session can be named after. */
export function drawWorkload<Client>(clients: readonly Client[], lastsMs: number, random: Random) {
  const [name, turnOf] = pick(Object.entries<Workload>(workloads), random);
  const times = Array.from({ length: 15 + random.below(35) }, () => 1200 + random.below(lastsMs - 2000));
  const steps = times
    .sort((a, b) => a - b)
    .flatMap((atMs, turn) => {
      const { first, next, rival, later } = turnOf(turn, random.below);
      const client = pick(clients, random);
      const other = pick(clients.length > 1 ? clients.filter((each) => each !== client) : clients, random);
      return [
        { turn, atMs, client, op: first },
        ...(next ? [{ turn, atMs: atMs + 700, client, op: next }] : []),
        ...(rival ? [{ turn, atMs, client: other, op: rival }] : []),
        ...(later ? [{ turn, atMs: atMs + random.below(700), client: other, op: later }] : []),
      ];
    });
  // Under a CRDT, a stock that was put is a register, and one that was incremented is a counter.
  const op: Operation =
    random.below(2) === 0
      ? { f: "put", key: "stock", value: stock }
      : { f: "increment", key: "stock", by: stock };
  if (name === "stock") steps.unshift({ turn: -1, atMs: 50, client: must(clients[0], "a client"), op });
  return { name, steps };
}

type Timeline = NonNullable<ScenarioInput["timeline"]>;

/** One system and one workload, under the swarm's faults, one partition, or what a class does. */
export function drawScenario(seed: number): ScenarioInput {
  const random = randomStream(seed, "oracle");
  const system = pick(allSystems, random);
  const faults = [
    ...networkFaults,
    ...machineFaults,
    ...(random.below(4) === 0 ? ["lost-disk" as const] : []),
  ];
  const most = system.sites === 3 || system.sites === 4 ? system.sites + 1 : system.sites;
  const swarm = swarmScenario(
    {
      cluster: system.cluster,
      sites: [system.sites, most],
      durationMs: 9000,
      faults,
      work: "registers",
      core: null,
    },
    seed,
  );
  const sites = swarm.sites.map(String);
  const kind = sites.length === 1 ? "swarm" : pick(["swarm", "split", "class"] as const, random);
  const durationMs = { swarm: 10_000, split: 14_000, class: 24_000 }[kind];
  const timeline = {
    swarm: () => swarm.timeline ?? [],
    split: (): Timeline => [
      { atMs: 2000 + random.below(2000), do: "partition", groups: splitInTwo(sites, random) },
      { atMs: 8000 + random.below(3000), do: "heal" },
    ],
    class: () => classFaults(sites, durationMs, random),
  }[kind]();
  const { name, steps } = drawWorkload([...sites, "route"], durationMs, random);
  const ops = steps.map(({ turn, atMs, client, op }) => {
    const session = name === "reads and puts" ? `t${turn}` : `c-${client}`;
    return { atMs: atMs + 0.013, do: "op", session, site: client, op } as const;
  });
  return {
    ...swarm,
    name: `${system.name}, ${name}, ${kind}`,
    durationMs,
    settleMs: 90_000,
    traffic: [],
    ...(kind !== "swarm" && {
      network: { delayMs: pick([5, 40, 120], random), jitterMs: pick([0, 10], random) },
    }),
    timeline: [...timeline, ...ops],
  };
}

function classFaults(sites: readonly string[], durationMs: number, random: Random): Timeline {
  const timeline: Timeline = [];
  for (let atMs = 1500 + random.below(1500); atMs < durationMs - 2000; atMs += 1500 + random.below(4500)) {
    const site = pick([...sites.slice(0, 1), ...sites], random);
    const restartMs = Math.min(durationMs - 1, atMs + 2000 + random.below(8000));
    const choices: Timeline[] = [
      [{ atMs, do: "partition", groups: splitInTwo(sites, random) }],
      [{ atMs, do: "isolate", site }],
      [{ atMs, do: "crash", site }],
      [
        { atMs, do: "crash", site },
        { atMs: restartMs, do: "restart", site },
      ],
      [{ atMs, do: "pause", site, forMs: 5000 }],
      [{ atMs, do: "heal" }],
    ];
    timeline.push(...pick(choices, random));
  }
  return timeline;
}
