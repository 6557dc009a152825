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
  return `${href}?set=${ids.map(encodeURIComponent).join(",")}`;
}

export const listHref = (ids: readonly string[]) => withSet(pageHref("challenges"), ids);

export function itemHref({ kind, id }: CourseItem, ids: readonly string[]): string {
  return kind === "exercise" ? `${pageHref("merge")}?exercise=${id}` : withSet(challengeHref(id), ids);
}
