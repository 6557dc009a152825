import { once } from "node:events";
import { Agent, type IncomingMessage, request, Server } from "node:http";
import type { AddressInfo } from "node:net";
import { Duplex } from "node:stream";
import { buffer } from "node:stream/consumers";
import { must } from "../../../lib/kernel/assert";
import { latencyMs } from "../../soak/class/sockets";

/** One end of a TCP connection. */
class MemorySocket extends Duplex {
  readonly remoteAddress = "127.0.0.1";
  remote: MemorySocket | undefined;

  override _read(): void {}

  override _write(chunk: Buffer | null, _encoding: unknown, done: () => void): void {
    setTimeout(() => this.remote?.push(chunk), latencyMs);
    done();
  }

  override _final(done: () => void): void {
    this._write(null, null, done);
  }
}

/**
 * Connects this process's WebSockets and `fetch` to its own HTTP servers in memory. A virtual clock would not wait for
 * real sockets.
 */
export function installMemoryNetwork(): void {
  const servers = new Map<number, Server>();
  const { emit } = Server.prototype;
  Server.prototype.emit = function (this: Server, event: string, ...args: unknown[]) {
    if (event === "listening") servers.set((this.address() as AddressInfo).port, this);
    return Reflect.apply(emit, this, [event, ...args]);
  };

  function connect({ port }: { readonly port?: unknown }): Duplex {
    const [near, far] = [new MemorySocket(), new MemorySocket()];
    near.remote = far;
    far.remote = near;
    must(servers.get(Number(port)), "a server of this process").emit("connection", far);
    return near;
  }

  async function fetch(url: string | URL, { method, headers, body }: RequestInit = {}): Promise<Response> {
    const options = { method, headers: Object.fromEntries(new Headers(headers)), agent: false };
    const [response] = (await once(request(url, options).end(body), "response")) as [IncomingMessage];
    return new Response(await buffer(response), { status: must(response.statusCode, "a response's status") });
  }

  Object.assign(Agent.prototype, { createConnection: connect });
  Object.assign(globalThis, { fetch });
}
