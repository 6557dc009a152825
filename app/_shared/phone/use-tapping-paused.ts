import { useEffect, useState } from "react";

/** A student who has not tapped for this long has noticed that the page has changed. */
const pauseMs = 1_500;

/**
 * True from the first pause in tapping after `name` has changed, so that a tap meant for Vote cannot hit a new control.
 * Some browsers swallow taps on a disabled control, so give it `disabled:pointer-events-none`.
 */
export function useTappingPaused(name: string): boolean {
  const [pausedFor, setPausedFor] = useState<string | null>(null);
  useEffect(() => {
    const start = () => setTimeout(() => setPausedFor(name), pauseMs);
    let timer = start();
    function restart(): void {
      clearTimeout(timer);
      timer = start();
    }
    document.addEventListener("pointerdown", restart);
    return () => {
      clearTimeout(timer);
      document.removeEventListener("pointerdown", restart);
    };
  }, [name]);
  return pausedFor === name;
}
