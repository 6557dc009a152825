import { describe, expect, onTestFinished, test } from "vitest";
import type { Experiment } from "@/lib/protocol/lab/experiment";
import { headroomRowsOf } from "../../app/_shared/mechanisms/load-rows";
import { must } from "../../lib/kernel/assert";
import type { Cluster } from "../../lib/protocol/cluster";
import type { ClassReport } from "../../lib/protocol/lab/class-report";
import { restoreResult } from "../../server/store/restore/results";
import { openConsole, startServer, until } from "../server/harness";
import { createManualClock } from "../server/manual-clock";
import { released } from "./released";
import { classesOf, experimentLabsOf, openReleased } from "./released-labs";

// Teachers have shown these figures to a class. If a record changes its shape, look for them in their new place, but
// keep the numbers.

const release = "179875f8";

/** Opens the release's database. The clock stands still, so nothing is recomputed until the test advances it. */
async function upgrade(
  lab: { readonly code: string; readonly reportToken: string; readonly key: string },
  sql?: string,
) {
  const { store, remove } = await openReleased(release, sql);
  const clock = createManualClock();
  const server = await startServer({ store, clock });
  onTestFinished(async () => {
    await server.close();
    remove();
    expect(server.errors).toEqual([]);
  });
  async function get(path: string, token = lab.reportToken) {
    const headers = { Authorization: `Bearer ${token}` };
    const body = await (await fetch(`${server.origin}/api/labs/${lab.code}/${path}`, { headers })).json();
    return body.experiments ? { experiments: body.experiments.map(asReleased) } : body;
  }
  return { server, clock, get };
}

const milliseconds = (ms: number) => expect.closeTo(ms, 0);
const side = (name: string, cast: number, kept: number) => ({ name, cast, kept, crdt: cast });

const failover = { kind: "failover", from: "mumbai", to: "frankfurt", trigger: "timeout" };
const merge = { kind: "merge", isInjected: true, concurrent: { withinSides: 0, outside: 0 } };

/** By the lab's title. Only each lab's last pod is still open. */
const experimentFigures: Readonly<Record<string, readonly object[]>> = {
  "One cluster that was reset twice": [
    {
      ...failover,
      pod: "pod-1",
      system: "PostgreSQL, asynchronous",
      tookMs: milliseconds(2600),
      lostWrites: 3,
      mechanisms: [
        { kind: "heartbeats", timeoutMs: 3000 },
        { kind: "logs", missed: 3 },
      ],
    },
    // The side with more updates won, although the other voted later.
    {
      ...merge,
      pod: "pod-2",
      system: "Couchbase",
      isByUpdates: true,
      lostWrites: 2,
      merges: {
        cast: 6,
        lww: 4,
        crdt: 6,
        bySide: [side("The Frankfurt side", 4, 4), side("The Tokyo side", 2, 0)],
      },
    },
    {
      ...merge,
      pod: "pod-3",
      system: "Yjs, CRDT",
      isByUpdates: false,
      lostWrites: 0,
      merges: {
        cast: 5,
        lww: 2,
        crdt: 5,
        bySide: [side("The Frankfurt side", 3, 0), side("The Tokyo side", 2, 2)],
        before: { lww: 2, crdt: 2 },
      },
      undelivered: [],
      missing: [],
      mechanisms: [
        { kind: expect.stringMatching(/^lww/) },
        { kind: "crdt-votes", before: 2, sides: [{ crdt: 3 }, { crdt: 2 }] },
      ],
    },
    // Mumbai voted three times alone, and its tab closed before the heal.
    {
      ...merge,
      pod: "pod-3",
      lostWrites: 0,
      merges: {
        cast: 4,
        lww: 1,
        crdt: 4,
        bySide: [side("The rest", 1, 1), side("Mumbai", 0, 0), side("Frankfurt", 3, 0)],
        before: { lww: 4, crdt: 7 },
      },
      undelivered: [{ site: "mumbai", count: 3 }],
      missing: ["mumbai"],
    },
  ],
  "A group that failed over": [{ ...failover, pod: "pod-1", tookMs: milliseconds(2532), lostWrites: 2 }],
};

/** The figures under the names that the release gave them. */
function asReleased({ result, droppedBefore, hadSavedWrites: _, ...experiment }: Experiment): object {
  const { untilMs, missing, writes, failover, merge } = result;
  const common = { ...experiment, toMs: untilMs, lostWrites: writes.lost };
  if (merge === undefined) return { ...common, ...failover, isLowerBound: writes.mayHaveSaved.length > 0 };
  const withinSides = merge.votes?.bySide.reduce((sum, { overwritten = 0 }) => sum + overwritten, 0);
  return {
    ...common,
    merges: merge.votes,
    missing,
    undelivered: writes.undelivered,
    isByUpdates: merge.votes?.isByUpdates,
    concurrent: { withinSides, outside: droppedBefore },
  };
}

/** The pictures of a merge's votes are drawn from its figures now. */
function lastingPartOf(experiment: { readonly merges?: object }): object {
  if (experiment.merges === undefined) return experiment;
  const { mechanisms: _, ...figures } = { mechanisms: [], ...experiment };
  return figures;
}

describe.each(experimentLabsOf(release))(`a lab without a lesson on ${release}: $title`, (lab) => {
  const figures = must(experimentFigures[lab.title], "the lab's figures");

  test("its stored experiments open with the same figures and pictures", async () => {
    const { get } = await upgrade(lab);
    const { experiments } = await get("experiments");
    expect(experiments).toMatchObject(figures);
    expect(experiments).toMatchObject(lab.report.experiments.map(lastingPartOf));
  });

  test("reading its open pod's trace again neither changes nor repeats an experiment", async () => {
    const { clock, get } = await upgrade(lab);
    // The report waits until the stored trace has been read.
    expect((await get("report", lab.key)).experiments).toMatchObject(figures);
    clock.advance(10_000);
    const { experiments } = await get("experiments");
    expect(experiments).toMatchObject(lab.report.experiments.map(lastingPartOf));
  });

  test("the same result and slide are on show", async () => {
    const { server, get } = await upgrade(lab);
    // A console that joins before the stored trace has been read waits for a broadcast, and the clock stands still.
    await get("report", lab.key);
    const teacher = await openConsole(server, lab);
    const { pods } = await until("a snapshot", () => teacher.picture);
    teacher.socket.close();
    expect(pods[0]?.result).toMatchObject({ id: lab.shown.id, slide: lab.shown.slide });
  });
});

test("a lab from before experiments were stored gets those of its earlier clusters, once and in order", async () => {
  const title = "One cluster that was reset twice";
  const lab = must(
    experimentLabsOf(release).find((each) => each.title === title),
    "the lab",
  );
  const asInFormat6 =
    "DELETE FROM events WHERE json_extract(json, '$.type') IN ('experiment', 'result-shown')";
  const { clock, get } = await upgrade(lab, asInFormat6);
  expect((await get("experiments")).experiments).toMatchObject(experimentFigures[title] ?? []);
  clock.advance(10_000);
  const { experiments } = await get("experiments");
  expect(experiments).toMatchObject(
    ["pod-1", "pod-2", "pod-3", "pod-3"].map((pod, i) => ({ pod, id: i + 1 })),
  );
});

test(`a lesson on ${release} keeps the figures of its failover and its merge`, async () => {
  const { get } = await upgrade(must(classesOf(release)[0], "a class"));
  expect((await get("lesson-report")).acts).toMatchObject([
    {
      id: "leader-dies",
      expected: [1, 2, 0],
      result: {
        failover: { from: "mumbai", to: "frankfurt", tookMs: milliseconds(2996), trigger: "timeout" },
        outage: { downMs: milliseconds(3388) },
        writes: { saved: 57, savedByStudents: 32, lost: 8, lostBy: [{ site: "mumbai", count: 8, own: 4 }] },
        truth: 1,
        verdict: { truth: 1 },
        notes: { mechanism: { kind: "logs" } },
      },
    },
    {
      id: "room-splits",
      expected: [1, 2, 0],
      result: {
        writes: { saved: 25, lost: 9 },
        merge: {
          votes: { cast: 25, lww: 16, crdt: 25, bySide: [side("The rest", 16, 16), side("Mumbai", 9, 0)] },
        },
        truth: 1,
        verdict: { truth: 1 },
        notes: { mechanism: { kind: "lww" } },
      },
    },
  ]);
});

test.each([
  // Mumbai was the primary that failed, and Frankfurt its successor. In the second act every site wrote.
  { away: ["mumbai"], unseen: [["mumbai"], ["mumbai"]] },
  { away: ["frankfurt"], unseen: [["frankfurt"], ["frankfurt"]] },
  { away: ["tokyo"], unseen: [[], ["tokyo"]] },
])("a result that waited for $away is final, and says who may have saved more", async ({ away, unseen }) => {
  const { get } = await upgrade(
    must(classesOf(release)[0], "a class"),
    `UPDATE events SET json = json_set(json, '$.event.result.missing', json('${JSON.stringify(away)}'))
     WHERE json_extract(json, '$.event.type') = 'measured'`,
  );
  const { acts }: ClassReport = await get("lesson-report");
  expect(acts.map(({ result }) => result?.missing)).toEqual([[], []]);
  expect(acts.map(({ result }) => result?.writes.mayHaveSaved)).toEqual(unseen);
});

test(`a load act's result on ${release} keeps the survivor's load from before the failure`, () => {
  const { event } = released<{ event: { result: unknown } }>(release, "survivor-event");
  const cluster = must(released<Record<string, Cluster>>("4f7835f1", "presets").riak, "a system");
  const { sites } = must(restoreResult(event.result, { cluster, primary: null }, 0).load, "its load");
  expect(headroomRowsOf(sites, (site) => site)).toMatchObject([
    { name: "Before", offered: 0.7 },
    { name: "After", offered: 1.4 },
  ]);
});
