import { independentSiteRuns, labClientFailover } from "./documented";
import type { Preset } from "./preset";

/** Document databases that replicate between sites which all accept writes. */
export const documents: readonly Preset[] = [
  {
    name: "couchdb",
    title: "Apache CouchDB, continuous replication among all sites",
    shortTitle: "CouchDB",
    paragraph:
      "Every site accepts writes. An update must name the revision it is based on, and is rejected as a conflict if that revision is out of date. Replication never rejects a revision, so concurrent updates at two sites become two branches of the document's revision tree. All sites pick the same winner: the branch with more edits, regardless of age. The loser stays hidden as a conflict until it is resolved, and reappears if the winner is deleted.",
    sites: 3,
    cluster: {
      mode: "active-active",
      merge: "revision-tree",
      route: "local",
      repair: { antiEntropyMs: 1000, tombstoneMs: "keep" },
      // Each server is independent, so an empty one serves while replication fills it.
      trustEmptyDisk: true,
    },
    clients: {
      real: [
        "A client uses one address. The vendor's example HAProxy configuration checks /_up every 5 s, with a 0.5 s connect timeout and 4 retries on another node.",
      ],
      sources: [{ of: "Apache CouchDB", version: "3.5.2", pages: "rel/haproxy.cfg" }],
    },
    realParameters: [
      {
        name: "_rev",
        real: "edit count and MD5 of the revision",
        classroom:
          "edit count and a hash of the value and its parent: identical edits at two sites become one revision, so two votes may count as one",
      },
      {
        name: "409 Conflict",
        real: "a PUT whose _rev is not a leaf",
        classroom: "REVISION_CONFLICT: the session has not read the winning revision",
      },
      {
        name: "winner",
        real: "not deleted, most edits, greatest hash",
        classroom: "the same",
      },
      {
        name: "?conflicts=true",
        real: "lists the losing revisions",
        classroom: "a key's conflicts are listed on the student's page",
      },
      { name: "revs_limit", real: "1000", classroom: "only the leaves are kept" },
      {
        name: "replication",
        real: "continuous, bidirectional",
        classroom: "immediate, with anti-entropy every second",
      },
      {
        name: "tombstones",
        real: "a deleted revision is kept until it is purged",
        classroom: "repair.tombstoneMs keep: never purged",
      },
    ],
    leavesOut: [
      "Clustering within a site (q shards, n replicas, read and write quorums) is not modelled: each site is one node.",
      "Attachments, views, filters and validation functions are not modelled.",
      "Here an update without a revision edits the winning revision, as if the client had fetched it first; CouchDB rejects it.",
      "Only leaf revisions are kept, so older document bodies cannot be fetched.",
      "CouchDB stops a replication job that has failed for several seconds and restarts it with exponential backoff. Here replication resumes as soon as the other site is reachable.",
    ],
    sources: [
      {
        of: "Apache CouchDB",
        version: "3.5.2",
        pages: "replication and conflict model, replication protocol, database configuration (revs_limit)",
      },
      { of: "Apache CouchDB", version: "3.5.2", pages: "couch_doc.erl, couch_key_tree.erl" },
    ],
    documented: independentSiteRuns(
      {
        text: "Each server accepts writes. Replication retries with exponential backoff and resumes once the peer is back.",
        sources: [
          { of: "Apache CouchDB", version: "3.5.2", pages: "replicator database" },
          { of: "PouchDB", version: "9.0.0", pages: "run on 2026-12-22 (tests/sim/pouchdb.test.ts)" },
        ],
      },
      {
        world: "refused",
        text: "Clients of a failed server must be given another server's address.",
        sources: [{ of: "Apache CouchDB", version: "3.5.2", pages: "replication" }],
        inLab: labClientFailover,
      },
    ),
  },
  {
    name: "couchbase-xdcr",
    title: "Couchbase XDCR, bidirectional, by sequence number",
    shortTitle: "Couchbase",
    paragraph:
      "Every site accepts reads and writes and streams its changes to the others. Each document counts its updates. In a conflict, the version with more updates wins, and timestamps only break ties. The most frequent writer therefore beats the most recent one, and clock skew does little harm. The losing version is discarded without an error.",
    sites: 3,
    cluster: {
      mode: "active-active",
      merge: "lww",
      route: "local",
      lww: { order: "couchbase", unit: "key" },
      repair: { tombstoneMs: 30_000 },
    },
    clients: {
      real: [
        "An operation is retried for up to 2.5 s (BestEffortRetryStrategy).",
        "The SDK connects to one cluster, so the application must be repointed to use the other.",
      ],
      sources: [{ of: "Couchbase Java SDK", version: "3.5", pages: "client settings" }],
    },
    realParameters: [
      { name: "conflictResolutionType", real: "seqno (default)", classroom: "lww.order couchbase" },
      {
        name: "order",
        real: "sequence number, CAS, expiration, flags",
        classroom: "number of updates, wall clock, site",
      },
      { name: "CAS", real: "hybrid logical clock", classroom: "the site's wall clock, which can be skewed" },
      { name: "unit", real: "the document", classroom: "the key" },
      {
        name: "metadata purge interval",
        real: "3 days: a cluster that is isolated for longer may resurrect deleted documents",
        classroom: "repair.tombstoneMs 30 s",
      },
      { name: "acknowledgement", real: "the local cluster", classroom: "the local site's journal" },
    ],
    leavesOut: [
      "For the alternative timestamp-based policy, use merge rule lww-hlc.",
      "Optimistic replication of small documents, filters and cross-cluster versioning are not modelled.",
      "Replicas and durability levels within a cluster are not modelled: each site is one node.",
      "XDCR restarts a broken stream after failureRestartInterval (seconds); here it resumes as soon as the other site is reachable.",
    ],
    sources: [
      { of: "Couchbase Server", version: "7.6", pages: "XDCR conflict resolution" },
      { of: "Couchbase documentation", readIn: "December 2026", pages: "XDCR reference" },
      { of: "Couchbase Node.js SDK", version: "4.2.1", pages: "ConflictResolutionType" },
    ],
    documented: independentSiteRuns(
      {
        text: "Each cluster serves its own applications, and replication resumes when the clusters reconnect.",
        sources: [
          {
            of: "Couchbase documentation",
            readIn: "December 2026",
            pages: "XDCR overview, high availability",
          },
        ],
      },
      {
        world: "refused",
        text: "Applications that use a failed cluster must be repointed to another.",
        sources: [
          {
            of: "Couchbase documentation",
            readIn: "December 2026",
            pages: "XDCR overview, high availability",
          },
        ],
        inLab: labClientFailover,
      },
    ),
  },
  {
    name: "active-directory",
    title: "Active Directory, domain controllers at several sites",
    shortTitle: "Active Directory",
    paragraph:
      "Every domain controller accepts changes and replicates them asynchronously. Each attribute has its own stamp: a version number, a timestamp in whole seconds and the originating server, compared in that order. Changes to different attributes do not conflict. If two administrators change the same attribute, the higher version wins, then the later timestamp, and neither is notified.",
    sites: 3,
    cluster: {
      mode: "active-active",
      merge: "lww",
      route: "local",
      lww: { order: "active-directory", unit: "field" },
      repair: { antiEntropyMs: 5000, tombstoneMs: 60_000 },
    },
    clients: {
      real: [
        "The locator looks up the domain controllers in the client's site by name, pings them and caches one that responds. It searches again if that one fails.",
      ],
      sources: [
        {
          of: "Microsoft Learn",
          readIn: "December 2026",
          pages: "locating domain controllers in Windows and Windows Server",
        },
      ],
    },
    realParameters: [
      {
        name: "msDS-ReplAttributeMetaData: dwVersion",
        real: "+1 per change",
        classroom: "number of updates in a write's history",
      },
      {
        name: "ftimeLastOriginatingChange",
        real: "1 s steps",
        classroom: "whole seconds of the site's wall clock",
      },
      {
        name: "uuidLastOriginatingDsaInvocationID",
        real: "greater GUID",
        classroom: "greater site id",
      },
      {
        name: "replication within a site",
        real: "change notification after 15 s",
        classroom: "immediate",
      },
      {
        name: "replication between sites",
        real: "every 180 minutes (minimum 15)",
        classroom: "immediate, with anti-entropy every 5 s",
      },
      {
        name: "tombstoneLifetime",
        real: "180 days; a controller that is offline for longer has lingering objects",
        classroom: "repair.tombstoneMs 60 s",
      },
    ],
    leavesOut: [
      "Single-master operations roles (FSMO), such as the PDC emulator and the RID pool, are not modelled.",
      "If two servers create objects with the same name, Active Directory keeps both and renames one; here they are the same key.",
      "Linked values, group membership and the per-server up-to-dateness vector are not modelled.",
      "Strict replication consistency, which blocks replication from a controller with lingering objects, is not modelled: here those objects reappear.",
      "Changes replicate immediately here. Use a partition or a slow link to imitate a replication schedule.",
      "A controller restored from an old disk image (USN rollback) is quarantined; here a site that loses its disk is rebuilt from the others.",
    ],
    sources: [
      {
        of: "Microsoft Learn",
        readIn: "December 2026",
        pages:
          "how the Active Directory replication model works; MS-DRSR, conflict resolution by attribute stamp",
      },
      {
        of: "Microsoft Learn",
        readIn: "December 2026",
        pages: "Active Directory replication concepts, site links and intervals",
      },
    ],
    documented: independentSiteRuns(
      {
        text: "Updates are accepted even when other replicas are unreachable.",
        sources: [
          {
            of: "Microsoft Learn",
            readIn: "December 2026",
            pages: "replication and data integrity (Active Directory Domain Services)",
          },
          { of: "Samba", version: "4.17.12", pages: "run on 2026-12-22 (tests/sim/samba.test.ts)" },
        ],
      },
      {
        world: "saved",
        text: "Clients automatically locate another domain controller.",
        sources: [
          {
            of: "Microsoft Learn",
            readIn: "December 2026",
            pages: "replication model, domain controller locator",
          },
        ],
      },
    ),
  },
];
