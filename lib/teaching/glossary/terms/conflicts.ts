import type { Term } from "../term";

export const conflictsTerms = [
  {
    id: "write-conflict",
    name: "Write conflict",
    definition: "Two writes change the same data, and neither had seen the other.",
    synonyms: ["concurrent writes"],
    example: { scenario: "a8-siblings" },
  },
  {
    id: "lww",
    name: "Last-write-wins",
    definition:
      "Of two writes to the same data, the one with the later timestamp is kept and the other is silently discarded.",
    synonyms: ["LWW", "last writer wins"],
    example: { scenario: "votes-lww" },
  },
  {
    id: "lost-update",
    name: "Lost update",
    definition:
      "Two updates start from the same old value, so one overwrites the change that the other made.",
    synonyms: [],
    example: { scenario: "a6-lww-lost-update" },
  },
  {
    id: "crdt",
    name: "CRDT",
    definition:
      "A conflict-free replicated data type: replicas merge updates in any order, with the same result.",
    synonyms: ["conflict-free replicated data type"],
    note: "A last-write-wins register is a CRDT too, so the data type decides which updates survive.",
    example: { scenario: "votes-crdt" },
  },
  {
    id: "sequence-crdt",
    name: "Sequence CRDT",
    definition:
      "A CRDT for text: an insertion remembers its two neighbours, and has a unique id that breaks ties.",
    synonyms: ["text CRDT"],
    example: { lesson: "offline-text", act: "offline-text" },
  },
  {
    id: "semantic-conflict",
    name: "Semantic conflict",
    definition:
      "Concurrent edits that merge cleanly into a wrong result. Replicas that agree can still be wrong.",
    synonyms: [],
    example: { lesson: "offline-text", act: "same-typo" },
  },
  {
    id: "version-vector",
    name: "Version vector",
    definition:
      "One counter per site, which shows whether one write had seen another or the two were concurrent.",
    synonyms: ["vector clock"],
    example: { lesson: "clocks", act: "version-vectors" },
  },
  {
    id: "siblings",
    name: "Siblings",
    definition: "Concurrent versions of a value that the database keeps until the application merges them.",
    synonyms: ["multi-value register"],
    example: { scenario: "a8-settled-by-hand" },
  },
  {
    id: "certification",
    name: "Certification",
    definition:
      "All sites check writes in one agreed order, and reject a write that conflicts with an earlier one.",
    synonyms: ["synchronous multi-master", "first committer wins"],
    example: { scenario: "galera-first-committer-wins" },
  },
  {
    id: "merge-function",
    name: "Merge function",
    definition:
      "Application code that combines conflicting versions, and must give the same result at every replica.",
    synonyms: ["conflict resolution"],
    example: { scenario: "cart-by-rules" },
  },
  {
    id: "tombstone",
    name: "Tombstone",
    definition: "A record of a deletion, kept so that another replica does not bring the item back.",
    synonyms: [],
    example: { scenario: "a9-resurrected" },
  },
  {
    id: "escrow",
    name: "Escrow",
    definition: "Each site may spend only its own share of a limited stock, so the total is never exceeded.",
    synonyms: ["bounded counter"],
    example: { scenario: "a10-prevented" },
  },
  {
    id: "clock-skew",
    name: "Clock skew",
    definition: "The difference between two servers’ clocks, which can make an earlier write look later.",
    synonyms: [],
    example: { scenario: "a7-clock-skew" },
  },
  {
    id: "hybrid-logical-clock",
    name: "Hybrid logical clock",
    definition: "A clock that follows real time but never falls behind a timestamp that it has seen.",
    synonyms: ["HLC"],
    example: { scenario: "fast-clock-lww-hlc" },
  },
  {
    id: "time-of-day-clock",
    name: "Time-of-day clock",
    definition:
      "A clock that can jump back when it is corrected, so a later event can get an earlier timestamp.",
    synonyms: [],
    example: { outage: "cloudflare-2017" },
  },
  {
    id: "monotonic-clock",
    name: "Monotonic clock",
    definition:
      "A clock that never goes backwards, unlike the time of day, so it is safe for measuring durations.",
    synonyms: [],
    example: { outage: "cloudflare-2017" },
  },
  {
    id: "three-way-merge",
    name: "Three-way merge",
    definition:
      "Comparing two versions with their common ancestor, to find out what each side added or removed.",
    synonyms: [],
    example: { lesson: "write-your-own-merge", act: "your-merge-runs" },
  },
  {
    id: "race-condition",
    name: "Race condition",
    definition:
      "A bug in which the result depends on the order in which concurrent operations happen to run.",
    synonyms: ["check-then-act"],
    example: { outage: "amazon-2025" },
  },
  {
    id: "compare-and-swap",
    name: "Compare-and-swap",
    definition: "An atomic write that succeeds only if the value is still the one that the client expects.",
    synonyms: ["CAS", "conditional write"],
    example: { outage: "amazon-2025" },
  },
  {
    id: "sticky-session",
    name: "Sticky session",
    definition: "All of a client’s requests go to the same server, so each write builds on the previous one.",
    synonyms: ["sticky routing", "session affinity"],
    example: { lesson: "routing", act: "clients-move" },
  },
] as const satisfies readonly Term[];
