import { expect, test } from "vitest";
import { connectedHeadline } from "@/app/_shared/site/commentary";
import { lastPrimaryOf, outageModelOf } from "@/app/(class)/screen/_components/outage";
import { describeAbsences, rejoinRequestOf } from "@/app/(class)/screen/_components/rejoin";
import { sceneOf } from "@/app/(class)/screen/_components/scene";
import { must } from "@/lib/kernel/assert";
import type { SiteId } from "@/lib/protocol/ids";
import type { PodSnapshot } from "@/lib/protocol/lab/snapshot";
import type { Script } from "@/lib/simulator/playback/scripts";
import { createSoloRun } from "@/lib/simulator/playback/solo";
import { decided } from "@/tests/pictures/lab-builders";
import { aLab, aLesson, aPod, aSite } from "../../../../pictures/lab-builders";

const [mumbai, london] = ["mumbai", "london"] as [SiteId, SiteId];
const labOf = (pod: PodSnapshot) => aLab({ lesson: aLesson(1), pods: [pod] });
const noticeOf = (pod: PodSnapshot) => describeAbsences(labOf(pod), sceneOf(labOf(pod)));

function podAt(
  atMs: number,
  preset: string,
  timeline: NonNullable<Script["timeline"]>,
  settings: Script["cluster"] = {},
): PodSnapshot {
  const traffic = [{ session: "edge-1", site: "route", everyMs: 200, mix: { increment: 1 }, keys: ["v"] }];
  const network = { delayMs: 50 };
  const script = {
    name: "Absence",
    seed: 1,
    durationMs: atMs,
    sites: [mumbai, london],
    network,
    traffic,
    timeline,
  };
  return must(
    createSoloRun({ ...script, cluster: { preset, ...settings } }, atMs)
      .moments()
      .at(-1),
    "a moment",
  ).snapshot;
}

test("an absent city is named in the headline or the bar, but not in both", () => {
  const replicaAway = aPod([aSite(mumbai, { role: "primary" }), aSite(london, { presence: "unreachable" })]);
  expect(noticeOf(replicaAway)).toBe("London is unreachable");
  const primaryAway = aPod([aSite(mumbai, { role: "primary", presence: "unreachable" }), aSite(london)]);
  expect(connectedHeadline(primaryAway)).toBe("Mumbai is unreachable.");
  expect(noticeOf(primaryAway)).toBe("Need to rejoin?");
});

test("a replica is not called the primary before it takes up the role", () => {
  const pod = aPod([aSite(mumbai, { status: "dead" }), aSite(london)]);
  expect(connectedHeadline(decided({ ...pod, view: { ...pod.view, primary: london } }))).toBe(
    "Waiting for a primary.",
  );
});

test("an outage first seen after the promotion does not blame the new primary", () => {
  const pod = podAt(12_000, "postgres-async", [{ atMs: 3000, do: "crash", site: mumbai, disk: "kept" }]);
  expect([lastPrimaryOf(pod), pod.view.primary]).toEqual([mumbai, london]);
});

test("a site that has reconnected is not called down before its first heartbeat", () => {
  const pod = podAt(9500, "yjs", [
    { atMs: 2000, do: "isolate", site: mumbai },
    { atMs: 9499, do: "heal" },
  ]);
  expect(pod.sites[0]?.status).toBe("dead");
  expect(connectedHeadline(pod)).toBe("Every site takes writes.");
});

test("a primary that has lost only the coordinator is a second primary, unless it is fenced", () => {
  const cut = { atMs: 2000, do: "cut", from: mumbai, to: "coordinator", oneWay: false } as const;
  expect(connectedHeadline(podAt(9000, "postgres-async", [cut], { fencing: [] }))).toBe(
    "Two primaries at once.",
  );
  const fenced = podAt(9000, "postgres-async", [cut]);
  expect(fenced.situation.primary).toBe(london);
  expect(connectedHeadline(fenced)).toBe("The coordinator cannot reach Mumbai.");
});

test("a primary that has lost only the coordinator is not drawn as crashed", () => {
  const cut = { atMs: 2000, do: "cut", from: mumbai, to: "coordinator", oneWay: false } as const;
  const observed = podAt(4000, "postgres-async", [cut]);
  // In class, the coordinator can suspect a site before the cut has been reported.
  const sites = observed.sites.map((site) =>
    site.id === mumbai ? { ...site, status: "suspect" as const } : site,
  );
  const pod = { ...observed, sites, sides: [] };
  const outage = { lastOkMs: 3500, firstOkMs: null } as NonNullable<PodSnapshot["outage"]>;
  const { shown, links } = outageModelOf({ lab: labOf(pod), pod, outage }, mumbai);
  expect(shown.find(({ id }) => id === mumbai)).toMatchObject({
    state: "suspect",
    label: "Mumbai is silent",
  });
  expect(links).toEqual([{ from: london, to: mumbai, kind: "replication" }]);
});

test("a site that missed the switch from active-active is not shown as a leader", () => {
  const pod = podAt(20_000, "yjs", [
    { atMs: 2000, do: "pause", site: mumbai },
    { atMs: 7000, do: "configure", cluster: { preset: "etcd-raft" }, force: true },
  ]);
  expect([pod.view.cluster.mode, pod.sites[0]?.role, pod.situation.primaries]).toEqual([
    "consensus",
    "replica",
    [],
  ]);
});

test("a cluster with a lossy link is not called healthy", () => {
  const pod = podAt(4000, "postgres-async", [
    { atMs: 2000, do: "link", from: mumbai, to: london, oneWay: false, lossPct: 100 },
  ]);
  expect(pod.situation).toMatchObject({ is: "degraded", reason: { kind: "poor-links" } });
});

test.each([
  [{ bandwidthOps: 0.5 }, "Bandwidth is limited."],
  [{ bandwidthOps: 100_000 }, "Bandwidth is limited."],
  [{ jitterMs: 20_000 }, "Some links are slow."],
])("a link with %j is named in the headline", (fault, headline) => {
  const pod = podAt(4000, "yjs", [
    { atMs: 2000, do: "link", from: mumbai, to: london, oneWay: false, ...fault },
  ]);
  expect(connectedHeadline(pod)).toBe(headline);
});

test("a paused class has no outage clock", () => {
  const lab = labOf(
    podAt(4_500, "postgres-async", [{ atMs: 2_000, do: "crash", site: mumbai, disk: "kept" }]),
  );
  expect(sceneOf(lab).show).toBe("outage");
  expect(sceneOf({ ...lab, frozen: true }).show).toBe("connected");
});

test("a paused hall keeps the QR code until every student is back, not just one in each city", () => {
  const paused = { ...labOf(aPod([aSite(mumbai, { role: "primary" })])), frozen: true };
  const requestWith = (here: number) =>
    rejoinRequestOf(
      { ...paused, students: { here, joined: 60 } },
      sceneOf(paused),
      [],
      "https://lab.example",
    );
  expect(requestWith(59)?.title).toBe("Rejoin");
  expect(requestWith(60)).toBeNull();
});
