"use client";
import { Button } from "../_kit/button";
import { useHydrated } from "../_kit/use-hydrated";

export function PrintButton() {
  const isHydrated = useHydrated();
  return (
    <Button tone="strong" disabled={!isHydrated} onClick={() => print()}>
      Print
    </Button>
  );
}
