import { expect, test } from "vitest";
import type { Report } from "../../../../lib/protocol/report";
import { planOf } from "../../../../lib/simulator/scenario/plan";
import type { ScenarioInput } from "../../../../lib/simulator/scenario/schema";
import { runPlan } from "../../../../lib/simulator/sim/run";

const sites = ["mumbai", "virginia", "lima"];

function run(
  scenario: Omit<ScenarioInput, "name" | "sites" | "cluster">,
  readFrom: "local" | "primary" = "local",
) {
  const cluster = { mode: "active-active", merge: "certify", readFrom } as const;
  const plan = planOf({ name: "certify", sites, cluster, ...scenario });
  if (!plan.ok) throw new Error(`${plan.error.path}: ${plan.error.expected}`);
  return runPlan(plan.value);
}

const put = (atMs: number, session: string, site: string, value: string, key = "x") =>
  ({ atMs, do: "op", session, site, op: { f: "put", key, value } }) as const;
const get = (atMs: number, session: string, site: string) =>
  ({ atMs, do: "op", session, site, op: { f: "get", key: "x" } }) as const;
const outcome = ({ ops }: Report, id: string) => {
  const op = ops.find((each) => each.id === id);
  return [op?.status, op?.error ?? op?.value];
};

test("[M70] the first of two concurrent writes to a key wins; different keys do not conflict", () => {
  const { report } = run({
    durationMs: 6000,
    timeline: [
      put(3000, "a", "mumbai", "A"),
      put(3010, "b", "virginia", "B"),
      put(3010, "c", "lima", "C", "y"),
      put(4000, "b", "virginia", "B again"),
    ],
  });
  expect(outcome(report, "a:1")).toEqual(["ok", null]);
  expect(outcome(report, "b:1")).toEqual(["fail", "CERTIFICATION_FAILED"]);
  expect(outcome(report, "c:1")).toEqual(["ok", null]);
  // The retry is based on the newer version and passes certification.
  expect(outcome(report, "b:2")).toEqual(["ok", null]);
  expect(report.ledger).toMatchObject({ silentlyLost: 0, erased: 0, unaccounted: 0, merged: 0 });
});

test("[M70] conflicting increments are retried, so none of 100 is refused", () => {
  const add = (site: string, n: number) =>
    ({ atMs: 3000 + n, do: "op", session: `${site}-${n}`, site, op: { f: "increment", key: "n" } }) as const;
  const timeline = Array.from({ length: 50 }, (_, n) => [add("mumbai", n), add("lima", n)]).flat();
  const { report } = run({ durationMs: 6000, timeline });
  expect(new Set(report.ops.map(({ status }) => status))).toEqual(new Set(["ok"]));
  expect(report.final.virginia?.keys.n).toBe(100);
});

test("[M70] two writes of one site to one key wait for each other instead of conflicting", () => {
  const timeline = [1, 2, 3].map((n) => put(3000 + n, "b", "virginia", `B${n}`));
  const { report } = run({ durationMs: 6000, timeline });
  expect(report.ops.map(({ status }) => status)).toEqual(["ok", "ok", "ok"]);
  expect(Object.values(report.final).map(({ keys }) => keys.x)).toEqual(["B3", "B3", "B3"]);
});

test("[M72] a write is acknowledged once applied locally; other sites may still be stale", () => {
  const timeline = [
    put(3000, "b", "virginia", "new"),
    ...[3202, 3203].map((atMs) => get(atMs, "b", "virginia")),
    get(3110, "c", "lima"),
  ];
  const { report } = run({ durationMs: 6000, timeline });
  expect(outcome(report, "b:2")).toEqual(["ok", "new"]);
  expect(outcome(report, "c:1")).toEqual(["ok", null]);
  const written = report.ops.find(({ id }) => id === "b:1");
  expect(written?.servedBy).toBe("virginia");
});

test("[M75] without checkQuorum a minority queues writes and serves reads", () => {
  const plan = planOf({
    name: "a group that waits",
    sites,
    durationMs: 16_000,
    timeoutMs: 10_000,
    cluster: { mode: "active-active", merge: "certify", raft: { checkQuorum: false } },
    timeline: [
      put(1000, "a", "mumbai", "before"),
      { atMs: 2000, do: "partition", groups: [["lima"], ["mumbai", "virginia"]] },
      put(9000, "c", "lima", "patient"),
      get(9000, "d", "lima"),
      { atMs: 11_000, do: "heal" },
    ],
  });
  if (!plan.ok) throw new Error(plan.error.expected);
  const { report } = runPlan(plan.value);
  expect(outcome(report, "d:1")).toEqual(["ok", "before"]);
  const waited = report.ops.find(({ id }) => id === "c:1");
  expect(waited?.status).toBe("ok");
  expect(waited?.retMs).toBeGreaterThan(11_000);
});

test("[M73] a minority site refuses requests and rejoins after the heal", () => {
  const { report } = run({
    durationMs: 16_000,
    timeline: [
      put(1000, "a", "mumbai", "before"),
      { atMs: 2000, do: "partition", groups: [["lima"], ["mumbai", "virginia"]] },
      put(9000, "c", "lima", "alone"),
      get(9000, "c", "lima"),
      put(9000, "b", "virginia", "majority"),
      { atMs: 11_000, do: "heal" },
      get(14_000, "d", "lima"),
    ],
  });
  expect(outcome(report, "c:1")).toEqual(["fail", "UNAVAILABLE"]);
  expect(outcome(report, "c:2")).toEqual(["fail", "UNAVAILABLE"]);
  expect(outcome(report, "b:1")).toEqual(["ok", null]);
  expect(outcome(report, "d:1")).toEqual(["ok", "majority"]);
});

test("[M73] writes wait during a membership change and commit afterwards", () => {
  const { report } = run({
    durationMs: 14_000,
    timeline: [{ atMs: 3000, do: "crash", site: "mumbai" }, put(6500, "b", "virginia", "held")],
    timeoutMs: 10_000,
  });
  const [held] = report.ops;
  expect(held).toMatchObject({ status: "ok", servedBy: "virginia" });
});

test("[M73] a paused site is expelled for two timeouts after resuming", () => {
  const { report } = run({
    durationMs: 20_000,
    timeline: [
      { atMs: 3000, do: "pause", site: "lima", forMs: 5000 },
      ...[8500, 13_500, 15_000].map((atMs) => put(atMs, "c", "lima", `${atMs}`)),
    ],
  });
  expect(report.ops.map(({ status }) => status)).toEqual(["fail", "fail", "ok"]);
});

test("[M70] every site in the component is a primary, and data survives mode changes", () => {
  const { report, events } = run({
    durationMs: 20_000,
    timeline: [
      put(2000, "a", "mumbai", "certified"),
      { atMs: 4000, do: "configure", cluster: { merge: "crdt" } },
      get(8000, "b", "lima"),
      put(9000, "b", "lima", "merged"),
      { atMs: 11_000, do: "configure", cluster: { merge: "certify" } },
      put(16_000, "c", "virginia", "certified again"),
    ],
  });
  expect(outcome(report, "b:1")).toEqual(["ok", "certified"]);
  expect(outcome(report, "c:1")).toEqual(["ok", null]);
  expect(Object.values(report.final).map(({ role }) => role)).toEqual(["primary", "primary", "primary"]);
  expect(report.ledger.unaccounted + report.ledger.erased).toBe(0);
  const views = events.filter((event) => event.kind === "view");
  expect(new Set(views.map(({ primary }) => primary))).toEqual(new Set([null]));
});
