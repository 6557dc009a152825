"use client";
import { useSyncExternalStore } from "react";
import { watchStorage } from "@/app/_shared/drafts/watch-storage";
import { finishedActs } from "@/app/(learn)/_shared/drafts/finished-acts";

/** A tick, once this browser has finished all these acts. */
export function FinishedMark({ acts }: { readonly acts: readonly string[] }) {
  const isFinished = useSyncExternalStore(
    watchStorage,
    () => acts.every((id) => finishedActs().includes(id)),
    () => false,
  );
  return (
    isFinished && (
      <span role="img" aria-label="Finished:">
        ✓{" "}
      </span>
    )
  );
}
