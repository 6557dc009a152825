import { trimLink } from "@/app/_shared/ui/trim-link";

/** Scrolls to an anchor with trailing punctuation, which the browser cannot find. Returns an unsubscribe function. */
export function followSectionLinks(): () => void {
  showLinkedSection();
  addEventListener("hashchange", showLinkedSection);
  return () => removeEventListener("hashchange", showLinkedSection);
}

function showLinkedSection(): void {
  const fragment = location.hash.slice(1);
  const target = document.getElementById(trimLink(fragment));
  if (target?.id !== fragment) target?.scrollIntoView();
}
