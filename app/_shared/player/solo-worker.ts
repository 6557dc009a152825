import { serve } from "@/app/_shared/worker/serve";
import type { SpaceTimeQuery, SpaceTimeWindow } from "@/lib/analysis/diagrams/space-time/space-time";
import type { Stops } from "@/lib/analysis/watch/stops";
import { loadSandboxIfNeeded } from "@/lib/cluster/quickjs/for-rules";
import { must, unreachable } from "@/lib/kernel/assert";
import type { Command } from "@/lib/protocol/lab/command";
import type { PodSnapshot } from "@/lib/protocol/lab/snapshot";
import type { Report } from "@/lib/protocol/report";
import { type Verb, verbSchema } from "@/lib/protocol/verb";
import { exporters } from "@/lib/simulator/formats/export/formats";
import type { FormatName } from "@/lib/simulator/formats/export/names";
import {
  createSoloController,
  type SoloCommand,
  type SoloController,
  type SoloPosition,
  type SoloState,
} from "@/lib/simulator/playback/controller";
import type { Script } from "@/lib/simulator/playback/scripts";

/** Messages from the page to the Worker that runs the sandbox simulation. */
export type ToSoloWorker =
  /** Subscribes to the run's state. This request ends only if the Worker fails. */
  | { readonly type: "watch" }
  | { readonly type: "command"; readonly command: SoloCommand }
  /** The map's controls are shared with the console. Commands that are not scenario verbs are ignored. */
  | { readonly type: "perform"; readonly commands: readonly Command[] }
  | { readonly type: "query"; readonly question: SoloQuery };

/** On-demand queries, whose results are too large to send with every state update. */
export type SoloQuery =
  | { readonly of: "scenario" | "position" | "report" | "stops" }
  /** A time slice for the space-time diagram. */
  | { readonly of: "slice"; readonly slice: SpaceTimeQuery }
  /** Exports the run so far. */
  | { readonly of: "save"; readonly format: FormatName };
type QueryResult = string | Script | SoloPosition | Report | Stops | SpaceTimeWindow;
export type SoloUpdate = {
  readonly state: Omit<SoloState, "snapshot" | "details">;
  /** Null if unchanged since the previous update. */
  readonly frame: Pick<SoloState, "snapshot" | "details"> | null;
};

const tickMs = 100;
let controller: SoloController | null = null;
let lastSentSnapshot: PodSnapshot | null = null;
let lastTickAt = performance.now();
let postState: ((update: SoloUpdate) => void) | null = null;

function publishState(): void {
  if (controller === null) return;
  const { snapshot, details, ...state } = controller.state();
  postState?.({ state, frame: snapshot === lastSentSnapshot ? null : { snapshot, details } });
  lastSentSnapshot = snapshot;
}

/** Advances the run by the elapsed time, capped at four ticks so that it does not jump after the Worker stalls. */
function tick(): void {
  const now = performance.now();
  const wasPlaying = controller?.state().isPlaying ?? false;
  controller?.tick(Math.min(now - lastTickAt, 4 * tickMs));
  lastTickAt = now;
  if (wasPlaying) publishState();
}

async function handleMessage(message: ToSoloWorker): Promise<QueryResult | null> {
  switch (message.type) {
    case "query":
      return runQuery(message.question, must(controller, "an open run"));
    case "command":
      await perform(message.command);
      break;
    case "perform":
      await perform({ do: "perform", verbs: message.commands.flatMap(toVerb) });
  }
  publishState();
  return null;
}

async function perform(command: SoloCommand): Promise<void> {
  if (command.do === "open") await loadSandboxIfNeeded(command.scenario.cluster?.app?.rules);
  if (command.do === "open" && controller === null)
    controller = createSoloController(command.scenario, command.atMs);
  else controller?.perform(command);
}

function toVerb(command: Command): Verb | [] {
  return verbSchema.safeParse(command).data ?? [];
}

function runQuery(question: SoloQuery, opened: SoloController): QueryResult {
  const run = opened.run();
  switch (question.of) {
    case "position":
      return opened.position();
    case "scenario":
      return run.scenario();
    case "report":
      return run.report();
    case "stops":
      return run.stops();
    case "slice":
      return run.spaceTime().slice(question.slice);
    case "save":
      return exporters[question.format](run.recording());
    default:
      return unreachable(question);
  }
}

/** Serialises message handling, because `open` may have to wait for the merge function runtime. */
let queue: Promise<unknown> = Promise.resolve();
serve<ToSoloWorker, unknown, SoloUpdate>((message, postUpdate) => {
  if (message.type === "watch") {
    postState = postUpdate;
    return new Promise(() => {});
  }
  const handle = () => handleMessage(message);
  queue = queue.then(handle, handle);
  return queue;
});
setInterval(tick, tickMs);
