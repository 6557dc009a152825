/**
 * A key arrives in a link's fragment, which the room can read on a mirrored screen. It is moved to the state of the
 * history entry, which is never shown, and survives a reload even if the browser blocks site data.
 */

/**
 * An inline script for every page. It runs before Next reads the address, which Next may later put back. Pasting a link
 * over the same path changes only the fragment, and browsers do not load the page again for that.
 */
export const hideKeyScript = `{
  const hide = () => {
    if (!/[#&](create-)?key=/.test(location.hash)) return false;
    history.replaceState({ keyFragment: location.hash }, "", location.pathname + location.search);
    return true;
  };
  hide();
  addEventListener("hashchange", () => hide() && location.reload());
}`;

/** The fragment that this page was opened with, if it held a key. Otherwise the empty string. */
export function keyFragment(): string {
  const fragment: unknown = history.state?.keyFragment;
  return typeof fragment === "string" ? fragment : "";
}

/** `path` replaces the page's address too. */
export function setKeyFragment(fragment: string, path?: string): void {
  history.replaceState({ ...history.state, keyFragment: fragment }, "", path);
}
