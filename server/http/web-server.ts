import { type IncomingMessage, type RequestListener, Server } from "node:http";
import type { Duplex } from "node:stream";
import { socketPath } from "../../lib/protocol/lab/wire";

declare module "http" {
  // The typings are those of the oldest supported Node.
  interface ServerOptions {
    shouldUpgradeCallback?: (request: IncomingMessage) => boolean;
  }
}

/**
 * A web server that ignores an `Upgrade` header to any protocol but WebSocket, as RFC 9110 (7.8) asks; `curl --http2`
 * offers h2c, for example. By itself Node hands every request with that header to the listeners for upgrades as soon
 * as there are some, and it would never be answered.
 */
export class WebServer extends Server {
  readonly #shouldUpgrade: (request: IncomingMessage) => boolean;

  constructor(listener: RequestListener, isDev: boolean) {
    function shouldUpgradeCallback({ headers, url }: IncomingMessage): boolean {
      // In development Next has sockets of its own.
      const isServed = isDev || url?.startsWith(`${socketPath}/`) === true;
      return isServed && headers.upgrade?.toLowerCase() === "websocket";
    }
    super({ shouldUpgradeCallback }, listener);
    this.#shouldUpgrade = shouldUpgradeCallback;
  }

  /** For versions of Node without `shouldUpgradeCallback`. In Node 26 this would lose the request's body. */
  override emit(event: string, ...args: unknown[]): boolean {
    const [request, socket, head] = args as [IncomingMessage, Duplex, Buffer];
    if (event !== "upgrade" || this.#shouldUpgrade(request)) return super.emit(event, ...args);
    // Start the connection over, with the same request but without its `Upgrade` header.
    socket.unshift(Buffer.concat([Buffer.from(withoutUpgrade(request), "latin1"), head]));
    return super.emit("connection", socket);
  }
}

function withoutUpgrade({ method, url, httpVersion, rawHeaders }: IncomingMessage): string {
  const lines = rawHeaders.flatMap((name, i) =>
    i % 2 === 1 || name.toLowerCase() === "upgrade" ? [] : `${name}: ${rawHeaders[i + 1]}\r\n`,
  );
  return `${method} ${url} HTTP/${httpVersion}\r\n${lines.join("")}\r\n`;
}
