import pino, { type DestinationStream, type Logger } from "pino";
import { showBanner } from "./banner";
import { type Config, readConfig } from "./config";
import { startPages } from "./http/pages";
import { type LabServerOptions, startLabServer } from "./lab-server";
import { explainStartError } from "./start-error";
import { createSqliteStore } from "./store/sqlite-store";
import { startStun, stunHost } from "./stun";

type Serving = {
  readonly dev: boolean;
  /** What is served: the package's number and, once it is built, of which sources. */
  readonly version: string;
};

/** Starts the server by the settings in the environment, or says why it cannot. */
export async function serve(serving: Serving): Promise<void> {
  const config = readConfig(process.env);
  if (!config.ok) return fail(config.error, 2);
  try {
    await start(config.value, serving);
  } catch (error) {
    fail(explainStartError(error, config.value), 1);
  }
}

async function start(config: Config, { dev, version }: Serving): Promise<void> {
  const log = createLog(config.logLevel);
  // Loading Next blocks the thread, so it has to finish before seats reconnect and failure detectors start.
  const pages = await startPages(config, { dev, version });
  // Next's own listeners would print errors without the redaction in `createLog`.
  process.removeAllListeners("uncaughtException");
  process.removeAllListeners("unhandledRejection");
  // Every handler catches its own errors. One that escapes is logged and nothing more: to exit would end a running
  // class.
  process.on("uncaughtException", (err) => log.error({ err }, "uncaught exception"));
  process.on("unhandledRejection", (err) => log.error({ err }, "unhandled rejection"));
  const server = await startLabServer({
    config,
    ...(await openStore(config)),
    dev,
    version,
    onError: (err, place, lab) => log.error({ err, place, lab }, "unexpected error"),
    onNews: (news, lab) => log.info({ lab }, news),
  });
  const stun = await startStun({ port: server.port, host: stunHost(config) }).catch((error: unknown) => {
    // Without it some pairs go over the relay, which the seats say; the lesson goes on.
    log.warn({ err: error }, "the STUN responder's UDP port is in use");
    return null;
  });
  stopOnSignals(() => Promise.all([server.close(), stun?.close()]));
  server.setPages(pages);
  showBanner(config, server.port);
}

function fail(why: string, status: number): never {
  process.stderr.write(`${why}\n`);
  process.exit(status);
}

/**
 * What operators read, a line of JSON each. The command that a Redis refused is left out: it may hold its password, or
 * what a class has written.
 */
export function createLog(level: Config["logLevel"], to: DestinationStream = pino.destination(2)): Logger {
  return pino({ level, redact: { paths: ["err.command"], remove: true } }, to);
}

/** Closing takes milliseconds; what hangs longer than this is not waited for. */
const closeWithinMs = 5_000;

/** The first signal stops in good order; a second one stops at once. */
export function stopOnSignals(close: () => Promise<unknown>): void {
  let stopping = false;
  const stop = (): void => {
    if (stopping) process.exit(1);
    stopping = true;
    setTimeout(() => process.exit(1), closeWithinMs).unref();
    close().then(
      () => process.exit(0),
      () => process.exit(1),
    );
  };
  process.on("SIGINT", stop);
  process.on("SIGTERM", stop);
  onOrphaned(stop);
}

const orphanCheckMs = 500;

/**
 * `npm start` runs a shell that runs this: a signal to npm ends the shell, which hands nothing on. So under
 * npm the end of the parent is the signal. (`exec` in the script would do, but not on Windows.)
 */
function onOrphaned(stop: () => void): void {
  if (process.env.npm_lifecycle_event === undefined) return;
  const parent = process.ppid;
  const watching = setInterval(() => {
    if (process.ppid === parent) return;
    clearInterval(watching);
    stop();
  }, orphanCheckMs);
  watching.unref();
}

/** Where this server keeps its labs: a folder of its own, or a Redis with others, whose client is loaded only then. */
export async function openStore({
  redisUrl,
  dataDir,
}: Config): Promise<Pick<LabServerOptions, "store" | "join">> {
  const onOlder = (copy: string) =>
    process.stdout.write(
      `The labs in ${dataDir} are from an older Faultline and are being migrated. A backup is in ${copy}.\n`,
    );
  if (redisUrl === null) return { store: await createSqliteStore(dataDir, { onOlder }) };
  const { openPeers } = await import("./peers/peers");
  return openPeers(redisUrl);
}
