import { clientsIn, type Outage, type Source } from "./outage";

const report: Source = {
  title: "How and why the leap second affected Cloudflare DNS",
  publisher: "Cloudflare",
  date: "1 January 2017",
  url: "https://blog.cloudflare.com/how-and-why-the-leap-second-affected-cloudflare-dns/",
};

const incident: Outage["incident"] = {
  name: "Cloudflare 2017: a leap second turns the clock back",
  durationMs: 12_000,
  sites: ["london", "singapore", "chicago"],
  cluster: { preset: "dynamodb-global-tables" },
  network: { delayMs: 20, jitterMs: 10 },
  traffic: [
    ...clientsIn(["singapore"], { keys: ["visits-singapore"], toMs: 11_000 }),
    ...clientsIn(["chicago"], { keys: ["visits-chicago"], toMs: 11_000 }),
  ],
  timeline: [
    { atMs: 4700, do: "op", session: "ana", site: "london", op: { f: "put", key: "address", value: "old" } },
    { atMs: 5000, do: "clock", site: "london", jumpMs: -1000 },
    { atMs: 5300, do: "op", session: "ana", site: "london", op: { f: "put", key: "address", value: "new" } },
  ],
  expect: [{ key: "address", everywhere: "old" }],
};

export const cloudflare2017: Outage = {
  id: "cloudflare-2017",
  who: "Cloudflare",
  when: "1 January 2017",
  title: "When time runs backwards",
  lasted: "over 6 hours",
  facts: [
    { says: "A leap second is added at New Year, and some system clocks step back.", source: report },
    {
      says: "The DNS service times a request without a monotonic clock, and gets a negative duration.",
      source: report,
    },
    { says: "That causes errors, and some DNS lookups fail.", source: report },
  ],
  question: {
    ask: "You write “old”, your clock steps back a second, and you write “new”. What does everybody read?",
    answers: ["“new”, which was written last", "“old”, which has the later timestamp", "Both"],
    right: 1,
    byMs: 5200,
  },
  reportedImpact: {
    says: "At the peak, 0.2% of DNS queries failed. The worst-affected machines were fixed within 90 minutes.",
    source: report,
  },
  measured: ({ final }) => `Every replica returns “${String(final.london?.keys.address ?? "nothing")}”.`,
  simplified:
    "Cloudflare’s bug was not in a database, but last-write-wins makes the same assumption: that time only moves forward.",
  clock: { atMs: 5000, utc: "2017-01-01T00:00:00Z", timesAsFast: 1 },
  incident,
  remedy: {
    says: "Use a hybrid logical clock, which never goes backwards even if the system clock does.",
    scenario: {
      ...incident,
      name: "Cloudflare 2017: a hybrid logical clock keeps the order",
      cluster: { preset: "dynamodb-global-tables", merge: "lww-hlc" },
      expect: [{ key: "address", everywhere: "new" }],
    },
  },
};
