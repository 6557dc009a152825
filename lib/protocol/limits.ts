/** The bounds that several modules share. `lib/GROWTH.md` also lists the others. Sizes are bytes of UTF-8 unless the name says otherwise. */
export const limits = {
  keyChars: 128,
  valueBytes: 16 * 1024,
  /** Length of the shared page. */
  pageChars: 16 * 1024,
  /** Ranges of character ids in the page's last-write-wins value. Beyond this, its lines are matched by text. */
  pageSpans: 2_000,
  /** Changes of author in a text that the console and projector show. */
  textRuns: 500,
  keysPerSite: 10_000,
  /** Source length of a user-written merge function. */
  codeChars: 4_000,
  labTitleChars: 80,
  /** Size of a custom lesson, as JSON or YAML. */
  lessonBytes: 256 * 1024,
  sitesPerPod: 40,
  /** Bots do not count. Students beyond `sitesPerPod` share cities. */
  studentsPerLesson: 300,
  podsPerLab: 20,
  /** Enough for a full mesh in the largest pod. */
  linksPerTab: 40,
  /** More WebRTC connections would overload a tab. The remaining links are relayed. */
  directPathsPerTab: 12,
  /** Snapshots list every link up to this pod size, and above it only those that are not plainly up. */
  maxSitesWithAllLinks: 12,
  /** One frame on any wire. Larger `stream` messages travel as fragments of this size. */
  frameBytes: 48 * 1024,
  /** Anything longer than this arriving in one piece is dropped unread. */
  frameBytesMax: 64 * 1024,
  /** JSON nesting in a message to the server: 32 levels for a value, plus its envelope. */
  messageDepth: 48,
  streamMessageBytes: 16 * 1024 * 1024,
  /** The most that a compressed message between sites may inflate to. A longer one travels uncompressed. */
  inflatedFrameBytes: 1024 * 1024,
  /** Log entries retained for catch-up. A peer that is further behind gets a full sync. */
  logEntries: 5_000,
  /** The size limit of the same log. */
  logBytes: 8 * 1024 * 1024,
  entriesPerMessage: 64,
  /** In-flight operations per site. */
  pendingOps: 1_000,
  /** A request that has waited longer for a site's processor is rejected. */
  requestWaitMs: 800,
  /** Messages waiting on one link before replication datagrams are dropped. */
  linkQueueBytes: 1024 * 1024,
  discardedShown: 200,
  receiptsKept: 500,
  /** Rows of the replication log on a phone. */
  entriesShown: 8,
  /** Receipts per report. The oldest are dropped. */
  receiptsReported: 10_000,
  /** Siblings per key: the first limit adds a note, and the second rejects writes. */
  siblingsWarn: 5,
  maxSiblings: 12,
  /** A quorum read's context keeps this many of each stream's newest actor epochs. Riak keeps 50 entries in all. */
  epochsPerStream: 12,
  /** Items in a Yjs document, including overwritten ones. Each takes about 190 bytes of memory. */
  documentItems: 250_000,
  /** A scenario's total traffic rate. */
  operationsPerSec: 5_000,
  /** Operations × (sites + 2) in a CLI run. At about 4 KB each, this is roughly 1 GB of memory. */
  operationsAtSites: 250_000,
  /** Beyond this, the oldest events are dropped and a note in the trace says so. */
  traceEventsPerPod: 200_000,
  /** One batch of trace events from a seat, encoded: it must fit one frame. */
  traceBatchBytes: 48 * 1024,
} as const;

/** After this, an operation's outcome is `unknown`. */
export const clientTimeoutMs = 5000;
