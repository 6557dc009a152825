import { expect, test } from "vitest";
import { partitionHeadline } from "@/app/_shared/results/result-text";
import { connectedHeadline } from "@/app/_shared/site/commentary";
import { voterSplitOf } from "@/app/(class)/screen/_components/explanation";
import { sideFigure } from "@/app/(class)/screen/_components/live-map";
import { fitFontSize, StaggeredLines } from "@/app/(class)/screen/_components/projector-frame";
import { sceneOf } from "@/app/(class)/screen/_components/scene";
import { reduceFaults } from "@/lib/cluster/faults/reducer";
import { noFaults } from "@/lib/protocol/faults";
import type { SiteId } from "@/lib/protocol/ids";
import type { ActResult, LessonSnapshot } from "@/lib/protocol/lab/lesson";
import type { LabSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { decided } from "@/tests/pictures/lab-builders";
import { aCity, aLab, aLesson, aPod, aResult, aSide, aSite } from "../../../../pictures/lab-builders";

const [mumbai, london, lagos] = ["mumbai", "london", "lagos"] as [SiteId, SiteId, SiteId];
const three = [aSite(mumbai, { role: "primary" }), aSite(london), aSite(lagos)];
const inAct = (more: Partial<PodSnapshot>, step?: Partial<NonNullable<LessonSnapshot["act"]>>): LabSnapshot =>
  aLab({ lesson: aLesson(1, step), pods: [aPod(three, more)] });
const sides = [aSide("North", [london]), aSide("South", [mumbai, lagos])];

test("the scene follows the lesson from lobby to question, result and closing table", () => {
  const question = { ask: "Is every vote still there?", answers: ["Yes", "No"], soon: null };
  expect(sceneOf(aLab({ lesson: aLesson(null) })).show).toBe("lobby");
  expect(sceneOf(inAct({}, { step: "predict", question })).show).toBe("question");
  expect(sceneOf(inAct({}, { step: "break" })).show).toBe("connected");
  const results = [{ result: aResult() }, { result: aResult({ outage: { downMs: 4200 } }) }];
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
  const merged = { own: ["Tent", "Rope"], lww: ["Tent"], crdt: ["Tent", "Rope"], takenOut: [] };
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
  const justAfter = (primary: SiteId | null) => {
    const pod = aPod(three, { ...cut, outage: ended, nowMs: 60_400 });
    return sceneOf(aLab({ lesson: aLesson(1), pods: [{ ...pod, situation: { ...pod.situation, primary } }] }))
      .show;
  };
  expect(justAfter(mumbai)).toBe("outage");
  expect(justAfter(null), "a late reply from a failed primary").toBe("partition");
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
  expect(connectedHeadline(everywhere, [aCity(london)])).toBe("Every site takes writes.");
  const served = aCity("lima" as SiteId, { part: "customer", servedBy: lagos });
  expect(connectedHeadline(everywhere, [aCity(london), served])).toBe("Three sites take writes.");
  const without = (count: number) =>
    decided({
      ...everywhere,
      sites: writers.map((site, i) =>
        i < count ? { ...site, status: "dead" as const, presence: "crashed" as const } : site,
      ),
    });
  expect([1, 2, 3].map((count) => connectedHeadline(without(count)))).toEqual([
    `${writers[0]?.city} is down.`,
    "Two sites are down.",
    "Every site is down.",
  ]);
  const far = reduceFaults(
    noFaults,
    { do: "link", from: london, to: lagos, delayMs: 500, oneWay: false },
    three.map(({ id }) => id),
  );
  expect(connectedHeadline(decided({ ...everywhere, faults: far }))).toBe("Network latency is 0.5 s.");
  const faults = reduceFaults(noFaults, { do: "clock", site: london, skewMs: 5000 }, []);
  expect(connectedHeadline(decided({ ...everywhere, faults }))).toBe("London’s clock is 5 s fast.");
  const behind = reduceFaults(noFaults, { do: "clock", site: london, skewMs: -5000 }, []);
  expect(connectedHeadline(decided({ ...everywhere, faults: behind }))).toBe("London’s clock is 5 s slow.");
});

test("failed sites never form a quorum, even as a majority", () => {
  const deciding = voterSplitOf(
    aResult({ crash: { sites: [mumbai, london] } }),
    aPod(three, {}, "etcd-raft"),
  );
  expect(deciding?.parts).toEqual([
    { name: "Running", count: 1, hasQuorum: false },
    { name: "Stopped", count: 2, hasQuorum: false },
  ]);
});

test("a headline gets the largest font size that fits on one line", () => {
  expect(fitFontSize(["Mumbai is the primary."], 8.5)).toBe("8.5rem");
  const long = Number.parseFloat(fitFontSize(["North can write. South cannot."], 8.5));
  expect(long).toBeGreaterThanOrEqual(7.8);
  // The text's width in Geist, in em, as measured in a browser.
  expect(long * 13.35).toBeLessThan(108);
});

const headlineOf = (sides: Parameters<typeof partitionHeadline>[0]) =>
  partitionHeadline(sides, "active-passive");

test("two active sites that are cut off from each other are not called primaries", () => {
  const [north, south] = [aSide("North", [london]), aSide("South", [mumbai])];
  expect(partitionHeadline([north, south], "active-active")).toBe("Two sides. Both accept writes.");
  expect(partitionHeadline([north, { ...south, isUnconfirmed: true }], "active-active")).toBe(
    "The network is partitioned.",
  );
});

test("the partition headline says which sides accept writes", () => {
  const [north, south] = [aSide("North", [london]), aSide("South", [mumbai, lagos])];
  const silent = { canWrite: false, leaders: [] };
  expect(headlineOf([north, { ...south, isUnconfirmed: true }])).toBe("Two primaries, one on each side.");
  expect(headlineOf([north, south])).toBe("Two primaries. Both accept writes.");
  expect(headlineOf([north, { ...south, ...silent }])).toBe("North can write. South cannot.");
  expect(headlineOf([north, { ...south, leaders: [mumbai, lagos] }])).toBe("Two sides. Both accept writes.");
  expect(headlineOf([north, south, aSide("West", [mumbai])])).toBe("Three primaries. All accept writes.");
  expect(
    headlineOf([
      { ...north, ...silent },
      { ...south, ...silent },
    ]),
  ).toBe("Nobody can write.");
});

test("the headline warns when a partitioned primary accepts writes that it cannot replicate", () => {
  const leader = aSide("Mumbai", [mumbai]);
  const served = { leaders: [], why: "No primary is reachable" };
  expect(headlineOf([leader, aSide("The rest", [london, lagos], served)])).toBe(
    "Mumbai takes writes. Nothing replicates.",
  );
  const north = aSide("North", [london, lagos], { leaders: [london] });
  expect(headlineOf([north, aSide("South", [mumbai], served)])).toBe("North takes writes. None reach South.");
});

test("a side shows its acknowledged writes, or its replica count if it cannot write", () => {
  const pod = aPod([aSite(london), aSite(lagos)], {}, "riak");
  expect(sideFigure(aSide("North", [london], { canWrite: false }), "vote", pod)).toEqual({
    value: "1",
    unit: "of the 2 replicas needed",
  });
  expect(sideFigure(aSide("South", [lagos], { saved: 1 }), "vote", pod)).toEqual({
    value: "1",
    unit: "vote since the partition",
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
