/** The meter against its naive twin: the longest silence while a probe at every site writes ten times a second. */

import { expect, test } from "vitest";
import { presets } from "@/lib/cluster/presets/all";
import { assert } from "@/lib/kernel/assert";
import { usesConsensus } from "@/lib/protocol/deciders";
import { planOf } from "@/lib/simulator/scenario/plan";
import { runPlan } from "@/lib/simulator/sim/run";
import { parseCase, randomCase, settleMs, warmUpMs } from "../soak/claims/case";
import { seedRange } from "../support/seeds";

/** An outage may begin with the last write, up to a second before its fault. */
const toleranceMs = 1000;

/**
 * Every site has a client. Those that are not among the last `writers` stop well before the first fault, and start
 * again after the last if they `resume`.
 */
function play(text: string, writers: number, resume = false) {
  const { preset, sites, steps } = parseCase(text);
  let atMs = warmUpMs;
  const timeline = steps.flatMap((step) => {
    if ("waitMs" in step) atMs += step.waitMs;
    return "verb" in step ? { ...step.verb, atMs } : [];
  });
  const traffic = sites.map((site, i) => ({
    session: site,
    site,
    everyMs: 100,
    mix: { increment: 1 },
    // Where keys have different replicas, one key is not enough.
    keys: Array.from({ length: 8 }, (_, n) => `${site}-${n}`),
    ...(i < sites.length - writers && { toMs: 2000 }),
  }));
  const resumed = traffic.flatMap(({ toMs, ...client }) =>
    resume && toMs ? { ...client, session: `${client.session}-again`, fromMs: atMs } : [],
  );
  const durationMs = atMs + settleMs;
  const plan = planOf({
    name: "x",
    sites,
    cluster: { preset },
    network: { delayMs: 5 },
    durationMs,
    timeline,
    traffic: [...traffic, ...resumed],
  });
  assert(plan.ok, "the scenario is valid");
  const { report, events } = runPlan(plan.value, { detail: "outline", checks: [] });
  const { ops, metrics, config } = report;
  const promotion = events.findLast(
    (event) => event.kind === "role" && event.role === "primary" && event.atMs < durationMs,
  );
  /** When the last leader was elected. After a split vote, that is one election timeout later. */
  const electedMs = usesConsensus(config) ? (promotion?.atMs ?? 0) : 0;
  const ackedMs = ops.flatMap(({ status, retMs }) =>
    status === "ok" ? Math.min(retMs ?? 0, durationMs) : [],
  );
  const silences = [...ackedMs.sort((a, b) => a - b), durationMs].map(
    (ms, i, all) => ms - (all[i - 1] ?? ms),
  );
  const hasRecovered = (silences.at(-1) ?? 0) < toleranceMs;
  const silenceMs = Math.max(...silences);
  const silentFromMs = ackedMs[silences.indexOf(silenceMs) - 1] ?? 0;
  const lastServedMs = ops.flatMap(({ session, status, retMs }) =>
    session === sites.at(-1) && status === "ok" && (retMs ?? 0) <= silentFromMs ? (retMs ?? 0) : [],
  );
  /** How long before the longest silence the last site's client had already stopped being served. */
  const stalledEarlyMs = silentFromMs - Math.max(0, ...lastServedMs);
  return { config, downMs: metrics.downMs, silenceMs, stalledEarlyMs, hasRecovered, electedMs };
}

/** An idle site was last heard up to a heartbeat before the fault, so its timeout ends that much sooner. */
const heartbeatMs = 1000;

/** An idle primary's timeout ends sooner, so it drops its standby just before it loses the coordinator. A busy one cannot. */
const timeoutDecides = "kafka 2 quiet | crash B | 1.5s | cut BA | 1.5s | lose-server A";

/** The primary could write until its lease ends, but the only active client cannot reach it. */
const loneClientStallsFirst = "postgres-async 4 quiet | cut DB | 8s | isolate A";

/** In the idle run, both sites stand for election at the heal, and split the vote. */
const splitVote = "mongodb-replica-set 2 quiet | cut BA | 8s | heal";

test.each([...seedRange(presets.length).map(randomCase), timeoutDecides, loneClientStallsFirst, splitVote])(
  "[H9] idle clients neither add nor hide an outage after %s",
  (text) => {
    const probed = play(text, Infinity);
    expect(probed.downMs).toBeGreaterThan(probed.silenceMs - toleranceMs);
    // A semi-synchronous primary starts to wait for its replicas only with a write.
    const { ack, detector } = probed.config;
    const unstartedMs = ack === "semi" ? detector.timeoutMs : 0;
    for (const writers of [0, 1]) {
      const { downMs, electedMs } = play(text, writers);
      // An outage begins at the last acknowledgement (H8), which for a lone client is its own.
      const earlierMs = writers === 1 ? Math.min(probed.stalledEarlyMs, detector.timeoutMs) : 0;
      const laterMs = Math.min(Math.max(0, electedMs - probed.electedMs), detector.timeoutMs);
      expect(downMs).toBeLessThan(probed.downMs + earlierMs + laterMs + toleranceMs);
      // The probes' lasting outage says nothing about a run that really recovered.
      if (!probed.hasRecovered && play(text, writers, true).hasRecovered) continue;
      expect(downMs).toBeGreaterThan(probed.silenceMs - toleranceMs - heartbeatMs - unstartedMs);
    }
  },
);
