import type { Server as HttpServer } from "node:http";
import { Server, type Socket } from "socket.io";
import { Decoder } from "socket.io-parser";
import { RelayDecoder, RelayEncoder } from "../../lib/cluster/net/relay-parser";
import { nestsDeeper } from "../../lib/kernel/json";
import { roomCheckPlane } from "../../lib/protocol/lab/room-check";
import { planes, socketPath } from "../../lib/protocol/lab/wire";
import { limits } from "../../lib/protocol/limits";
import type { HostPolicy } from "../host-policy";
import type { Metrics } from "../metrics";

/** Attaches Socket.IO to both HTTP servers. Connections are refused while `isOpen` returns false. */
export function createSocketServer(
  http: HttpServer,
  botHttp: HttpServer,
  {
    hosts,
    metrics,
    isOpen,
    isMultiServer,
  }: { hosts: HostPolicy; metrics: Metrics; isOpen: () => boolean; isMultiServer: boolean },
): Server {
  const io = new Server({
    path: socketPath,
    transports: ["websocket", "polling"],
    serveClient: false,
    // Next answers upgrades of its own (hot reload); the default would end them after a second.
    destroyUpgrade: false,
    // Closes a connection that has joined no namespace by then.
    connectTimeout: 10_000,
    // Socket.IO closes the connection over a single larger message. So this is generous, and the parser enforces the
    // real limit by dropping only the message.
    maxHttpBufferSize: 1_000_000,
    perMessageDeflate: false,
    parser: limitedParser(isOpen, (error) =>
      metrics.count("faultline_messages_dropped_total", { plane: "any", error }),
    ),
    allowRequest: ({ headers }, answer) =>
      answer(
        null,
        isOpen() && hosts.isOurs(headers.host) && hosts.isSameOrigin(headers.origin, headers.host),
      ),
  });
  // Bots share this process and stay connected while their lab rests, so frequent pings would only cost CPU time.
  // A client checks the ping's deadline by the system clock, which a sleeping laptop would pass.
  io.attach(botHttp, { pingInterval: 300_000, pingTimeout: 20 * 86_400_000 });
  // Attached last, so it is the one that `io.close` closes. Detect a dead server sooner when another can take over.
  return io.attach(
    http,
    isMultiServer ? { pingInterval: 500, pingTimeout: 1800 } : { pingInterval: 3000, pingTimeout: 4000 },
  );
}

/** Returns a function that counts the open connections made under `host`. Each holds a WebSocket or a long poll. */
export function countConnections(io: Server, host: string): () => number {
  let open = 0;
  io.engine.on("connection", (connection: Socket["conn"]) => {
    if (connection.request.headers.host !== host) return;
    open += 1;
    connection.once("close", () => {
      open -= 1;
    });
  });
  return () => open;
}

/** Closes the transports. If the server closed the namespaces instead, Socket.IO's clients would not reconnect. */
export function endConnections(io: Server): void {
  for (const plane of [...Object.values(planes), roomCheckPlane])
    for (const { conn } of io.of(plane).sockets.values()) conn.close(true);
}

/** Why something was dropped before any plane saw it. */
type Refusal = "OVERSIZE" | "TOO_DEEP" | "MALFORMED";

/**
 * The relay parser with size and depth limits. Offending messages are dropped and counted without closing the
 * connection. Everything is dropped during start-up or without a lease: after a process pause, the sockets hold
 * messages that another server has since handled.
 */
function limitedParser(isOpen: () => boolean, onDropped: (error: Refusal) => void) {
  class LimitedDecoder extends RelayDecoder {
    readonly #texts = new Decoder().on("decoded", (packet) => {
      if (nestsDeeper(packet.data, limits.messageDepth)) onDropped("TOO_DEEP");
      else this.emitReserved("decoded", packet);
    });

    override add(piece: unknown): void {
      if (!isOpen()) return;
      const refusal = typeof piece === "string" ? textRefusal(piece) : bytesRefusal(piece as Uint8Array);
      if (refusal !== null) onDropped(refusal);
      else if (typeof piece === "string") this.#texts.add(piece);
      else super.add(piece);
    }
  }
  return { Encoder: RelayEncoder, Decoder: LimitedDecoder };
}

function textRefusal(text: string): Refusal | null {
  if (text.length > limits.frameBytesMax) return "OVERSIZE";
  // Packet types 5 and 6 announce binary attachments, which we never send. The parser would wait for them
  // indefinitely.
  return text.startsWith("5") || text.startsWith("6") ? "MALFORMED" : null;
}

function bytesRefusal(bytes: Uint8Array): Refusal | null {
  return bytes.byteLength > limits.frameBytesMax ? "OVERSIZE" : null;
}
