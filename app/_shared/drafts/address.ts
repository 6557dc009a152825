/** Points the address at the work in progress, so that a reload returns to it and not to a link copied earlier. */
export function replaceQuery(query: string): void {
  // Safari throws if replaceState is called too often, and this runs on every keystroke.
  if (location.search !== query || location.hash !== "") history.replaceState(null, "", query);
}
