import { unescape as percentDecode } from "node:querystring";

/** The first group cannot start with two slashes, so the redirect never leaves this site. */
const punctuatedPath = /^(\/(?:[\w-]+(?:\/[\w-]+)*)?)\/?(?:(?![/_-])[\p{P}\p{S}\s]){1,32}$/u;

/** Chat and mail programs include the end of a sentence in a link. Returns the intended path, or null if `url` is fine. */
export function withoutTrailingPunctuation(url: string): string | null {
  return url.includes("?") ? null : (punctuatedPath.exec(percentDecode(url))?.[1] ?? null);
}

/** Some mail programs also escape the `#` of a progress link. Returns the intended link, or null if `url` is fine. */
export function withFragment(url: string): string | null {
  return /^\/challenges[^#]*%23progress\.\d/.test(url) ? url.replace("%23progress", "#progress") : null;
}
