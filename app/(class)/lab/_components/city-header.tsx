import type { ReactNode } from "react";
import { SiteIcon } from "@/app/_shared/site/site-mark";
import { markVariantOf, type SiteState, stateByRole } from "@/app/_shared/site/site-state";
import { isLearner } from "@/lib/protocol/deciders";
import type { RunningSeat } from "@/lib/tab/view-model";

/** Header of a student's page: a role icon, the city's name and an optional note such as its side. */
export function CityHeader({
  city,
  mark,
  pod,
  note,
}: {
  readonly city: ReactNode;
  /** Null hides the icon, for example when the page's colour already shows the role. */
  readonly mark: SiteState | null;
  /** The cluster, whose kind decides the letter on the icon. */
  readonly pod?: RunningSeat["podSnapshot"];
  readonly note?: ReactNode;
}) {
  return (
    <>
      {mark !== null && (
        <SiteIcon
          state={mark}
          variant={pod ? markVariantOf(pod.view) : undefined}
          className="size-8.5 shrink-0"
        />
      )}
      <span className="flex min-w-0 flex-wrap items-baseline gap-x-1.5">
        {mark === "customer" && <span className="font-normal text-muted">Client in </span>}
        <b className="min-w-0 text-lead font-[650] tracking-[-0.02em]">{city}</b>
      </span>
      {note !== undefined && <span className="ml-auto shrink-0 font-normal text-muted">{note}</span>}
    </>
  );
}

/** The icon for the student's own city, matching the map. The red `diverged` icon is used only if writes were lost. */
export function ownMarkOf(view: RunningSeat): SiteState {
  if (view.part === "customer") return "customer";
  if (view.part === "site" && view.state === "crashed") return "dead";
  const ownSite = view.podSnapshot?.sites.find(({ id }) => id === view.site);
  const hasLost = (view.podSnapshot?.figures.lostWrites ?? 0) > 0;
  if (ownSite?.status === "diverged" && hasLost) return "diverged";
  if (view.part === "site" && view.engine.role === "primary") return "primary";
  // With a single server, the other sites are its clients and not cluster members.
  if (view.podSnapshot?.view.members.includes(view.site) === false) return "customer";
  if (view.part === "site") {
    const { role, view: known } = view.engine;
    // A restarted site has the role `replica` until it hears from the coordinator, even if it is the only server.
    if (known === null || known.cluster.mode === "single") return "syncing";
    if (role !== "replica") return stateByRole[role];
  }
  return isNonVoting(view) ? "learner" : "replica";
}

function isNonVoting({ podSnapshot, site }: Pick<RunningSeat, "podSnapshot" | "site">): boolean {
  return podSnapshot !== null && isLearner(site, podSnapshot.view);
}
