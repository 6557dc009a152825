import { writeFile } from "node:fs/promises";
import { tsImport } from "tsx/esm/api";

// Analysing a long trace takes seconds and would block heartbeats, so it runs in this process. It reads the trace's
// lines, then the run's metadata without a newline, and prints the report as JSON. This is plain JavaScript because
// an entry file loads before the TypeScript loader.
const { createReportBuilder } = await tsImport("./judge.ts", import.meta.url);

// If memory runs out, Linux should kill this process and not the server. Other systems have no such setting.
if (process.platform === "linux") await writeFile("/proc/self/oom_score_adj", "1000").catch(() => {});

const builder = createReportBuilder();
let rest = "";
for await (const chunk of process.stdin.setEncoding("utf8")) {
  const text = rest + chunk;
  const end = text.lastIndexOf("\n") + 1;
  builder.read(text.slice(0, end));
  rest = text.slice(end);
}
const metadata = JSON.parse(rest);
await builder.prepare(metadata);
process.stdout.write(builder.report(metadata));
