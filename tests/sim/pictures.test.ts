import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { describe, expect, test } from "vitest";
import { MechanismDiagram } from "@/app/_shared/mechanisms/mechanism-diagram";
import { figureTable } from "@/app/_shared/results/figures/all";
import { besideEarlier } from "@/lib/analysis/diagrams/mechanisms/latency";
import { classResultOf } from "@/lib/analysis/results/class-result";
import { loadTotalsOf } from "@/lib/analysis/results/load-totals";
import { must } from "@/lib/kernel/assert";
import {
  type Mechanism,
  type MechanismOf,
  mechanismSchema,
  type PictureName,
} from "@/lib/protocol/lab/mechanism";
import { importableActs } from "@/lib/teaching/lesson/bundled/all";
import type { Act } from "@/lib/teaching/lesson/schema";
import { playAct } from "@/lib/teaching/rehearsal/play";

const acts = importableActs().flatMap((lesson) => lesson.acts.map((act) => ({ lesson, act })));

function rehearse(id: string, change: (act: Act) => Partial<Act>, seed = 1, students = 4) {
  const { lesson, act } = must(
    acts.find(({ act }) => act.id === id),
    id,
  );
  const options = { seed, students, isBrief: true, tapsPerSec: 10 / Math.max(10, students) };
  const played = playAct({ ...lesson, acts: [{ ...act, ...change(act) }] }, 0, options);
  if (!played.ok) throw new Error(played.error);
  return played.value.report;
}

function captionOf(data: Mechanism): string {
  const html = renderToStaticMarkup(createElement(MechanismDiagram, { data, nameOf: String }));
  return /<figcaption[^>]*>(.*)<\/figcaption>/.exec(html)?.[1] ?? "";
}

describe.each([
  [1, 5],
  [2, 7],
  [3, 30],
])("seed %i with %i students", (seed, students) => {
  function draw<Kind extends Mechanism["kind"] & PictureName>(id: string, picture: Kind) {
    const report = rehearse(id, () => ({ picture }), seed, students);
    expect(report.result.notes.mechanism?.kind).toBe(picture);
    const data = mechanismSchema.parse(report.result.notes.mechanism) as MechanismOf<Kind>;
    const caption = captionOf(data);
    expect(caption.match(/\.( |$)/g), "one sentence").toHaveLength(1);
    return { ...report, data, caption };
  }

  test("of the sites, only the primary is fast, until every site accepts writes", () => {
    const { data: far, result, final } = draw("distant-primary", "latency");
    const times = far.cities.map(({ ms }) => ms);
    expect(result.waits.latencies?.map(({ ms }) => ms)).toEqual([Math.min(...times), Math.max(...times)]);
    expect(far.cities.map(({ site }) => site).sort()).toEqual(Object.keys(final).sort());
    expect(far.cities.filter(({ ms }) => ms < 1200).map(({ site }) => site)).toEqual([far.primary]);
    const { data: near } = draw("write-anywhere", "latency");
    expect(near.cities.filter(({ ms }) => ms > 300)).toEqual([]);
    expect(captionOf(besideEarlier(near, far))).toBe(`The round trip to ${far.primary} is gone.`);
  });

  test("the CAP picture has a real write from each side, and neither crosses the partition", () => {
    const { data, ops } = draw("the-smaller-side", "quorum-sides");
    expect(data.sides.map(({ status }) => status === "ok").sort()).toEqual([false, true]);
    for (const { sites, coordinator, acknowledged, status, atMs } of data.sides) {
      expect(sites).toEqual(expect.arrayContaining([coordinator, ...acknowledged]));
      expect(status === "ok").toBe(sites.length >= must(data.needed, "a quorum"));
      expect(ops.some((op) => op.retMs === atMs && op.status === status && op.f !== "get")).toBe(true);
      const failures = ops.filter(({ error }) => error === "UNAVAILABLE").map(({ callMs }) => callMs);
      expect(atMs).toBeGreaterThanOrEqual(Math.min(...failures));
      expect(atMs).toBeLessThanOrEqual(data.atMs);
    }
  });

  test("the quorums of an act with a partition are from that partition", () => {
    const { data, result } = draw("the-smaller-side", "quorum");
    const majority = result.partition?.sides?.find(({ canSave }) => canSave)?.sites;
    expect(majority).toEqual(expect.arrayContaining([...data.write.sites, ...data.read.sites]));
  });

  test("the lag peaks at the act's figure", () => {
    const { data, result, caption } = draw("single-thread-replay", "lag");
    expect(Math.max(...data.points.map(({ lagMs }) => lagMs))).toBe(
      loadTotalsOf(result.load?.sites ?? []).lagMs,
    );
    expect(caption).toContain("kept growing");
  });

  test("a synchronous primary acknowledged none of the entries that were dropped", () => {
    expect(draw("copy-first", "logs").caption).toContain("had acknowledged none of the entries");
  });

  test("the survivors of four stand for election and fail", () => {
    const { data, caption } = draw("four-lose-two", "raft");
    expect(data.voters.filter(({ wasCandidate, isDown }) => wasCandidate && !isDown)).toHaveLength(2);
    expect(caption).toBe("Every election failed, because a candidate needs 3 of 4 votes.");
  });

  test("a deposed leader's follower has its uncommitted entries", () => {
    const { voters, oldLeader } = draw("leader-with-the-few", "raft").data;
    const leader = must(
      voters.find(({ site }) => site === oldLeader.site),
      "the old leader",
    );
    for (const { entries } of voters.filter(({ side }) => side === leader.side))
      expect(entries).toEqual(leader.entries);
  });
});

test("an even split is drawn with a failed write on each side", () => {
  const { result } = rehearse("the-smaller-side", () => ({ picture: "quorum-sides", cities: 4 }));
  expect(result.notes.mechanism).toMatchObject({
    needed: null,
    sides: [{ status: "fail" }, { status: "fail" }],
  });
});

test("a follower whose uncommitted entries are not in the trace is not drawn as lacking them", () => {
  const { result } = rehearse("leader-with-the-few", () => ({ picture: "raft", cities: 4 }));
  const data = must(result.notes.mechanism, "a picture");
  expect(renderToStaticMarkup(createElement(MechanismDiagram, { data, nameOf: String }))).toContain(
    "not reported",
  );
});

test.each([
  ["paused-primary", "values", "The price 12 was saved, then lost. The price is 10."],
  ["old-price", "values", "The price 95 was saved, then lost. The price is 80."],
  ["clocks-that-learn", "values", "The later value, 95, replaced 80."],
  ["version-vectors", "values", "12 and 15 were both kept."],
  ["kept-conflict", "values", "12 and 15 were both kept."],
  ["rejected-conflict", "values", /^1[25] was saved, and 1[25] was rejected/],
  ["distant-primary", "latency-by-city", /waited \d+ ms, \w+ 1\.\d s/],
  ["write-anywhere", "latency-by-city", /^The sites typically answered in .* ms\.$/],
] as const)("the result of %s words the figure %s", (id, name, sentence) => {
  const result = classResultOf({ result: rehearse(id, () => ({})).result, asks: null });
  const reading = figureTable[name].read(result, { unit: "write", whose: "", nameOf: String });
  expect(reading?.sentence).toMatch(sentence);
});

test.each([
  ["version-vectors", "versions"],
  ["the-smaller-side", "quorum-sides"],
  ["old-price", "lag"],
  ["old-price", "load"],
  ["old-price", null],
] as const)("%s without a partition draws nothing for the picture %s", (id, picture) => {
  const { result } = rehearse(id, (act) => ({
    picture,
    break: act.break.filter((step) => step.do !== "partition"),
  }));
  expect(result.notes.mechanism).toBeNull();
});
