import { createSpaceTime, type SpaceTime } from "../../analysis/diagrams/space-time/space-time";
import { createPodWatch, type PodWatch } from "../../analysis/watch/pod-watch";
import { type Stops, stopsOf } from "../../analysis/watch/stops";
import type { Flight } from "../../cluster/runtime/flights";
import { type SiteDetails, siteDetailsOf } from "../../cluster/runtime/site-details";
import { must } from "../../kernel/assert";
import type { ExperimentRecord } from "../../protocol/lab/experiment";
import type { MeasuredResult } from "../../protocol/lab/lesson";
import type { PodSnapshot } from "../../protocol/lab/snapshot";
import type { Report } from "../../protocol/report";
import type { TraceEvent } from "../../protocol/trace";
import type { Verb } from "../../protocol/verb";
import type { Recording } from "../formats/export/formats";
import { type Plan, planOf } from "../scenario/plan";
import { runPlan } from "../sim/run";
import { startPlan } from "../sim/workload";
import { createWorld, type World } from "../sim/world";
import { createLatestExperiment } from "./latest-experiment";
import { type LossMarker, lossMarkersOf } from "./loss-markers";
import { frameAt } from "./playhead";
import { recordFlights } from "./record-flights";
import { createRejectionCounter, type Rejections } from "./rejections";
import type { Script, TimedAction } from "./scripts";
import { simulatedPodSnapshot } from "./snapshot";
import { servedSteps } from "./time";

/** The snapshot interval, and so the resolution of seeking. */
export const snapshotEveryMs = 250;
/** The maximum length of a solo run. */
export const longestRunMs = 600_000;

export type Moment = {
  readonly atMs: number;
  readonly snapshot: PodSnapshot;
  /** No network fault is in force. */
  readonly isWhole: boolean;
  /** By site, for those that are running. Empty in a run that draws no board. */
  readonly details: Readonly<Record<string, SiteDetails>>;
};

/** An interactive simulation that records the user's actions as a scenario. */
export type SoloRun = {
  readonly nowMs: () => number;
  /** Advances virtual time, up to `longestRunMs`. */
  readonly advance: (toMs: number) => void;
  /** Advances to the next trace event, by at most one second. */
  readonly step: () => void;
  /** Performs a verb and appends it to the scenario. Throws a user-facing error if it is invalid there. */
  readonly perform: (verb: Verb) => void;
  /** One for each snapshot interval, so they are the same whenever the scenario is run. */
  readonly moments: () => readonly Moment[];
  /** Records the present as an extra frame, for a playhead that rests between two moments. */
  readonly captureFrame: () => void;
  readonly frameAt: (atMs: number) => Moment;
  /** Write availability from the start until now. */
  readonly served: () => readonly number[];
  readonly lossMarkers: () => readonly LossMarker[];
  /** The last failover or merge that had ended by `atMs`. */
  readonly experiment: (atMs: number) => ExperimentRecord | null;
  readonly events: () => readonly TraceEvent[];
  /** The space-time diagram of the run so far. */
  readonly spaceTime: () => SpaceTime;
  readonly stops: () => Stops;
  readonly recording: () => Recording;
  readonly site: (id: string) => ReturnType<World["hosts"][number]["snapshot"]> | null;
  readonly result: () => MeasuredResult & { readonly rejections?: Rejections };
  /** The run as a scenario, including future actions. `npm run sim` reproduces it event for event. */
  readonly scenario: () => Script;
  /** The report that `npm run sim` would print for the run so far, after healing all faults. */
  readonly report: () => Report;
};

/** The offsets 1 to 999 µs, ordered so that neighbours are far apart. */
const microsecondOffsets = Array.from({ length: 999 }, (_, i) => ((i + 1) * 137) % 1000);

/**
 * The next instant with no other event. A replay performs an action before other events of the same microsecond and
 * an interactive run after them, so ties must be avoided. Effects such as disk commits often follow by whole
 * milliseconds, so each action gets a unique sub-millisecond offset.
 */
function nextFreeInstant(nowMs: number, timeline: readonly TimedAction[]): number {
  const taken = new Set(timeline.map(({ atMs }) => Math.round(atMs * 1000) % 1000));
  const offset = microsecondOffsets.find((us) => !taken.has(us)) ?? 0;
  return (Math.floor(nowMs + 1) * 1000 + offset) / 1000;
}

/** Maintains a run's scenario, both past and future, as actions are added. */
function createScriptEditor(scenario: Script) {
  const endless = { ...scenario, durationMs: Math.max(longestRunMs, scenario.durationMs), expect: [] };
  let timeline = scenario.timeline ?? [];
  let isAsWritten = true;
  return {
    plan: planFor(endless),
    /** Appends an action and returns it as parsed, so that the run matches a replay from file. */
    write(verb: Verb, nowMs: number): TimedAction {
      const atMs = nextFreeInstant(nowMs, timeline);
      if (atMs > longestRunMs)
        throw new Error("This run has reached its time limit. Rewind to try something else.");
      const written = [...timeline, { ...verb, atMs }];
      const read = planFor({ ...endless, timeline: written }).timeline;
      timeline = written;
      isAsWritten = false;
      return must(
        read.findLast((action) => action.atMs === atMs),
        "what was just written",
      );
    },
    /** The full scenario, including future actions. Its expectations are dropped once it is edited or extended. */
    whole(nowMs: number): Script {
      if (isAsWritten && nowMs <= scenario.durationMs) return scenario;
      return { ...scenario, timeline, durationMs: Math.max(nowMs, scenario.durationMs), expect: [] };
    },
    soFar(nowMs: number): Script {
      const past = timeline.filter(({ atMs }) => atMs <= nowMs);
      return { ...scenario, timeline: past, durationMs: Math.max(1, nowMs) };
    },
  };
}

/** Starts a scenario and simulates it up to `atMs`. A run that draws no board omits `boardKey`, and is faster. */
export function createSoloRun(scenario: Script, atMs = 0, boardKey?: string, flights?: Flight[]): SoloRun {
  const editor = createScriptEditor(scenario);
  const { plan } = editor;
  const world = createWorld(plan);
  const watch = createPodWatch(plan.sites);
  const rejections = createRejectionCounter();
  const moments: Moment[] = [];
  const frames: Moment[] = [];
  const diagram = createSpaceTime(plan.sites, watch.history);
  const latestExperiment = createLatestExperiment(watch);
  let read = 0;
  let drawn = 0;

  if (flights) recordFlights(world, flights);
  startPlan(plan, world);

  function catchUp(): void {
    for (const event of world.trace.events().slice(read)) {
      watch.add(event);
      rejections.add(event);
      read += 1;
    }
  }

  function captureFrame(): Moment {
    catchUp();
    const frame = momentOf(plan, world, watch, boardKey);
    frames.push(frame);
    return frame;
  }

  function advance(toMs: number): void {
    // Round as the scheduler does, so that a snapshot due at exactly this time is taken.
    const untilMs = Math.min(Math.round(toMs * 1000) / 1000, longestRunMs);
    for (let nextMs = moments.length * snapshotEveryMs; nextMs <= untilMs; nextMs += snapshotEveryMs) {
      world.schedule.runUntil(Math.max(nextMs, world.schedule.nowMs()));
      moments.push(captureFrame());
    }
    world.schedule.runUntil(Math.max(untilMs, world.schedule.nowMs()));
  }

  /** Built lazily. */
  function spaceTime(): SpaceTime {
    catchUp();
    const events = world.trace.events();
    for (; drawn < events.length; drawn += 1) diagram.add(must(events[drawn], "an event of the trace"));
    return diagram;
  }

  advance(atMs);
  return {
    nowMs: world.schedule.nowMs,
    advance,
    step() {
      const [before, fromMs] = [world.trace.events().length, world.schedule.nowMs()];
      for (let ms = 1; ms <= 1000 && world.trace.events().length === before; ms += 1) advance(fromMs + ms);
    },
    perform(verb) {
      const { atMs: doneMs, ...action } = editor.write(verb, world.schedule.nowMs());
      advance(doneMs);
      world.perform(action as Verb);
    },
    moments: () => moments,
    captureFrame() {
      if (frames.at(-1)?.atMs !== world.schedule.nowMs()) captureFrame();
    },
    frameAt: (ms) => must(frameAt(frames, ms), "a run begins with a snapshot"),
    served() {
      catchUp();
      return watch.downtime().served(servedSteps, world.schedule.nowMs());
    },
    lossMarkers: () => lossMarkersOf(moments),
    experiment: (untilMs) => latestExperiment(untilMs, moments.at(-1)?.atMs ?? 0),
    events: world.trace.events,
    spaceTime,
    stops: () => stopsOf(watch, world.schedule.nowMs(), spaceTime()),
    recording: () => ({ header: world.header, events: world.trace.events() }),
    site(id) {
      const host = world.hosts.find(({ site }) => site === id);
      return host === undefined || !host.isUp() ? null : host.snapshot();
    },
    result: () => ({ ...watch.act(world.schedule.nowMs()).result, ...rejections.field() }),
    scenario: () => editor.whole(world.schedule.nowMs()),
    report: () => soloReport(editor.soFar(world.schedule.nowMs())),
  };
}

function momentOf(plan: Plan, world: World, watch: PodWatch, boardKey?: string): Moment {
  const snapshot = simulatedPodSnapshot(world, plan.sites, watch, { boardKey });
  const running = boardKey === undefined ? [] : world.hosts.filter((host) => host.isUp());
  const details = Object.fromEntries(running.map((host) => [host.site, siteDetailsOf(host.snapshot())]));
  return { atMs: world.schedule.nowMs(), snapshot, isWhole: world.isNetworkWhole(), details };
}

/** The report that `npm run sim` prints for a scenario. */
export function soloReport(scenario: Script): Report {
  return runPlan(planFor(scenario)).report;
}

function planFor(scenario: Script): Plan {
  const plan = planOf(scenario);
  if (!plan.ok) throw new Error(`${plan.error.path}: ${plan.error.expected}`);
  return plan.value;
}
