import type { IncomingHttpHeaders } from "node:http";
import type { Config } from "../config";

/** The client's address, host and scheme, as seen by the trusted proxies, if any. */
export type Visitor = {
  readonly address: string;
  /** The name and port that the browser used; a checked Host header. */
  readonly host: string;
  readonly isSecure: boolean;
};

/** Headers of requests proxied by a peer server, whose `x-forwarded-*` values are trusted. */
const forwarded = new WeakSet<IncomingHttpHeaders>();

export function trustForwarded(headers: IncomingHttpHeaders): void {
  forwarded.add(headers);
}

export function isForwardedByPeer(headers: IncomingHttpHeaders): boolean {
  return forwarded.has(headers);
}

/** `x-forwarded-*` can be forged, so only `trustProxy` hops are trusted. */
export function visitorOf(
  config: Pick<Config, "trustProxy">,
  headers: IncomingHttpHeaders,
  peer: string | undefined,
): Visitor {
  const trustProxy = forwarded.has(headers) ? 1 : config.trustProxy;
  const hops = trustProxy === 0 ? [] : listOf(headers["x-forwarded-for"]);
  return {
    address: hops.at(-trustProxy) ?? hops[0] ?? peer ?? "unknown",
    host: headers.host ?? "localhost",
    isSecure: trustProxy > 0 && listOf(headers["x-forwarded-proto"]).at(-1) === "https",
  };
}

function listOf(header: string | readonly string[] | undefined): readonly string[] {
  return [header ?? []].flat().flatMap((line) => line.split(",").flatMap((part) => part.trim() || []));
}
