type PageEvents = {
  /** The student opened the page, or it was restored from the back-forward cache with its connections closed. */
  readonly onOpen: () => void;
  readonly onClose: () => void;
  readonly onVisibility: (hidden: boolean) => void;
};

/**
 * Follows the page until the returned function is called. Chrome prerenders an address while it is being typed; such a
 * page opens only if it is then shown.
 */
export function watchPage({ onOpen, onClose, onVisibility }: PageEvents): () => void {
  const watching = new AbortController();
  const { signal } = watching;
  window.addEventListener("pagehide", onClose, { signal });
  window.addEventListener("pageshow", ({ persisted }) => persisted && onOpen(), { signal });
  document.addEventListener("visibilitychange", () => onVisibility(document.hidden), { signal });
  if ("prerendering" in document && document.prerendering === true)
    document.addEventListener("prerenderingchange", onOpen, { signal });
  else onOpen();
  return () => watching.abort();
}
