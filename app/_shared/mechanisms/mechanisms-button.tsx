import { useState } from "react";
import { MechanismDiagrams } from "@/app/_shared/mechanisms/mechanism-diagram";
import { namesOf } from "@/app/_shared/site/names";
import { Button } from "@/app/_shared/ui/button";
import { Modal } from "@/app/_shared/ui/modal";
import type { LabSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";

/** Opens the diagrams of the experiment that is on show, or else of the cluster's last one. */
export function MechanismsButton({ lab, pod }: { readonly lab: LabSnapshot; readonly pod: PodSnapshot }) {
  const [isOpen, setOpen] = useState(false);
  const experiment = lab.experiments?.findLast((each) =>
    pod.result ? each.id === pod.result.id : each.pod === pod.id,
  );
  const all = experiment?.mechanisms ?? [];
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
