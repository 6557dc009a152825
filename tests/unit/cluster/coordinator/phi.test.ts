import { expect, test } from "vitest";
import {
  add,
  createArrivalWindow,
  phiExponential,
  phiNormal,
} from "../../../../lib/cluster/coordinator/detector";
import type { SiteId } from "../../../../lib/protocol/ids";
import { records, runningPod, statusOf } from "./helpers";

const steady = createArrivalWindow(1000);
for (let beat = 0; beat < 120; beat += 1) add(steady, 1000);

/** Reference formula using the built-in logarithm. */
const akka = (y: number) => Math.log10(1 + Math.exp(y * (1.5976 + 0.070566 * y * y)));

test("[C95] the series approximation matches Akka's phi formula", () => {
  for (let silent = 500; silent <= 4000; silent += 35) {
    const y = (silent - 1000 - 1500) / 100;
    const exact = akka(y);
    if (Number.isFinite(exact)) expect(phiNormal(steady, silent, 1500)).toBeCloseTo(exact, 9);
  }
  // Reference: with a 1.5 s pause, phi reaches 8 at about 3.02 s.
  expect(phiNormal(steady, 3000, 1500)).toBeLessThan(8);
  expect(phiNormal(steady, 3080, 1500)).toBeGreaterThan(8);
});

test("[C95] a site is declared dead above phi 8, with the value as evidence", () => {
  const pod = runningPod({ detector: { kind: "phi", heartbeatMs: 1000, timeoutMs: 3000 } });
  pod.run(60_000);
  pod.life("delhi").cut = true;
  pod.run(2300);
  expect(statusOf(pod, "delhi")).toBe("alive");
  pod.run(1900);
  expect(statusOf(pod, "delhi")).toBe("dead");
  const evidence = records(pod, "detect").filter(({ target }) => target === "delhi");
  expect(evidence.at(-1)?.evidence).toMatch(
    /^No heartbeat for 3\.\d s\. Phi is \d+\.\d, above the threshold of 8\.$/,
  );
});

test("[C95] the exponential form takes over 18 s at a beat a second", () => {
  expect(phiExponential(steady, 18_400)).toBeLessThan(8);
  expect(phiExponential(steady, 18_500)).toBeGreaterThan(8);
  const pod = runningPod({ detector: { kind: "phi-exponential", heartbeatMs: 1000, timeoutMs: 3000 } });
  pod.run(5000);
  pod.life("delhi").cut = true;
  pod.run(17_000);
  expect(statusOf(pod, "delhi")).toBe("suspect");
  pod.run(4000);
  expect(statusOf(pod, "delhi")).toBe("dead");
});

test("[C97] the lease detector declares a holder dead at expiry, never earlier", () => {
  const pod = runningPod({ detector: { kind: "lease", heartbeatMs: 1000, timeoutMs: 3000 } });
  pod.run(900);
  pod.life("mumbai").cut = true;
  pod.run(2950);
  expect(statusOf(pod, "mumbai")).toBe("alive");
  pod.run(200);
  expect(records(pod, "detect").at(-1)).toMatchObject({
    target: "mumbai",
    evidence: "Its lease has expired.",
  });
});

test("[C98] peer reports count only if the site's heartbeat is also overdue", () => {
  const pod = runningPod({
    preset: "redis-sentinel",
    detector: { heartbeatMs: 1000, timeoutMs: 3000 },
    monitors: { quorum: 1 },
  });
  const accuse = [{ site: "mumbai" as SiteId, state: "dead" as const }];
  pod.life("delhi").peers = accuse;
  pod.run(2000);
  expect(statusOf(pod, "mumbai")).toBe("alive");
  pod.life("delhi").peers = [];
  pod.run(1000);
  pod.life("mumbai").cut = true;
  pod.run(6000);
  expect(statusOf(pod, "mumbai")).toBe("suspect");
  pod.life("delhi").peers = accuse;
  pod.run(1100);
  expect(statusOf(pod, "mumbai")).toBe("dead");
});

test.each(["phi", "phi-exponential"] as const)(
  "[C95] %s detects a second failure as soon as the first",
  (kind) => {
    const pod = runningPod({ detector: { kind, heartbeatMs: 1000, timeoutMs: 3000 } });
    function secondsToDetect(): number {
      pod.run(20_000);
      pod.life("delhi").cut = true;
      const statuses = Array.from({ length: 60 }, () => {
        pod.run(1000);
        return statusOf(pod, "delhi");
      });
      pod.life("delhi").cut = false;
      return statuses.indexOf("dead");
    }
    const first = secondsToDetect();
    expect(first).toBeGreaterThan(0);
    expect(secondsToDetect()).toBe(first);
  },
);
