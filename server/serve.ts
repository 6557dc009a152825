import type { EventEmitter } from "node:events";
import pino, { type DestinationStream, type Logger } from "pino";
import { showBanner } from "./banner";
import { type Config, readConfig } from "./config";
import { limitHeapGrowth } from "./heap";
import { startPages } from "./http/pages";
import { type LabServerOptions, startLabServer } from "./lab-server";
import { checkPortIsFree, localOrigin, resolveLoopbackName } from "./local-address";
import { explainStartError } from "./start-error";
import { createSqliteStore } from "./store/sqlite-store";
import { startStun, stunHost } from "./stun";
import { openTunnel } from "./tunnel";

type ServeOptions = {
  readonly dev: boolean;
  /** The package version, plus the source digest in a production build. */
  readonly version: string;
  readonly hasTunnel?: boolean;
};

/** Starts the server from the environment's settings, or exits with an explanation. Returns the address to open. */
export async function serve(options: ServeOptions): Promise<string> {
  const config = readConfig(process.env);
  if (!config.ok) return fail(config.error, 2);
  try {
    return await start(config.value, options);
  } catch (error) {
    return fail(explainStartError(error, config.value), 1);
  }
}

async function start(given: Config, { dev, version, hasTunnel }: ServeOptions): Promise<string> {
  limitHeapGrowth();
  // Signals are handled from the outset, so that an interrupted start leaves no tunnel behind.
  const stopping = new AbortController();
  let close = async (): Promise<unknown> => null;
  stopOnSignals(() => {
    stopping.abort();
    return close();
  });
  const tunnel = hasTunnel ? await openTunnel(given, stopping.signal) : null;
  const config = tunnel?.config ?? (await resolveLoopbackName(given));
  const log = createLog(config.logLevel);
  // Loading Next blocks the thread, so it has to finish before seats reconnect and failure detectors start.
  const pages = await startPages(config, { dev, version });
  // Next's own listeners would print errors without the redaction in `createLog`.
  process.removeAllListeners("uncaughtException");
  process.removeAllListeners("unhandledRejection");
  // Log escaped errors and carry on: exiting would interrupt a running class.
  process.on("uncaughtException", (err) => log.error({ err }, "uncaught exception"));
  process.on("unhandledRejection", (err) => log.error({ err }, "unhandled rejection"));
  const storage = await openStore(config);
  close = () => storage.store.close();
  await checkPortIsFree(config);
  const server = await startLabServer({
    config,
    ...storage,
    dev,
    version,
    onError: (err, place, lab) => log.error({ err, place, lab }, "unexpected error"),
    onWarning: (message) => log.warn(message),
    onLifecycle: (event, lab) => log.info({ lab }, event),
  });
  const stun = await startStun({ port: server.port, host: stunHost(config) }).catch((error: unknown) => {
    // Not fatal: without STUN, some pairs fall back to the relay.
    log.warn({ err: error }, "the STUN responder's UDP port is in use");
    return null;
  });
  close = () => Promise.all([server.close(), stun?.close()]);
  const local = await localOrigin({ host: config.host, port: server.port });
  server.setPages(pages);
  tunnel?.watch();
  showBanner(config, server, local, tunnel);
  return local;
}

function fail(why: string, status: number): never {
  process.stderr.write(`${why}\n`);
  process.exit(status);
}

/** Creates the JSON logger. Failed Redis commands are redacted, since they may contain the password or class data. */
export function createLog(
  level: Config["logLevel"],
  to: DestinationStream = ignoreWriteErrors(pino.destination(2)),
): Logger {
  return pino({ level, redact: { paths: ["err.command"], remove: true } }, to);
}

/** Writing to a closed terminal fails, which must not end the process before the labs are stored. */
function ignoreWriteErrors<Output extends EventEmitter>(output: Output): Output {
  return output.on("error", () => {});
}

/** Shutdown normally takes milliseconds. After this, the process exits anyway. */
const closeWithinMs = 5_000;

/** Shuts down gracefully. Repeats are ignored, since one Ctrl+C can arrive from both the terminal and npm. */
export function stopOnSignals(close: () => Promise<unknown>): void {
  let stopping = false;
  const stop = (): void => {
    if (stopping) return;
    stopping = true;
    setTimeout(() => process.exit(1), closeWithinMs).unref();
    close().then(
      () => process.exit(0),
      () => process.exit(1),
    );
  };
  // Closing the terminal raises SIGHUP, on Windows too. SIGBREAK is Ctrl+Break there.
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP", "SIGBREAK"]) process.on(signal, stop);
  for (const output of [process.stdout, process.stderr]) ignoreWriteErrors(output);
  onOrphaned(stop);
}

const orphanCheckMs = 500;

/**
 * `npm start` runs the server through a shell that may not forward signals, so under npm the parent's exit is
 * treated as one. Using `exec` in the script would not work on Windows.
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

/** Opens the local SQLite store or the shared Redis store. The Redis client is loaded only if needed. */
export async function openStore({
  redisUrl,
  dataDir,
}: Config): Promise<Pick<LabServerOptions, "store" | "join">> {
  const onMigrate = (copy: string) =>
    process.stdout.write(
      `The labs in ${dataDir} are from an older Faultline and are being migrated. A backup is in ${copy}. It keeps each lab until that lab ends.\n`,
    );
  if (redisUrl === null) return { store: await createSqliteStore(dataDir, { onMigrate }) };
  const { openPeers } = await import("./peers/peers");
  return openPeers(redisUrl);
}
