import { Worker } from "node:worker_threads";
import type { LabCode, SeatId } from "../../lib/protocol/ids";
import type { ActTask } from "../../lib/protocol/lab/lesson";
import type { ServerClock } from "../clock";
import type { Phase } from "../lab/rest";
import type { ClaimedSeat } from "../lab/seating";
import { newSecret } from "../secrets";
import { type ClockReading, sharedMs } from "./bot-clock";

/** Handle to the bot worker thread, which starts on first use. */
export type Bots = {
  readonly send: (command: BotCommand) => void;
  /** Authenticates any bot seat. Generated at start-up and never leaves the process. */
  readonly secret: string;
  readonly close: () => Promise<void>;
};

export function createBots(options: {
  readonly origin: string;
  readonly clock: ServerClock;
  readonly onError: (error: unknown) => void;
}): Bots {
  let thread: Worker | null = null;

  function ensureThread(): Worker {
    if (thread !== null) return thread;
    const workerData: BotThreadData = {
      origin: options.origin,
      clock: { wallMs: options.clock.wall(), atMs: sharedMs() },
    };
    thread = new Worker(new URL("./bots-thread.js", import.meta.url), { workerData, execArgv: [] });
    thread.on("message", options.onError);
    thread.on("error", (error) => {
      // The thread has died. The next join starts another, and each lab restarts its bots once it notices they are
      // gone.
      thread = null;
      options.onError(error);
    });
    thread.unref();
    return thread;
  }

  return {
    send(command) {
      if (thread !== null || command.do === "join") ensureThread().postMessage(command);
    },
    secret: newSecret(),
    async close() {
      await thread?.terminate();
    },
  };
}

/** The bot thread's `workerData`. */
export type BotThreadData = { readonly origin: string; readonly clock: ClockReading };

/** With `turnMs`, bots take turns as students do. */
export type BotTask = ActTask & {
  readonly turnMs: number | undefined;
  /** The bots of other sites idle. */
  readonly onlyAt?: readonly string[];
  /** A bot whose own site would turn its vote away sends it as a client. */
  readonly findsPrimary?: true;
};

/** A message from the server to the bot thread. */
export type BotCommand =
  /** `hasLostDisk`: it replaces a bot that stopped with the server or the thread. */
  | { readonly do: "join"; readonly claim: ClaimedSeat; readonly hasLostDisk: boolean }
  | { readonly do: "leave"; readonly seat: SeatId }
  | { readonly do: "rest"; readonly lab: LabCode; readonly phase: Phase }
  /** The task of the lab's present bots, so it must follow each `join`; null to idle. */
  | { readonly do: "task"; readonly lab: LabCode; readonly task: BotTask | null };
