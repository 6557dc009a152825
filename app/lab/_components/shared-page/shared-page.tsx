"use client";
import { useState } from "react";
import { lazyComponent } from "@/app/_shared/ui/lazy-component";
import { FoldedSection } from "@/app/_shared/ui/section";
import { useWide } from "@/app/_shared/ui/use-size";
import type { Seat, SharedPageView } from "@/lib/session/view-model";

export const LazyPagePanes = lazyComponent(
  async () => (await import("./page-panes")).PagePanes,
  <p className="text-muted">Loading the editor…</p>,
);

/** The cluster's shared text. A phone downloads the editor only when the student unfolds this section. */
export function SharedPage({
  seat,
  page,
  isFrozen,
}: {
  readonly seat: Seat;
  readonly page: SharedPageView;
  readonly isFrozen: boolean;
}) {
  const isWide = useWide();
  const [wasUnfolded, setUnfolded] = useState(false);
  return (
    <FoldedSection title="Shared page" onUnfold={() => setUnfolded(true)}>
      {(isWide || wasUnfolded) && <LazyPagePanes seat={seat} page={page} isFrozen={isFrozen} />}
    </FoldedSection>
  );
}
