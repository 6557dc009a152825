import { parentPort, workerData } from "node:worker_threads";
import { tsImport } from "tsx/esm/api";

// Bots run in their own thread so that forty engines cannot delay the server's heartbeats. This is plain JavaScript
// because a worker's entry file loads before the TypeScript loader.
const { startCrowd } = await tsImport("./crowd.ts", import.meta.url);
const crowd = await startCrowd(workerData, (error) => parentPort?.postMessage(String(error?.stack ?? error)));
parentPort?.on("message", crowd.obey);
