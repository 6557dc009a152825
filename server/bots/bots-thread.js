import { parentPort, workerData } from "node:worker_threads";
import { tsImport } from "tsx/esm/api";

// Bots run in their own thread so that forty engines cannot delay the server's heartbeats. This is plain JavaScript
// because a worker's entry file loads before the TypeScript loader.
const { startBotPool } = await tsImport("./bot-pool.ts", import.meta.url);
const pool = await startBotPool(workerData, (error) =>
  parentPort?.postMessage(String(error?.stack ?? error)),
);
parentPort?.on("message", pool.handle);
