/** Checks what each timeline, and the fork, claims against the rehearsal's own report. */

import { describe, expect, test } from "vitest";
import { columns, placeLabel } from "@/app/_shared/mechanisms/timeline-layout";
import { clientPictures } from "@/lib/analysis/diagrams/timelines/clients";
import { primaryPictures } from "@/lib/analysis/diagrams/timelines/primaries";
import { recoveryPictures } from "@/lib/analysis/diagrams/timelines/recovery";
import { must } from "@/lib/kernel/assert";
import { formatDuration } from "@/lib/protocol/format";
import { actResultSchema } from "@/lib/protocol/lab/lesson";
import type { PictureName } from "@/lib/protocol/lab/mechanism";
import { known } from "@/lib/protocol/lab/result/parts";
import { isBackground } from "@/lib/protocol/seat-name";
import { importableActs } from "@/lib/teaching/lesson/bundled/all";
import type { Act } from "@/lib/teaching/lesson/schema";
import { playAct } from "@/lib/teaching/rehearsal/play";

const lessons = importableActs();
const actNamed = (id: string) =>
  must(
    lessons.flatMap(({ acts }) => acts).find((act) => act.id === id),
    id,
  );

function rehearse(id: string, change: Partial<Act>, room = { seed: 1, students: 4 }) {
  const lesson = { ...must(lessons[0], "a lesson"), acts: [{ ...actNamed(id), ...change }] };
  const played = playAct(lesson, 0, { ...room, isBrief: true });
  if (!played.ok) throw new Error(played.error);
  const { report } = played.value;
  const served = report.ops.filter((op) => !isBackground(op.id) && op.status === "ok");
  const writes = served.filter(({ f, callMs }) => f !== "get" && callMs <= (report.result.untilMs ?? 0));
  return { ...report, result: actResultSchema.parse(report.result), served, writes };
}

const lengthOf = ({ fromMs, toMs }: { fromMs: number; toMs: number }) => toMs - fromMs;

describe.each([
  { seed: 1, students: 4 },
  { seed: 2, students: 7 },
  { seed: 3, students: 30 },
])("seed $seed with $students students", (room) => {
  function draw(id: string, picture: PictureName, change: Partial<Act> = {}) {
    const report = rehearse(id, { picture, ...change }, room);
    const {
      notes: { mechanism },
    } = report.result;
    if (mechanism?.kind !== "timeline") throw new Error(`${id} has no timeline`);
    for (const { spans } of mechanism.lanes) {
      const times = [
        mechanism.fromMs,
        ...spans.flatMap(({ fromMs, toMs }) => [fromMs, toMs]),
        mechanism.atMs,
      ];
      expect(times).toEqual(times.toSorted((a, b) => a - b));
    }
    const span = (lane: number, text: string) =>
      must(
        mechanism.lanes.at(lane)?.spans.find(({ label }) => label.includes(text)),
        `"${text}" in lane ${lane}`,
      );
    /** The span that states this duration, which must also be its length. */
    function timed(lane: number, ms: number | null | undefined) {
      const found = span(lane, formatDuration(ms ?? Number.NaN));
      expect(lengthOf(found)).toBeCloseTo(ms ?? Number.NaN);
      return found;
    }
    return { ...report, ...mechanism, span, timed };
  }

  test.each(["one-server", "one-balancer", "by-itself"])("no write is saved in the outage of %s", (id) => {
    const { result, writes, span, timed } = draw(id, "outage");
    const { fromMs, toMs } = timed(-1, result.outage?.downMs);
    expect(writes.filter(({ retMs }) => (retMs ?? 0) > fromMs + 1 && (retMs ?? 0) < toMs - 1)).toEqual([]);
    expect(Math.abs(span(0, "down").fromMs - fromMs)).toBeLessThan(1000);
  });

  test.each(["two-balancers", "nobody-takes-over"])("writes go on through the crash in %s", (id) => {
    const { span, fromMs, atMs } = draw(id, "outage");
    expect(span(-1, "saved")).toMatchObject({ fromMs, toMs: atMs, label: "saved" });
    expect(span(0, "down").toMs).toBe(atMs);
  });

  test("a joint outage shows every site that failed", () => {
    const { result, span, timed } = draw("four-lose-two", "outage", {
      cities: 3,
      leader: "many",
      break: [
        { afterMs: 6000, do: "isolate", site: "$leader" },
        { afterMs: 0, do: "isolate", site: "$random" },
      ],
      seeMs: 13_000,
    });
    const { fromMs } = timed(2, result.outage?.downMs);
    for (const lane of [0, 1]) expect(Math.abs(span(lane, "offline").fromMs - fromMs)).toBeLessThan(1000);
  });

  test("the operator's time is part of the downtime, and ends with the promotion", () => {
    const { result, span, timed } = draw("a-copy-by-hand", "operator");
    const [wait, down, target] = [
      timed(1, result.primaryChanges?.operatorMs),
      timed(2, result.outage?.downMs),
      span(3, "target: 5 s"),
    ];
    expect(wait.fromMs).toBeGreaterThan(down.fromMs);
    expect(Math.abs(wait.toMs - down.toMs)).toBeLessThan(1000);
    expect([target.fromMs, target.toMs - target.fromMs]).toEqual([down.fromMs, expect.closeTo(5000)]);
  });

  test.each([
    [2000, 3],
    [8000, 0],
  ])("with a timeout of %i ms, three heartbeat gaps cause %i false failovers", (timeoutMs, count) => {
    const cluster = { ...actNamed("nervous").cluster, detector: { heartbeatMs: 500, timeoutMs } };
    const { result, measures, marks, lanes } = draw("nervous", "flapping", { cluster });
    const gaps = lanes[0]?.spans.filter(({ label }) => label === "lost") ?? [];
    const inGaps = marks.filter(({ atMs }) => gaps.some(({ fromMs, toMs }) => fromMs < atMs && atMs < toMs));
    expect(gaps).toHaveLength(3);
    expect([result.primaryChanges?.falseFailovers ?? 0, measures.failovers, inGaps.length]).toEqual([
      count,
      count,
      count,
    ]);
  });

  test("a failback is no failover", () => {
    const { result, measures, timed } = draw("planned-failback", "failback");
    expect(timed(2, result.failover?.tookMs).toMs).toBeLessThan(
      timed(2, result.primaryChanges?.failbackMs).fromMs,
    );
    expect([measures.failovers, result.primaryChanges?.falseFailovers]).toEqual([1, 0]);
  });

  test("the students' reads are served while no write is", () => {
    const { result, served, span, timed } = draw("reads-during-failover", "reads");
    const { fromMs, toMs } = timed(1, result.outage?.downMs);
    const crashMs = Math.max(fromMs, span(0, "none").fromMs);
    const reads = served.filter(
      ({ f, callMs, retMs }) => f === "get" && callMs >= crashMs && (retMs ?? 0) < toMs,
    );
    expect(span(2, " served")).toMatchObject({ fromMs, toMs, label: `${reads.length} served` });
  });

  test("both primaries of the fork acknowledged writes at once", () => {
    const { result, writes, metrics } = rehearse("no-fencing", { picture: "fork" }, room);
    if (result.notes.mechanism?.kind !== "fork") throw new Error("no fork was drawn");
    const { shared, discarded, kept, overlapMs, oldPrimary } = result.notes.mechanism;
    const acksAt = (site: string) =>
      writes.filter(({ servedBy }) => servedBy === site).map(({ retMs }) => retMs ?? 0);
    expect(Math.max(...acksAt(discarded.site)) - Math.min(...acksAt(kept.site))).toBeGreaterThan(5000);
    for (const branch of [discarded, kept])
      expect(acksAt(branch.site)).toHaveLength(branch.writes + (branch.site === oldPrimary ? shared : 0));
    expect(overlapMs).toBe(result.primaryChanges?.twoPrimariesMs);
    expect(overlapMs).toBeCloseTo(metrics.splitBrainMs, -3);
  });

  test("the fork leaves out the votes that were saved after the two primaries became one", () => {
    const { result, writes } = rehearse("github-2018", {}, room);
    if (result.notes.mechanism?.kind !== "fork") throw new Error("no fork was drawn");
    const { kept } = result.notes.mechanism;
    const acks = writes.flatMap(({ servedBy, retMs }) => (servedBy === kept.site ? (retMs ?? 0) : []));
    const lastOfOld = Math.max(
      ...writes.map(({ servedBy, retMs }) => (servedBy === kept.site ? 0 : (retMs ?? 0))),
    );
    expect(kept.writes).toBeGreaterThanOrEqual(acks.filter((atMs) => atMs <= lastOfOld).length);
    expect(kept.writes).toBeLessThanOrEqual(acks.filter((atMs) => atMs <= lastOfOld + 2000).length);
  });

  test("a lease ends before the successor begins", () => {
    const { result, writes, lanes, span } = draw("fencing-with-a-lease", "lease");
    const { toMs } = span(1, "left");
    expect(toMs).toBeLessThan(span(2, "primary").fromMs);
    expect(writes.filter(({ servedBy, callMs }) => servedBy === lanes[0]?.site && callMs > toMs)).toEqual([]);
    expect(result.primaryChanges?.twoPrimariesMs).toBe(0);
  });

  test("a paused primary acknowledges a write after its successor began", () => {
    const { span, lanes } = draw("paused-primary", "pause");
    const order = [
      span(0, "paused"),
      span(1, "expired"),
      span(2, "primary"),
      span(3, "queued"),
      span(3, "lost"),
    ];
    expect(order).toEqual(order.toSorted((a, b) => a.fromMs - b.fromMs));
    expect(lanes[3]?.name).toBe("Write of 12");
  });

  test("with a token, a read waits for the reader's own write instead of missing it", () => {
    const { result, span, timed } = draw("bring-a-token", "waiting-read");
    expect(timed(2, known(known(result.foreground)?.requests.readWaitMs)).fromMs).toBeLessThan(
      span(1, "behind").toMs,
    );
    expect(result.requests.ownStaleReads).toBe(0);
    expect(known(rehearse("missing", {}, room).result.foreground)?.requests.ownStaleReads).toBeGreaterThan(0);
  });

  test.each([6_000, 24_000])(
    "a cold standby lacks the votes since the last archive, after %i ms",
    (afterMs) => {
      const crash = { afterMs, do: "crash", site: "$leader", disk: "kept" } as const;
      const { writes, span } = draw("cold-standby", "restore", { break: [crash], seeMs: 22_000 });
      const { fromMs, toMs, label } = span(0, "lost");
      const since = writes.filter(({ retMs }) => (retMs ?? 0) > fromMs && (retMs ?? 0) < toMs + 100);
      // A vote that was in flight during the archiving may be on either side of it.
      const lost = Number.parseInt(label, 10);
      expect(lost).toBeLessThanOrEqual(since.length);
      expect(lost).toBeGreaterThanOrEqual(since.filter(({ callMs }) => callMs > fromMs).length);
      expect(lengthOf(span(2, "restoring"))).toBeGreaterThanOrEqual(8000);
    },
  );

  test.each([
    [1000, "primary answers"],
    [4000, "replica answers"],
  ])("a read that a slow replica may hold for %i ms ends when the %s", (heartbeatMs, ending) => {
    const cluster = { ...actNamed("bring-a-token").cluster, detector: { heartbeatMs, timeoutMs: 12_000 } };
    expect(draw("bring-a-token", "waiting-read", { cluster }).marks.at(-1)?.label).toBe(ending);
  });

  test("a warm standby takes over when the timeout ends", () => {
    const { span } = draw("warm-standby", "restore");
    expect(span(2, "primary").fromMs).toBeCloseTo(span(1, "timeout").toMs, -2);
  });
});

test.each(Object.keys({ ...recoveryPictures, ...primaryPictures, ...clientPictures }) as PictureName[])(
  "a run without a fault has no %s picture",
  (picture) => {
    expect(rehearse("by-itself", { picture, break: [] }).result.notes.mechanism).toBeNull();
  },
);

test.each([
  ["no-fencing", "lease"],
  ["fencing-with-a-lease", "fork"],
  ["missing", "waiting-read"],
  ["by-itself", "operator"],
] as const)("%s does not show what the %s picture is about", (id, picture) => {
  expect(rehearse(id, { picture }).result.notes.mechanism).toBeNull();
});

test.each([0, 0.5, 0.999])(
  "the label of a very short span at %f moves out of it, and stays on the axis",
  (from) => {
    const { isInside, start, span } = placeLabel("Johannesburg’s address", from, from + 0.001, "narrow");
    expect(isInside).toBe(false);
    expect(start).toBeGreaterThanOrEqual(0);
    expect(start + span).toBeLessThanOrEqual(columns);
  },
);
