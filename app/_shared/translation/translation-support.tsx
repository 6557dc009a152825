"use client";
import { installTranslationSupport } from "./install";

// An effect would be too late: translation can start while the page is hydrating.
if (typeof document !== "undefined") installTranslationSupport();

/** Rendering this makes a server component load the module in the browser. */
export function TranslationSupport() {
  return null;
}
