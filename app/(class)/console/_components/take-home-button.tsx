import { useState } from "react";
import { Button } from "@/app/_shared/ui/button";
import { lazyComponent } from "@/app/_shared/ui/lazy-component";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";

const TakeHomeDialog = lazyComponent(async () => (await import("./take-home-dialog")).TakeHomeDialog);

export function TakeHomeButton({ lab, labKey }: { readonly lab: LabSnapshot; readonly labKey: string }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button tone={lab.lesson?.isOver ? "main" : "plain"} className="mt-4" onClick={() => setOpen(true)}>
        Download the take-home file
      </Button>
      {isOpen && <TakeHomeDialog lab={lab} labKey={labKey} onClose={() => setOpen(false)} />}
    </>
  );
}
