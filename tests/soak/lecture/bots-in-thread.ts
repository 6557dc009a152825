import { EventEmitter } from "node:events";
import { syncBuiltinESMExports } from "node:module";
import threads from "node:worker_threads";
import { startBotPool } from "../../../server/bots/bot-pool";
import type { BotCommand, BotThreadData } from "../../../server/bots/bots";

/** As much of a `Worker` as `createBots` uses. */
class BotWorker extends EventEmitter {
  readonly pool: ReturnType<typeof startBotPool>;

  constructor(_entry: URL, { workerData }: { readonly workerData: BotThreadData }) {
    super();
    this.pool = startBotPool(workerData, (error) => this.emit("message", error));
  }

  postMessage(command: BotCommand): void {
    void this.pool.then(({ handle }) => handle(structuredClone(command)));
  }

  unref(): void {}
}

/** Runs the real bots on this thread, where they share its virtual clock and its heap. It cannot be undone. */
export function installBotsInThread(): void {
  Object.assign(threads, { Worker: BotWorker });
  syncBuiltinESMExports();
}
