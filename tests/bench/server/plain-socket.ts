import { once } from "node:events";
import { setTimeout as pause } from "node:timers/promises";
import { WebSocket } from "ws";
import { socketPath } from "../../../lib/protocol/lab/wire";

/** A Socket.IO connection that exchanges raw, type-prefixed packets. */
type PlainSocket = {
  /** Authenticates on a namespace and resolves once accepted. */
  readonly join: (plane: string, auth: object) => Promise<void>;
  readonly send: (packet: string | Uint8Array) => void;
  readonly close: () => void;
};

const retryMs = 500;

/**
 * A minimal Socket.IO client that handles only the packets a seat uses. The real client costs as much per message as
 * the server, so a thousand of them would distort the measurement.
 */
export async function openPlainSocket(
  origin: string,
  lab: string,
  onPacket: (packet: Buffer, isText: boolean) => void,
): Promise<PlainSocket> {
  const joining = new Map<string, (answer: string) => void>();
  const socket = await connect(
    `${origin.replace("http", "ws")}${socketPath}/?EIO=4&transport=websocket&lab=${lab}`,
  );
  let isClosed = false;
  socket.on("message", (data: Buffer, isBinary: boolean) => {
    // "2" is a ping, "40/plane" is CONNECT and "44/plane" is CONNECT_ERROR.
    if (data.length === 1) socket.send("3");
    else if (
      !isBinary &&
      data[0] === messageCode &&
      (data[1] === connectCode || data[1] === connectErrorCode)
    ) {
      const answer = data.toString();
      joining.get(/^4[04](\/\w+)/.exec(answer)?.[1] ?? "")?.(answer);
    } else onPacket(data, !isBinary);
  });
  socket.on("close", (code, reason) => {
    if (!isClosed) throw new Error(`the server disconnected a well-behaved tab: ${code} ${reason}`);
  });
  return {
    async join(plane, auth) {
      const answered = new Promise<string>((resolve) => joining.set(plane, resolve));
      socket.send(`40${plane},${JSON.stringify(auth)}`);
      const answer = await answered;
      if (answer.startsWith("44")) throw new Error(`the server refused a tab: ${answer}`);
    },
    send: (packet) => socket.send(packet),
    close() {
      isClosed = true;
      socket.close();
    },
  };
}

const [messageCode, connectCode, connectErrorCode] = [..."404"].map((digit) => digit.charCodeAt(0));

/** Retries until a busy server responds, as a page does. */
async function connect(url: string): Promise<WebSocket> {
  for (;;) {
    const socket = new WebSocket(url, { perMessageDeflate: false });
    try {
      // The first packet says that the connection is open.
      await once(socket, "message");
      return socket;
    } catch {
      await pause(retryMs);
    }
  }
}
