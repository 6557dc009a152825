import { describe, expect, test } from "vitest";
import { loadSandboxIfNeeded } from "@/lib/cluster/quickjs/for-rules";
import type { Cluster } from "@/lib/protocol/cluster";
import { mergeRules } from "@/lib/protocol/cluster";
import type { Operation } from "@/lib/protocol/operation";
import { manyWritersPod } from "./active-active-pod";

const three = ["delhi", "mumbai", "pune"] as const;
type Pod = ReturnType<typeof manyWritersPod>;

function podWith(tombstoneMs: Cluster["repair"]["tombstoneMs"], axes: Partial<Cluster> = {}): Pod {
  const repair = { hintMs: 0, readRepair: "none", antiEntropyMs: 1000, tombstoneMs } as const;
  return manyWritersPod(three, { merge: "lww", ...axes, repair });
}
const put = (key: string, value: string): Operation => ({ f: "put", key, value });
const remove = (key: string): Operation => ({ f: "delete", key });
const shown = (pod: Pod, key: string) => three.map((id) => pod.snapshot(id).keys[key]?.value ?? null);
const remembered = (pod: Pod) => three.map((id) => pod.snapshot(id).tombstones);
const notes = (pod: Pod) => pod.traced.flatMap(({ event }) => (event.kind === "note" ? [event.text] : []));

/** Everybody has x, pune is cut off, and delhi deletes it. */
function deletedWithout(pod: Pod): void {
  pod.op("delhi", put("x", "undead"));
  pod.advance(100);
  pod.partition(["pune"]);
  pod.op("delhi", remove("x"));
  pod.advance(100);
}

describe("purging tombstones by causal stability", () => {
  test("[M80] an absent site blocks the purge until it returns and receives the deletion", () => {
    const pod = podWith("stable");
    deletedWithout(pod);
    pod.advance(60_000);
    expect(remembered(pod)).toEqual([1, 1, 0]);
    pod.heal();
    pod.advance(5000);
    expect(shown(pod, "x")).toEqual([null, null, null]);
    expect(remembered(pod)).toEqual([0, 0, 0]);
    for (const id of three) {
      expect(pod.disk(id)).toContainEqual({ type: "forget", keys: ["x"] });
    }
  });

  test("[M80] a slow clock blocks the purge, since its writes could still lose to the deletion", () => {
    const pod = podWith("stable");
    pod.skew("pune", -10_000);
    pod.op("delhi", put("x", "old"));
    pod.op("delhi", remove("x"));
    pod.advance(8000);
    expect(remembered(pod)).toEqual([1, 1, 1]);
    pod.advance(6000);
    expect(remembered(pod)).toEqual([0, 0, 0]);
  });

  test("[M80] a purge survives a restart", () => {
    const pod = podWith("stable");
    pod.op("delhi", put("x", "old"));
    pod.op("delhi", remove("x"));
    pod.advance(5000);
    pod.crash("pune");
    pod.restart("pune");
    expect(pod.snapshot("pune").dataDigest).toBe(pod.snapshot("delhi").dataDigest);
    pod.partition(["pune"]);
    pod.advance(1000);
    expect(remembered(pod)).toEqual([0, 0, 0]);
  });

  test("[M81] a clock set back during downtime stamps no write below a purged tombstone", () => {
    const pod = podWith("stable");
    pod.op("delhi", put("x", "old"));
    pod.op("delhi", remove("x"));
    pod.advance(5000);
    expect(remembered(pod)).toEqual([0, 0, 0]);
    pod.crash("pune");
    pod.skew("pune", -3_600_000);
    pod.restart("pune");
    const id = pod.op("pune", put("x", "new"));
    pod.advance(100);
    expect(pod.outcomes.get(id)?.status).toBe("ok");
    expect(shown(pod, "x")).toEqual(["new", "new", "new"]);
    const deletion = pod.traced.find(({ event }) => event.kind === "append" && event.f === "delete")?.event;
    const anew = pod.traced.find(({ event }) => event.kind === "append" && event.op === id)?.event;
    const stampOf = (event: unknown) => (event as { wallMs: number }).wallMs;
    expect(stampOf(anew)).toBeGreaterThan(stampOf(deletion));
  });

  test("[M80] a recreated key beats an unpurged tombstone, however often it had been edited", () => {
    const pod = podWith("stable", { lww: { order: "couchbase", unit: "key", maxOffsetMs: null } });
    for (let n = 0; n < 5; n += 1) pod.op("delhi", put("x", `${n}`));
    pod.op("delhi", remove("x"));
    for (let ms = 0; remembered(pod).every((n) => n !== 0) || ms === 0; ms += 10) {
      expect(ms).toBeLessThan(10_000);
      pod.advance(10);
    }
    // One site has purged it; partition the others before they do.
    const first = three.find((id) => pod.snapshot(id).tombstones === 0) ?? "none";
    pod.op(first, put("x", "anew"));
    pod.advance(10);
    expect(shown(pod, "x")).toEqual(["anew", "anew", "anew"]);
  });

  test("[M83] a site that lost its disk refuses requests until it has caught up", () => {
    const pod = podWith("stable");
    pod.op("delhi", put("x", "old"));
    pod.op("delhi", remove("x"));
    pod.advance(100);
    pod.partition(["pune"]);
    pod.crash("pune");
    pod.restart("pune", "lost");
    const early = [pod.op("pune", put("x", "early")), pod.op("pune", { f: "get", key: "x" })];
    for (const id of early)
      expect(pod.outcomes.get(id)).toMatchObject({ status: "fail", error: "REBUILDING" });
    expect(pod.snapshot("pune").cannotWrite).toMatch(/has a new disk/);
    pod.heal();
    pod.advance(100);
    expect(pod.snapshot("pune").cannotWrite).toBeNull();
    const late = pod.op("pune", put("x", "late"));
    pod.advance(5000);
    expect(pod.outcomes.get(late)?.status).toBe("ok");
    expect(shown(pod, "x")).toEqual(["late", "late", "late"]);
  });

  test("[M83] no catch-up is needed if every site lost its disk", () => {
    const pod = podWith("stable");
    pod.op("delhi", put("x", "old"));
    pod.advance(100);
    for (const id of three) pod.crash(id);
    for (const id of three) pod.restart(id, "lost");
    pod.advance(100);
    const id = pod.op("pune", put("x", "new"));
    pod.advance(100);
    expect(pod.outcomes.get(id)?.status).toBe("ok");
    expect(shown(pod, "x")).toEqual(["new", "new", "new"]);
  });

  test("[M86] keep: tombstones are never purged", () => {
    const pod = podWith("keep");
    pod.op("delhi", remove("x"));
    pod.advance(60_000);
    expect(remembered(pod)).toEqual([1, 1, 1]);
  });

  test.each(mergeRules)(
    "[M86] under %s deleting every key leaves no state, and recreated keys are visible",
    (merge) => {
      const pod = podWith("stable", { merge });
      const writes: readonly Operation[] = [
        put("register", "v"),
        { f: "add", key: "set", value: 1 },
        { f: "patch", key: "record", field: "a", value: 1 },
        { f: "insert", key: "text", at: 0, text: "ab" },
      ];
      for (const op of writes) pod.op("delhi", op);
      pod.advance(100);
      for (const op of writes) pod.op("mumbai", remove(op.key));
      pod.advance(5000);
      expect(remembered(pod)).toEqual([0, 0, 0]);
      for (const id of three)
        expect(pod.disk(id)).toContainEqual(expect.objectContaining({ type: "forget" }));
      for (const op of writes) pod.op("pune", op);
      pod.advance(100);
      expect(pod.snapshot("delhi").merges[merge]).toEqual({
        register: "v",
        set: [1],
        record: { a: 1 },
        text: "ab",
      });
      expect(new Set(three.map((id) => pod.snapshot(id).dataDigest)).size).toBe(1);
    },
  );

  test("[M80] purges per round are bounded, and the snapshot counts the remaining tombstones", () => {
    const pod = podWith("stable");
    for (let n = 0; n < 300; n += 1) pod.op("delhi", remove(`k${n}`));
    const counts = new Set<number | undefined>();
    for (let ms = 0; ms < 6000; ms += 100) {
      pod.advance(100);
      counts.add(pod.snapshot("delhi").tombstones);
    }
    expect([...counts].filter((n) => n !== undefined && n > 0).sort()).toEqual([300, 44]);
    expect(remembered(pod)).toEqual([0, 0, 0]);
  });
});

describe("purging tombstones by age", () => {
  test("[M85] a site that returns within the grace period receives the deletion", () => {
    const pod = podWith(5000);
    deletedWithout(pod);
    pod.advance(4000);
    pod.heal();
    pod.advance(10_000);
    expect(shown(pod, "x")).toEqual([null, null, null]);
    expect(remembered(pod)).toEqual([0, 0, 0]);
  });

  test("[M85] a site that returns later resurrects the value everywhere, with a note", () => {
    const pod = podWith(5000);
    deletedWithout(pod);
    pod.advance(7000);
    expect(remembered(pod)).toEqual([0, 0, 0]);
    pod.heal();
    pod.advance(5000);
    expect(shown(pod, "x")).toEqual(["undead", "undead", "undead"]);
    expect(new Set(three.map((id) => pod.snapshot(id).dataDigest)).size).toBe(1);
    expect(notes(pod)).toContainEqual(
      'The key "x" is back, although delhi-client:2 had deleted it. Delhi dropped its tombstone after 5.0 s, and Pune was away for longer.',
    );
  });

  test("[M85] a resurrected value survives a restart", () => {
    const pod = podWith(5000);
    deletedWithout(pod);
    pod.advance(7000);
    pod.heal();
    pod.advance(5000);
    pod.crash("delhi");
    pod.restart("delhi");
    pod.advance(5000);
    expect(shown(pod, "x")).toEqual(["undead", "undead", "undead"]);
  });
});

test("[M45] an absent site blocks purging of merge ancestors, and each site names it", async () => {
  const code = "function merge(a, b, before) { return a + b - before; }";
  const app = { rules: [{ key: "likes", rule: "code" as const, code }] };
  await loadSandboxIfNeeded(app.rules);
  const pod = podWith("stable", { merge: "app", causal: true, app });
  const press = (id: string) => pod.op(id, { f: "increment", key: "likes", by: 1 });
  press("delhi");
  pod.advance(5000);
  pod.partition(["pune"]);
  for (let n = 0; n < 10; n += 1) {
    press(n % 2 === 0 ? "delhi" : "mumbai");
    pod.advance(100);
  }
  pod.advance(20_000);
  const away = { count: 11, lackedBy: [{ site: "pune", count: 10 }] };
  expect([pod.snapshot("delhi").versions, pod.snapshot("mumbai").versions]).toEqual([away, away]);
  pod.heal();
  pod.advance(20_000);
  for (const id of three) expect(pod.snapshot(id).versions).toEqual({ count: 1, lackedBy: [] });
  expect(shown(pod, "likes")).toEqual([11, 11, 11]);
});
