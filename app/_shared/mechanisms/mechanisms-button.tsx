import { useState } from "react";
import { MechanismDiagrams } from "@/app/_shared/mechanisms/mechanism-diagram";
import { namesOf } from "@/app/_shared/site/names";
import { Button } from "@/app/_shared/ui/button";
import { Modal } from "@/app/_shared/ui/modal";
import type { PodSnapshot } from "@/lib/protocol/lab/snapshot";

/** In a lab without a lesson, opens the diagrams of the last failover, election, merge or lost write. */
export function MechanismsButton({ pod }: { readonly pod: PodSnapshot }) {
  const [isOpen, setOpen] = useState(false);
  const all = pod.latest?.mechanisms ?? [];
  if (all.length === 0) return null;
  return (
    <>
      <button type="button" className="min-h-10 font-city" onClick={() => setOpen(true)}>
        Why?
      </button>
      {isOpen && (
        <Modal title="How it happened" onClose={() => setOpen(false)}>
          <MechanismDiagrams all={all} nameOf={namesOf(pod)} className="mt-3" />
          <form method="dialog" className="mt-4 text-right">
            <Button type="submit">Close</Button>
          </form>
        </Modal>
      )}
    </>
  );
}
