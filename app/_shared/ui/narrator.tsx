"use client";
import { useEffect, useRef, useState } from "react";

/**
 * A live region that announces the most recently changed sentence to screen readers, at most once a second. Faster
 * updates are dropped, since the logs on the page retain them.
 */
export function Narrator({ sentences }: { readonly sentences: readonly (string | null)[] }) {
  const [announcement, setAnnouncement] = useState("");
  const previous = useRef<readonly (string | null)[]>([]);
  const pending = useRef<string | null>(null);
  const timer = useRef<ReturnType<typeof setTimeout> | undefined>(undefined);
  const spokenAt = useRef(Number.NEGATIVE_INFINITY);
  useEffect(() => {
    const changed = sentences.find((sentence, i) => sentence !== null && sentence !== previous.current[i]);
    previous.current = sentences;
    if (changed === undefined) return;
    pending.current = changed;
    clearTimeout(timer.current);
    timer.current = setTimeout(
      () => {
        spokenAt.current = performance.now();
        setAnnouncement(pending.current ?? "");
      },
      Math.max(0, spokenAt.current + 1000 - performance.now()),
    );
  });
  useEffect(() => () => clearTimeout(timer.current), []);
  return (
    <p aria-live="polite" className="sr-only">
      {announcement}
    </p>
  );
}
