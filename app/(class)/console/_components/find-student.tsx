import { createContext, use, useEffect, useState } from "react";
import type { PodId, SiteId } from "@/lib/protocol/ids";
import type { LabClient } from "@/lib/tab/view-model";

/** Sends a command whose outcome is shown in place, and not in the status line. */
export const SendCommand = createContext<LabClient["command"] | null>(null);

/** Makes a city's phone ask to be held up when its controls open, and says whether it does. */
export function FindStudent({ site, group }: { readonly site: SiteId; readonly group: PodId | undefined }) {
  const send = use(SendCommand);
  const [outcome, setOutcome] = useState("Looking for its phone…");
  useEffect(() => {
    void send?.({ do: "find", site, ...(group && { group }) }).then((answer) =>
      setOutcome(answer.ok ? "Its student has been asked to hold up their phone." : answer.error.message),
    );
  }, [send, site, group]);
  return (
    // Two lines from the start, so that the answer moves no button.
    <p aria-live="polite" className="col-span-full min-h-[2lh] text-note text-muted">
      {outcome}
    </p>
  );
}
