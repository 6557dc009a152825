import type { Term } from "../term";

export const failoverTerms = [
  {
    id: "high-availability",
    name: "High availability",
    definition: "Designing a service so that it keeps working, or recovers quickly, when a part of it fails.",
    synonyms: ["HA"],
    example: { lesson: "five-nines", act: "by-itself" },
  },
  {
    id: "availability",
    name: "Availability",
    definition: "The share of time, or of requests, for which a service works.",
    synonyms: ["uptime", "four nines", "five nines"],
    note: "Three nines (99.9%) allow 8 hours 46 minutes a year, four nines (99.99%) 53 minutes, and five nines 5 minutes 15 seconds.",
    example: { lesson: "five-nines", act: "by-itself" },
  },
  {
    id: "downtime",
    name: "Downtime",
    definition:
      "Time in which a service does not work. Faultline reports the longest period in which it saw that no client could write.",
    synonyms: [],
    example: { lesson: "five-nines", act: "by-itself" },
  },
  {
    id: "single-point-of-failure",
    name: "Single point of failure",
    definition: "A component whose failure stops the whole service, because nothing can replace it.",
    synonyms: ["SPOF"],
    example: { lesson: "five-nines", act: "one-server" },
  },
  {
    id: "redundancy",
    name: "Redundancy",
    definition: "Running more than one of a component, so that the service survives the loss of any one.",
    synonyms: [],
    example: { lesson: "routing", act: "two-balancers" },
  },
  {
    id: "failover",
    name: "Failover",
    definition: "When the primary fails, a replica is promoted and clients are sent to it.",
    synonyms: ["promotion"],
    example: { scenario: "write-that-stayed" },
  },
  {
    id: "switchover",
    name: "Switchover",
    definition: "A planned change of primary, in which the replica catches up first so that nothing is lost.",
    synonyms: ["planned failover"],
    example: { scenario: "switchover" },
  },
  {
    id: "failback",
    name: "Failback",
    definition: "Returning the primary role to the original server after it has recovered.",
    synonyms: [],
    example: { lesson: "detectors", act: "planned-failback" },
  },
  {
    id: "rpo",
    name: "Recovery point objective",
    definition:
      "The RPO is the target for how much recent data a failure may cost, expressed as a length of time.",
    synonyms: ["RPO"],
    example: { scenario: "write-that-vanished" },
  },
  {
    id: "rto",
    name: "Recovery time objective",
    definition: "The RTO is the target for how long a service may be down after a failure.",
    synonyms: ["RTO"],
    example: { lesson: "five-nines", act: "a-copy-by-hand" },
  },
  {
    id: "disaster-recovery",
    name: "Disaster recovery",
    definition: "Restoring a service at a distant site after a whole data centre is lost.",
    synonyms: ["DR", "DR site"],
    example: { scenario: "lost-disk" },
  },
  {
    id: "disaster-recovery-drill",
    name: "Disaster-recovery drill",
    definition:
      "A planned failover or restore, which tests whether the team can really meet its RTO and RPO.",
    synonyms: ["DR drill", "game day"],
    note: "A standby that has never taken traffic, or a backup that has never been restored, may not work when it is needed.",
    example: { outage: "gitlab-2017" },
  },
  {
    id: "coordinator",
    name: "Coordinator",
    definition:
      "The service that chooses the primary. It listens for heartbeats: each server’s regular “I am alive”.",
    synonyms: [],
    example: { lesson: "hands-on", act: "primary-offline" },
  },
  {
    id: "heartbeat",
    name: "Heartbeat",
    definition: "A small message that a server sends at regular intervals to show that it is alive.",
    synonyms: ["health check"],
    example: { lesson: "detectors", act: "choose-a-timeout" },
  },
  {
    id: "failure-detector",
    name: "Failure detector",
    definition:
      "Declares a server dead when its heartbeats stop for too long, though it may only be slow or cut off.",
    synonyms: ["failure detection"],
    example: { lesson: "detectors", act: "nervous" },
  },
  {
    id: "failure-timeout",
    name: "Failure timeout",
    definition:
      "How long heartbeats may stop before a failover. Too short causes false alarms; too long adds downtime.",
    synonyms: [],
    example: { lesson: "detectors", act: "choose-a-timeout" },
  },
  {
    id: "flapping",
    name: "Flapping",
    definition: "Repeated needless failovers, usually because the failure timeout is too short.",
    synonyms: ["false failover"],
    example: { scenario: "a13-flapping" },
  },
  {
    id: "split-brain",
    name: "Split brain",
    definition: "Two servers both act as the primary and accept writes that conflict.",
    synonyms: ["dual primary"],
    example: { scenario: "a2-split-brain" },
  },
  {
    id: "fencing",
    name: "Fencing",
    definition: "Making sure that the old primary can no longer accept writes once it is replaced.",
    synonyms: ["STONITH"],
    example: { scenario: "a2-prevented" },
  },
  {
    id: "lease",
    name: "Lease",
    definition: "Permission to act as the primary that expires unless it is renewed in time.",
    synonyms: [],
    example: { scenario: "split-brain-prevented" },
  },
  {
    id: "process-pause",
    name: "Process pause",
    definition:
      "A server stops running for a while, and then carries on without knowing that time has passed.",
    synonyms: ["garbage collection pause"],
    example: { lesson: "lecture-2", act: "paused-primary" },
  },
  {
    id: "epoch",
    name: "Epoch",
    definition:
      "A number that rises with each new primary, so that messages from an old one can be rejected.",
    synonyms: ["fencing token"],
    example: { scenario: "paused-primary" },
  },
  {
    id: "dns-failover",
    name: "DNS failover",
    definition:
      "A host name is pointed at the new primary, but clients use the cached address until its TTL expires.",
    synonyms: ["DNS TTL"],
    example: { scenario: "a22-stale-route" },
  },
  {
    id: "virtual-ip",
    name: "Virtual IP",
    definition: "An address that moves to the new primary, so that clients need no change.",
    synonyms: ["VIP", "floating IP"],
    example: { lesson: "routing", act: "by-address" },
  },
  {
    id: "load-balancer",
    name: "Load balancer",
    definition: "A proxy that checks the servers’ health and forwards each request to one that can serve it.",
    synonyms: ["reverse proxy"],
    example: { lesson: "routing", act: "by-proxy" },
  },
  {
    id: "fault-tolerance",
    name: "Fault tolerance",
    definition:
      "The ability to keep working despite faults. If a cluster needs a majority, it ends when none is left.",
    synonyms: [],
    example: { lesson: "consensus", act: "five-lose-two" },
  },
  {
    id: "failure-domain",
    name: "Failure domain",
    definition:
      "A group of servers that one fault can take down together, because they share power or a network.",
    synonyms: ["correlated failure"],
    example: { outage: "pagerduty-2013" },
  },
  {
    id: "grey-failure",
    name: "Grey failure",
    definition: "A server stops doing useful work but still looks healthy to its monitoring.",
    synonyms: ["gray failure"],
    example: { outage: "stripe-2019" },
  },
  {
    id: "stale-connection",
    name: "Stale connection",
    definition:
      "A connection that stays open to the old primary after a failover, until the client reconnects.",
    synonyms: [],
    example: { lesson: "routing", act: "open-connection" },
  },
] as const satisfies readonly Term[];
