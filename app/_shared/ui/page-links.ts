import { trimLink } from "./trim-link";

/**
 * Defined by the bundler in exported pages (`npm run export`): the relative path from a page to the root of the
 * export.
 */
declare const FAULTLINE_ROOT: string | undefined;

const root = typeof FAULTLINE_ROOT === "undefined" ? null : FAULTLINE_ROOT;

/** False in the static export and in a single file. */
export const hasServer = root === null;

/** A saved run or a take-home file. */
export const isSingleFile = root === "";

/** `/solo?embed` shows nothing but the run. */
export function isEmbed(section: string, query: Pick<URLSearchParams, "keys">): boolean {
  return section === "solo" && [...query.keys()].some((key) => trimLink(key) === "embed");
}

/** Drops `.html` if the export's host would: its redirect may lose the query. `start.tsx` detects such a host. */
export const hostedUrl = (url: string) =>
  "faultlineCleanUrls" in globalThis ? url.replace(/(index)?\.html(?=$|[?#])/, "") : url;

/**
 * The export may be served under any path, so its links are relative. A take-home file keeps a page's address in its
 * fragment, because its host may need the query. A link to a page that a single file lacks is empty.
 */
function hrefOf(route: string, suffix: string): string {
  if (root === null) return `/${route}`;
  if (isSingleFile) return /^(challenges|merge)/.test(route) ? `#/${route}` : "";
  return hostedUrl(`${root}${route}${suffix}`);
}

/** `location`, for a page that a take-home file can show. */
export function pageAddress(): Pick<URL, "pathname" | "search" | "hash"> {
  return isSingleFile ? new URL(location.hash.slice(1), "file:///") : location;
}

/** A link to another query or fragment of such a page. */
export function samePageHref(rest: string): string {
  if (!isSingleFile) return rest || location.pathname;
  const { pathname, search } = pageAddress();
  return `#${pathname}${rest.startsWith("#") ? search : ""}${rest}`;
}

/** The URL of a page that needs no server. */
export function pageHref(
  name: "" | "learn" | "solo" | "replay" | "merge" | "docs" | "news" | "challenges",
): string {
  return hrefOf(name, name === "" ? "index.html" : "/index.html");
}

/** A system's page in the docs. */
export const presetDocsAt = (preset: string) => hrefOf(`docs/presets/${preset}`, "/index.html");
export const outageHref = (id: string) => hrefOf(`news/${id}`, ".html");
export const lectureHref = (id: string) => hrefOf(`learn/${id}`, ".html");
/** A challenge, a design brief or `review`. */
export const challengeHref = (id: string) => hrefOf(`challenges/${id}`, ".html");
export const takeHomeTemplateHref = `${root ?? "/"}challenges/take-home.html`;
