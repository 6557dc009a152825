import { eachAlone, ledAway } from "./documented";
import type { Preset } from "./preset";

/** Systems in which every site accepts writes. */
export const manyWriters: readonly Preset[] = [
  {
    name: "dynamodb-global-tables",
    title: "DynamoDB global tables (multi-Region, eventually consistent)",
    plainly: "DynamoDB, last-write-wins",
    paragraph:
      "Every site accepts reads and writes and answers from its own disk; changes travel to the others afterwards. Of two concurrent writes to one item the one with the later time stamp wins everywhere and the other disappears without an error. A partition stops nobody, and its price is paid at the heal.",
    sites: 3,
    cluster: { mode: "active-active", merge: "lww", route: "local" },
    clients: {
      real: [
        "An SDK makes three attempts, all in its own Region.",
        "Nothing leads it to another one: the application does, by itself, by Route 53 or by Global Accelerator.",
      ],
      sources: [
        {
          of: "Amazon DynamoDB developer guide",
          readIn: "December 2026",
          pages: "routing strategies with global tables",
        },
        { of: "AWS SDKs reference", readIn: "December 2026", pages: "retry behavior" },
      ],
    },
    realParameters: [
      { name: "write acknowledgement", real: "the local Region", classroom: "the local site's journal" },
      {
        name: "conflict resolution",
        real: "last writer wins, per item, not logged",
        classroom: "merge: lww, per key, and the lab counts the losses",
      },
      {
        name: "replication delay",
        real: "usually under 1 s",
        classroom: "the links of the pod, plus any injected delay",
      },
      {
        name: "deleted items",
        real: "how long they are remembered is not public",
        classroom: "repair.tombstoneMs stable: until every site has seen the deletion",
      },
      { name: "ConsistentRead", real: "latest only for writes of this Region", classroom: "reads are local" },
    ],
    leavesOut: [
      "Multi-Region strong consistency (exactly three Regions, RPO 0) is left out.",
      "Transactions, conditional writes across Regions and streams are left out.",
      "Nothing leads clients away from a Region that is down: that is the application's own work. Here the world's clients turn to the nearest that answers.",
      "DynamoDB's internal time stamps are not public; the lab uses the sites' wall clocks, which can be skewed.",
    ],
    sources: [
      { of: "Amazon DynamoDB developer guide", readIn: "December 2026", pages: "global tables" },
      { of: "AWS prescriptive guidance", readIn: "December 2026", pages: "DynamoDB global tables" },
    ],
    documented: eachAlone(
      {
        text: "Each Region writes to its own replica; what has not travelled yet follows once it is back.",
        sources: [
          {
            of: "Amazon DynamoDB developer guide",
            readIn: "December 2026",
            pages: "evacuating a Region with global tables",
          },
        ],
      },
      {
        world: "refused",
        text: "Who uses a Region that is gone must be routed to another by the application's own means.",
        sources: [
          {
            of: "Amazon DynamoDB developer guide",
            readIn: "December 2026",
            pages: "evacuating a Region with global tables, request routing",
          },
        ],
        inLab: ledAway,
      },
    ),
  },
  {
    name: "pgactive",
    title: "PostgreSQL with several writers (pgactive)",
    plainly: "PostgreSQL, active-active",
    paragraph:
      "Every server takes writes, commits them by itself and sends them to the others afterwards. Where two changed one row, the later commit time wins, whole row, and the other author is told nothing. So clocks decide: who has seen the newest row and changes it may still lose, if his clock is behind. A deletion beats every change that had not seen it.",
    sites: 3,
    cluster: { mode: "active-active", merge: "lww", lww: { order: "pgactive" }, route: "local" },
    clients: {
      real: [
        "A client has one address, or a list (host=a,b,c) that it tries in turn when it connects.",
        "Nothing leads it elsewhere afterwards. What was under way when a connection broke is unknown.",
      ],
      sources: [{ of: "PostgreSQL", version: "18", pages: "libpq, connection strings" }],
    },
    realParameters: [
      { name: "COMMIT", real: "answers after its own disk", classroom: "the local site's journal" },
      {
        name: "UPDATE / UPDATE, INSERT / INSERT",
        real: "the later commit stays; at the same time the node with the smaller number",
        classroom: "lww.order pgactive",
      },
      {
        name: "UPDATE / DELETE",
        real: "the deletion is always applied, and an update of a missing row is dropped",
        classroom: "the same",
      },
      {
        name: "pgactive.pgactive_conflict_history",
        real: "a table of conflicts in each database",
        classroom: "the lab counts the losses",
      },
      {
        name: "sequences",
        real: "plain ones hand out the same numbers twice: pgactive_snowflake_id_nextval",
        classroom: "two votes at once count as one",
      },
    ],
    leavesOut: [
      "An update that arrives before its INSERT is dropped by pgactive, and the servers stay different; here it waits.",
      "Two unique keys at once, and changed primary keys, stop the replication until somebody repairs it.",
      "A server that is away for long fills the disks of the others with their logs.",
      "EDB Postgres Distributed settles conflicts alike, and sends all writes to one elected server unless told otherwise.",
    ],
    sources: [
      {
        of: "Amazon RDS user guide",
        readIn: "December 2026",
        pages: "pgactive, understanding and handling active-active conflicts",
      },
      { of: "pgactive", version: "2.1.8", pages: "reference guide, pgactive_apply.c" },
      { of: "EDB Postgres Distributed", version: "6.2", pages: "conflict resolution" },
    ],
    documented: eachAlone(
      {
        text: "Each server is independent: it commits by itself, and replicates when the others are back.",
        sources: [
          {
            of: "Amazon RDS user guide",
            readIn: "December 2026",
            pages: "pgactive, handling conflicts in active-active replication",
          },
        ],
      },
      {
        world: "saved",
        text: "A client with a list of servers connects to the one that is left.",
        sources: [{ of: "PostgreSQL", version: "18", pages: "libpq, connection strings" }],
      },
    ),
  },
  {
    name: "yjs",
    title: "Yjs, conflict-free replicated data",
    plainly: "Yjs, CRDT",
    paragraph:
      "Every site accepts reads and writes, and the data types themselves know how to merge: both sides' words stay in a text, both sides' entries in a map or a list. Yjs has no counter and no set; the lab builds them of its maps, so that both sides' increments count. No write is refused and none is thrown away, though of two values for one entry only one stays.",
    sites: 3,
    cluster: { mode: "active-active", merge: "crdt", route: "local" },
    clients: {
      real: [
        "A client has the document, and writes into it whether it is connected or not.",
        "It connects again after pauses that double, up to 2.5 s.",
      ],
      sources: [{ of: "y-websocket", version: "4.0.0-rc.2", pages: "y-websocket.js" }],
    },
    realParameters: [
      {
        name: "shared types",
        real: "Y.Map, Y.Array, Y.Text and XML",
        classroom: "the same; a counter is a Y.Map of what each writer has added, a set one of its elements",
      },
      {
        name: "sync protocol",
        real: "state vector, difference, updates",
        classroom: "the same, inside the lab's own messages",
      },
      {
        name: "clientID",
        real: "random, 53 bits",
        classroom: "site and incarnation packed, so that runs can be repeated",
      },
      {
        name: "doc.gc",
        real: "what was deleted is dropped, its ids stay",
        classroom: "the same, and what the lab keeps beside it goes once every site has seen it",
      },
      { name: "errors", real: "none: a document takes every change", classroom: "only the lab's own limits" },
      {
        name: "resync interval",
        real: "on connecting only",
        classroom: "repair.antiEntropyMs, and after every heal",
      },
    ],
    leavesOut: [
      "Awareness (cursors and names) belongs to the shared page and not to the keys.",
      "Undo, subdocuments and rich text are left out.",
    ],
    sources: [
      { of: "Yjs", version: "13.6", pages: "document updates, shared types" },
      { of: "y-protocols", version: "1.0.7", pages: "sync protocol" },
    ],
    documented: eachAlone(
      {
        text: "A document takes every change, connected or not, and exchanges what is missing on the next connection.",
        sources: [
          { of: "Yjs", version: "13.6", pages: "document updates; run in tests/sim/yjs.test.ts" },
          { of: "y-protocols", version: "1.0.7", pages: "sync protocol" },
        ],
      },
      {
        world: "saved",
        text: "Each client has a document of its own.",
        sources: [{ of: "Yjs", version: "13.6", pages: "document updates" }],
      },
    ),
  },
];
