"use client";
import { type RefObject, useCallback, useLayoutEffect, useState, useSyncExternalStore } from "react";

/** An element's size and font size (`em`) in CSS pixels. `zoom` is the root font size divided by 16. */
export type Size = {
  readonly width: number;
  readonly height: number;
  readonly em: number;
  readonly zoom: number;
};

const fontSizeOf = (element: Element) => Number.parseFloat(getComputedStyle(element).fontSize);

/** Tracks an element's size, which is null until it mounts. Measures before the first paint to avoid flicker. */
export function useSize(element: RefObject<Element | null>): Size | null {
  const [size, setSize] = useState<Size | null>(null);
  useLayoutEffect(() => {
    const observed = element.current;
    if (observed === null) return;
    const update = ({ width, height }: Pick<DOMRectReadOnly, "width" | "height">): void => {
      const [em, zoom] = [fontSizeOf(observed), fontSizeOf(document.documentElement) / 16];
      setSize((old) =>
        old?.width === width && old.height === height && old.em === em ? old : { width, height, em, zoom },
      );
    };
    update(observed.getBoundingClientRect());
    const observer = new ResizeObserver(([entry]) => entry !== undefined && update(entry.contentRect));
    observer.observe(observed);
    return () => observer.disconnect();
  }, [element]);
  return size;
}

/** The element's width in sixteenths of a rem, for a `viewBox` that scales with the page's font size. */
export function useDrawnWidth(element: RefObject<Element | null>): number {
  const size = useSize(element);
  return size === null ? 0 : size.width / size.zoom;
}

/** Server rendering assumes a laptop, which matches every query used here. */
function useMedia(query: string): boolean {
  const subscribe = useCallback(
    (onChange: () => void) => {
      const media = matchMedia(query);
      media.addEventListener("change", onChange);
      return () => media.removeEventListener("change", onChange);
    },
    [query],
  );
  return useSyncExternalStore(
    subscribe,
    () => matchMedia(query).matches,
    () => true,
  );
}

export function useMotion(): boolean {
  return useMedia("(prefers-reduced-motion: no-preference)");
}

export function useLandscape(): boolean {
  return useMedia("(orientation: landscape)");
}

/** True on a laptop or projector, where text overlays the map. Phones stack the two. */
export function useWide(): boolean {
  return useMedia("(width >= 64rem)");
}

/** True on a computer even if the window covers only half the screen. */
export function useDesktop(): boolean {
  return useMedia("(width >= 40rem) and (pointer: fine)");
}

/** True in a window that is both wide and tall, which rules out a phone in landscape. */
export function useLaptop(): boolean {
  return useMedia("(width >= 64rem) and (height >= 36rem) and (orientation: landscape)");
}
