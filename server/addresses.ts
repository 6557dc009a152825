import { isIP } from "node:net";
import { hostname, networkInterfaces } from "node:os";
import type { LabCode } from "../lib/protocol/ids";
import type { Config } from "./config";
import type { Visitor } from "./http/visitor";

/** An address of this machine that another computer may be able to reach. */
type LanAddress = { readonly address: string; readonly label: string };

type Interface = { readonly name: string; readonly address: string; readonly mac?: string };

/** Interface names of virtual networks: containers, virtual machines, VPNs. Their addresses come last. */
const virtualName =
  /^(docker|br-|veth|virbr|vmnet|vboxnet|vEthernet|utun|tun|tap|wg|tailscale|zt|ppp|cni|flannel|podman|lxc|awdl|llw|bridge|vnic|feth|ipsec)|virtual|vmware|hyper-v|vpn|wireguard|zerotier|hamachi|loopback|bluetooth/i;
/** Host-side adapters of VirtualBox and VMware, which Windows may simply call "Ethernet 2". */
const virtualMac = /^(0a:00:27|00:50:56:c0):/i;

/** Whether `host` is a wildcard address, which listens on all interfaces. */
export function isWildcardHost(host: string): boolean {
  return host === "0.0.0.0" || host === "::";
}

/** This machine's IPv4 addresses, the likeliest classroom network first. */
export function lanAddresses(): readonly LanAddress[] {
  const found = Object.entries(networkInterfaces()).flatMap(([name, entries = []]) =>
    entries.flatMap(({ family, internal, address, mac }) =>
      family === "IPv4" && !internal ? [{ name, address, mac }] : [],
    ),
  );
  return rankAddresses(found);
}

/** Orders addresses: a private network behind a real card first, then others, virtual ones and link-local last. */
export function rankAddresses(found: readonly Interface[]): readonly LanAddress[] {
  return found
    .map((entry) => ({ ...entry, rank: rankOf(entry) }))
    .sort((a, b) => a.rank - b.rank || a.name.localeCompare(b.name))
    .map(({ name, address, rank }) => ({ address, label: rank >= 3 ? `${name}, virtual` : name }));
}

function rankOf({ name, address, mac = "" }: Interface): number {
  if (address.startsWith("169.254.")) return 5;
  if (virtualName.test(name) || virtualMac.test(mac)) return 4;
  if (/^100\.(6[4-9]|[7-9]\d|1[01]\d|12[0-7])\./.test(address)) return 3;
  if (/^192\.168\./.test(address)) return 0;
  return /^(10\.|172\.(1[6-9]|2\d|3[01])\.)/.test(address) ? 1 : 2;
}

/** This machine's full and short host names. */
function ownNames(): readonly string[] {
  const name = hostname().toLowerCase();
  return [name, name.split(".")[0] ?? name];
}

/** Where other machines of the local network reach this server. */
export function ownOrigin({ peerUrl, host }: Pick<Config, "peerUrl" | "host">, port: number): string {
  if (peerUrl !== null) return new URL(peerUrl).origin;
  const name = isWildcardHost(host) ? (lanAddresses()[0]?.address ?? "127.0.0.1") : host;
  return httpOrigin(name, port);
}

export function httpOrigin(host: string, port: number): string {
  return `http://${host.includes(":") ? `[${host}]` : host}:${port}`;
}

export function isLoopbackHost(host: string): boolean {
  return /^(localhost$|127\.|::1$)/.test(host);
}

/** Whether an IP address or host name is this machine's. */
export function isOwnHost(host: string): boolean {
  const plain = host.replace(/^::ffff:(?=\d+\.)|^\[|\]$|%.*/gi, "").replace(/\.local$/, "");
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

/** Validates `Host` and `Origin` headers. */
export type HostPolicy = {
  /** Whether the `Host` header names this server. Defends against DNS rebinding. */
  readonly isOurs: (host: string | undefined) => boolean;
  /** Whether the request is same-origin. A missing `Origin` (a non-browser client) is allowed. */
  readonly isSameOrigin: (origin: string | undefined, host: string | undefined) => boolean;
};

/** Suffixes that public DNS cannot resolve, so they cannot be used for rebinding. */
const localSuffixes = [
  ".localhost",
  ".local",
  ".lan",
  ".home",
  ".home.arpa",
  ".internal",
  ".intranet",
  ".test",
];

export function createHostPolicy({ publicUrl, allowedHosts }: Config): HostPolicy {
  const names = new Set([
    ...ownNames(),
    ...allowedHosts,
    ...(publicUrl === null ? [] : [publicUrl.hostname]),
  ]);
  return {
    isOurs(host) {
      const name = nameOf(host);
      if (name === null) return false;
      if (isIP(name.replace(/^\[|\]$/g, "")) !== 0 || names.has(name) || !name.includes(".")) return true;
      return localSuffixes.some((ending) => name.endsWith(ending));
    },
    isSameOrigin(origin, host) {
      if (origin === undefined) return true;
      if (publicUrl !== null && origin === publicUrl.origin) return true;
      if (host === undefined || !URL.canParse(origin)) return false;
      const { protocol, host: from } = new URL(origin);
      return URL.canParse(`${protocol}//${host}`) && new URL(`${protocol}//${host}`).host === from;
    },
  };
}

function nameOf(host: string | undefined): string | null {
  if (host === undefined || !/^[A-Za-z0-9._:[\]-]+$/.test(host)) return null;
  return URL.canParse(`http://${host}`) ? new URL(`http://${host}`).hostname : null;
}
