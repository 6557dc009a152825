/** The library's acts in words for somebody who takes them alone. */

import type { Act } from "../schema";

export type ActText = {
  /** Follows on from the act before it in the course. */
  readonly intro?: string;
  /** Only for a point that the result, the takeaway and its caption do not make. */
  readonly explanation?: string;
  /** These replace words about the room and its phones. Premises are replaced or added by index. */
  readonly title?: string;
  readonly ask?: string;
  readonly premises?: Readonly<Record<number, string>>;
  /** Replaces a script whose pace is set by the people who carry it out. */
  readonly break?: Act["break"];
};

const crash = { do: "crash", site: "$leader", disk: "kept" } as const;

export const readings: Readonly<Record<string, ActText>> = {
  "one-server": {
    intro:
      "Our database counts the votes in a poll, and every vote is a write: a change to the data. Simulated clients, the programs that use the database, keep voting, and the database acknowledges each vote by answering “saved”.",
  },
  "a-copy-by-hand": {
    break: [
      { ...crash, afterMs: 6000 },
      { do: "promote", site: "$replicas", afterMs: 11_000, byHand: {} },
    ],
    intro:
      "Now five sites, each a data centre named after its city, hold a copy. If the primary’s heartbeats, its regular signs of life, stop for longer than a timeout, an alert goes to the operator, a person who needs 8 s to react.",
  },
  "close-the-tab": {
    title: "A clean shutdown",
    ask: "The primary shuts down cleanly. How long until a replica takes over?",
    premises: { 1: "A primary that shuts down releases its lease." },
    intro: "Now a program promotes a replica for you.",
  },
  "primary-offline": {
    title: "A silent primary",
    premises: { 1: "An offline primary cannot release its lease." },
    intro:
      "This time the primary loses its network, and cannot tell anybody. When its lease runs out, it is fenced: it stops accepting writes.",
  },
  "choose-a-timeout": {
    intro:
      "A shorter timeout ends an outage sooner. But it risks a false failover, which replaces a primary that was healthy all along.",
  },
  "leader-dies": {
    premises: {
      2: "Until the crash, every client reaches it. So does the coordinator, which sees no reason to replace it.",
    },
    intro:
      "So far you have measured time, and now you count data. Compare the primary’s votes with those of its replicas just before you crash it.",
    explanation: "Asynchronous replication therefore cannot meet an RPO of zero.",
  },
  "copy-first": {
    intro:
      "The faults are the same, but now the primary waits for a replica, also called a standby, before it answers. Watch what happens as soon as you cut it off.",
    explanation: "The outage was longer because it began with the partition instead of the crash.",
  },
  "no-fencing": {
    premises: { 2: "Each client reaches only its own side of the partition." },
    intro:
      "A primary that the coordinator cannot hear may still be running, and still have clients. Cut one off, and watch the totals on both sides.",
  },
  "fencing-with-a-lease": {
    intro:
      "Nobody can tell a cut-off primary to stop, so it has to stop by itself. A lease gives it a deadline.",
    explanation:
      "A lease does not prevent loss: the votes saved just before it ran out never reached the new primary.",
  },
  "paused-primary": {
    intro:
      "A server can freeze for seconds, for example while it frees memory. This one stores a shop’s price, and its link to the coordinator stays down until you heal it.",
    explanation: "Checking more often is no cure: a pause can fall between the check and the write.",
  },
  missing: {
    ask: "A client reads its saved write back at once. Is it there?",
    intro:
      "Replicas can take reads off the primary. Here each client adds lines to a page and reads them back, and you slow the replicas down.",
  },
  "bring-a-token": {
    intro:
      "Users notice at once when their own comment is missing. The usual fix makes the replica wait until it has that user’s latest write.",
  },
  "by-name": {
    intro:
      "Clients find the primary through DNS, which turns a name into an address. They may reuse an answer until its time to live (TTL) runs out.",
  },
  "cold-standby": {
    break: [
      { ...crash, afterMs: 24_000 },
      { do: "restart", site: "$leader", afterMs: 14_000 },
    ],
    intro:
      "A running replica costs as much as the primary. The cheap alternative is a spare site that only stores a backup and archives, which are periodic copies of the log.",
    explanation: "A real restore can take hours.",
  },
  "distant-primary": {
    intro:
      "Your clients are all over the world, and each uses the nearest of five sites. Add latency, the time that a message travels, and watch how long a vote takes at each site.",
    explanation: "A nearby replica helps only with reads.",
  },
  "write-anywhere": {
    title: "Every site accepts writes",
    intro:
      "Now there is no primary, and the distances are the same. Watch both the waiting times and the totals.",
  },
  "offline-lww": {
    title: "Two sites go offline",
    ask: "Sites go offline, take votes and reconnect. How many saved votes survive?",
    premises: {
      0: "Each offline site counts its own votes, and the three others share one total.",
      2: "The very last vote is cast at an offline site.",
    },
    intro:
      "An active site keeps accepting votes while it is cut off, so the totals drift apart. The simplest way to merge them is to keep the one with the latest timestamp, the time at which it was written.",
  },
  "offline-crdt": {
    intro: "The same sites go offline, but the total has a different data type.",
  },
  "offline-text": {
    intro:
      "Shared editors use CRDTs too, from libraries such as Yjs. Here a simulated author at each site edits the same sentence.",
  },
  "old-price": {
    intro:
      "Back to last-write-wins, with a healthy network. Two sites serve two branches of a shop, and one of them has a wrong clock.",
    explanation:
      "The remedy, a logical clock, stamps each write later than every write that its site has seen.",
  },
  survivor: {
    intro:
      "Active-active leaves no server idle, which looks like a saving. But a site has a capacity: the number of requests that it can serve each second.",
    explanation: "Each of two active sites must stay below half of its capacity.",
  },
  "one-is-enough": {
    premises: { 2: "Clients add lines to a page, and read each other’s." },
    intro: "Here any replica takes a request, passes it on, and waits for enough replies, including its own.",
  },
  "they-meet": {
    intro:
      "Now a write waits for three of the five replicas, and a read asks three. Any two groups of three have a replica in common.",
  },
  "the-smaller-side": {
    intro:
      "Now the network splits the replicas into two groups. A replica may store a line, but it says “saved” only if a quorum confirms it.",
  },
  "leader-with-the-few": {
    intro:
      "A lone coordinator is a single point of failure, so real ones are small clusters that run a protocol such as Raft.",
  },
  "five-lose-two": {
    intro:
      "The same five servers now face two crashes. A follower that stops hearing from the leader becomes a candidate, and asks the others to elect it.",
    explanation:
      "Six servers would survive no more crashes than five, which is why clusters have an odd size.",
  },
  "choose-an-architecture": {
    intro:
      "A referendum is like a bank: a short outage is acceptable, but a lost write is not. You have now seen all four of these systems.",
    explanation: "A bank needs a second site to have each write before the client hears “saved”.",
  },
  "choose-for-a-shop": {
    intro:
      "A shop has the opposite priority, because every refused order is a lost sale. The four systems are the same, and an order here only adds a line to a shopping cart: payment comes later.",
    explanation: "Active-active suits a shopping cart, whose copies can be merged, but not a bank balance.",
  },
  nervous: {
    intro: "Clients add lines to a page, while the primary’s link to the coordinator keeps failing.",
  },
  "reads-during-failover": { intro: "Clients add lines to a page and read it, each at its nearest site." },
  "gitlab-2017": {
    premises: { 0: "Replication is asynchronous, and stops while clients are voting." },
    intro: "This happened in 2017 at GitLab, a service that hosts source code.",
  },
  "kept-conflict": { intro: "CouchDB is an active-active database that does not rely on clocks." },
  "rejected-conflict": {
    intro:
      "Galera makes the MySQL database active-active. Writes are ordered as they reach one of its sites, so an earlier write from far away can come second.",
  },
  "half-the-room": {
    title: "Half the sites fail",
  },
  "two-balancers": { ask: "Each client knows two load balancers, and one crashes. Can they still vote?" },
  "clients-move": { premises: { 0: "Each client has its own counter: one value, and the last write wins." } },
  "your-merge-runs": { title: "A three-way merge at work" },
};
