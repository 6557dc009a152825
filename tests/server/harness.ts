import { isDeepStrictEqual } from "node:util";
import { io, type Socket } from "socket.io-client";
import { relayParser } from "../../lib/cluster/net/relay-parser";
import { createDeltaDecoder } from "../../lib/kernel/changes";
import type { LabSnapshot } from "../../lib/protocol/lab/snapshot";
import { type ClaimReply, planes, socketPath } from "../../lib/protocol/lab/wire";
import { type Config, readConfig } from "../../server/config";
import { type LabServer, type LabServerOptions, startLabServer } from "../../server/lab-server";
import { createMemoryStore } from "./memory-store";

/** The real server on a free port, with placeholder pages: no build, everything else as in production. */
export type TestServer = LabServer & { readonly origin: string; readonly errors: unknown[] };

/** The address of a server, in this process or another. */
export type ServerAddress = Pick<TestServer, "origin"> & {
  /** Use a real page's reconnection delays instead of retrying at once. */
  readonly usesPageDelays?: boolean;
};

export async function startServer(
  options: Partial<Pick<LabServerOptions, "store" | "join" | "clock" | "onWarning">> & {
    readonly config?: Partial<Config>;
  } = {},
): Promise<TestServer> {
  const defaults = readConfig({ PORT: "0", HOST: "127.0.0.1" });
  if (!defaults.ok) throw new Error(defaults.error);
  const errors: unknown[] = [];
  const server = await startLabServer({
    store: createMemoryStore(),
    ...options,
    config: { ...defaults.value, ...options.config },
    dev: false,
    version: "test",
    onError: (error) => void errors.push(error),
  });
  server.setPages(async (_, response) => void response.end("a page"));
  return { ...server, errors, origin: `http://127.0.0.1:${server.port}` };
}

export type Created = {
  readonly code: string;
  readonly key: string;
  readonly replayToken: string;
  readonly seatUrl: string;
  readonly consoleUrl: string;
  readonly screenUrl: string;
  readonly joinUrls: readonly string[];
};

export async function post(url: string, body: unknown, headers: Record<string, string> = {}) {
  const response = await fetch(url, {
    method: "POST",
    headers: { "Content-Type": "application/json", ...headers },
    body: typeof body === "string" ? body : JSON.stringify(body),
  });
  // biome-ignore lint/suspicious/noExplicitAny: tests look at whatever came back.
  return { status: response.status, body: (await response.json()) as any };
}

export async function createLab(server: ServerAddress, body: unknown = {}): Promise<Created> {
  const { status, body: created } = await post(`${server.origin}/api/labs`, body);
  if (status !== 201) throw new Error(`not created: ${JSON.stringify(created)}`);
  return created;
}

export async function claimSeat(
  server: ServerAddress,
  code: string,
  body: unknown = {},
): Promise<ClaimReply> {
  const { status, body: claimed } = await post(`${server.origin}/api/labs/${code}/seats`, body);
  if (status !== 200) throw new Error(`not claimed: ${JSON.stringify(claimed)}`);
  return claimed;
}

/** Runs a console command over HTTP. */
export function command(server: ServerAddress, lab: Created, body: unknown) {
  const headers = { Authorization: `Bearer ${lab.key}` };
  return post(`${server.origin}/api/labs/${lab.code}/command`, body, headers);
}

/** Connects to one plane. Rejects with the server's error if refused. */
export async function connect(
  server: ServerAddress,
  plane: keyof typeof planes,
  auth: Readonly<Record<string, unknown>>,
  listen: (socket: Socket) => void = () => {},
): Promise<Socket> {
  const socket = io(`${server.origin}${planes[plane]}`, {
    path: socketPath,
    query: { lab: String(auth.code) },
    transports: ["websocket"],
    auth,
    forceNew: true,
    ...(plane === "relay" ? { parser: relayParser } : {}),
    ...(server.usesPageDelays === true
      ? { reconnectionDelay: 200, reconnectionDelayMax: 1_500, timeout: 5_000 }
      : { reconnectionDelay: 50, reconnectionDelayMax: 50 }),
  });
  listen(socket);
  await new Promise<void>((resolve, reject) => {
    const refused = (error: Error) => {
      socket.close();
      reject(error);
    };
    socket.once("connect_error", refused);
    socket.once("connect", () => {
      // Later failures reconnect automatically, as on a page.
      socket.off("connect_error", refused);
      resolve();
    });
  });
  return socket;
}

/** The value of one series of a counter. */
export async function counterValue(
  { metrics }: LabServer,
  name: string,
  labels: Readonly<Record<string, string>>,
): Promise<number> {
  const metric = metrics.registry.getSingleMetric(name);
  if (metric === undefined) throw new Error(`no such metric: ${name}`);
  const { values } = await metric.get();
  return values.find((series) => isDeepStrictEqual(series.labels, labels))?.value ?? 0;
}

type Eventually<T> = T | null | undefined | false;

/** Generous, so that a busy machine cannot cause a failure. */
const timeoutMs = 60_000;

/** Polls until `condition` returns a value. Throws on timeout. */
export async function until<T>(
  what: string,
  condition: () => Eventually<T> | Promise<Eventually<T>>,
): Promise<T> {
  const deadline = performance.now() + timeoutMs;
  for (;;) {
    const value = await condition();
    if (value !== null && value !== undefined && value !== false) return value;
    if (performance.now() > deadline) throw new Error(`never happened: ${what}`);
    await new Promise((resolve) => setTimeout(resolve, 10));
  }
}

/** Applies incoming deltas and calls `onSnapshot` with each full snapshot. */
export function followSnapshots(socket: Socket, onSnapshot: (picture: LabSnapshot) => void): void {
  const follow = createDeltaDecoder();
  socket.on("snapshot", (changes) => onSnapshot(follow(changes) as LabSnapshot));
}

/** Connects a console that tracks the latest snapshot. */
export async function openConsole(server: ServerAddress, lab: Pick<Created, "code" | "key">) {
  const watch = { picture: null as LabSnapshot | null };
  const auth = { as: "console", code: lab.code, key: lab.key };
  const socket = await connect(server, "control", auth, (socket) =>
    followSnapshots(socket, (picture) => {
      watch.picture = picture;
    }),
  );
  return Object.assign(watch, { socket });
}
