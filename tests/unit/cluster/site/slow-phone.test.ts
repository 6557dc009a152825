import { expect, test } from "vitest";
import { type Costs, createSlowPod } from "./slow-pod";

const seconds = 7;
const votesPerSec = 60;
const raft = { mode: "consensus", detector: { heartbeatMs: 500, timeoutMs: 3000 } } as const;

/** The class votes at the first `writers` sites in turn. */
function overload(pod: ReturnType<typeof createSlowPod>, writers: number, costs: Costs): void {
  pod.setCosts(costs);
  for (let n = 0; n < seconds * votesPerSec; n += 1) {
    pod.vote(n % writers);
    pod.wait(1000 / votesPerSec);
  }
}

test.each([
  { name: "Raft leader of 16", size: 16, writers: 16, cluster: raft, inputMs: 2, appendMs: 20 },
  { name: "Raft leader of 5", size: 5, writers: 1, cluster: raft, inputMs: 2, appendMs: 20, frameMs: 2 },
  { name: "primary with routed clients", size: 6, writers: 1, cluster: {}, inputMs: 4, appendMs: 20 },
  { name: "primary with forwarding replicas", size: 6, writers: 6, cluster: {}, inputMs: 3, appendMs: 20 },
])(
  "[E197] a slow $name keeps its role, and saves or rejects each vote within 2 s",
  ({ size, writers, cluster, ...costs }) => {
    const pod = createSlowPod(size, cluster);
    const { epoch } = pod.site(0).snapshot();
    overload(pod, writers, costs);
    const { position, replication } = pod.site(0).snapshot();
    pod.wait(2_000);
    const saved = pod.answers.filter(({ status }) => status === "ok");
    const rejected = pod.answers.filter((answer) => answer.status === "fail" && answer.error === "TOO_BUSY");
    expect(pod.site(0).snapshot()).toMatchObject({ role: "primary", epoch });
    expect(Math.max(...pod.answers.map(({ tookMs }) => tookMs))).toBeLessThan(2_000);
    expect(saved.length + rejected.length).toBe(seconds * votesPerSec);
    expect(saved.length / seconds).toBeGreaterThan(10);
    expect(position.lsn - (replication?.settledLsn ?? 0)).toBeLessThan(20);
    expect(pod.site(1).snapshot().keys.votes?.value).toBe(saved.length);
    expect([pod.site(0).inbound.isSlow(), pod.site(1).inbound.isSlow()]).toEqual([true, false]);
  },
);

test("[E197] a leader's confirmations overtake seconds' worth of forwarded requests", () => {
  const pod = createSlowPod(5, raft);
  const { epoch } = pod.site(0).snapshot();
  pod.setCosts({ inputMs: 8, appendMs: 20 });
  for (let n = 0; n < 200; n += 1) pod.vote(1 + (n % 4));
  pod.wait(10_000);
  expect(pod.site(0).snapshot()).toMatchObject({ role: "primary", epoch });
});

test("[E197] a leader that could not ship each write alone saves them all in batches, and stops once it is idle", () => {
  const pod = createSlowPod(5, raft);
  overload(pod, 5, { inputMs: 1, appendMs: 3, frameMs: 2 });
  pod.setCosts({ inputMs: 0, appendMs: 0 });
  pod.wait(1_000);
  expect(pod.answers.filter(({ status }) => status === "ok")).toHaveLength(seconds * votesPerSec);
  expect(Math.max(...pod.answers.map(({ tookMs }) => tookMs))).toBeLessThan(1_000);
  expect(pod.site(0).inbound.isSlow()).toBe(false);
  pod.vote(0);
  pod.wait(11);
  expect(pod.answers[seconds * votesPerSec]?.status).toBe("ok");
});

test("[E197] an active-active site accepts a write while it is seconds behind with replication", () => {
  const pod = createSlowPod(2, { mode: "active-active" });
  pod.setCosts({ inputMs: 10, appendMs: 0 });
  for (let n = 0; n < 200; n += 1) {
    pod.vote(1);
    pod.wait(1);
  }
  pod.vote(0);
  pod.wait(500);
  expect(pod.answers.at(-1)).toMatchObject({ status: "ok", servedBy: "site-0" });
  pod.wait(1_000);
  expect(pod.site(0).inbound.isSlow()).toBe(true);
  pod.wait(30_000);
  expect(pod.site(0).inbound.isSlow()).toBe(false);
});
