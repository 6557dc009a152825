import type { CourseItem } from "@/lib/challenge/homework/course";
import { challengeHref, pageHref } from "../ui/page-links";
import { trimLink } from "../ui/trim-link";

/** The ids in a teacher's link; none if the address names no set. */
export function idsInQuery(search: string): readonly string[] {
  return (new URLSearchParams(trimLink(search)).get("set") ?? "").split(/[,\s]+/).filter((id) => id !== "");
}

/** Carries a homework set to the next page. */
export function withSet(href: string, ids: readonly string[]): string {
  if (ids.length === 0) return href;
  return `${href}${href.includes("?") ? "&" : "?"}set=${ids.map(encodeURIComponent).join(",")}`;
}

export const listHref = (ids: readonly string[]) => withSet(pageHref("challenges"), ids);

/** Opens the list with its dialog for handing in. */
export const handInHash = "#hand-in";

export function itemHref({ kind, id }: CourseItem, ids: readonly string[]): string {
  return withSet(kind === "exercise" ? `${pageHref("merge")}?exercise=${id}` : challengeHref(id), ids);
}

/** An absolute link for somebody else, at the server's public address if it has one. */
export function shareableUrl(href: string): string {
  return new URL(href, document.documentElement.dataset.publicOrigin || location.href).href;
}

/** True for this computer, a file, and addresses that exist only on a local network. */
export function isLocalUrl(url: string): boolean {
  const { hostname } = new URL(url);
  const isPrivate =
    /^(10\.|127\.|169\.254\.|192\.168\.|172\.(1[6-9]|2\d|3[01])\.)[\d.]+$|^\[(::1|f[cde])|\.(local|lan|internal)$/;
  return isPrivate.test(hostname) || !/[.:]/.test(hostname);
}
