import { useEffect, useState } from "react";

/** How long a page must have stood still before a tap is meant for it, and not for what was there before. */
const settledMs = 700;

/** False while what `name` names has only just appeared under a finger that may still be tapping. */
export function useSettled(name: string, afterMs = settledMs): boolean {
  const [settled, setSettled] = useState("");
  useEffect(() => {
    const timer = setTimeout(() => setSettled(name), afterMs);
    return () => clearTimeout(timer);
  }, [name, afterMs]);
  return settled === name;
}
