import { codeAlphabet } from "@/lib/protocol/ids";
import { trimLink } from "../ui/trim-link";

/** Captures the lab code from the URL of any lab page. */
const labPagePattern = /\/(?:lab|screen|console|report|replay)\/([^/?#]+)/i;

/**
 * Normalises a typed code to upper-case letters and digits. Also accepts the URL of any lab page, such as the
 * projector's; other URLs give an empty string.
 */
export function normaliseLabCode(typed: string): string {
  // Chinese and Japanese keyboards type full-width characters, which an address then percent-encodes.
  const text = percentDecoded(typed).normalize("NFKC");
  const code = labPagePattern.exec(text)?.[1] ?? (/[/:]/.test(text) ? "" : text);
  return trimLink(code)
    .toUpperCase()
    .replace(/[^A-Z0-9]/g, "")
    .slice(0, 12);
}

function percentDecoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** A user-facing validation error, or null if the code is well formed. */
export function codeProblem(code: string): string | null {
  if (code === "") return "Enter the six characters shown on the projector.";
  const invalidCharacter = [...code].find((character) => !codeAlphabet.includes(character));
  if (invalidCharacter !== undefined) {
    return `Codes never contain ${invalidCharacter}. Check for a similar-looking character.`;
  }
  return code.length === 6 ? null : `A code has six characters; this one has ${code.length}.`;
}

/** The URL without its scheme and trailing slash. */
export function displayUrl(url: string): string {
  return url.replace(/^https?:\/\//, "").replace(/\/$/, "");
}

/** True for loopback or unparsable URLs, which other devices cannot reach. */
export function isLoopback(url: string): boolean {
  try {
    return /^((.+\.)?localhost|127\.[\d.]+|0\.0\.0\.0|\[::1?\])$/.test(new URL(url).hostname);
  } catch {
    return true;
  }
}

/**
 * Where other devices should join: `PUBLIC_URL`, or else the first address that is not local. This page's own comes
 * before the server's list, because a proxy may hide it from the server.
 */
export function reachableOrigin(serverOrigins: readonly string[]): string {
  const here = location.origin;
  const { publicOrigin } = document.documentElement.dataset;
  // The page may outlive the address it was served with: a tunnel gets a new one at each start.
  if (publicOrigin && publicOrigin === (serverOrigins[0] ?? publicOrigin)) return publicOrigin;
  return [here, ...serverOrigins].find((origin) => !isLoopback(origin)) ?? here;
}

/** The origin of an untrusted http(s) URL; null for anything else. */
export function originOf(text: string | null): string | null {
  try {
    const url = new URL(text ?? "");
    return url.protocol === "http:" || url.protocol === "https:" ? url.origin : null;
  } catch {
    return null;
  }
}
