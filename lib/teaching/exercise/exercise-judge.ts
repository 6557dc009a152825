import { versionOf } from "../../cluster/merge/rules/app-rule";
import type { MergeFunctionError } from "../../cluster/merge/rules/merge-function";
import { callsOf, type MergeCall } from "../../cluster/merge/rules/versions";
import { ddmin } from "../../kernel/ddmin";
import type { Json } from "../../kernel/json";
import type { ClusterPatch } from "../../protocol/cluster";
import { cityOf, listOf } from "../../protocol/format";
import { type OpId, opIdOf, type SessionId, type SiteId } from "../../protocol/ids";
import type { Operation, Outcome } from "../../protocol/operation";
import type { Version } from "../../protocol/site/merge-full-sync";
import type { SiteMessage } from "../../protocol/site/message";
import type { ReplicatedOp } from "../../protocol/site/replicated-op";
import type { Script } from "../../simulator/playback/scripts";
import { planOf } from "../../simulator/scenario/plan";
import { type Machines, productionMachines } from "../../simulator/sim/pod";
import { simulate } from "../../simulator/sim/run";
import { startTimeline } from "../../simulator/sim/workload";
import type { World } from "../../simulator/sim/world";
import {
  type ClientTurn,
  describeTestEvent,
  type MergeTestCase,
  type TestCaseEvent,
  testCaseMs,
  verbsOf,
} from "./test-cases";
import { type ClientWrite, type ExerciseWorkload, key } from "./workloads";

/** The result of one merge-exercise test case, under a merge function or an alternative cluster configuration. */
type MergeTestResult = {
  /** One-sentence failure message; null if the test passed. */
  readonly wrong: string | null;
  /** Whether any write was acknowledged. */
  readonly hasAckedWrite: boolean;
  /** The final value of the key. */
  readonly end: Json;
  /** Why the sandbox stopped the function, if it did. */
  readonly runaway?: string | undefined;
};

/** A test result with the details needed to explain and replay it. */
export type MergeTestReplay = Omit<MergeTestResult, "runaway"> & {
  /** A narrative of the run, one sentence per event. */
  readonly lines: readonly string[];
  /** The merge calls that produced the final value, in order. */
  readonly merges: readonly Merge[];
  /** An equivalent scenario, with the clients' operations in its timeline. */
  readonly scenario: Script;
};

/** One call of the merge function. `didA` and `didB` describe the writes unique to each side. */
export type Merge = {
  readonly args: MergeCall["args"];
  readonly result: Json;
  readonly fault: MergeFunctionError | null;
  /** Console output; absent if there was none. */
  readonly output?: readonly string[];
  readonly didA: readonly string[];
  readonly didB: readonly string[];
};

function mergeOf(
  workload: ExerciseWorkload,
  call: MergeCall,
  clientWrites: ReadonlyMap<OpId, ClientWrite>,
): Merge {
  const { args, result, output, onlyA, onlyB } = call;
  const done = (writes: MergeCall["onlyA"]) =>
    writes.flatMap(({ opId }) => {
      const action = clientWrites.get(opId);
      return action === undefined ? [] : [`${cityOf(action.city)} ${workload.describeWrite(action.op)}`];
    });
  const [value, fault] = result.ok ? [(result.value?.value ?? null) as Json, null] : [null, result.error];
  return {
    args,
    result: value,
    fault,
    didA: done(onlyA),
    didB: done(onlyB),
    ...(output.length > 0 && { output }),
  };
}

type RecordedWrite = ClientWrite & { readonly atMs: number; isAcknowledged: boolean };

/** Faster engines for runs that need only a verdict: state for the `app` rule only, and no tracing. */
const verdictOnlyMachines: Machines = {
  ...productionMachines,
  createEngine: (identity) => productionMachines.createEngine({ ...identity, only: "app", traced: "none" }),
};

/** Runs a test case and returns only its result. */
export function runMergeTest(
  workload: ExerciseWorkload,
  testCase: MergeTestCase,
  cluster: ClusterPatch,
): MergeTestResult {
  const { wrong, hasAckedWrite, end, runaway } = play(
    workload,
    testCase,
    cluster,
    cluster.merge === "app" ? verdictOnlyMachines : productionMachines,
  );
  return { wrong, hasAckedWrite, end, ...(runaway !== undefined && { runaway }) };
}

/** Runs a test case and returns its result with a narrative, the merge calls and a replayable scenario. */
export function replayMergeTest(
  workload: ExerciseWorkload,
  testCase: MergeTestCase,
  cluster: ClusterPatch,
): MergeTestReplay {
  const { wrong, hasAckedWrite, end, ...seen } = play(workload, testCase, cluster, productionMachines);
  const { clientWrites, program, scenario, recorded } = seen;
  const versions = seen.replicated.map((op) => versionOf(op));
  // Without a merge function, the cluster protects the invariant by refusing some writes; list those too.
  const refused =
    program === undefined ? [...recorded.values()].filter(({ isAcknowledged }) => !isAcknowledged) : [];
  return {
    wrong,
    hasAckedWrite,
    end,
    lines: [
      workload.intro,
      ...narrate(testCase, workload, clientWrites, versions, refused),
      ...(wrong === null ? [] : [wrong]),
    ],
    merges:
      program === undefined
        ? []
        : callsOf(versions, program).map((call) => mergeOf(workload, call, clientWrites)),
    scenario: {
      ...scenario,
      timeline: inOrder([...scenario.timeline, ...writesAsVerbs(workload, testCase, recorded)]),
    },
  };
}

/** Simulates a test case: under its faults, each client reads the key locally and writes based on that value. */
function play(
  workload: ExerciseWorkload,
  testCase: MergeTestCase,
  cluster: ClusterPatch,
  machines: Machines,
) {
  const scenario = {
    name: "Merge function test",
    seed: testCase.seed,
    sites: [...testCase.sites],
    cluster,
    timeoutMs: 2_000,
    durationMs: testCaseMs + 500,
    settleMs: 30_000,
    network: { delayMs: testCase.delayMs, jitterMs: 10 },
    timeline: testCase.items.flatMap(verbsOf),
  };
  const plan = planOf(scenario);
  if (!plan.ok) throw new Error(plan.error.expected);
  const recorded = new Map<OpId, RecordedWrite>();
  const replicated = new Map<OpId, ReplicatedOp>();
  const inspect = (_from: unknown, _to: unknown, message: unknown) => {
    const sent = message as SiteMessage;
    if (sent.type === "ops") for (const op of sent.ops) replicated.set(op.opId, op);
  };
  // A test does not measure downtime, whose polling would take a third of its time.
  const options = { detail: "outline", inspect, machines, start: startTimeline } as const;
  const { world, isSettled } = simulate(plan.value, options, (started) =>
    scheduleClients(started, workload, testCase, recorded),
  );
  const up = world.hosts.filter((host) => host.isUp());
  const shown = up.map((host) => host.snapshot().keys[key]);
  const agree = isSettled && new Set(up.map((host) => host.dataDigest())).size === 1;
  const program = plan.value.cluster.app.rules[0]?.code;
  // With a merge function only replicated writes count, since a crash may have lost the others.
  const survives = (opId: OpId, { isAcknowledged }: RecordedWrite) =>
    program === undefined ? isAcknowledged : replicated.has(opId);
  const clientWrites = new Map([...recorded].filter(([opId, one]) => survives(opId, one)));
  const end = shown[0]?.value ?? null;
  const fault = shown[0]?.fault;
  const wrong = !agree
    ? "The replicas did not converge."
    : fault === undefined
      ? workload.findViolation({ end, clientWrites: [...clientWrites.values()] })
      : `Your function failed: ${fault}.`;
  const hasAckedWrite = [...recorded.values()].some(({ isAcknowledged }) => isAcknowledged);
  return {
    wrong,
    hasAckedWrite,
    end,
    runaway: shown[0]?.isRunaway ? fault : undefined,
    program,
    clientWrites,
    scenario,
    recorded,
    replicated: [...replicated.values()],
  };
}

type Timeline = NonNullable<Script["timeline"]>;
const inOrder = (timeline: Timeline) => timeline.toSorted((a, b) => a.atMs - b.atMs);

/** Each write follows a read in the same session: a put replaces only what its session has read. */
function writesAsVerbs(
  workload: ExerciseWorkload,
  { sites }: MergeTestCase,
  recorded: ReadonlyMap<OpId, RecordedWrite>,
): Timeline {
  const [first] = sites;
  const begin = workload.start.map((op, n) => ({
    do: "op",
    atMs: startsAtMs(n),
    session: "start",
    site: first,
    op,
  }));
  const clientWrites = [...recorded.values()].flatMap(({ atMs, city, op }, n) => {
    const who = { do: "op", session: `person-${n + 1}`, site: city } as const;
    return [
      { ...who, atMs: atMs - 20, op: { f: "get", key } },
      { ...who, atMs, op },
    ];
  });
  return [...begin, ...clientWrites] as Timeline;
}

const startsAtMs = (n: number) => 500 + 100 * n;

function scheduleClients(
  world: World,
  workload: ExerciseWorkload,
  testCase: MergeTestCase,
  recorded: Map<OpId, RecordedWrite>,
): void {
  const { schedule, clients } = world;
  const startedAt = Date.parse(world.header.startedAt);

  function invoke(
    city: SiteId,
    name: string,
    n: number,
    op: Operation,
    done: (outcome: Outcome) => void,
  ): OpId {
    const session = name as SessionId;
    const opId = opIdOf(session, n);
    clients.inside(city).run({ opId, session, op }, done);
    return opId;
  }

  function write(n: number, { city, luck }: ClientTurn, shown: Json): void {
    const clock = Math.round((world.clock(city).read(schedule.nowMs()).wall - startedAt) / 1_000);
    const earlierWrites = [...recorded.values()].map(({ op }) => op);
    const op = workload.nextWrite(shown, { city, n, luck, clock, earlierWrites });
    if (op === null) return;
    const note: RecordedWrite = { city, op, atMs: schedule.nowMs(), isAcknowledged: false };
    const opId = invoke(city, `person-${n + 1}`, 2, op, ({ status }) => {
      note.isAcknowledged = status === "ok";
    });
    recorded.set(opId, note);
  }

  const [first] = testCase.sites;
  for (const [n, op] of workload.start.entries())
    schedule.after(
      startsAtMs(n),
      () => first !== undefined && invoke(first, "start", n + 1, op, () => undefined),
    );
  const moves = testCase.items.filter((item): item is ClientTurn => item.kind === "move");
  for (const [n, move] of moves.entries()) {
    const read = () =>
      invoke(move.city, `person-${n + 1}`, 1, { f: "get", key }, ({ status, value }) => {
        if (status === "ok") schedule.after(20, () => write(n, move, value));
      });
    schedule.after(move.atMs, read);
  }
}

type Line = { readonly atMs: number; readonly text: string };

/** Describes the faults and writes in time order, noting which cities' writes each writer had not seen. */
function narrate(
  testCase: MergeTestCase,
  workload: ExerciseWorkload,
  clientWrites: ReadonlyMap<OpId, RecordedWrite>,
  versions: readonly Version[],
  refused: readonly RecordedWrite[],
) {
  const lines: Line[] = testCase.items.flatMap(describeTestEvent);
  for (const { city, atMs } of refused)
    lines.push({ atMs, text: `${cityOf(city)} tries to write, but the write is not acknowledged.` });
  const versionByOp = new Map(versions.map((version) => [version.write.opId, version]));
  const before: OpId[] = [];
  for (const [opId, { city, op, atMs }] of clientWrites) {
    const context = versionByOp.get(opId)?.context;
    const unseen = before.flatMap((other) => {
      const write = versionByOp.get(other)?.write;
      const isRead =
        write === undefined || context === undefined || (context[write.stream] ?? -1) >= write.seq;
      return isRead ? [] : [write.site as SiteId];
    });
    before.push(opId);
    const others = [...new Set(unseen)].filter((site) => site !== city).map(cityOf);
    const what = workload.describeWrite(op);
    const text =
      others.length > 0
        ? `${cityOf(city)} has not heard from ${listOf(others)} yet, and ${what}.`
        : `${unseen.length > 0 ? `At the same moment ${cityOf(city)}` : cityOf(city)} ${what}.`;
    lines.push({ atMs, text });
  }
  return lines.sort((a, b) => a.atMs - b.atMs).map(({ text }) => text);
}

/** Shrinks a failing test case by removing faults and writes, then cities. */
export function shrinkMergeTest(
  workload: ExerciseWorkload,
  testCase: MergeTestCase,
  cluster: ClusterPatch,
): MergeTestCase {
  const fails = (part: MergeTestCase) => runMergeTest(workload, part, cluster).wrong !== null;
  let smallest = testCase;
  for (let before = -1; before !== smallest.items.length; ) {
    before = smallest.items.length;
    const items = ddmin(smallest.items, (some) => fails({ ...smallest, items: some }));
    smallest = { ...smallest, items };
    for (const site of smallest.sites.length > 2 ? smallest.sites : []) {
      const fewer = withoutSite(smallest, site);
      if (fewer.sites.length >= 2 && fails(fewer)) smallest = fewer;
    }
  }
  return smallest;
}

function withoutSite(testCase: MergeTestCase, removed: SiteId): MergeTestCase {
  const items = testCase.items.flatMap((item): TestCaseEvent[] => {
    if (item.kind === "cut") {
      const left = item.groups.map((group) => group.filter((site) => site !== removed));
      const groups = left.filter((group) => group.length > 0);
      return groups.length > 1 ? [{ ...item, groups }] : [];
    }
    const named =
      item.kind === "move" ? [item.city] : item.kind === "stutter" ? [item.from, item.to] : [item.site];
    return named.includes(removed) ? [] : [item];
  });
  return { ...testCase, sites: testCase.sites.filter((site) => site !== removed), items };
}
