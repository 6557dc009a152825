import { expect, test } from "vitest";
import type { Cluster } from "../../../../lib/protocol/cluster";
import { limits } from "../../../../lib/protocol/limits";
import { createRing } from "../../../../lib/protocol/ring";
import type { Vector } from "../../../../lib/protocol/vector";
import { answer, get, put, quorumPod, shows } from "./quorum-pod";

const three = ["mumbai", "pune", "delhi"] as const;
const five = [...three, "lagos", "lima"] as const;
type Pod = ReturnType<typeof quorumPod>;

const siblingsPod = (
  names: readonly string[] = three,
  quorum: Partial<Cluster["quorum"]> = {},
  repair: Partial<Cluster["repair"]> = {},
) => quorumPod(names, quorum, repair, "siblings");

/** Reads a key's value and causal context. */
function read(pod: Pod, site: string, key = "x"): { readonly value: unknown; readonly context: Vector } {
  const outcome = answer(pod, site, get(key));
  if (outcome?.status !== "ok") throw new Error(`the read at ${site} was not answered`);
  return { value: outcome.value, context: outcome.context ?? {} };
}

/** Writes on both sides of a partition, then heals it. */
function podWithSiblings(): Pod {
  const pod = siblingsPod(three, { r: 2, w: 1 }, { antiEntropyMs: 1000 });
  pod.partition(["mumbai"], ["pune", "delhi"]);
  expect(answer(pod, "mumbai", put("x", "A"))?.status).toBe("ok");
  expect(answer(pod, "pune", put("x", "B"))?.status).toBe("ok");
  pod.heal();
  pod.advance(2500);
  return pod;
}
const both = { siblings: ["A", "B"] };

test("[E186] concurrent writes become siblings regardless of timestamps", () => {
  const pod = podWithSiblings();
  expect(shows(pod, three, "x")).toEqual([both, both, both]);
  expect(read(pod, "delhi").value).toEqual(both);
  expect(pod.snapshot("pune").keys.x?.beside).toHaveLength(2);
});

test("[E186] a put that has read all siblings resolves them everywhere", () => {
  const pod = podWithSiblings();
  const { context } = read(pod, "delhi");
  expect(answer(pod, "pune", put("x", "C"), context)?.status).toBe("ok");
  expect(shows(pod, three, "x")).toEqual(["C", "C", "C"]);
  const settled = pod.traced.flatMap(({ event }) => (event.kind === "append" ? (event.settled ?? []) : []));
  expect(settled).toHaveLength(2);
});

test("[E186] a put with no context, or an old one, replaces only what it names", () => {
  const pod = siblingsPod();
  answer(pod, "mumbai", put("x", "A"));
  const { context } = read(pod, "pune");
  answer(pod, "pune", put("x", "B"), context);
  expect(shows(pod, three, "x")).toEqual(["B", "B", "B"]);
  answer(pod, "delhi", put("x", "late"), context);
  expect(read(pod, "mumbai").value).toEqual({ siblings: ["late", "B"] });
  answer(pod, "delhi", put("x", "blind"));
  expect(read(pod, "mumbai").value).toEqual({ siblings: ["late", "blind", "B"] });
});

test("[E186] a partial update of unresolvable siblings is refused, and a delete removes those a quorum read", () => {
  const pod = podWithSiblings();
  const change = answer(pod, "pune", { f: "increment", key: "x", by: 1 });
  expect(change).toMatchObject({ status: "fail", error: "SIBLINGS" });
  const compare = answer(pod, "pune", { f: "cas", key: "x", from: "A", to: "C" });
  expect(compare).toMatchObject({ status: "fail", error: "CAS_MISMATCH" });
  expect(answer(pod, "mumbai", { f: "delete", key: "x" })?.status).toBe("ok");
  expect(shows(pod, three, "x")).toEqual([null, null, null]);
});

test("[E186] a partial update resolves sets by union and counters by maximum", () => {
  const pod = siblingsPod(three, { r: 1, w: 1 }, { antiEntropyMs: 1000 });
  pod.partition(["mumbai"], ["pune", "delhi"]);
  const change = (site: string, by: number) => {
    answer(pod, site, { f: "add", key: "cart", value: `of ${site}` });
    answer(pod, site, { f: "increment", key: "votes", by });
  };
  change("mumbai", 2);
  change("pune", 3);
  pod.heal();
  pod.advance(2500);
  expect(answer(pod, "delhi", { f: "add", key: "cart", value: "of delhi" })?.status).toBe("ok");
  expect(answer(pod, "delhi", { f: "increment", key: "votes", by: 1 })).toMatchObject({ value: 4 });
  const all = ["of delhi", "of mumbai", "of pune"];
  expect(shows(pod, three, "cart")).toEqual([all, all, all]);
  expect(shows(pod, three, "votes")).toEqual([4, 4, 4]);
});

test("[E186] read repair sends every sibling", () => {
  const pod = siblingsPod(three, { r: 3, w: 1 }, { readRepair: "blocking" });
  pod.partition(["mumbai"], ["pune", "delhi"]);
  answer(pod, "mumbai", put("x", "A"));
  answer(pod, "pune", put("x", "B"));
  pod.heal();
  expect(read(pod, "delhi").value).toEqual(both);
  expect(shows(pod, three, "x")).toEqual([both, both, both]);
});

test("[E186] a coordinator's later write carries its earlier one", () => {
  const pod = siblingsPod(three, { r: 1, w: 1 });
  pod.partition(["mumbai", "pune"], ["delhi"]);
  answer(pod, "mumbai", put("x", "A"));
  pod.heal();
  answer(pod, "mumbai", put("x", "B"));
  expect(shows(pod, ["delhi"], "x")).toEqual([both]);
  const { context } = read(pod, "delhi");
  answer(pod, "delhi", put("x", "C"), context);
  expect(shows(pod, three, "x")).toEqual(["C", "C", "C"]);
});

test("[E168] under siblings, a non-owner's hints never expire", () => {
  const pod = siblingsPod(five, { r: 1, w: 1, sloppy: true }, { hintMs: 500 });
  const key = ["x", "y", "z", "u", "v", "w"].find((each) => {
    answer(pod, "lima", put(each, "old"));
    return pod.snapshot("lima").keys[each] === undefined;
  });
  if (key === undefined) throw new Error("lima owns every key");
  const owners = five.filter((site) => pod.snapshot(site).keys[key] !== undefined);
  pod.partition(["lima"], five.slice(0, 4));
  pod.advance(4000);
  expect(answer(pod, "lima", put(key, "alone"))?.status).toBe("ok");
  pod.advance(5000);
  pod.heal();
  pod.advance(5000);
  const shown = { siblings: expect.arrayContaining(["old", "alone"]) };
  expect(shows(pod, owners, key)).toEqual(owners.map(() => shown));
});

/** A key whose owners, among the five sites, do not include Lima. */
const notAtLima = "w";

/** Isolates Lima, which writes "alone", reads only that and replaces it. Returns the value after the heal. */
function valueAfterIsolation(pod: Pod): unknown {
  pod.partition(["lima"], five.slice(0, 4));
  pod.advance(4000);
  answer(pod, "lima", put(notAtLima, "alone"));
  answer(pod, "lima", put(notAtLima, "again"), read(pod, "lima", notAtLima).context);
  pod.heal();
  pod.advance(5000);
  return read(pod, "mumbai", notAtLima).value;
}

/** Lima, a non-owner, writes "unread" and forgets it. Once isolated, it writes and replaces another value. */
function valueAfterNonOwnerReturns(firstWriter: string): unknown {
  const pod = siblingsPod(five, { r: 2, w: 2, sloppy: true });
  answer(pod, firstWriter, put(notAtLima, "first"));
  expect(shows(pod, ["lima"], notAtLima)).toEqual([null]);
  answer(pod, "lima", put(notAtLima, "unread"), read(pod, "lima", notAtLima).context);
  return valueAfterIsolation(pod);
}
const withUnread = { siblings: expect.arrayContaining(["unread", "again"]) };

test("[E187] a non-owner's forgotten write stays a sibling if it built on another site's", () => {
  expect(valueAfterNonOwnerReturns("mumbai")).toEqual(withUnread);
});

test("[E187] a non-owner's forgotten write stays a sibling if it built only on its own", () => {
  expect(valueAfterNonOwnerReturns("lima")).toEqual(withUnread);
});

test("[E187] a non-owner's write from before its restart stays a sibling", () => {
  const pod = siblingsPod(five, { sloppy: true });
  answer(pod, "lima", put(notAtLima, "unread"));
  // This compacts the journal, which then has no record of the write.
  pod.feed("lima", { type: "dismiss-discarded" });
  pod.crash("lima");
  pod.restart("lima");
  expect(valueAfterIsolation(pod)).toEqual(withUnread);
});

test("[E187] a non-owner's write stays a sibling after it has written more keys than it remembers", () => {
  const pod = siblingsPod(five, { sloppy: true });
  answer(pod, "lima", put(notAtLima, "unread"));
  for (let n = 0; n < limits.keysPerSite; n += 1) answer(pod, "lima", put(`key ${n}`, "filler"));
  expect(valueAfterIsolation(pod)).toEqual(withUnread);
});

test("[E187] a non-owner's writes take one entry in a context once all have been read", () => {
  const pod = siblingsPod(five);
  const sizes = Array.from({ length: 30 }, (_, n) => {
    answer(pod, "lima", put(notAtLima, `blind ${n}`));
    answer(pod, "lima", put(`other ${n}`, "between"));
    const { context } = read(pod, "lima", notAtLima);
    answer(pod, "lima", put(notAtLima, `resolved ${n}`), context);
    return Object.keys(context).length;
  });
  expect(new Set(sizes).size).toBe(1);
  expect(read(pod, "mumbai", notAtLima).value).toBe("resolved 29");
});

test("[E187] a context stops growing however often its writer restarts", () => {
  const pod = siblingsPod();
  const sizes = Array.from({ length: 40 }, (_, n) => {
    const { context } = read(pod, "pune");
    answer(pod, "pune", put("x", `${n}`), context);
    answer(pod, "pune", put(`other ${n}`, "between"));
    pod.crash("pune");
    pod.restart("pune");
    return Object.keys(context).length;
  });
  expect(sizes.at(-1)).toBe(sizes.at(20));
  expect(shows(pod, three, "x")).toEqual(["39", "39", "39"]);
});

test("[E187] a context from before a reset replaces nothing", () => {
  const pod = siblingsPod();
  answer(pod, "mumbai", put("x", "before"));
  const { context } = read(pod, "pune");
  pod.configure({}, 2, null);
  answer(pod, "mumbai", put("x", "unread"));
  answer(pod, "pune", put("x", "late"), context);
  expect(read(pod, "delhi").value).toEqual({ siblings: ["unread", "late"] });
});

test("[E14] [E187] an inherited value is replaced only by a session that has read it", () => {
  const pod = quorumPod(three);
  answer(pod, "mumbai", put("x", "inherited"));
  pod.configure({ merge: "siblings" }, 2, "mumbai");
  pod.deliver();
  answer(pod, "pune", put("x", "blind"));
  const { value, context } = read(pod, "delhi");
  expect(value).toEqual({ siblings: ["inherited", "blind"] });
  answer(pod, "delhi", put("x", "both"), context);
  expect(shows(pod, three, "x")).toEqual(["both", "both", "both"]);
});

test("[E162] [E187] a hint waits for the coordinator's disk, so no two writes share a sequence number", () => {
  const pod = siblingsPod(three, {}, { hintMs: 10_000 });
  pod.slowDisk(true);
  pod.op("mumbai", put("x", "not on disk"));
  pod.advance(2000);
  pod.crash("mumbai");
  pod.slowDisk(false);
  pod.restart("mumbai");
  pod.advance(100);
  const { context } = read(pod, "pune");
  answer(pod, "mumbai", put("x", "unread"));
  answer(pod, "pune", put("x", "late"), context);
  expect(read(pod, "delhi").value).toEqual({ siblings: ["unread", "late"] });
});

test("[E187] a stand-in keeps a guest when the owners confirm only its own earlier write", () => {
  const pod = siblingsPod(five, { sloppy: true });
  for (const site of ["pune", "delhi", "lagos"]) pod.cut("mumbai", site);
  pod.advance(4000);
  pod.skew("mumbai", -1000);
  pod.slowDisk(true);
  const flush = (...sites: readonly string[]) => {
    for (const site of sites) {
      pod.settleDisk(site);
      pod.deliver();
    }
  };
  pod.op("lima", put(notAtLima, "own"));
  flush("lima", "mumbai");
  for (const value of ["first guest", "second guest"]) {
    const id = pod.op("mumbai", put(notAtLima, value));
    flush("mumbai", "lima");
    expect(pod.outcomes.get(id)?.status).toBe("ok");
  }
  pod.restart("mumbai", "lost");
  pod.slowDisk(false);
  flush(...five);
  pod.advance(3000);
  expect(shows(pod, ["delhi"], notAtLima)).toEqual([{ siblings: ["own", "first guest", "second guest"] }]);
});

test("[E168] [E187] a guest goes to the new owners when the one it was kept for leaves", () => {
  const pod = siblingsPod(five, { n: 2, sloppy: true });
  const { view } = pod.snapshot("lima");
  if (view === null) throw new Error("lima has no view");
  const [first = "", second = ""] = createRing(view.members).from("x");
  pod.crash(second);
  pod.advance(4000);
  expect(answer(pod, first, put("x", "guest"))?.status).toBe("ok");
  pod.restart(first, "lost");
  const members = view.members.filter((site) => site !== second);
  // With one replica, the stand-in does not become an owner itself.
  const next = {
    ...view,
    number: 2,
    members,
    cluster: { ...view.cluster, quorum: { ...view.cluster.quorum, n: 1, r: 1, w: 1 } },
  };
  for (const site of members) pod.feed(site, { type: "coordination", message: { type: "view", view: next } });
  pod.advance(3000);
  expect(shows(pod, [first], "x")).toEqual(["guest"]);
});

test("[E186] the number of siblings is bounded", () => {
  const pod = siblingsPod(three, { r: 1, w: 3 });
  for (let n = 1; n <= 12; n += 1) answer(pod, three[n % 3] ?? "", put("x", `${n}`));
  expect(answer(pod, "pune", put("x", "13"))).toMatchObject({ error: "TOO_MANY_SIBLINGS" });
  const { context } = read(pod, "pune");
  expect(answer(pod, "pune", put("x", "all of them"), context)?.status).toBe("ok");
  expect(shows(pod, three, "x")).toEqual(["all of them", "all of them", "all of them"]);
});

test("[E3] [E186] siblings and what they had replaced survive a restart", () => {
  const pod = podWithSiblings();
  for (const site of three) {
    pod.crash(site);
    pod.restart(site);
  }
  expect(shows(pod, three, "x")).toEqual([both, both, both]);
  const { context } = read(pod, "mumbai");
  answer(pod, "mumbai", put("x", "C"), context);
  pod.crash("pune");
  pod.restart("pune");
  pod.advance(2000);
  expect(shows(pod, three, "x")).toEqual(["C", "C", "C"]);
});
