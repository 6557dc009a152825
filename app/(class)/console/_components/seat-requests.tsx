"use client";
import { useState } from "react";
import type { RunCommands } from "@/app/_shared/fault-controls/commands";
import { namesOfClass } from "@/app/_shared/site/names";
import { Button } from "@/app/_shared/ui/button";
import { useSettled } from "@/app/_shared/ui/use-settled";
import { formatCount } from "@/lib/protocol/format";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import type { SeatRequest } from "@/lib/protocol/lab/teacher";

type Props = { readonly lab: LabSnapshot; readonly run: RunCommands };

/** Students who ask for their city back, one at a time so that the map stays visible. */
export function SeatRequests({ lab, run }: Props) {
  const [first, ...others] = lab.teacher?.seatRequests ?? [];
  return (
    <div aria-live="polite">
      {first && <RequestCard lab={lab} run={run} request={first} more={others.length} />}
    </div>
  );
}

function RequestCard({
  lab,
  run,
  request: { id, from, site },
  more,
}: Props & { readonly request: SeatRequest; readonly more: number }) {
  // A double click must not decide the next request too.
  const [isDeciding, setDeciding] = useState(false);
  const isReady = useSettled(id) && !isDeciding;
  function decide(done: string, verb: "allowSeat" | "refuseSeat"): void {
    setDeciding(true);
    void run(done, { do: verb, id }).then(() => setDeciding(false));
  }
  const nameOf = namesOfClass(lab);
  const city = nameOf(site);
  return (
    <section
      aria-label="Request for a site"
      className="mt-2 max-w-88 rounded-2xl border border-line bg-surface p-4"
    >
      <p className="font-strong">{`A student in ${nameOf(from)} asks for ${city} back.`}</p>
      <p className="mt-1 text-note text-muted">
        {`Allow it only if they were ${city}. The site restarts with an empty disk.`}
      </p>
      <div className="mt-3 flex flex-wrap items-center gap-2">
        <Button
          tone="main"
          disabled={!isReady}
          onClick={() => decide(`The student has ${city} back`, "allowSeat")}
        >
          Allow
        </Button>
        <Button disabled={!isReady} onClick={() => decide("Request refused", "refuseSeat")}>
          Refuse
        </Button>
        {more > 0 && (
          <p className="text-note text-muted">{formatCount(more, "more request", "more requests")}</p>
        )}
      </div>
    </section>
  );
}
