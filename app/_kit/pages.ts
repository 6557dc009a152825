import { trimLink } from "./trim-link";

/**
 * Defined by the bundler in exported pages (`npm run export`): the relative path from a page to the root of the
 * export.
 */
declare const FAULTLINE_ROOT: string | undefined;

const root = typeof FAULTLINE_ROOT === "undefined" ? null : FAULTLINE_ROOT;

/** False in the static export and in a run saved as one file. */
export const hasServer = root === null;

/** A run saved as one file has no other page to link to. */
export const isSingleFile = root === "";

/** `/solo?embed` shows nothing but the run. */
export function isEmbed(section: string, query: Pick<URLSearchParams, "keys">): boolean {
  return section === "solo" && [...query.keys()].some((key) => trimLink(key) === "embed");
}

/**
 * The address of a page that needs no server. Exported files may be served below any path, so their links are
 * relative. In a run that was saved as one file there is no other page, and every link leads to itself.
 */
export function pageAt(name: "" | "solo" | "replay" | "merge" | "docs" | "news"): string {
  if (root === null) return `/${name}`;
  return root === "" ? "" : `${root}${name}${name === "" ? "" : "/"}index.html`;
}

/** One outage that made the news, at its first moment. */
export const outageAt = (id: string): string =>
  root === null ? `/news/${id}` : root === "" ? "" : `${root}news/${id}.html`;
