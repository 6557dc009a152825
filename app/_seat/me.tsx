import type { ReactNode } from "react";
import { isLearner } from "@/lib/protocol/deciders";
import type { RunningSeat } from "@/lib/session/view-model";
import { SiteIcon } from "../_site/site-mark";
import type { SiteState } from "../_site/site-state";

/** Who this phone is: the mark of what its city is, its name, and at the right which side it is on. */
export function Me({
  city,
  mark,
  note,
}: {
  readonly city: ReactNode;
  /** Null where the whole phone says it already. */
  readonly mark: SiteState | null;
  readonly note?: ReactNode;
}) {
  return (
    <>
      {mark !== null && <SiteIcon state={mark} className="size-8.5 shrink-0" />}
      <b className="min-w-0 text-lead font-[650] tracking-[-0.02em]">{city}</b>
      {note !== undefined && <span className="ml-auto shrink-0 font-normal text-muted">{note}</span>}
    </>
  );
}

/** The shape that stands for a student's own city, as on the map. Red is for lost data alone. */
export function markOf(view: RunningSeat): "primary" | "replica" | "learner" | "diverged" | "customer" {
  if (view.part === "customer") return "customer";
  const mine = view.podPicture?.sites.find(({ id }) => id === view.site);
  const hasLost = (view.podPicture?.figures.lostWrites ?? 0) > 0;
  if (mine?.status === "diverged" && hasLost) return "diverged";
  if (view.part === "site" && view.engine.role === "primary") return "primary";
  // Where one server has everything, the other sites are no members.
  if (view.podPicture?.view.members.includes(view.site) === false) return "customer";
  return isWithoutVote(view) ? "learner" : "replica";
}

/** True where this city has a copy, and others decide. */
function isWithoutVote({ podPicture, site }: Pick<RunningSeat, "podPicture" | "site">): boolean {
  return podPicture !== null && isLearner(site, podPicture.view);
}
