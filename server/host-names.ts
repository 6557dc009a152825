import { isIP } from "node:net";

/** Suffixes that public DNS cannot resolve, so they cannot be used for rebinding. */
export const localSuffixes = [
  ".localhost",
  ".local",
  ".lan",
  ".home",
  ".home.arpa",
  ".internal",
  ".intranet",
  ".test",
];

/** The name in a `Host` header, or null if it is malformed. */
export function nameOf(host: string | undefined): string | null {
  if (host === undefined || !/^[A-Za-z0-9._:[\]-]+$/.test(host)) return null;
  return URL.canParse(`http://${host}`)
    ? new URL(`http://${host}`).hostname.replace(/(?<=\..+)\.$/, "")
    : null;
}

/**
 * An entry of `ALLOWED_HOSTS` as the policy compares it, or null if no request could match it. A leading dot stands
 * for a domain and every name under it.
 */
export function allowedHostOf(entry: string): string | null {
  if (isIP(entry) !== 0) return entry;
  const [, wildcard, rest] = /^(?:\w+:\/\/)?(\*?\.)?(.*)$/.exec(entry) ?? [];
  if (!URL.canParse(`http://${rest}`)) return null;
  const { host, pathname } = new URL(`http://${rest}`);
  const name = pathname === "/" ? nameOf(host) : null;
  if (name === null || wildcard === undefined) return name;
  // A whole top-level domain would let anybody rebind.
  return name.includes(".") || localSuffixes.includes(`.${name}`) ? `.${name}` : null;
}
