import { expect, test } from "vitest";
import { cluster, records, runningPod, statusOf, trio } from "./helpers";
import { createPod } from "./pod";

test("[C10] a silent site is suspect after one and a half heartbeats and dead after the timeout", () => {
  const pod = runningPod({ detector: { heartbeatMs: 1000, timeoutMs: 3000 } });
  pod.run(900);
  pod.life("delhi").cut = true;
  const lastBeat = pod.now();
  pod.run(1400);
  expect(statusOf(pod, "delhi")).toBe("alive");
  pod.run(100);
  expect(statusOf(pod, "delhi")).toBe("suspect");
  pod.run(1450);
  expect(statusOf(pod, "delhi")).toBe("suspect");
  pod.run(lastBeat + 3000 - pod.now());
  expect(statusOf(pod, "delhi")).toBe("dead");
});

test("[C11] a closed connection is a hint: suspect at once, dead no earlier than any silent site", () => {
  const pod = runningPod();
  pod.run(900);
  pod.crash("delhi");
  expect(statusOf(pod, "delhi")).toBe("suspect");
  pod.run(2900);
  expect(statusOf(pod, "delhi")).toBe("suspect");
  pod.run(100);
  expect(statusOf(pod, "delhi")).toBe("dead");
  pod.close("pune");
  pod.run(0);
  expect(records(pod, "detect").at(-1)).toMatchObject({ target: "pune", state: "suspect" });
});

test("[C10] a hidden page that falls silent is asleep, and is replaced all the same", () => {
  const pod = runningPod();
  pod.life("mumbai").hidden = true;
  pod.run(1000);
  pod.life("mumbai").cut = true;
  pod.run(3500);
  expect(statusOf(pod, "mumbai")).toBe("asleep");
  expect(pod.view()).toMatchObject({ primary: "pune", epoch: 2 });
});

test("[C10] a heartbeat brings a dead site back, a reopened connection alone does not", () => {
  const pod = runningPod();
  const delhi = pod.life("delhi");
  delhi.frozen = true;
  pod.run(4000);
  expect(statusOf(pod, "delhi")).toBe("dead");
  pod.reconnect("delhi");
  pod.run(100);
  expect(statusOf(pod, "delhi")).toBe("dead");
  delhi.frozen = false;
  pod.run(1000);
  expect(statusOf(pod, "delhi")).toBe("alive");
});

test("[C14] after its own pause the coordinator declares no site dead and restarts the timers", () => {
  const pod = runningPod();
  pod.life("delhi").cut = true;
  pod.run(1000);
  pod.suspend(10_000);
  expect(trio.map((site) => statusOf(pod, site))).not.toContain("dead");
  expect(records(pod, "note").at(-1)?.text).toContain("was paused for 10.0 s");
  pod.run(2950);
  expect(statusOf(pod, "delhi")).toBe("suspect");
  pod.run(100);
  expect(statusOf(pod, "delhi")).toBe("dead");
  expect(pod.view()).toMatchObject({ primary: "mumbai", epoch: 1 });
});

test("[C14] a busy server's delay is deducted from every site's silence", () => {
  const pod = runningPod({ detector: { heartbeatMs: 1000, timeoutMs: 3000 } });
  pod.run(900);
  pod.life("delhi").cut = true;
  // For four seconds it ticks only twice a second, each time 400 ms late.
  for (let look = 0; look < 9; look += 1) pod.suspend(450);
  expect(trio.map((site) => statusOf(pod, site))).toEqual(["alive", "alive", "alive"]);
  expect(records(pod, "note").filter(({ text }) => text.includes("running slowly"))).toHaveLength(1);
  pod.run(1_500);
  expect(statusOf(pod, "delhi")).toBe("suspect");
  pod.run(1_500);
  expect(statusOf(pod, "delhi")).toBe("dead");
  expect(statusOf(pod, "pune")).toBe("alive");
});

test("[C14] repeated pauses over half a second are noted once and do not mask a dead site", () => {
  const pod = runningPod({ detector: { heartbeatMs: 1000, timeoutMs: 3000 } });
  pod.run(900);
  pod.crash("delhi");
  for (let pause = 0; pause < 8; pause += 1) {
    pod.suspend(700);
    pod.run(1000);
  }
  expect(trio.map((site) => statusOf(pod, site))).toEqual(["alive", "alive", "dead"]);
  expect(records(pod, "note").filter(({ text }) => /was paused|running slowly/.test(text))).toHaveLength(1);
});

test("[C14] a coordinator pause does not revive dead sites", () => {
  const pod = runningPod();
  pod.crash("delhi");
  pod.run(4000);
  pod.suspend(5000);
  pod.run(200);
  expect(statusOf(pod, "delhi")).toBe("dead");
});

test("an unoccupied site is empty; a restart monitors only the last primary and sync set", () => {
  const pod = createPod({ sites: trio, cluster: cluster() });
  pod.join("mumbai");
  pod.run(5000);
  expect(statusOf(pod, "delhi")).toBe("empty");
  pod.stop();
  pod.crash("mumbai");
  pod.start();
  pod.run(3100);
  expect(trio.map((site) => statusOf(pod, site))).toEqual(["dead", "empty", "empty"]);
});

test("every status change is recorded with its evidence", () => {
  const pod = runningPod();
  pod.life("delhi").cut = true;
  pod.run(4000);
  pod.mend("delhi");
  pod.run(1100);
  const findings = records(pod, "detect").filter(({ target }) => target === "delhi");
  expect(findings.map(({ state }) => state)).toEqual(["alive", "suspect", "dead", "alive"]);
  expect(findings[2]?.evidence).toBe("No heartbeat for 3.0 s. The failure timeout is 3.0 s.");
  expect(findings[3]?.evidence).toBe("A heartbeat arrived after 5.0 s of silence.");
});
