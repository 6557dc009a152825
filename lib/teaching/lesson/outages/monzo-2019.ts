import { clientsIn, type Outage, type Source } from "./outage";

const report: Source = {
  title: "We had issues with Monzo on 29th July. Here's what happened, and what we did to fix it.",
  publisher: "Monzo",
  date: "8 September 2019",
  url: "https://monzo.com/blog/2019/09/08/why-monzo-wasnt-working-on-july-29th",
};

const accounts = ["ana", "ben", "cho", "dev"] as const;
const crash = (atMs: number, site: string) => ({ atMs, do: "crash", site, disk: "lost" }) as const;
const restart = (atMs: number, site: string) => ({ atMs, do: "restart", site }) as const;

const filled = { atMs: 15_000, do: "heal" } as const;

const opening: NonNullable<Outage["incident"]["timeline"]> = [
  ...accounts.map(
    (key, i) =>
      ({
        atMs: 400 + 100 * i,
        do: "op",
        session: "bank",
        site: "london",
        op: { f: "put", key, value: `${40 * (i + 1)} pounds` },
      }) as const,
  ),
  // Slow links keep the new replicas empty for several seconds.
  { atMs: 3500, do: "link", from: "london", to: "dublin", oneWay: true, delayMs: 4000 },
  { atMs: 3500, do: "link", from: "london", to: "paris", oneWay: true, delayMs: 4000 },
];

const incident: Outage["incident"] = {
  name: "Monzo 2019: empty replicas answer quorum reads",
  durationMs: 20_000,
  sites: ["london", "dublin", "paris"],
  cluster: {
    mode: "quorum",
    quorum: { n: 3, r: 2, w: 2 },
    repair: { hintMs: 0, readRepair: "none", antiEntropyMs: 6000 },
    trustEmptyDisk: true,
  },
  network: { delayMs: 20, jitterMs: 10 },
  traffic: [
    ...clientsIn(["dublin"], { keys: [...accounts], everyMs: 250, mix: { get: 1 }, toMs: 19_000 }),
    ...clientsIn(["london", "dublin", "paris"], { keys: ["payments"], toMs: 19_000 }),
  ],
  timeline: [
    ...opening,
    crash(4000, "dublin"),
    crash(4000, "paris"),
    restart(4300, "dublin"),
    restart(4300, "paris"),
    filled,
  ],
  expect: [{ metric: "staleReads", atLeast: 10 }],
};

export const monzo2019: Outage = {
  id: "monzo-2019",
  who: "Monzo",
  when: "29 July 2019",
  title: "Where did my balance go?",
  facts: [
    { says: "A bank stores each record on three replicas, and reads from a quorum of two.", source: report },
    { says: "It adds new servers to the cluster.", source: report },
    { says: "They skip bootstrapping, and serve reads before they have any data.", source: report },
  ],
  question: {
    ask: "Two of your account’s three replicas are new and empty. What balance do you see?",
    answers: ["The right one, from the old replica", "Nothing, as if you had no account", "An error"],
    right: 1,
    byMs: 4200,
  },
  reportedImpact: {
    says: "From about 13:10, some customers could not log in or pay, or saw wrong balances. Most of it was fixed that day.",
    source: report,
  },
  measured: ({ metrics }) =>
    metrics.staleReads === 0
      ? "Every read returned the right balance."
      : `${metrics.staleReads} stale reads returned nothing for a balance that existed.`,
  simplified:
    "Monzo added six servers to 21, whereas the simulation has three and replaces two with empty ones.",
  incident,
  remedy: {
    says: "Add one server at a time and let it finish bootstrapping, so that every quorum has the data.",
    scenario: {
      ...incident,
      name: "Monzo 2019: one new server at a time",
      timeline: [
        ...opening,
        crash(4000, "dublin"),
        restart(4300, "dublin"),
        crash(13_500, "paris"),
        restart(13_800, "paris"),
        filled,
      ],
      expect: [{ metric: "staleReads", equals: 0 }],
    },
  },
};
