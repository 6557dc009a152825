"use client";
import { useState } from "react";
import { FooterButton } from "@/app/_shared/phone/buttons";
import type { NameOf } from "@/app/_shared/site/names";
import { Button } from "@/app/_shared/ui/button";
import { Modal } from "@/app/_shared/ui/modal";
import type { RunningSeat, Seat } from "@/lib/tab/view-model";

const statusTexts = { offered: null, requested: "Waiting for the teacher", refused: "Request refused" };

/** A footer link for a student whose browser forgot its seat, and then the status of their request. */
export function SeatOffer({
  recovery: { status, sites },
  nameOf,
  onRequest,
}: {
  readonly recovery: NonNullable<RunningSeat["recovery"]>;
  readonly nameOf: NameOf;
  readonly onRequest: Seat["requestSeat"];
}) {
  const [isOpen, setOpen] = useState(false);
  const [first, second] = sites;
  const question = first && !second ? `Were you ${nameOf(first)}?` : "Lost your site?";

  function close(choice: string): void {
    setOpen(false);
    const site = sites.find((each) => each === choice);
    if (site !== undefined) onRequest(site);
  }

  return (
    <div className="ml-4 text-right">
      {status === "offered" && <FooterButton onClick={() => setOpen(true)}>{question}</FooterButton>}
      <p aria-live="polite">{statusTexts[status]}</p>
      {isOpen && (
        <div className="text-left font-normal">
          <Modal title={question} onClose={close}>
            <p className="mt-1 text-muted">
              This browser has no record of an earlier visit. Your teacher can give you your site back, with
              an empty disk. To keep its data, open the link in the browser that you used before.
            </p>
            <form method="dialog" className="mt-5 grid gap-2">
              {sites.map((site) => (
                <Button key={site} type="submit" value={site} tone="main" size="large">
                  {`Ask for ${nameOf(site)}`}
                </Button>
              ))}
              <Button type="submit" size="large">
                Cancel
              </Button>
            </form>
          </Modal>
        </div>
      )}
    </div>
  );
}
