import { expect, test } from "vitest";
import { resultHeadline } from "@/app/_shared/results/result-headline";
import {
  failoverHeadline,
  formatSpokenDuration,
  partitionHeadline,
  reroutingDelayMs,
  systemsHeadline,
} from "@/app/_shared/results/result-text";
import { voterSplitOf } from "@/app/screen/_components/explanation";
import { connectedHeadline, sideFigure } from "@/app/screen/_components/live-map";
import { fitFontSize, StaggeredLines } from "@/app/screen/_components/projector-frame";
import { sceneOf } from "@/app/screen/_components/scene";
import { reduceFaults } from "@/lib/faults/reducer";
import { noFaults } from "@/lib/protocol/faults";
import type { SiteId } from "@/lib/protocol/ids";
import type { ActResult, ActSnapshot, LessonSnapshot } from "@/lib/protocol/lab/lesson";
import type { LabSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { aCity, aLab, aLesson, aPod, aResult, aSide, aSite } from "../../../pictures/lab-builders";

const [mumbai, london, lagos] = ["mumbai", "london", "lagos"] as [SiteId, SiteId, SiteId];
const three = [aSite(mumbai, { role: "primary" }), aSite(london), aSite(lagos)];
const inAct = (more: Partial<PodSnapshot>, step?: Partial<NonNullable<LessonSnapshot["act"]>>): LabSnapshot =>
  aLab({ lesson: aLesson(1, step), pods: [aPod(three, more)] });
const sides = [aSide("North", [london]), aSide("South", [mumbai, lagos])];

test("the scene follows the lesson from lobby to question, result and final comparison", () => {
  const question = { ask: "Is every vote still there?", answers: ["Yes", "No"], soon: null };
  expect(sceneOf(aLab({ lesson: aLesson(null) })).show).toBe("lobby");
  expect(sceneOf(inAct({}, { step: "predict", question })).show).toBe("question");
  expect(sceneOf(inAct({}, { step: "break" })).show).toBe("connected");
  const results = [{ result: aResult() }, { result: aResult({ downMs: 4200 }) }];
  const explained = aLab({ lesson: aLesson(1, { step: "explain" }, results), pods: [aPod(three)] });
  expect(sceneOf(explained).show).toBe("failover");
  const over = aLab({ lesson: { ...aLesson(null, {}, results), isOver: true } });
  expect(sceneOf(over)).toMatchObject({
    show: "systems",
    acts: [{ id: "one-server" }, { id: "leader-dies" }],
  });
});

test("shows the merge exercise while students write, and their function's result after it runs", () => {
  const task = { do: "merge", exercise: "cart", ask: "", key: "", by: "site" } as const;
  for (const step of ["predict", "explain"] as const)
    expect(sceneOf(inAct({}, { step, task })).show).toBe("merging");
  const merged = { own: ["Tent", "Rope"], lww: ["Tent"], crdt: ["Tent", "Rope"] };
  const results = [{}, { shows: "merge" as const, result: aResult({ merged }) }];
  const explained = aLab({ lesson: aLesson(1, { step: "explain" }, results), pods: [aPod(three)] });
  expect(sceneOf(explained)).toMatchObject({ show: "own-merge", merged });
});

test("the takeaway replaces an act's result, even in a merge exercise that has none", () => {
  const takeaway = { term: "CRDT", text: "Replicas converge." };
  const task = { do: "merge", exercise: "cart", ask: "", key: "", by: "site" } as const;
  const shown = (now: Parameters<typeof aLesson>[1], result: ActResult | null) =>
    sceneOf(aLab({ lesson: aLesson(0, { step: "explain", ...now }, [{ takeaway, result }]) })).show;
  expect(shown({}, aResult())).toBe("failover");
  expect(shown({ showsTakeaway: true }, aResult())).toBe("takeaway");
  expect(shown({ showsTakeaway: true, task }, null)).toBe("takeaway");
});

test("an outage takes precedence over the rift until 1.5 s after it ends", () => {
  const during = { lastOkMs: 50_000, firstOkMs: null, failed: 4 };
  const cut = { sides, cutSinceMs: 49_000 };
  expect(sceneOf(inAct({ ...cut, outage: during })).show).toBe("outage");
  const ended = { ...during, firstOkMs: 59_000 };
  expect(sceneOf(inAct({ ...cut, outage: ended, nowMs: 60_400 })).show).toBe("outage");
  expect(sceneOf(inAct({ ...cut, outage: ended, nowMs: 60_600 })).show).toBe("partition");
  expect(sceneOf(inAct({ outage: ended, nowMs: 60_600 })).show).toBe("connected");
  const noTime = { lastOkMs: 60_000, firstOkMs: null, failed: 1 };
  expect(sceneOf(inAct({ outage: noTime, nowMs: 60_000 })).show).toBe("connected");
});

test("a single server's outage is shown through its clients", () => {
  const outage = { lastOkMs: 50_000, firstOkMs: null, failed: 4 };
  const server = aSite(lagos, { role: "primary", status: "dead" });
  const cities = [aCity(lagos), aCity(london, { part: "customer", servedBy: lagos })];
  const lab = aLab({ lesson: aLesson(0), cities, pods: [aPod([server], { outage })] });
  expect(sceneOf(lab).show).toBe("single-server-outage");
});

test("a lab without a lesson uses the same scenes, shows pods side by side and hides empty ones", () => {
  const free = aPod([aSite(mumbai, { status: "empty" })]);
  expect(sceneOf(aLab({ pods: [free] })).show).toBe("lobby");
  expect(sceneOf(aLab({ pods: [aPod(three), free] })).show).toBe("connected");
  expect(sceneOf(aLab({ pods: [aPod(three), aPod(three)] })).show).toBe("pods");
});

test("without faults, the headline names the primary or the single server", () => {
  expect(connectedHeadline(aPod(three))).toBe("Mumbai is the primary.");
  expect(connectedHeadline(aPod([aSite(lagos, { role: "primary" })], {}, "single"))).toBe(
    "Everything is in Lagos.",
  );
});

test("the headline reports a cut between the primary and the coordinator", () => {
  const faults = reduceFaults(noFaults, { do: "cut", from: mumbai, to: "coordinator", oneWay: false }, []);
  expect(connectedHeadline(aPod(three, { faults }))).toBe("The coordinator cannot reach Mumbai.");
});

test("the headline reports slow disks on replicas, but not on the primary", () => {
  const slowed = (site: SiteId) =>
    connectedHeadline(
      aPod(three, { faults: reduceFaults(noFaults, { do: "disk", site, delayMs: 1500 }, []) }),
    );
  expect([slowed(london), slowed(mumbai)]).toEqual(["Mumbai’s replicas are slow.", "Mumbai is the primary."]);
});

test("a result line keeps its key when its number changes, so it does not animate in again", () => {
  const keysOf = (ms: number) =>
    StaggeredLines({ lines: ["No stale reads.", `A write took ${ms} ms.`] }).map(({ key }) => key);
  expect(keysOf(28)).toEqual(keysOf(27));
});

test("active-active headlines report writers, failed sites, latency and clock skew", () => {
  const writers = three.map((site) => ({ ...site, role: "primary" as const }));
  const pod = aPod(writers, {}, "dynamodb-global-tables");
  const everywhere = { ...pod, view: { ...pod.view, primary: null } };
  expect(connectedHeadline(everywhere, [aCity(london)])).toBe("Every city takes writes.");
  const served = aCity("lima" as SiteId, { part: "customer", servedBy: lagos });
  expect(connectedHeadline(everywhere, [aCity(london), served])).toBe("Three cities take writes.");
  const without = (count: number) => ({
    ...everywhere,
    sites: writers.map((site, i) => (i < count ? { ...site, status: "dead" as const } : site)),
  });
  expect([1, 2, 3].map((count) => connectedHeadline(without(count)))).toEqual([
    `${writers[0]?.city} is down. The rest carry on.`,
    "Two cities are down. The rest carry on.",
    "Every city is down.",
  ]);
  const far = reduceFaults(
    noFaults,
    { do: "link", from: london, to: lagos, delayMs: 500, oneWay: false },
    three.map(({ id }) => id),
  );
  expect(connectedHeadline({ ...everywhere, faults: far })).toBe("Network latency is 0.5 s.");
  const faults = reduceFaults(noFaults, { do: "clock", site: london, skewMs: 5000 }, []);
  expect(connectedHeadline({ ...everywhere, faults })).toBe("London’s clock is 5 s fast.");
  const behind = reduceFaults(noFaults, { do: "clock", site: london, skewMs: -5000 }, []);
  expect(connectedHeadline({ ...everywhere, faults: behind })).toBe("London’s clock is 5 s slow.");
});

test("failed sites never form a quorum, even as a majority", () => {
  const deciding = voterSplitOf(aResult({ gone: [mumbai, london] }), aPod(three, {}, "etcd-raft"));
  expect(deciding?.parts).toEqual([
    { name: "Running", count: 1, hasQuorum: false },
    { name: "Down", count: 2, hasQuorum: false },
  ]);
});

test("a headline gets the largest font size that fits on one line", () => {
  expect(fitFontSize(["Mumbai is the primary."], 8.5)).toBe("8.5rem");
  const long = Number.parseFloat(fitFontSize(["North can write. South cannot."], 8.5));
  expect(long).toBeGreaterThan(7.8);
  // The text's width in Geist, in em, as measured in a browser.
  expect(long * 13.35).toBeLessThan(108);
});

test("the partition headline says which sides accept writes", () => {
  const [north, south] = [aSide("North", [london]), aSide("South", [mumbai, lagos])];
  const silent = { canWrite: false, leaders: [] };
  expect(partitionHeadline([north, south])).toBe("Two primaries. Both accept writes.");
  expect(partitionHeadline([north, { ...south, ...silent }])).toBe("North can write. South cannot.");
  expect(partitionHeadline([north, { ...south, leaders: [mumbai, lagos] }])).toBe(
    "Two sides. Both accept writes.",
  );
  expect(partitionHeadline([north, south, aSide("West", [mumbai])])).toBe(
    "Three primaries. All accept writes.",
  );
  expect(
    partitionHeadline([
      { ...north, ...silent },
      { ...south, ...silent },
    ]),
  ).toBe("Nobody can write.");
});

test("the headline warns when a partitioned primary accepts writes that it cannot replicate", () => {
  const leader = aSide("Frankfurt", [mumbai]);
  const served = { leaders: [], why: "No primary is reachable" };
  expect(partitionHeadline([leader, aSide("The rest", [london, lagos], served)])).toBe(
    "Frankfurt takes writes. Nothing replicates.",
  );
  const north = aSide("North", [london, lagos], { leaders: [london] });
  expect(partitionHeadline([north, aSide("South", [mumbai], served)])).toBe(
    "North takes writes. None reach South.",
  );
});

test("a side shows its acknowledged writes, or its replica count if it cannot write", () => {
  const pod = aPod([aSite(london), aSite(lagos)]);
  const why = "1 of the 2 replicas needed";
  expect(sideFigure(aSide("North", [london], { canWrite: false, why }), "vote", pod)).toEqual({
    value: "1",
    unit: "of the 2 replicas needed",
  });
  expect(sideFigure(aSide("South", [lagos], { saved: 1 }), "vote", pod)).toEqual({
    value: "1",
    unit: "vote",
  });
});

test("under consensus, each side shows its number of live voters", () => {
  const pod = aPod([aSite(london), aSite(mumbai), aSite(lagos, { status: "dead" })], {}, "etcd-raft");
  const unit = "of the 3 voters";
  const silent = { canWrite: false, why: "1 of the 3 voters" };
  expect(sideFigure(aSide("North", [london], silent), "vote", pod)).toEqual({ value: "1", unit });
  expect(sideFigure(aSide("South", [mumbai, lagos], { saved: 9 }), "vote", pod)).toEqual({
    value: "1",
    unit,
  });
});

test("the failover headline reports downtime and lost writes", () => {
  expect(failoverHeadline(aResult({ downMs: 4200, lostWrites: 3 }), "vote")).toEqual([
    "Down for 4.2 seconds.",
    "3 saved votes are gone.",
  ]);
  expect(failoverHeadline(aResult(), "write")).toEqual([
    "Nobody had to wait.",
    "Every saved write survived.",
  ]);
  expect(failoverHeadline(aResult({ downMs: 0, worstMs: 13_900 }), "write")[0]).toBe(
    "One city waited 13.9 seconds.",
  );
  const second = (result: Partial<ActResult>) => failoverHeadline(aResult(result), "vote")[1];
  expect(second({ unknownWrites: 2 })).toBe("2 saved votes may be lost.");
  expect(second({ lostWrites: 3, unknownWrites: 2 })).toBe("3 saved votes are gone, 2 unknown.");
  const firstOf = (result: Partial<ActResult>) => failoverHeadline(aResult(result), "vote")[0];
  expect(firstOf({ downMs: 2900, customersWaitMs: 8500 })).toBe("Clients waited 8.5 s.");
  expect(reroutingDelayMs(aResult({ downMs: 2900, customersWaitMs: 8500 }))).toBe(5600);
  expect(firstOf({ downMs: 2900, customersWaitMs: 3100 })).toBe("Down for 2.9 seconds.");
  expect(firstOf({ downMs: 2900, leaderChanges: 6 })).toBe("6 failovers.");
  expect(formatSpokenDuration(125_000)).toBe("2:05 minutes");
});

test("a result's first sentence answers the prediction question", () => {
  const context = { unit: "vote", nameOf: () => "Lima", isQuorum: true };
  const headlineFor = (asks: ActSnapshot["asks"], result: Partial<ActResult>) =>
    resultHeadline({ id: "an-act", asks }, aResult(result), context);
  const reads = { staleReads: 18, reads: 240, writeP50Ms: 3 };
  expect(headlineFor("staleShare", reads)).toEqual(["18 of 240 reads were stale.", "A write took 3 ms."]);
  // Reports the count that was asked about, not the median latency.
  const atOnce = (saved: number) =>
    headlineFor("answeredWithin1sShare", { reads: 240, writeP50Ms: 1003, atOnce: { asked: 40, saved } });
  expect(atOnce(0)).toEqual(["No vote was saved within a second.", "No stale reads."]);
  expect([atOnce(3)[0], atOnce(40)[0]]).toEqual([
    "3 of 40 votes were saved within a second.",
    "Every vote was saved within a second.",
  ]);
  // With a primary, slow writes are also reported as latency rather than downtime.
  const headlineWithPrimary = (leaderChanges: number) =>
    resultHeadline(
      { id: "an-act", asks: "answeredWithin1sShare" },
      aResult({ reads: 240, writeP50Ms: 1600, downMs: 2100, leaderChanges }),
      { ...context, isQuorum: false },
    )[0];
  expect([headlineWithPrimary(0), headlineWithPrimary(1)]).toEqual([
    "A write took 1.6 seconds.",
    "A write took 1.6 seconds.",
  ]);
  const side = (name: string, canSave: boolean) => ({ name, canSave, sites: [] });
  const saved = (...sides: NonNullable<ActResult["sides"]>) => headlineFor("sidesThatSaved", { sides })[0];
  expect(saved(side("North", false), side("South", true))).toBe("Only South could write.");
  expect(saved(side("North", true), side("South", true))).toBe("Both sides could write.");
  expect(saved(side("North", false), side("South", false))).toBe("Neither side could write.");
  expect(headlineFor("failovers", { leaderChanges: 0 })[0]).toBe("There was no failover.");
  const fastClock = { site: lagos, aheadMs: 5000, beat: null };
  expect(headlineFor("lostShare", { fastClock, lostWrites: 2 })).toEqual([
    "Lima’s clock was 5 s fast.",
    "2 saved votes are gone, none from that city.",
  ]);
  expect(headlineFor("refusedShare", { refused: 2, saved: 5 })[0]).toBe("2 of 7 votes were rejected.");
  const phases = { noticedMs: 2900, decidedMs: 200, savedMs: 0 };
  expect(headlineFor("customersWaitMs", { downMs: 3100, phases, customersWaitMs: 12_000 })).toEqual([
    "Clients waited 12.0 s.",
    "Failover took 3.1 s.",
  ]);
  // Some acts have a headline of their own.
  const customHeadline = (id: string, result: Partial<ActResult>) =>
    resultHeadline({ id, asks: "lostShare" }, aResult(result), context);
  expect(customHeadline("the-tent-is-back", { lostWrites: 1 })).toEqual([
    "The tent is back.",
    "1 saved vote is gone.",
  ]);
  expect(customHeadline("somebody-comes", { downMs: 20_000 })[1]).toBe(
    "Five nines allow that 15 times a year.",
  );
  expect(headlineFor("downMs", { downMs: 4200 })[0]).toBe("Down for 4.2 seconds.");
});

test("the comparison's headline holds for every row", () => {
  const rows = (...results: ActResult[]) =>
    aLesson(
      null,
      {},
      results.map((result) => ({ result })),
    ).acts.filter(({ result }) => result !== null);
  const [free, slow, lossy] = [aResult(), aResult({ downMs: 4000 }), aResult({ lostWrites: 2 })];
  expect(systemsHeadline(rows(slow, lossy))).toBe("Nothing is free.");
  expect(systemsHeadline(rows(slow, free, lossy))).toBe("One of them cost nothing.");
  expect(systemsHeadline(rows(free, free))).toBe("Nothing went wrong.");
  // One-second writes and an unavailable side both count as costs.
  const sides = [{ name: "South", sites: [], canSave: false }];
  expect(systemsHeadline(rows(aResult({ writeP50Ms: 1003 }), aResult({ sides })))).toBe("Nothing is free.");
});
