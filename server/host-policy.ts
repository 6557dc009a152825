import { isIP } from "node:net";
import { ownNames } from "./addresses";
import type { Config } from "./config";
import { localSuffixes, nameOf } from "./host-names";

/** Validates `Host` and `Origin` headers. */
export type HostPolicy = {
  /** Whether the `Host` header names this server. Defends against DNS rebinding. */
  readonly isOurs: (host: string | undefined) => boolean;
  /** Whether the request is same-origin. A missing `Origin` (a non-browser client) is allowed. */
  readonly isSameOrigin: (origin: string | undefined, host: string | undefined) => boolean;
};

export const proxyRemedy =
  "If the server is behind a proxy, set PUBLIC_URL to the address in the browser, or make the proxy pass on the Host header.";

/** Anybody can send an `Origin`, so only this many are logged. */
const maxLoggedOrigins = 20;

/** `onWarning` hears of refused origins, because a page is not told why its socket was refused. */
export function createHostPolicy(
  { host: listeningOn, publicUrl, allowedHosts }: Config,
  onWarning: (message: string) => void = () => {},
): HostPolicy {
  const suffixes = [...localSuffixes, ...allowedHosts.filter((name) => name.startsWith("."))];
  const names = new Set([
    ...ownNames(),
    ...allowedHosts.map((name) => name.replace(/^\./, "")),
    nameOf(listeningOn),
    nameOf(publicUrl?.host),
  ]);
  const logged = new Set<string>();
  return {
    isOurs(host) {
      const name = nameOf(host);
      if (name === null) return false;
      if (isIP(name.replace(/^\[|\]$/g, "")) !== 0 || names.has(name) || !name.includes(".")) return true;
      return suffixes.some((ending) => name.endsWith(ending));
    },
    isSameOrigin(origin, host) {
      if (origin === undefined || origin === publicUrl?.origin) return true;
      if (host === undefined || !URL.canParse(origin)) return false;
      const { protocol, host: from } = new URL(origin);
      if (URL.canParse(`${protocol}//${host}`) && new URL(`${protocol}//${host}`).host === from) return true;
      if (!logged.has(from) && logged.size < maxLoggedOrigins) {
        logged.add(from);
        onWarning(
          `A page at ${protocol}//${from} was refused, because its request named ${host}. ${proxyRemedy}`,
        );
      }
      return false;
    },
  };
}
