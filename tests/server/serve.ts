import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { readConfig } from "../../server/config";
import { startLabServer } from "../../server/lab-server";
import { openStore, stopOnSignals } from "../../server/serve";
import { createSqliteStore } from "../../server/store/sqlite-store";

// Runs the real server as a killable process, configured from the environment. Every page returns the heap size after
// a garbage collection.
const config = readConfig(process.env);
if (!config.ok) throw new Error(config.error);
const maxPages = Number(process.env.MAX_PAGES ?? 0);
const server = await startLabServer({
  config: config.value,
  ...(maxPages === 0
    ? await openStore(config.value)
    : { store: await createSqliteStore(config.value.dataDir, { maxPages }) }),
  dev: false,
  version: "test",
  onError: (error, place) =>
    process.stderr.write(`${place}: ${error instanceof Error ? error.stack : error}\n`),
});
setFlagsFromString("--expose-gc");
const collect: () => void = runInNewContext("gc");
stopOnSignals(server.close);
server.setPages(async (_, response) => {
  collect();
  response.end(String(process.memoryUsage().heapUsed));
});
process.stdout.write(`${server.port}\n`);
