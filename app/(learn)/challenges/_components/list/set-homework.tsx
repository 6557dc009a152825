import { useState } from "react";
import { Button } from "@/app/_shared/ui/button";
import { lazyComponent } from "@/app/_shared/ui/lazy-component";
import { useHydrated } from "@/app/_shared/ui/use-hydrated";

/** It brings every lesson, which a student has no use for. */
const HomeworkDialog = lazyComponent(async () => (await import("./homework-dialog")).HomeworkDialog);

export function SetHomework({ setIds }: { readonly setIds: readonly string[] }) {
  const isHydrated = useHydrated();
  const [isOpen, setOpen] = useState(false);
  const [edited, setEdited] = useState<readonly string[] | null>(null);
  return (
    <>
      <Button disabled={!isHydrated} onClick={() => setOpen(true)}>
        Set homework
      </Button>
      {isOpen && (
        <HomeworkDialog chosen={edited ?? setIds} onChange={setEdited} onClose={() => setOpen(false)} />
      )}
    </>
  );
}
