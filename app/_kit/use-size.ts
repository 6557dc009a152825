"use client";
import { type RefObject, useCallback, useLayoutEffect, useState, useSyncExternalStore } from "react";

/** An element's size in CSS pixels, and the height of its letters. `zoom`: how much larger than 16 pixels a rem is. */
export type Size = {
  readonly width: number;
  readonly height: number;
  readonly em: number;
  readonly zoom: number;
};

const letterHeightOf = (element: Element) => Number.parseFloat(getComputedStyle(element).fontSize);

/** Size of an element, null before it is on the page. Known before the first paint: what is drawn to it never flashes. */
export function useSize(element: RefObject<Element | null>): Size | null {
  const [size, setSize] = useState<Size | null>(null);
  useLayoutEffect(() => {
    const observed = element.current;
    if (observed === null) return;
    const take = ({ width, height }: Pick<DOMRectReadOnly, "width" | "height">): void => {
      const [em, zoom] = [letterHeightOf(observed), letterHeightOf(document.documentElement) / 16];
      setSize((old) =>
        old?.width === width && old.height === height && old.em === em ? old : { width, height, em, zoom },
      );
    };
    take(observed.getBoundingClientRect());
    const observer = new ResizeObserver(([entry]) => entry !== undefined && take(entry.contentRect));
    observer.observe(observed);
    return () => observer.disconnect();
  }, [element]);
  return size;
}

/** The width for the `viewBox` of a drawing that grows with the letters of its page: in sixteenths of a rem. */
export function useDrawnWidth(element: RefObject<Element | null>): number {
  const size = useSize(element);
  return size === null ? 0 : size.width / size.zoom;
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

/** True on a computer even if the window covers only half the screen. */
export function useDesktop(): boolean {
  return useMedia("(width >= 40rem) and (pointer: fine)");
}
