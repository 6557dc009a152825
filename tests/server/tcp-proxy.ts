import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { connect, createServer, type Socket } from "node:net";

/** A TCP proxy to a local port. Cutting it stalls traffic without closing connections. */
export type TcpProxy = {
  readonly port: number;
  readonly cut: () => void;
  readonly mend: () => void;
  /** Redirects new connections and keeps existing ones, like a DNS change. */
  readonly redirectTo: (port: number) => void;
  readonly close: () => void;
};

export async function startTcpProxy(port: number): Promise<TcpProxy> {
  let to = port;
  const ends = new Set<Socket>();
  let isCut = false;
  const server = createServer((near) => {
    const far = connect(to, "127.0.0.1");
    for (const [one, other] of [
      [near, far],
      [far, near],
    ] as const) {
      ends.add(one);
      one.on("data", (bytes) => other.write(bytes));
      one.on("error", () => other.destroy());
      one.on("close", () => {
        ends.delete(one);
        other.destroy();
      });
      if (isCut) one.pause();
    }
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  return {
    port: (server.address() as AddressInfo).port,
    cut() {
      isCut = true;
      for (const end of ends) end.pause();
    },
    mend() {
      isCut = false;
      for (const end of ends) end.resume();
    },
    redirectTo(next) {
      to = next;
    },
    close() {
      server.close();
      for (const end of ends) end.destroy();
    },
  };
}
