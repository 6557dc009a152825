"use client";
import { type RefObject, useCallback, useLayoutEffect, useState, useSyncExternalStore } from "react";

/** An element's size in CSS pixels, and the height of its letters. */
type Size = { readonly width: number; readonly height: number; readonly em: number };

/** Size of an element, null before it is on the page. Known before the first paint: what is drawn to it never flashes. */
export function useSize(element: RefObject<Element | null>): Size | null {
  const [size, setSize] = useState<Size | null>(null);
  useLayoutEffect(() => {
    const observed = element.current;
    if (observed === null) return;
    const take = ({ width, height }: Pick<DOMRectReadOnly, "width" | "height">): void => {
      const em = Number.parseFloat(getComputedStyle(observed).fontSize);
      setSize((old) =>
        old?.width === width && old.height === height && old.em === em ? old : { width, height, em },
      );
    };
    take(observed.getBoundingClientRect());
    const observer = new ResizeObserver(([entry]) => entry !== undefined && take(entry.contentRect));
    observer.observe(observed);
    return () => observer.disconnect();
  }, [element]);
  return size;
}

/** Pages are built as for a laptop, where each of these queries holds. */
function useMedia(query: string): boolean {
  const watch = useCallback(
    (changed: () => void) => {
      const media = matchMedia(query);
      media.addEventListener("change", changed);
      return () => media.removeEventListener("change", changed);
    },
    [query],
  );
  return useSyncExternalStore(
    watch,
    () => matchMedia(query).matches,
    () => true,
  );
}

export function useLandscape(): boolean {
  return useMedia("(orientation: landscape)");
}

/** True on a laptop or a wall, where the map has words over it; a phone shows them one below the other. */
export function useWide(): boolean {
  return useMedia("(width >= 64rem)");
}
