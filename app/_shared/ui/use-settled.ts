import { useEffect, useState } from "react";

/** A tap sooner than this after a change was probably meant for the previous content. */
const settledMs = 700;

/** True once `name` has been unchanged for `afterMs`. Protects new controls from accidental taps. */
export function useSettled(name: string, afterMs = settledMs): boolean {
  const [settled, setSettled] = useState("");
  useEffect(() => {
    const timer = setTimeout(() => setSettled(name), afterMs);
    return () => clearTimeout(timer);
  }, [name, afterMs]);
  return settled === name;
}
