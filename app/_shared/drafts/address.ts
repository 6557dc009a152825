import { pageAddress, samePageHref } from "../ui/page-links";

/** Points the address at the work in progress, so that a reload returns to it and not to a link copied earlier. */
export function replaceQuery(query: string): void {
  const { search, hash } = pageAddress();
  // Safari throws if replaceState is called too often, and this runs on every keystroke.
  if (search !== query || hash !== "") history.replaceState(null, "", samePageHref(query));
}

/** Drops a fragment that has opened a dialog, so that a reload does not open it again. */
export const dropFragment = () => replaceQuery(pageAddress().search);
