import type { EngineSnapshot } from "@/lib/engine/types";
import type { Stops } from "@/lib/history/space-time/losses";
import type { PieceAsked, SpaceTimePiece } from "@/lib/history/space-time/space-time";
import { unreachable } from "@/lib/kernel/assert";
import type { Command } from "@/lib/protocol/lab/command";
import type { PodPicture } from "@/lib/protocol/lab/picture";
import type { Report } from "@/lib/protocol/report";
import { type Verb, verbSchema } from "@/lib/protocol/verb";
import { openForRules } from "@/lib/sandbox/for-rules";
import { writers } from "@/lib/tools/export/formats";
import type { FormatName } from "@/lib/tools/export/names";
import { createSoloDesk, type SoloCommand, type SoloDesk, type SoloState } from "@/lib/tools/solo/desk";
import type { Script } from "@/lib/tools/solo/scripts";
import type { SoloRun } from "@/lib/tools/solo/solo";

/** Messages from the page to the Worker that runs the sandbox simulation. */
export type ToDesk =
  | { readonly ask: "command"; readonly command: SoloCommand }
  /** The map's controls are shared with the console. Commands that are not scenario verbs are ignored. */
  | { readonly ask: "perform"; readonly commands: readonly Command[] }
  /** Selects the site to inspect, if any. */
  | { readonly ask: "look"; readonly site: string | null }
  | { readonly ask: "question"; readonly question: Question; readonly id: number };

/** On-demand queries, whose results are too large to send with every state update. */
export type Question =
  | { readonly of: "scenario" | "report" | "stops" }
  /** A time slice for the space-time diagram. */
  | { readonly of: "piece"; readonly piece: PieceAsked }
  /** Exports the run so far. */
  | { readonly of: "save"; readonly format: FormatName };
type Answer = string | Script | Report | Stops | SpaceTimePiece;
export type FromDesk =
  | {
      readonly is: "state";
      readonly state: Omit<SoloState, "picture">;
      /** Null if unchanged since the previous message. */
      readonly picture: PodPicture | null;
      readonly site: EngineSnapshot | null;
    }
  | { readonly is: "answer"; readonly id: number; readonly value: Answer }
  | { readonly is: "failed"; readonly why: string };

const tickMs = 100;
let desk: SoloDesk | null = null;
let looksAt: string | null = null;
let shown: PodPicture | null = null;
let tickedAt = performance.now();

function send(message: FromDesk): void {
  self.postMessage(message);
}

function show(): void {
  if (desk === null) return;
  const site = looksAt === null ? null : desk.run().site(looksAt);
  const { picture, ...state } = desk.state();
  send({ is: "state", state, picture: picture === shown ? null : picture, site });
  shown = picture;
}

/** Advances the run by the elapsed time, capped at four ticks so that it does not jump after the Worker stalls. */
function tick(): void {
  const now = performance.now();
  const wasPlaying = desk?.state().isPlaying ?? false;
  desk?.tick(Math.min(now - tickedAt, 4 * tickMs));
  tickedAt = now;
  if (wasPlaying) show();
}

function answer(message: ToDesk): void {
  switch (message.ask) {
    case "command":
      if (message.command.do === "open" && desk === null) {
        desk = createSoloDesk(message.command.scenario, message.command.atMs);
      } else desk?.perform(message.command);
      show();
      break;
    case "perform":
      desk?.perform({ do: "perform", verbs: message.commands.flatMap(verbIn) });
      show();
      break;
    case "look":
      looksAt = message.site;
      show();
      break;
    case "question":
      if (desk !== null)
        send({ is: "answer", id: message.id, value: answerTo(message.question, desk.run()) });
  }
}

function verbIn(command: Command): Verb | [] {
  return verbSchema.safeParse(command).data ?? [];
}

function answerTo(question: Question, run: SoloRun): Answer {
  switch (question.of) {
    case "scenario":
      return run.scenario();
    case "report":
      return run.report();
    case "stops":
      return run.stops();
    case "piece":
      return run.spaceTime().piece(question.piece);
    case "save":
      return writers[question.format](run.recording());
    default:
      return unreachable(question);
  }
}

/** Serialises message handling, because `open` may have to wait for the merge function runtime. */
let turn = Promise.resolve();
self.onmessage = ({ data }: MessageEvent<ToDesk>) => {
  turn = turn
    .then(() => prepared(data))
    .then(answer)
    .catch(tellFailure);
};

async function prepared(message: ToDesk): Promise<ToDesk> {
  if (message.ask === "command" && message.command.do === "open")
    await openForRules(message.command.scenario.cluster?.app?.rules);
  return message;
}

function tellFailure(error: unknown): void {
  send({ is: "failed", why: error instanceof Error ? error.message : String(error) });
}
setInterval(tick, tickMs);
