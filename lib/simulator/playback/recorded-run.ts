import { checksOf } from "../../analysis/checks/checks";
import { createSpaceTime, type SpaceTime } from "../../analysis/diagrams/space-time/space-time";
import { inCausalOrder } from "../../analysis/history/causal-order";
import { verbOf } from "../../analysis/history/cluster/faults";
import type { ClusterHistory } from "../../analysis/history/cluster/history";
import { scriptedFaults } from "../../analysis/history/cluster/physical-faults";
import { settingsAfter } from "../../analysis/history/cluster/settings";
import { operationsOf, recordedOperation } from "../../analysis/history/operations";
import { createPodPlayback } from "../../analysis/snapshot/recorded";
import { type Stops, stopsOf } from "../../analysis/watch/stops";
import { type City, cities } from "../../cluster/presets/cities";
import { once } from "../../kernel/once";
import type { PodId, SessionId, SiteId } from "../../protocol/ids";
import type { PodSnapshot } from "../../protocol/lab/snapshot";
import { checkNames, type Report } from "../../protocol/report";
import type { TraceEvent } from "../../protocol/trace";
import type { RecordedPod } from "../formats/histories/read-histories";
import type { Frame } from "./playhead";
import type { Script, TimedAction } from "./scripts";
import { stripMs } from "./time";
import { availabilityOf, rowFiguresOf, type WhatIfRow } from "./what-if";

/** What a page needs of a whole recording, apart from its frames. */
export type Replay = {
  readonly name: string;
  /** The time of the last frame, which is the first to have every event. */
  readonly endMs: number;
  readonly cities: readonly City[];
  readonly actions: readonly TimedAction[];
  readonly result: Omit<WhatIfRow, "preset">;
};

export type RecordedFrame = Frame & { readonly snapshot: PodSnapshot };

/** The data needed to present a run's consistency checks. */
export type CheckedRun = Pick<Report, "checks" | "config" | "ops">;

/** A recording with the same queries as a solo run, computed lazily. */
export type RecordedRun = {
  readonly recording: RecordedPod;
  readonly replay: Replay;
  /** Frames at regular intervals, from index `from` to before `to`. Each is built when it is first asked for. */
  readonly frames: (from?: number, to?: number) => readonly RecordedFrame[];
  readonly stops: () => Stops;
  readonly spaceTime: () => SpaceTime;
  readonly checked: () => CheckedRun;
  /** The recorded operations and faults as a scenario, to run under other presets. */
  readonly toScenario: () => Script;
};

/** Bounds memory regardless of the recording's length. */
const maxFrames = 1200;

export function createRecordedRun(recording: RecordedPod): RecordedRun {
  const { header } = recording;
  const events = trimFinalDisconnects(inCausalOrder(recording.events));
  const places = header.sites.map(cityNamed);
  const lastEventMs = Math.max(1, findLastMs(events));
  const everyMs = Math.ceil(lastEventMs / maxFrames / stripMs) * stripMs;
  const frameCount = Math.ceil(lastEventMs / everyMs) + 1;
  const openPlayback = () => createPodPlayback(header.pod as PodId, places, header.config, events);
  // A frame costs time for every write before it, so the whole run's figures come from a playback with only one.
  const pod = openPlayback();
  pod.advanceTo(lastEventMs);
  const framed = once(openPlayback);
  const frames: RecordedFrame[] = [];
  const actions = listFaults(pod.history);
  const spaceTime = once(() => {
    const diagram = createSpaceTime(places, pod.history);
    for (const event of events) diagram.add(event);
    return diagram;
  });
  return {
    recording,
    replay: {
      name: header.lab ?? "A recorded run",
      endMs: (frameCount - 1) * everyMs,
      cities: places,
      actions,
      result: { ...availabilityOf(pod.watch, lastEventMs), ...rowFiguresOf(pod.watch, events, lastEventMs) },
    },
    frames(from = 0, to = frameCount) {
      while (frames.length < Math.min(to, frameCount)) {
        const atMs = frames.length * everyMs;
        frames.push({ atMs, snapshot: framed().advanceTo(atMs) });
      }
      return frames.slice(from, to);
    },
    spaceTime,
    stops: once(() => stopsOf(pod.watch, lastEventMs, spaceTime())),
    checked: once(() => {
      const config = settingsAfter(events, header.config);
      const run = { events, sites: [], config, authority: null, isProvisional: true };
      const ops = [...operationsOf(events)];
      return { config, ops, checks: checksOf(run, ops, traceOnlyChecks) };
    }),
    toScenario: () => scenarioFromTrace(header, events, actions),
  };
}

/** Disconnects this close to the end are the class moving to the next act, not crashes. */
const leavingMs = 1500;

function trimFinalDisconnects(events: readonly TraceEvent[]): readonly TraceEvent[] {
  const sinceMs = findLastMs(events) - leavingMs;
  const first = events.findIndex(
    (event) =>
      event.atMs > sinceMs && event.kind === "fault" && event.cause === "accident" && event.verb === "crash",
  );
  return first === -1 ? events : events.slice(0, first);
}

function findLastMs(events: readonly TraceEvent[]): number {
  return events.reduce((last, { atMs }) => Math.max(last, atMs), 0);
}

/** Excludes the checks that need the sites' final state, which a trace lacks. */
const traceOnlyChecks = checkNames.filter((name) => name !== "convergence" && name !== "lost-update");

/** Unknown sites are spread along the equator. */
function cityNamed(id: string, i: number): City {
  return cities.find((city) => city.id === id) ?? { id: id as SiteId, city: id, lat: 0, lon: 24 * i - 120 };
}

/** Bounds simulation time. The last operations are retained, since they cover the faults. */
const maxOperations = 4000;
/** Idle time before the first operation. */
const leadInMs = 1000;
/** Typical message delay within a classroom. */
const lanDelayMs = 5;

/** The injected and accidental faults of a recording, excluding the system's own reactions. */
function listFaults(history: ClusterHistory): readonly TimedAction[] {
  return scriptedFaults(history.conditions()).flatMap((fault) => {
    const verb = verbOf(fault);
    return verb === null ? [] : { ...verb, atMs: fault.atMs };
  });
}

/** Converts the recorded operations and faults into a scenario that any preset can run. */
function scenarioFromTrace(
  header: RecordedPod["header"],
  events: readonly TraceEvent[],
  faults: readonly TimedAction[],
): Script {
  const seen = new Set<string>();
  const operations = events.flatMap((event): readonly TimedAction[] => {
    if (event.kind !== "invoke" || seen.has(event.id)) return [];
    // Both the client and the serving site trace the invocation. The first is the client's.
    seen.add(event.id);
    const op = recordedOperation(event);
    if (op === null) return [];
    const at = { atMs: event.atMs, do: "op", session: event.session as SessionId, op } as const;
    if (event.site !== "edge") return [{ ...at, site: event.site as SiteId }];
    return [{ ...at, site: "route", ...(event.home !== undefined && { home: event.home }) }];
  });
  const played = operations.slice(-maxOperations);
  const startMs = Math.max(0, (played[0]?.atMs ?? 0) - leadInMs);
  const endMs = findLastMs(events);
  const timeline = [...faults, ...played]
    .map((action) => ({ ...action, atMs: Math.max(0, action.atMs - startMs) }))
    .sort((a, b) => a.atMs - b.atMs);
  return {
    name: header.lab ?? "A recorded run",
    seed: header.seed ?? 1,
    durationMs: Math.max(1, endMs - startMs),
    sites: [...header.sites] as SiteId[],
    cluster: header.config.capacity ? { capacity: header.config.capacity } : {},
    network: { delayMs: lanDelayMs },
    timeline,
  };
}
