import type { CourseItem } from "@/lib/teaching/challenge/homework/course";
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

export function itemHref({ kind, id }: CourseItem, ids: readonly string[]): string {
  return withSet(kind === "exercise" ? `${pageHref("merge")}?exercise=${id}` : challengeHref(id), ids);
}

/** An absolute link for somebody else, at the server's public address if it has one. */
export function shareableUrl(href: string): string {
  return new URL(href, document.documentElement.dataset.publicOrigin || location.href).href;
}

const privateHost =
  /^(0\.|10\.|127\.|169\.254\.|192\.168\.|172\.(1[6-9]|2\d|3[01])\.)[\d.]+$|^\[(::1|f[cde])|\.(localhost|local|lan|home|home\.arpa|internal|intranet)$/;
const tunnelHost =
  /\.(trycloudflare\.com|app\.github\.dev|devtunnels\.ms|ngrok(-free)?\.(app|dev|io)|loca\.lt|lhr\.life)$/;

/** True for this computer, a file, and addresses that exist only on a local network. */
export function isLocalUrl(url: string): boolean {
  const { hostname } = new URL(url);
  return privateHost.test(hostname) || !/[.:]/.test(hostname);
}

/** Why students may be unable to open a link from home in the coming days; null if nothing suggests that. */
export function linkWarning(url: string): string | null {
  const { hostname } = new URL(url);
  if (isLocalUrl(url))
    return "This link will not open from home: it works only on this computer or its network.";
  if (tunnelHost.test(hostname))
    return "This link uses a tunnel’s temporary address, so it stops working when the tunnel closes.";
  return /^[\d.]+$|^\[/.test(hostname)
    ? "This link uses an IP address, which may change or be unreachable from home."
    : null;
}

/** False for a laptop's or a tunnel's address, where a page or link may be gone tomorrow. */
export const isLasting = (url: string) => linkWarning(url) === null;

export const linksTo = (items: readonly CourseItem[], setIds: readonly string[]) =>
  items.map((item) => ({ title: item.title, href: itemHref(item, setIds) }));
