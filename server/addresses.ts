import { hostname, networkInterfaces } from "node:os";
import type { LabCode } from "../lib/protocol/ids";
import { lanAddresses } from "./adapters";
import type { Config } from "./config";
import type { Visitor } from "./http/visitor";

/** Whether `host` is a wildcard address, which listens on all interfaces. */
export function isWildcardHost(host: string): boolean {
  return host === "0.0.0.0" || host === "::";
}

/** This machine's full and short host names. */
export function ownNames(): readonly string[] {
  const name = hostname().toLowerCase();
  return [name, name.split(".")[0] ?? name];
}

/** Where other machines of the local network reach this server. */
export function ownOrigin({ peerUrl, host }: Pick<Config, "peerUrl" | "host">, port: number): string {
  if (peerUrl !== null) return new URL(peerUrl).origin;
  const name = isWildcardHost(host) ? (lanAddresses()[0]?.address ?? "127.0.0.1") : host;
  return httpOrigin(name, port);
}

/** The likeliest address for the class, or null if other devices cannot reach the server. */
export function classOrigin({ host, publicUrl }: Config, port: number): string | null {
  if (publicUrl !== null) return publicUrl.origin;
  const name = isWildcardHost(host) ? lanAddresses()[0]?.address : host;
  return name === undefined || isLoopbackHost(name) ? null : httpOrigin(name, port);
}

export function httpOrigin(host: string, port: number): string {
  return `http://${host.includes(":") ? `[${host}]` : host}:${port}`;
}

export function isLoopbackHost(host: string): boolean {
  return /^(localhost|127\.[\d.]+|::1)$/.test(host);
}

/** Without the IPv4-mapped prefix, brackets or zone. */
export function bareAddress(address = ""): string {
  return address.replace(/^::ffff:(?=\d+\.)|^\[|\]$|%.*/gi, "");
}

/** Whether an IP address or host name is this machine's. */
export function isOwnHost(host: string): boolean {
  const plain = bareAddress(host).replace(/\.local$/, "");
  const addresses = Object.values(networkInterfaces()).flatMap((entries = []) =>
    entries.map(({ address }) => address),
  );
  return isLoopbackHost(plain) || isWildcardHost(plain) || [...addresses, ...ownNames()].includes(plain);
}

/** Absolute URLs of a lab's pages, on the request's host. */
type LabUrls = {
  readonly seatUrl: string;
  readonly consoleUrl: string;
  readonly screenUrl: string;
  /** Every address a student might use, the likeliest first. */
  readonly joinUrls: readonly string[];
};

type RequestHost = Pick<Visitor, "host" | "isSecure">;

/** The key travels in the fragment, which browsers never send. */
export function labUrls(config: Config, visitor: RequestHost, code: LabCode, key: string): LabUrls {
  const requestOrigin = originOf(config, visitor);
  return {
    seatUrl: `${requestOrigin}/lab/${code}`,
    consoleUrl: `${requestOrigin}/console/${code}#key=${key}`,
    screenUrl: `${requestOrigin}/screen/${code}`,
    joinUrls: joinUrls(config, visitor, code),
  };
}

/** Candidate join URLs, the likeliest first. The console and projector choose one for the QR code. */
export function joinUrls(config: Config, visitor: RequestHost, code: LabCode): readonly string[] {
  return originsOf(config, visitor).map((origin) => `${origin}/lab/${code}`);
}

/** The network adapter behind each of `urls` that has one, by origin. */
export function adaptersOf(urls: readonly string[]): Record<string, string> {
  const lan = lanAddresses();
  const named = urls.flatMap((url) => {
    const { hostname, origin } = new URL(url);
    return lan.filter(({ address }) => address === hostname).map(({ label }) => [origin, label]);
  });
  return Object.fromEntries(named);
}

/** Every origin under which another device may reach this server, the likeliest first. */
export function originsOf(config: Config, visitor: RequestHost): readonly string[] {
  const requestOrigin = originOf(config, visitor);
  const isLoopback = /^(localhost|127\.|\[::1\])/.test(visitor.host);
  const { port, protocol } = new URL(requestOrigin);
  // Omit LAN addresses behind TLS (no certificate, and the port is the proxy's) or if the server does not listen on
  // them.
  const machine = protocol === "https:" || !isWildcardHost(config.host) ? [] : lanAddresses();
  const lan = machine.map(({ address }) => `http://${address}${port === "" ? "" : `:${port}`}`);
  const listed = config.publicUrl === null || config.isTunnelDown?.() ? [] : [config.publicUrl.origin];
  return [...new Set(isLoopback ? [...listed, ...lan, requestOrigin] : [...listed, requestOrigin, ...lan])];
}

/** The request's origin. The scheme comes from `PUBLIC_URL` or a trusted proxy, and defaults to http. */
export function originOf({ publicUrl }: Pick<Config, "publicUrl">, { host, isSecure }: RequestHost): string {
  return publicUrl?.host === host ? publicUrl.origin : `${isSecure ? "https" : "http"}://${host}`;
}
