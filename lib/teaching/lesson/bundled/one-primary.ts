import { takeawayFor } from "../../glossary/glossary";
import { chooseTimeout } from "../acts/choices";
import { activePassiveAndCoordinator, definitions } from "../acts/definitions";
import { plannedFailback, shortTimeout } from "../acts/detection";
import { primaryOffline } from "../acts/failover";
import { lease, leaseAndSync, noFencing, pausedPrimary } from "../acts/fencing";
import { lostUpstream, primaryReads, remoteApply, sessionTokens, staleReads } from "../acts/lag";
import {
  byProxy,
  clientsMove,
  dnsFailover,
  oneBalancer,
  openConnection,
  twoBalancers,
  virtualIp,
} from "../acts/routing";
import { bundle, measured } from "./bundled-lesson";

const group = "One primary";

const detectors = bundle({
  id: "detectors",
  group,
  title: "Failure detection",
  line: "Heartbeats, timeouts, false failovers",
  opening: "The primary has gone silent. How long should we wait before we replace it?",
  conclusion: "Longer than any harmless gap, and no longer than the downtime that you can accept.",
  summary: {
    columns: ["In this class"],
    rows: [
      { label: "False failovers with a 2 s timeout", cells: measured(shortTimeout, "false-failovers") },
      { label: "Failover with an 8 s timeout", cells: measured(plannedFailback, "failover-time") },
      { label: "Pause for a planned failback", cells: measured(plannedFailback, "failback-time") },
    ],
  },
  topics: ["Failure detector", "Heartbeat", "Flapping", "Failover", "Failback", "Switchover", "RTO"],
  objectives: [
    "Explain why a timeout cannot tell a crashed server from an unreachable one.",
    "Choose a failure timeout by weighing false failovers against downtime.",
    "Explain why a planned failback is faster than a failover.",
  ],
  acts: [
    {
      act: primaryOffline,
      terms: activePassiveAndCoordinator,
      intro:
        "The blue phone is the primary: every vote goes through it. It will lose its network, and cannot tell anybody.",
    },
    { act: shortTimeout },
    { act: chooseTimeout },
    { act: plannedFailback },
  ],
  facts: [
    {
      says: "keepalived fails back to the original primary unless it is configured not to. Patroni does not fail back automatically.",
      source: "keepalived.conf(5): nopreempt; Patroni 4.1.4 source: patroni/ha.py",
    },
  ],
});

const splitBrain = bundle({
  id: "split-brain",
  group,
  title: "Split brain and fencing",
  line: "Two primaries at once, and how a lease prevents it",
  opening: "We replace a primary that is only cut off. What if it carries on?",
  conclusion:
    "Two primaries write, unless a lease stops one. Losing no write takes a synchronous replica too.",
  summary: {
    columns: ["Two primaries for", "Saved votes lost"],
    rows: [
      { label: "No fencing", cells: measured(noFencing, "two-primaries", "lost-writes") },
      { label: "A lease", cells: measured(lease, "two-primaries", "lost-writes") },
      { label: "A lease, synchronous", cells: measured(leaseAndSync, "two-primaries", "lost-writes") },
    ],
  },
  topics: ["Split brain", "Fencing", "Lease", "Network partition", "Synchronous replication"],
  objectives: [
    "Explain how a network partition and a failover can produce two primaries.",
    "Describe how a lease fences a primary that nobody can reach.",
    "Explain why fencing alone does not prevent lost writes.",
  ],
  acts: [
    { act: noFencing, terms: activePassiveAndCoordinator },
    { act: lease, terms: [takeawayFor("async-replication")] },
    { act: leaseAndSync, terms: [takeawayFor("log")] },
    { act: pausedPrimary, optional: true },
  ],
});

const ownWrites = bundle({
  id: "own-writes",
  group,
  title: "Replication lag",
  line: "Stale reads, read-your-writes, session tokens",
  opening: "You post a comment and reload. Will you see it?",
  conclusion: "Not always, unless you read from the primary or somebody waits for the replica.",
  summary: {
    columns: ["Missed own write", "The cost"],
    rows: [
      { label: "Read from a replica", cells: [...measured(staleReads, "own-stale-reads"), "stale reads"] },
      {
        label: "Read from the primary",
        cells: [...measured(primaryReads, "own-stale-reads"), "a busy primary"],
      },
      {
        label: "Wait for every replica",
        cells: [...measured(remoteApply, "own-stale-reads"), "writes wait"],
      },
      { label: "Session token", cells: [...measured(sessionTokens, "own-stale-reads"), "reads wait"] },
    ],
  },
  topics: [
    "Replication lag",
    "Stale read",
    "Read-your-writes",
    "Remote apply",
    "Session token",
    "Cascading replication",
  ],
  objectives: [
    "Explain why a client may not see its own write on a replica.",
    "Compare three ways to guarantee read-your-writes, and the cost of each.",
    "Describe what a cascading replica serves after its upstream fails.",
  ],
  acts: [
    { act: staleReads, terms: [definitions.asyncPrimary, takeawayFor("stale-read")] },
    { act: primaryReads },
    { act: remoteApply },
    { act: sessionTokens, terms: [takeawayFor("log")] },
    { act: lostUpstream },
  ],
  facts: [
    {
      says: "Azure Cosmos DB clients send a session token that covers their writes. Rails sends a client’s reads to the primary for two seconds after it writes.",
      source:
        "Azure Cosmos DB documentation, September 2024: consistency levels; Rails guides: multiple databases",
    },
  ],
});

const routing = bundle({
  id: "routing",
  group,
  title: "Client routing",
  line: "DNS, virtual IPs, load balancers, sticky sessions",
  opening: "A replica has taken over. How do the clients find it?",
  conclusion: "Through a name, an address or a load balancer, each of which can delay them or fail.",
  summary: {
    columns: ["Clients waited"],
    rows: [
      { label: "DNS, with a TTL of 30 s", cells: measured(dnsFailover, "last-client") },
      { label: "A virtual IP", cells: measured(virtualIp, "clients-wait") },
      { label: "A load balancer", cells: measured(byProxy, "clients-wait") },
    ],
  },
  topics: [
    "Failover",
    "DNS failover",
    "Virtual IP",
    "Load balancer",
    "Stale connection",
    "RTO",
    "Single point of failure",
    "Redundancy",
    "Sticky session",
    "Lost update",
  ],
  objectives: [
    "Explain why clients can stay down after the database has failed over.",
    "Compare DNS, a virtual IP and a load balancer as ways to find the primary.",
    "Explain why a load balancer needs redundancy too.",
    "Explain why sticky sessions avoid conflicts only until a client moves.",
  ],
  acts: [
    { act: dnsFailover, terms: [definitions.activePassive, takeawayFor("failover")] },
    { act: virtualIp, terms: [takeawayFor("virtual-ip")] },
    { act: byProxy, terms: [takeawayFor("load-balancer")] },
    { act: openConnection },
    { act: oneBalancer },
    { act: twoBalancers },
    { act: clientsMove, terms: [definitions.activeActive, takeawayFor("lww")] },
  ],
});

export const onePrimary = [detectors, splitBrain, ownWrites, routing];
