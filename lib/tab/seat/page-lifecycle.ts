type PageEvents = {
  /** The student opened the page, or it was restored from the back-forward cache with its connections closed. */
  readonly onOpen: () => void;
  readonly onClose: () => void;
  readonly onVisibility: (hidden: boolean) => void;
};

/** Follows the page until the returned function is called. */
export function watchPage({ onOpen, onClose, onVisibility }: PageEvents): () => void {
  const watching = new AbortController();
  const { signal } = watching;
  window.addEventListener("pagehide", onClose, { signal });
  window.addEventListener("pageshow", ({ persisted }) => persisted && onOpen(), { signal });
  document.addEventListener("visibilitychange", () => onVisibility(document.hidden), { signal });
  signal.addEventListener("abort", whenShown(onOpen));
  return () => watching.abort();
}

/**
 * Calls `onShown` at once, unless Chrome is prerendering the page because its address is being typed: then only if the
 * page is shown after all. Returns a function that stops waiting.
 */
export function whenShown(onShown: () => void): () => void {
  if ("prerendering" in document && document.prerendering === true)
    document.addEventListener("prerenderingchange", onShown, { once: true });
  else onShown();
  return () => document.removeEventListener("prerenderingchange", onShown);
}

/** Only the practice page may frame a seat or the projector. */
export function isFramed(): boolean {
  return window.parent !== window;
}

export function isReloadedPage(): boolean {
  const [navigation] = performance.getEntriesByType("navigation");
  return navigation instanceof PerformanceNavigationTiming && navigation.type === "reload";
}
