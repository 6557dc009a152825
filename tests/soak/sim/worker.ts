import { parentPort } from "node:worker_threads";
import { must } from "../../../lib/kernel/assert";
import { soakRows } from "../../swarm/turnover-rows";
import { soakBatch } from "./batch";
import type { Batch } from "./pool";

/** Soak worker thread: runs each batch it receives and posts back the violations. */
parentPort?.on("message", ({ row, seeds, shouldShrink }: Batch) => {
  parentPort?.postMessage(soakBatch(must(soakRows[row], "a row of the table"), seeds, shouldShrink));
});
