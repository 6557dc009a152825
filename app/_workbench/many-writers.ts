import { type Cluster, isMergedByFunction } from "@/lib/protocol/cluster";
import { count, one, type Phrase, type Sentence, type Subject, time } from "./phrase";
import { route, session } from "./shared-phrases";

const merge = one("What if two cities wrote the same thing?", [
  ["the later write stays", { merge: "lww" }],
  ["the later write stays, by a clock that never runs back", { merge: "lww-hlc" }],
  ["both stay until somebody chooses", { merge: "siblings" }],
  ["both stay, told apart by one count for all", { merge: "siblings-vv" }],
  ["both are merged (CRDT)", { merge: "crdt" }],
  ["both are merged, and no stock is sold twice", { merge: "bounded" }],
  ["your own rules decide", { merge: "app" }],
  ["the one edited more often shows, the other is kept", { merge: "revision-tree" }],
  ["most cities let only the first one through", { merge: "certify" }],
]);

const order = one("Which of two writes is the later?", [
  ["the wall clock", { lww: { order: "time" } }],
  ["Cassandra's order: clock, deletion, greater value", { lww: { order: "cassandra" } }],
  ["Redis's order: clock, smaller instance", { lww: { order: "redis" } }],
  ["Cosmos DB's order: deletion, the later", { lww: { order: "cosmos" } }],
  ["Couchbase's order: more updates, then the clock", { lww: { order: "couchbase" } }],
  ["Active Directory's order: version, seconds, server", { lww: { order: "active-directory" } }],
  ["pgactive's order: deletion, then the clock", { lww: { order: "pgactive" } }],
]);

const unit = one("What does a time stamp belong to?", [
  ["the whole value", { lww: { unit: "key" } }],
  ["each field of a record", { lww: { unit: "field" } }],
]);

function compare({ repair }: Cluster): Phrase {
  return time(
    "How often do cities compare what they have?",
    repair.antiEntropyMs,
    [200, 60_000],
    [500, 1000, 5000, 30_000],
    (antiEntropyMs) => ({ repair: { antiEntropyMs } }),
  );
}

/** When a deletion is forgotten, and with a time how long that is. */
function tombstones({ repair: { tombstoneMs } }: Cluster): Sentence {
  const forgotten = typeof tombstoneMs === "number" ? tombstoneMs : 30_000;
  return [
    "A deletion is forgotten ",
    one("When is a deletion forgotten?", [
      ["once every city has seen it", { repair: { tombstoneMs: "stable" } }],
      ["after a time, whoever has seen it", { repair: { tombstoneMs: forgotten } }],
      ["never", { repair: { tombstoneMs: "keep" } }],
    ]),
    ...(typeof tombstoneMs === "number"
      ? [
          ", after ",
          time("After how long?", tombstoneMs, [0, 31_536_000_000], [3000, 30_000, 600_000], (ms) => ({
            repair: { tombstoneMs: ms },
          })),
        ]
      : []),
    ".",
  ];
}

function silence({ detector }: Cluster): Sentence {
  return [
    "Each city calls every ",
    time(
      "How often does a city call?",
      detector.heartbeatMs,
      [100, 10_000],
      [200, 500, 1000, 2000],
      (ms) => ({
        detector: { heartbeatMs: ms },
      }),
    ),
    "; ",
    time("How much silence means dead?", detector.timeoutMs, [800, 60_000], [1000, 3000, 10_000], (ms) => ({
      detector: { timeoutMs: ms },
    })),
    " of silence means dead.",
  ];
}

/** Every city takes writes and tells the others. */
export function activeActive({ cluster }: Subject): readonly Sentence[] {
  const isCertified = cluster.merge === "certify";
  const rules: Sentence =
    cluster.merge === "app" ? [" You have ", { kind: "rules", ask: "Which rules?" }, "."] : [];
  return [
    [
      isCertified
        ? "Every city takes writes, and confirms one once most cities agree."
        : "Every city takes writes and confirms them at once.",
    ],
    ["If two cities wrote the same thing, ", merge, ".", ...rules],
    isCertified ? [] : ["They compare what they have every ", compare(cluster), "."],
    ["Customers reach ", route(cluster), ". Who moves between cities ", session(cluster), "."],
    silence(cluster),
  ];
}

const delivery = one("When does a write take effect elsewhere?", [
  ["as it arrives", { causal: false }],
  ["after all that its author had seen", { causal: true }],
]);

/** What of many writers few classes change. */
export function activeActiveFinePrint({ cluster }: Subject): readonly Sentence[] {
  const { merge, lww } = cluster;
  return [
    merge === "lww" ? ["The later write is told by ", order, ", and a time belongs to ", unit, "."] : [],
    merge === "lww-hlc" ? ["A time belongs to ", unit, "."] : [],
    merge === "lww-hlc"
      ? [
          "A city whose clock is off by more than ",
          time("How far off may a clock be?", lww.maxOffsetMs ?? 0, [0, 3_600_000], [0, 500, 5000], (ms) => ({
            lww: { maxOffsetMs: ms === 0 ? null : ms },
          })),
          lww.maxOffsetMs === null ? " (no limit) is stopped." : " is stopped.",
        ]
      : [],
    merge === "certify" ? [] : tombstones(cluster),
    isMergedByFunction(cluster)
      ? ["A write takes effect after all that its author had seen: your function needs that."]
      : ["A write takes effect ", delivery, "."],
  ];
}

/** Some cities answer for each key, and enough of them must. */
export function quorum({ cluster, sites }: Subject): readonly Sentence[] {
  const { n, r, w, scope } = cluster.quorum;
  const copies = Math.min(n, sites.length);
  const meets = r + w > copies;
  return [
    [
      "Everything is kept in ",
      count("In how many cities is it kept?", n, [1, 12], "cities", (n) => ({ quorum: { n } })),
      " cities. A write is confirmed once ",
      count("How many must have a write?", w, [1, Math.max(w, copies)], "cities", (w) => ({ quorum: { w } })),
      " of them have it; a read asks ",
      count("How many does a read ask?", r, [1, Math.max(r, copies)], "cities", (r) => ({ quorum: { r } })),
      scope === "any"
        ? meets
          ? cluster.quorum.sloppy
            ? ", so a read meets the latest write, unless stand-ins took it."
            : ", so a read meets the latest write."
          : ", so a read may miss the latest write."
        : ".",
    ],
    [
      "If one cannot be reached, ",
      one("What if one cannot be reached?", [
        ["the others must do", { quorum: { sloppy: false } }],
        ["a stand-in answers for it", { quorum: { sloppy: true } }],
      ]),
      ". If two cities wrote the same thing, ",
      one("What if two cities wrote the same thing?", [
        ["the later write stays", { merge: "lww" }],
        ["both stay until somebody chooses", { merge: "siblings" }],
      ]),
      ".",
    ],
    ["Customers reach ", route(cluster), ". Who moves between cities ", session(cluster), "."],
    silence(cluster),
  ];
}

/** What of quorums few classes change. */
export function quorumFinePrint({ cluster }: Subject): readonly Sentence[] {
  const { repair, merge } = cluster;
  return [
    [
      "It counts who answers ",
      one("Whose answers count?", [
        ["anywhere", { quorum: { scope: "any" } }],
        ["in the same region", { quorum: { scope: "local" } }],
        ["in every region, most of them", { quorum: { scope: "each" } }],
      ]),
      ". A read that finds an old copy ",
      one("What does a read do with an old copy?", [
        ["leaves it", { repair: { readRepair: "none" } }],
        ["mends it afterwards", { repair: { readRepair: "async" } }],
        ["mends it first", { repair: { readRepair: "blocking" } }],
      ]),
      ".",
    ],
    [
      "Writes for a city that is away are kept for ",
      time(
        "For how long are they kept?",
        repair.hintMs,
        [0, 3_600_000],
        [0, 3000, 10_000, 60_000],
        (hintMs) => ({ repair: { hintMs } }),
      ),
      ". Cities compare what they have every ",
      compare(cluster),
      ".",
    ],
    merge === "lww" ? ["A time belongs to ", unit, "."] : [],
    tombstones(cluster),
  ];
}
