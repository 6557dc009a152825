import { parentPort } from "node:worker_threads";
import { tsImport } from "tsx/esm/api";

// Analysing a long trace takes seconds and would block heartbeats, so it runs in a worker. It receives the trace in
// chunks, then the run's metadata, and replies with the report as JSON. This is plain JavaScript because a worker's
// entry file loads before the TypeScript loader.
const { createReportBuilder } = await tsImport("./judge.ts", import.meta.url);
const builder = createReportBuilder();
parentPort?.on("message", async (message) => {
  if (typeof message === "string") {
    builder.read(message);
    return;
  }
  await builder.prepare(message);
  const report = new TextEncoder().encode(builder.report(message));
  parentPort?.postMessage(report, [report.buffer]);
  parentPort?.close();
});
