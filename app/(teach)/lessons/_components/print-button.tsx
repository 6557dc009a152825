"use client";
import { Button } from "@/app/_shared/ui/button";
import { useHydrated } from "@/app/_shared/ui/use-hydrated";

export function PrintButton() {
  const isHydrated = useHydrated();
  return (
    <Button tone="main" disabled={!isHydrated} onClick={() => print()}>
      Print
    </Button>
  );
}
