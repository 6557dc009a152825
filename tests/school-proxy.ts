import { request as ask, createServer, type IncomingMessage } from "node:http";
import { type AddressInfo, connect } from "node:net";
import type { Duplex } from "node:stream";

/** How the proxy handles a WebSocket upgrade: forwards it, closes it, or leaves it hanging. */
type Treatment = "carries" | "refuses" | "swallows";

export type SchoolProxy = {
  readonly origin: string;
  readonly treat: (treatment: Treatment) => void;
  /** The number of upgrades handled this way. */
  readonly count: (treatment: Treatment) => number;
  /** The initial transport of each Socket.IO connection, in order. */
  readonly beginnings: () => readonly string[];
  readonly close: () => void;
};

/** A restrictive proxy in front of the lab server at `port`. It forwards HTTP; WebSocket handling is configurable. */
export async function startSchoolProxy(port: number, treatment: Treatment): Promise<SchoolProxy> {
  let now = treatment;
  const counts = { carries: 0, refuses: 0, swallows: 0 };
  const open = new Set<Duplex>();
  const beginnings: string[] = [];
  function note({ url = "" }: IncomingMessage): void {
    const query = new URL(url, "http://localhost").searchParams;
    if (!query.has("sid")) beginnings.push(...query.getAll("transport"));
  }
  const proxy = createServer((request, response) => {
    note(request);
    const { method, url, headers } = request;
    const onward = ask({ host: "localhost", port, method, path: url, headers }, (answer) => {
      response.writeHead(answer.statusCode ?? 502, answer.headers);
      answer.pipe(response);
    });
    onward.on("error", () => response.destroy());
    response.on("close", () => onward.destroy());
    request.pipe(onward);
  });
  proxy.on("upgrade", (request, socket) => {
    note(request);
    counts[now] += 1;
    socket.on("error", () => socket.destroy());
    if (now === "refuses") return void socket.destroy();
    open.add(socket.on("close", () => open.delete(socket)));
    if (now === "carries") carry(request, socket, port);
  });
  await new Promise<void>((resolve) => proxy.listen(0, resolve));
  return {
    origin: `http://localhost:${(proxy.address() as AddressInfo).port}`,
    treat(next) {
      now = next;
    },
    count: (treated) => counts[treated],
    beginnings: () => beginnings,
    close() {
      proxy.close();
      proxy.closeAllConnections();
      for (const socket of open) socket.destroy();
    },
  };
}

function carry({ method, url, rawHeaders }: IncomingMessage, socket: Duplex, port: number): void {
  const headers = rawHeaders.map((part, i) => (i % 2 === 0 ? `${part}: ` : `${part}\r\n`)).join("");
  const onward = connect(port, "localhost", () =>
    onward.write(`${method} ${url} HTTP/1.1\r\n${headers}\r\n`),
  );
  onward.on("error", () => socket.destroy()).on("close", () => socket.destroy());
  socket.on("close", () => onward.destroy());
  socket.pipe(onward).pipe(socket);
}
