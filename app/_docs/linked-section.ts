import { trimLink } from "../_kit/trim-link";

/**
 * Scrolls to the section in the URL's fragment where the browser does not: after trailing punctuation, or, in older
 * browsers, inside a closed `<details>`. Returns an unsubscribe function.
 */
export function followSectionLinks(): () => void {
  showLinkedSection();
  addEventListener("hashchange", showLinkedSection);
  return () => removeEventListener("hashchange", showLinkedSection);
}

function showLinkedSection(): void {
  const fragment = location.hash.slice(1);
  const target = document.getElementById(trimLink(fragment));
  if (target === null) return;
  const closed = target.closest("details:not([open])");
  closed?.setAttribute("open", "");
  if (closed !== null || target.id !== fragment) target.scrollIntoView();
}
