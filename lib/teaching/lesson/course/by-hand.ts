/** Turns acts whose steps the lab injects into ones that students carry out, seconds apart. */

import { must } from "../../../kernel/assert";
import { type ActInput, afterArchive, afterFirstWrites, firstVotes } from "../bundled/bundled-lesson";
import { byHand, setPrice } from "./steps";

const questionOf = ({ predict }: ActInput) => must(predict, "the act's question");

export function withStudentOnCall(act: ActInput): ActInput {
  return {
    ...act,
    figures: ["downtime", "operator-time", "lost-writes"],
    say: {
      ...act.say,
      break:
        "One of you is on call. When the primary stops, only that operator can promote a replica. Keep voting.",
      see: "The replicas were running all along. What were we waiting for?",
      explain:
        "A replica does not end an outage by itself. A recovery target must allow time to notice and to decide.",
    },
    break: [
      // One replica lags, so that the operator's choice matters. With more delay, late replies would restart the outage clock.
      { do: "link", from: "$leader", to: "$random", oneWay: true, delayMs: 400 },
      { ...afterFirstWrites, do: "crash", site: "$leader", byHand },
      // The alert follows the failure timeout.
      { afterMs: 3500, do: "promote", site: "$replicas", byHand },
      { afterMs: 6000, do: "restart", site: "$leader", byHand },
    ],
    seeMs: 4000,
    expect: [{ metric: "downMs", atLeast: 3200 }],
  };
}

/** A closing tab would release its lease, and so hide the downtime of a crash. */
export function withSilentCrash(act: ActInput): ActInput {
  const steps: ActInput["break"] = [
    { ...afterFirstWrites, do: "partition", groups: [["$leader"]] },
    { afterMs: 6000, do: "crash", site: "$leader" },
  ];
  return { ...act, break: steps, seeMs: 10_000 };
}

/** The TTL runs from a client's first request, so it has to outlast the student's deadline and the failover. */
export function withOfflineAddress(act: ActInput): ActInput {
  return {
    ...act,
    cluster: { ...act.cluster, route: { dnsTtlMs: 30_000 } },
    say: {
      ...act.say,
      predict:
        "Your phone finds the primary through DNS. The record has a TTL, or time to live, of 30 seconds.",
      break:
        "The primary is offline, and a replica is promoted within seconds. Keep voting: when does your phone find it?",
      see: "How much longer than the failover did you wait?",
    },
    premises: [
      "DNS points to the new primary within 3 s of the failure.",
      "Clients cache an address for 30 s (the TTL).",
    ],
    predict: {
      ...questionOf(act),

      answers: ["About 3 seconds", "Up to about half a minute", "A minute or more"],
      whyNot: [
        "Clients still use the old primary’s address.",
        "",
        "After 30 seconds every client looks the name up again.",
      ],
      truth: { metric: "lastClientMs", upTo: [8000, 40_000, 3_600_000] },
    },
    break: [
      { afterMs: 4000, do: "isolate", site: "$leader", byHand: { withinMs: 15_000 } },
      { afterMs: 32_000, do: "heal", byHand },
    ],
    seeMs: 3000,
    expect: [
      { metric: "lastClientMs", atLeast: 9000, atMost: 40_000 },
      { metric: "failovers", equals: 1 },
    ],
  };
}

export function withOfflinePrimary(act: ActInput): ActInput {
  return {
    ...act,
    say: {
      ...act.say,
      break: `The primary is offline. ${act.say.see}`,
      see: "The standby started from the last archive. What has become of the votes since then?",
    },

    break: [
      // The deadline comes before the next archive.
      { ...afterArchive, do: "isolate", site: "$leader", byHand: { withinMs: 12_000 } },
      { afterMs: 22_000, do: "heal", byHand },
    ],
    seeMs: 4000,
  };
}

/** Spares the class a third trip offline in a row. */
export function withInjectedPartition(act: ActInput): ActInput {
  return {
    ...act,
    title: "A partition with a CRDT",
    say: {
      ...act.say,
      predict:
        "Another partition, but now the total is a different data type: a CRDT counter, with a separate count for each site.",
      break: "Stay online: this time the lab splits the sites in two. Keep voting until your button closes.",
    },
    predict: {
      ...questionOf(act),
      ask: "Another partition, but with a CRDT counter. How many saved votes survive?",
    },
    break: [...firstVotes, { afterMs: 2000, do: "partition", groups: [["$few"]] }, { do: "heal" }],
  };
}

/** The skew exceeds the time that the second student is given. */
export function withStudentsPrices(act: ActInput): ActInput {
  return {
    ...act,
    say: {
      ...act.say,
      predict:
        "Back to last-write-wins. Two of you run branches of a shop. One sets a price, and then the other changes it.",
      break: "The first branch’s clock is 45 seconds fast. Watch the price at your site.",
      explain:
        "“Last” means the highest timestamp. The remedy is to stamp each write later than every write that its site has seen.",
    },
    cities: 3,
    view: "board",
    premises: [
      "Last-write-wins compares timestamps from each site’s own clock.",
      "The first branch’s clock is 45 s fast.",
    ],
    predict: {
      ...questionOf(act),
      ask: "One branch sets a price. Another changes it well within 45 seconds. Which wins?",
      answers: ["The newer one", "The older one"],
    },
    break: [
      { do: "clock", site: "$random", skewMs: 45_000 },
      { afterMs: 2000, ...setPrice("first-branch", "$random", 80), byHand },
      { afterMs: 3000, when: { saved: 1, byMs: 8000 }, ...setPrice("next-branch", "$leader", 95), byHand },
    ],
  };
}

/** The follower goes first. Otherwise it could be elected while its student is still reading the request. */
export function withClosedTabs(act: ActInput): ActInput {
  return {
    ...act,
    say: {
      ...act.say,
      break: "A follower goes first, then the leader. Count the servers that are left: are they a majority?",
      see: "Did writes resume before the two came back?",
    },
    break: [
      { ...afterFirstWrites, do: "crash", site: "$random", byHand },
      { afterMs: 4000, do: "crash", site: "$leader", byHand },
      // Until the tabs are back with their traces, the result would be provisional.
      { afterMs: 14_000, do: "restart", site: "$leader", byHand },
      { do: "restart", site: "$random", byHand },
    ],
    seeMs: 6000,
  };
}
