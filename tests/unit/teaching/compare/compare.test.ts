import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { decodeRunLink } from "@/app/_shared/player/decode-run-link";
import { encodeRunLink } from "@/app/_shared/player/run-link";
import { operationsOf } from "@/lib/analysis/history/operations";
import { countIn } from "@/lib/protocol/lab/since";
import { createSoloRun, type SoloRun } from "@/lib/simulator/playback/solo";
import { framesOf } from "@/lib/teaching/compare/frames";
import { architectures, type SituationId, scenarioOf, situationIds } from "@/lib/teaching/compare/situations";

/** Reads the trace and the engines. The page's sentences come from snapshots and meters instead. */
function factsOf(run: SoloRun) {
  const events = run.events();
  const ops = operationsOf(events);
  const saved = ops.filter(({ status }) => status === "ok");
  const fault = events.filter((event) => event.kind === "fault").findLast(({ verb }) => verb !== "mend");
  const from = (city: string) => saved.filter(({ session }) => session === city);
  const values = ["mumbai", "lima"].map((id) => Object.values(run.site(id)?.keys ?? {})[0]?.value);
  const sinceFault = saved.filter(({ callMs }) => callMs > (fault?.atMs ?? 0));
  const atLima = new Set<string>(
    events.flatMap((event) =>
      (event.kind === "append" || event.kind === "apply") && event.site === "lima" ? event.op : [],
    ),
  );
  return {
    saved,
    from,
    values,
    sinceFault,
    missingAtLima: saved.filter(({ id }) => !atLima.has(id)).length,
    fault: fault?.verb,
    failed: ops.filter(({ error }) => error !== null),
    limaRole: run.site("lima")?.role,
    servers: [...new Set(sinceFault.map(({ servedBy }) => servedBy))].sort().join(),
    isSaving: (site: string) =>
      saved.some((op) => op.servedBy === site && Number(op.retMs) > run.nowMs() - 500),
    received: (site: string) =>
      events.filter((event) => event.kind === "invoke" && event.site === site).length,
    latencies: (city: string) => [...new Set(from(city).map((op) => Number(op.retMs) - op.callMs))].join(),
    gapSeconds(writes: typeof saved) {
      const times = [...writes.map(({ retMs }) => Number(retMs)), run.nowMs()].sort((a, b) => a - b);
      return Math.max(...times.map((ms, i) => ms - (times[i - 1] ?? ms))) / 1000;
    },
    busyPct(site: string) {
      const samples = events
        .flatMap((event) => (event.kind === "load" && event.site === site ? event : []))
        .slice(-3);
      return samples.reduce((sum, { busyMs, forMs }) => sum + (100 * busyMs) / forMs, 0) / samples.length;
    },
  };
}

type Claim = (facts: ReturnType<typeof factsOf>, ...numbers: number[]) => boolean;
const isNear = (a: number, b: number, tolerance: number) => Math.abs(a - b) <= tolerance;
const bothSave: Claim = (f) => f.isSaving("mumbai") && f.isSaving("lima");
const hasLatencies: Claim = (f, a, b) => f.latencies("mumbai") === `${a}` && f.latencies("lima") === `${b}`;
const hasLoads: Claim = (f, a, b) => isNear(f.busyPct("mumbai"), a, 0.6) && isNear(f.busyPct("lima"), b, 0.6);
const bothBooked: Claim = (f) => f.from("mumbai").length === 1 && f.from("lima").length === 1;

/** Every sentence, with # for a number, and what must hold whenever it is shown. */
const claims: Record<string, Claim> = {
  "Mumbai, the primary, saves every write. Lima, the standby, keeps a copy.": (f) =>
    !f.fault && f.servers === "mumbai" && f.limaRole === "replica" && f.failed.length === 0,
  "Both data centres save writes, and copy them to each other.": (f) =>
    !f.fault && f.limaRole === "primary" && f.failed.length === 0,
  "Every write travels to Mumbai, the primary.": (f) => f.servers === "mumbai",
  "Every write travels to Mumbai, the primary. A write takes # ms in Mumbai and # ms in Lima.": (f, a, b) =>
    f.servers === "mumbai" && hasLatencies(f, a, b),
  "Each site saves its own writes, and copies them afterwards. A write takes # ms in Mumbai and # ms in Lima.":
    (f, a, b) => f.saved.every((op) => `${op.servedBy}` === op.session) && hasLatencies(f, a, b),
  "Nobody can write: Mumbai is down, and Lima is still only a standby.": (f) =>
    f.fault === "pause" && f.servers === "" && f.limaRole === "replica",
  "Lima is now the primary, but the load balancer has not sent it a write yet.": (f) =>
    f.limaRole === "primary" && f.received("lima") === 0,
  "Nobody could write for # s, until the failover to Lima. # saved like was lost, because replication is asynchronous.":
    (f, s, n) => f.servers === "lima" && isNear(f.gapSeconds(f.saved), s, 0.05) && f.missingAtLima === n,
  "Lima keeps saving writes. Those sent to Mumbai get no answer.": (f) =>
    f.fault === "pause" && f.isSaving("lima") && !f.servers.includes("mumbai"),
  "Lima never stopped, but clients gave up on # writes sent to Mumbai before the load balancer noticed. What only Mumbai has can be merged if it returns.":
    (f, n) =>
      // The second failed health check is at 6 s.
      f.isSaving("lima") &&
      f.missingAtLima > 0 &&
      f.failed.length === n &&
      f.failed.every((op) => op.error === "TIMEOUT" && op.callMs < 6000),
  "Mumbai keeps saving writes. Lima’s clients cannot reach the primary, so they cannot write.": (f) =>
    f.fault === "partition" && f.isSaving("mumbai") && f.sinceFault.every((op) => op.session === "mumbai"),
  "The network is back. Lima’s clients went # s without a saved write.": (f, s) =>
    // The wait starts at their next attempt, and they write every 0.25 s.
    f.fault === "heal" && isNear(f.gapSeconds(f.from("lima")), s, 0.25),
  "Both data centres save writes and merge their counts, so each has all # likes.": (f, n) =>
    bothSave(f) && f.saved.length === n && f.values.every((value) => value === n),
  "Both keep saving writes, but neither has all # likes: Mumbai has # and Lima #.": (f, n, a, b) =>
    bothSave(f) && f.saved.length === n && f.values.join() === `${a},${b}` && Math.max(a, b) < n,
  "Both data centres show the seat as free.": (f) => f.values.join() === "free,free",
  "Asha is told “saved”. Luis waits while his request travels to the primary.": (f) =>
    f.from("mumbai").length === 1 &&
    f.received("lima") === 1 &&
    f.from("lima").length + f.failed.length === 0,
  "Luis is refused, because Asha has the seat. It was sold once.": (f) =>
    f.failed[0]?.error === "CAS_MISMATCH" && f.from("lima").length === 0 && f.values.join() === "Asha,Asha",
  "Asha and Luis are both told “saved”. The data centres disagree: this is a conflict.": (f) =>
    bothBooked(f) && f.values.join() === "Asha,Luis",
  "The later write wins, so Luis has the seat. Asha was told “saved”, but her booking is gone.": (f) =>
    bothBooked(f) && f.values.join() === "Luis,Luis",
  "Mumbai is #% busy and Lima #%. No write has been refused.": (f, a, b) =>
    hasLoads(f, a, b) && f.failed.length === 0,
  "Mumbai is #% busy and Lima #%. Mumbai has refused # writes.": (f, a, b, n) =>
    hasLoads(f, a, b) && f.failed.filter((op) => op.servedBy === "mumbai").length === n,
};

/** The point that each half must have made by its end. */
const endings: Record<SituationId, readonly string[]> = {
  "normal-day": ["and 301 ms in Lima", "and 1 ms in Lima"],
  "site-fails": ["1 saved like was lost", "clients gave up"],
  "network-splits": ["The network is back", "each has all"],
  "same-row": ["sold once", "booking is gone"],
  "traffic-doubles": ["Mumbai has refused", "88%. No write"],
};

describe.each(situationIds)("%s", (id) => {
  test.each(architectures)(
    "every %s sentence and figure is true of the sandbox's run at that moment",
    async (architecture) => {
      const link = await decodeRunLink(
        await encodeRunLink({ scenario: scenarioOf(id, architecture), atMs: 0 }),
      );
      if (!link.ok) throw new Error(link.error);
      const run = createSoloRun(link.value.scenario);
      const frames = [...framesOf(id, architecture)];
      for (const { pod, sentence, downMs } of frames) {
        run.advance(pod.nowMs);
        const facts = factsOf(run);
        const number = /\d+(?:\.\d)?/g;
        const claim = claims[sentence.replace(number, "#").replace(/# write\b/, "# writes")];
        expect(
          claim?.(facts, ...(sentence.match(number) ?? []).map(Number)),
          `${pod.nowMs}: ${sentence}`,
        ).toBe(true);
        expect(pod.figures).toEqual(run.moments().at(-1)?.snapshot.figures);
        expect(pod.figures.writesFailed + pod.figures.writesUnknown).toBe(facts.failed.length);
        const parts = pod.since?.rows.flatMap((row) => row.parts) ?? [];
        if (id !== "same-row") expect(countIn(parts, "only-here", "lost")).toBe(pod.figures.lostWrites);
        const gap = facts.gapSeconds(facts.saved);
        if (downMs === null) expect(sentence).toContain("Nobody can write");
        else expect(downMs / 1000).toBeCloseTo(gap < 0.5 ? 0 : gap);
      }
      expect(frames.at(-1)?.sentence).toContain(endings[id][architectures.indexOf(architecture)]);
    },
  );
});

test.each(architectures)("%s: a booking travels under its name, and no message has a number", (half) => {
  const labels = [...framesOf("same-row", half)].flatMap(({ flights }) => flights.map(({ label }) => label));
  expect(labels).toContain("seat: Asha");
  expect(labels.join()).not.toMatch(/\d/);
});

test("the essay has under 700 words", () => {
  expect(
    readFileSync("app/(learn)/learn/_components/compare/essay.md", "utf8").split(/\s+/).length,
  ).toBeLessThan(700);
});
