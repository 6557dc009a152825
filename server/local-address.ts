import { lookup } from "node:dns/promises";
import { once } from "node:events";
import { connect } from "node:net";
import { httpOrigin, isLoopbackHost } from "./addresses";
import type { Config } from "./config";

/** A browser tries both for `localhost`, and a different program can listen on each. */
const loopbacks = ["127.0.0.1", "::1"];

/** The loopback addresses that each `HOST` serves. Any other serves neither. */
const servedLoopbacks = new Map([
  ["0.0.0.0", ["127.0.0.1"]],
  ["127.0.0.1", ["127.0.0.1"]],
  ["::1", ["::1"]],
  ["::", loopbacks],
  ["localhost", loopbacks],
]);

type Endpoint = Pick<Config, "host" | "port">;

/**
 * Replaces a `HOST` that is only another name for loopback, as a computer's own name often is, with its address. Other
 * devices cannot reach it. A name that does not resolve is reported when the server listens.
 */
export async function resolveLoopbackName(config: Config): Promise<Config> {
  if (isLoopbackHost(config.host)) return config;
  const found = await lookup(config.host).catch(() => null);
  return found !== null && isLoopbackHost(found.address) ? { ...config, host: found.address } : config;
}

/**
 * Call before listening. macOS and Windows let a server bind all interfaces while another holds the port on one of
 * them, and the other one then gets the connections.
 */
export async function checkPortIsFree({ host, port }: Endpoint): Promise<void> {
  if (port !== 0 && (await isAnyListening(servedLoopbacks.get(host) ?? [], port)))
    throw Object.assign(new Error(`port ${port} is in use`), { code: "EADDRINUSE" });
}

/** Where a browser on this computer finds the server: at `localhost`, unless that could open another program. */
export async function localOrigin({ host, port }: Endpoint): Promise<string> {
  const served = servedLoopbacks.get(host);
  if (served === undefined) return httpOrigin(host, port);
  const others = loopbacks.filter((address) => !served.includes(address));
  return httpOrigin((await isAnyListening(others, port)) ? (served[0] ?? host) : "localhost", port);
}

async function isAnyListening(hosts: readonly string[], port: number): Promise<boolean> {
  const attempts = hosts.map((host) => {
    const socket = connect({ host, port });
    // A firewall may drop the attempt instead of refusing it.
    return once(socket, "connect", { signal: AbortSignal.timeout(2_000) })
      .then(
        () => true,
        () => false,
      )
      .finally(() => socket.destroy());
  });
  return (await Promise.all(attempts)).includes(true);
}
