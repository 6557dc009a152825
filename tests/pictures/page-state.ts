import type { ReactNode } from "react";

/** Viewport and themes for each device. `wall` is the projector. */
export const surfaces = {
  wall: { width: 1920, height: 1080, scale: 1, themes: ["projector", "projector-dark"] },
  laptop: { width: 1366, height: 768, scale: 1, themes: ["light", "dark"] },
  /** What the browser's toolbars leave of the laptop's screen. */
  window: { width: 1366, height: 650, scale: 1, themes: ["light", "dark"] },
  phone: { width: 390, height: 844, scale: 2, themes: ["light", "dark"] },
} as const;
export type Surface = keyof typeof surfaces;

/** One state of a page, rendered by the product's components from fixture data. */
export type PageState = {
  readonly name: string;
  readonly on: readonly Surface[];
  readonly draw: () => ReactNode;
};
