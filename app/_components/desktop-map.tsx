"use client";
import { useSyncExternalStore } from "react";
import { lazyComponent } from "@/app/_shared/ui/lazy-component";

const FrontMap = lazyComponent(async () => (await import("./front-map")).FrontMap);
const wideScreen = "(width >= 48rem)";

function subscribe(onChange: () => void): () => void {
  const query = matchMedia(wideScreen);
  query.addEventListener("change", onChange);
  return () => query.removeEventListener("change", onChange);
}

/** The front page's map. Phones have no room for it, so they do not download it. */
export function DesktopMap() {
  const isWide = useSyncExternalStore(
    subscribe,
    () => matchMedia(wideScreen).matches,
    () => false,
  );
  return isWide ? <FrontMap /> : null;
}
