import { useEffect, useState } from "react";

/** False while the page is still the server's HTML, where a button has no handler yet. */
export function useHydrated(): boolean {
  const [isHydrated, setHydrated] = useState(false);
  useEffect(() => setHydrated(true), []);
  return isHydrated;
}
