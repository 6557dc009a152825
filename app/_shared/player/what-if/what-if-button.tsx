import { useEffect } from "react";
import { warmUpWorkers } from "./what-if-pool";

/** Preloading waits this long, so that it does not compete with page start-up. */
export const preloadDelayMs = 3000;

/** Warms up the Workers and fetches the comparison page. */
function preload(): void {
  warmUpWorkers();
  void import("../deferred-chunk");
}

/** Opens the comparison across systems. Preloads it on hover, on focus or after a delay. */
export function WhatIfButton({
  className,
  onRequest,
}: {
  readonly className: string;
  readonly onRequest: () => void;
}) {
  useEffect(() => {
    const timer = setTimeout(preload, preloadDelayMs);
    return () => clearTimeout(timer);
  }, []);
  return (
    <button
      type="button"
      className={`${className} bg-text font-strong text-canvas`}
      onPointerEnter={preload}
      onFocus={preload}
      onClick={onRequest}
    >
      What if?
    </button>
  );
}
