import { parentPort } from "node:worker_threads";
import { must } from "../kernel/assert";
import { soakRows } from "../simulator/verify/turnover-rows";
import { soakBatch } from "./soak-batch";
import type { Batch } from "./soak-pool";

/** Soak worker thread: runs each batch it receives and posts back the violations. */
parentPort?.on("message", ({ row, seeds, shouldShrink }: Batch) => {
  parentPort?.postMessage(soakBatch(must(soakRows[row], "a row of the table"), seeds, shouldShrink));
});
