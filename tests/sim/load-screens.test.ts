import { expect, test } from "vitest";
import { headroomRowsOf, liveLoadsOf, loadRowsOf } from "@/app/_shared/mechanisms/load-rows";
import { comparisonOf } from "@/app/_shared/results/comparison";
import { formatShare, liveLoadHeadline } from "@/app/_shared/results/load-text";
import { accountOf, isPlayed } from "@/app/_shared/results/wording";
import { csvOf } from "@/app/(class)/_shared/report/report-csv";
import { sceneOf } from "@/app/(class)/screen/_components/scene";
import { measuresOf } from "@/lib/analysis/results/measures";
import { must } from "@/lib/kernel/assert";
import type { ActSnapshot } from "@/lib/protocol/lab/lesson";
import { actResultSchema } from "@/lib/protocol/lab/lesson";
import { lessonNamed } from "@/lib/teaching/lesson/bundled/all";
import { aLab, aLesson, aResult } from "../pictures/lab-builders";
import { reportOfActs } from "../pictures/report-states";
import { playLoadBoards } from "../storyboard/load-boards";
import { playBoards } from "../storyboard/play";

const lecture = must(lessonNamed("lecture-2"), "a bundled lesson");
const boards = [
  ...(await playLoadBoards()),
  ...(await playBoards({ lesson: lecture, acts: ["single-thread-replay"], students: 3, seed: 7 })),
];

function loadLab(id: string, step = "explain") {
  const moments = boards.find(({ act }) => act === id)?.moments;
  return must(
    moments?.findLast(({ screen, lab }) => screen !== "takeaway" && lab.lesson?.act?.step === step),
    "the act reaches the step",
  ).lab;
}

const loadAct = (id: string) =>
  must(
    loadLab(id).lesson?.acts.find((act) => act.id === id),
    "the act",
  );
const loadReport = (ids: readonly string[]) => reportOfActs(ids.map(loadAct));
const loadIn = (id: string) => must(loadAct(id).result?.load, "a measured load");
const rowsIn = (id: string) => loadRowsOf(loadIn(id).sites, () => "Lima");
const nameOf = () => "Lima";

const account = (act: ActSnapshot) => (isPlayed(act) ? accountOf(act, nameOf) : null);

test("the survivor of two sites at 70% is at 140% and rejects 2 requests in 7", () => {
  expect(account(loadAct("survivor"))?.headline).toEqual(["Lima was at 140%.", "2 in 7 requests failed."]);
  const rows = rowsIn("survivor");
  expect(rows.find(({ state }) => state === "dead")?.note).toBe("down, was at 70%");
  expect(rows.flatMap(({ segments }) => segments.map(({ label }) => label))).toEqual([
    "own clients and Lima’s",
    "rejected",
  ]);
  expect(headroomRowsOf(loadIn("survivor").sites, String)).toMatchObject([
    { offered: 0.7, segments: [{ load: 0.7 }, { work: "headroom", load: expect.closeTo(0.3) }] },
    { offered: 1.4 },
  ]);
  expect(account(loadAct("survivor"))?.figures.map(({ value }) => value)).toEqual(["140%", "29%"]);
});

const measuresIn = (id: string) => measuresOf(aResult({ load: loadIn(id) }));

test("a survivor with headroom rejects nothing", () => {
  expect(measuresIn("headroom")).toMatchObject({ peakLoad: 0.8, rejectedShare: 0, replicaLagMs: null });
});

test("a standby only applies the log of its overloaded primary", () => {
  expect(rowsIn("primary")).toMatchObject([
    { state: "primary", offered: expect.closeTo(3, 1) },
    { note: "no clients", segments: [{ work: "replication", load: expect.closeTo(0.25, 1) }] },
  ]);
});

test("a busy replica lags by the length of its queue, and an idle one hardly at all", () => {
  expect(measuresIn("lag").replicaLagMs).toBeGreaterThan(1900);
  expect(measuresIn("lag").replicaLagMs).toBeLessThan(2500);
  expect(measuresIn("primary").replicaLagMs).toBeLessThan(100);
});

test("the projector shows the load live, then as the result", () => {
  const live = sceneOf(loadLab("survivor", "see"));
  expect(live.show === "live-load" && liveLoadHeadline(liveLoadsOf(live.pod), nameOf)).toEqual([
    "Lima is at 140%.",
    "29% of requests fail.",
  ]);
  expect(sceneOf(loadLab("survivor")).show).toBe("load");
});

test("forty sites are shown as the busiest and the average of the rest", () => {
  expect(rowsIn("forty").map(({ name }) => name)).toEqual(["Lima", "39 replicas"]);
});

test("a result without load opens on the default screen", () => {
  const result = actResultSchema.parse(aResult());
  const lesson = aLesson(0, { step: "explain" }, [{ shows: "load", result }]);
  expect(sceneOf(aLab({ lesson })).show).toBe("failover");
});

test("a comparison follows the chain of compared acts", () => {
  const acts = loadLab("hot").lesson?.acts.filter(isPlayed) ?? [];
  const rows = comparisonOf(
    acts,
    must(
      acts.find(({ id }) => id === "hot"),
      "the act",
    ),
    nameOf,
  );
  expect(rows.map(({ act }) => act.title)).toEqual(["Cold standby", "Warm standby", "Hot standby"]);
});

test("a cold standby's loss is put down to the archive", () => {
  expect(loadAct("cold").result?.writes.cause).toBe("They were saved after the last log archive");
});

test("the CSV has load columns only if an act measured load", () => {
  const [header, warm, headroom] = csvOf(loadReport(["warm", "headroom"])).split("\r\n");
  expect(header).toContain("worst-off city s,busiest site %,requests,requests rejected");
  expect(
    warm
      ?.replace(/"[^"]*"/g, "")
      .split(",")
      .slice(-20, -15),
  ).toEqual(["", "", "", "", ""]);
  expect(headroom).toMatch(/,80,\d+,0,,[\d.]+,,,0,0(,("[^"]*"|[^,]*)){11}$/);
  expect(csvOf(loadReport(["warm"]))).not.toContain("busiest");
});

test("a few rejections are not rounded down to 0%", () => {
  expect([0, 0.002, 1.4].map(formatShare)).toEqual(["0%", "<1%", "140%"]);
});

test("a replica that replays too slowly shows its backlog while the act runs", () => {
  const lab = loadLab("single-thread-replay", "see");
  const rows = loadRowsOf(liveLoadsOf(must(lab.pods[0], "a pod")), nameOf);
  expect(rows.map(({ note }) => note?.replace(/\d{2,}/, "N"))).toEqual([undefined, "N behind", "N behind"]);
});
