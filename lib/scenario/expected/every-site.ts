import type { Expectation, Kind, Likely, Range } from "./expected";

const none: Range = [0, 0];
/** Allows for the normal gap between two votes. */
const hardly: Range = [0, 3];
const all: Range = [5, 5];
/** Time for clients to detect a failure and switch to the next site. */
const noticedS: Range = [0, 5.5];
const throughout: Range = [10.5, 18];

type Reasons = Readonly<Record<keyof Kind["expects"], string>>;

/** Expectations for systems whose sites serve independently, so that no fault causes a long outage. */
function eachAlone(lost: Likely, why: Reasons): Kind["expects"] {
  const expect = (accident: keyof Reasons, worstS: Range): Expectation => ({
    ...{ served: all, downS: accident === "calm" ? none : hardly, worstS, lost, stale: "yes" },
    why: why[accident],
  });
  return {
    calm: { ...expect("calm", none), stale: "perhaps" },
    crash: { ...expect("crash", noticedS), stale: "perhaps" },
    freeze: { ...expect("freeze", noticedS), stale: "perhaps" },
    "cut off": expect("cut off", none),
    split: expect("split", none),
    "lost link": { ...expect("lost link", none), stale: "perhaps" },
  };
}

const turned = "The site's clients fail over to the next site. Other clients are unaffected.";
const goesOn = "Every site keeps serving from its local data, even when isolated.";

/** Systems in which every site accepts writes. */
export const writers: readonly Kind[] = [
  {
    presets: [
      "dynamodb-global-tables",
      "couchdb",
      "couchbase-xdcr",
      "active-directory",
      "cosmosdb-session",
      "pgactive",
    ],
    conflicts: true,
    expects: eachAlone("yes", {
      calm: "The count is a single value, so one of two concurrent votes in different cities is silently lost.",
      crash: turned,
      freeze: turned,
      "cut off": `${goesOn} When the partition heals, one side's count overwrites the other's.`,
      split: `${goesOn} When the partition heals, one side's count overwrites the other's.`,
      "lost link": "The two sites exchange updates through the other sites.",
    }),
  },
  {
    presets: ["yjs", "redis-active-active", "antidote-bounded-counter"],
    conflicts: false,
    expects: eachAlone("no", {
      calm: "Counters merge by addition, so every vote counts and reaches each city after a short lag.",
      crash: turned,
      freeze: turned,
      "cut off": `${goesOn} When the partition heals, every vote is counted.`,
      split: `${goesOn} When the partition heals, every vote is counted.`,
      "lost link": "The two sites exchange updates through the other sites.",
    }),
  },
  {
    presets: ["galera"],
    conflicts: false,
    isElected: true,
    expects: {
      calm: {
        ...{ served: all, downS: none, worstS: none, lost: "no", stale: "perhaps" },
        why: "A majority orders every vote. Other sites apply it after a short lag.",
      },
      crash: {
        ...{ served: all, downS: [2.5, 8], worstS: [2.5, 8.5], lost: "no", stale: "perhaps" },
        why: "Writes on the other sites block until they agree on the new membership.",
      },
      freeze: {
        ...{ served: [4, 5], downS: [2.5, 8], worstS: [2.5, 22], lost: "no", stale: "perhaps" },
        why: "Same as a crash. On resuming, the site finds that it was expelled, and rejoins.",
      },
      "cut off": {
        ...{ served: [4, 4], downS: [2.5, 8], worstS: throughout, lost: "no", stale: "perhaps" },
        why: "The other four continue as the primary component. The isolated site rejects all requests.",
      },
      split: {
        ...{ served: [3, 3], downS: [2.5, 8], worstS: throughout, lost: "no", stale: "perhaps" },
        why: "Three of the five form the primary component. The other two reject all requests.",
      },
      "lost link": {
        ...{ served: [4, 5], downS: hardly, worstS: [0, 18], lost: "no", stale: "perhaps" },
        why: "The primary component survives. Clients whose site drops out of it fail over to the next site, if their driver supports that.",
      },
    },
  },
  {
    presets: ["mysql-group-replication-multi"],
    conflicts: false,
    isElected: true,
    expects: {
      calm: {
        ...{ served: all, downS: none, worstS: none, lost: "no", stale: "perhaps" },
        why: "A majority orders every vote. Other members apply it after a short lag.",
      },
      crash: {
        ...{ served: all, downS: [4, 14], worstS: [4, 14.5], lost: "no", stale: "perhaps" },
        why: "Commits block until the unresponsive member is expelled.",
      },
      freeze: {
        ...{ served: [4, 5], downS: [4, 14], worstS: [4, 22], lost: "no", stale: "perhaps" },
        why: "Same as a crash. On resuming, the site finds that it was expelled, and rejoins.",
      },
      "cut off": {
        ...{ served: [4, 4], downS: [4, 14], worstS: throughout, lost: "no", stale: "perhaps" },
        why: "The other four expel the isolated member and continue. Its own clients block.",
      },
      split: {
        ...{ served: [3, 3], downS: [4, 14], worstS: throughout, lost: "no", stale: "perhaps" },
        why: "Three of the five continue. Clients of the other two block.",
      },
      "lost link": {
        ...{ served: [4, 5], downS: hardly, worstS: [0, 18], lost: "no", stale: "perhaps" },
        why: "Membership does not change, because a majority can still communicate.",
      },
    },
  },
  {
    presets: ["cassandra-local-quorum"],
    conflicts: true,
    expects: {
      calm: {
        ...{ served: all, downS: none, worstS: none, lost: "yes", stale: "perhaps" },
        why: "The count is updated by read-modify-write, so only the later of two concurrent votes survives.",
      },
      crash: {
        ...{ served: all, downS: hardly, worstS: noticedS, lost: "yes", stale: "perhaps" },
        why: "Two of the three local replicas form a quorum.",
      },
      freeze: {
        ...{ served: [4, 5], downS: hardly, worstS: [0, 18], lost: "yes", stale: "perhaps" },
        why: "Two of the three replicas form a quorum, once drivers switch to another coordinating node.",
      },
      "cut off": {
        ...{ served: [4, 4], downS: hardly, worstS: throughout, lost: "yes", stale: "perhaps" },
        why: "One replica out of three is not a local quorum.",
      },
      split: {
        ...{ served: [4, 5], downS: hardly, worstS: [0, 18], lost: "yes", stale: "perhaps" },
        why: "Each side has a local quorum in one data centre. Clients cut off from their own data centre must use the other.",
      },
      "lost link": {
        ...{ served: all, downS: hardly, worstS: noticedS, lost: "yes", stale: "perhaps" },
        why: "The third replica responds.",
      },
    },
  },
  {
    presets: ["cassandra-one", "riak"],
    conflicts: true,
    expects: {
      calm: {
        ...{ served: all, downS: none, worstS: none, lost: "yes", stale: "perhaps" },
        why: "The count is updated by read-modify-write, so only one of two concurrent votes survives, chosen by timestamp or by the application's resolver.",
      },
      crash: {
        ...{ served: all, downS: hardly, worstS: noticedS, lost: "yes", stale: "perhaps" },
        why: "The other replicas respond.",
      },
      freeze: {
        ...{ served: [4, 5], downS: hardly, worstS: [0, 18], lost: "yes", stale: "perhaps" },
        why: "The other replicas respond, once clients switch to another node.",
      },
      "cut off": {
        ...{ served: [4, 5], downS: hardly, worstS: [0, 18], lost: "yes", stale: "perhaps" },
        why: "An isolated Riak node acts as the fallback for all the others. An isolated Cassandra node can respond only if it is one of the key's three replicas.",
      },
      split: {
        ...{ served: [4, 5], downS: hardly, worstS: [0, 18], lost: "yes", stale: "perhaps" },
        why: "Both sides stay available, using replicas or fallback nodes.",
      },
      "lost link": {
        ...{ served: all, downS: hardly, worstS: noticedS, lost: "yes", stale: "perhaps" },
        why: "The other replicas respond.",
      },
    },
  },
];
