import type { ComponentType } from "react";
import { Frame, Subtext } from "@/app/_shared/phone/frame";
import { lazyComponent } from "@/app/_shared/ui/lazy-component";
import { Wordmark } from "@/app/_shared/ui/wordmark";

export const loadingScene = (
  <Frame header={<Wordmark className="text-words" />} top={<Subtext>Loading…</Subtext>} />
);

/** A scene that fills the page. On a slow network a student would take a blank page for a dead one, and reload. */
export function lazyScene<Props extends object>(load: () => Promise<ComponentType<Props>>) {
  return lazyComponent(load, loadingScene);
}
