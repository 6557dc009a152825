import { type MouseEvent, useState } from "react";
import { SiteBoard } from "@/app/_shared/board/board";
import { isAway } from "@/app/_shared/board/rows";
import { ValueBoard } from "@/app/_shared/board/value-board";
import type { RunCommands } from "@/app/_shared/fault-controls/commands";
import { ignoreRepeatedClick } from "@/app/_shared/lesson-controls/next";
import { namesOfClass } from "@/app/_shared/site/names";
import { isUnreachable } from "@/app/_shared/site/presence";
import { Button } from "@/app/_shared/ui/button";
import { capitalise } from "@/lib/protocol/format";
import type { LabSnapshot, PodSiteSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { RemoveButton, SiteDialog } from "./site-dialog";

type Props = {
  readonly lab: LabSnapshot;
  readonly pod: PodSnapshot;
  readonly run: RunCommands;
  /** The site whose controls are open at first. */
  readonly chosen?: string | null;
};

/** The board, with each site's fault controls. */
export function ConsoleBoard({ lab, pod, run, chosen = null }: Props) {
  const [openId, setOpenId] = useState(chosen);
  const open = pod.sites.find(({ id }) => id === openId);
  function openClickedRow({ target }: MouseEvent): void {
    const clicked = target instanceof Element ? target.closest("button, dialog, [data-site]") : null;
    if (clicked instanceof HTMLElement && clicked.dataset.site) setOpenId(clicked.dataset.site);
  }
  const renderButtons = (site: PodSiteSnapshot) => (
    <>
      <MainAction site={site} run={run} />
      <Button size="small" aria-label={`More for ${site.city}`} onClick={() => setOpenId(site.id)}>
        …
      </Button>
    </>
  );
  return (
    <>
      {pod.live?.versions && (
        <div className="mb-3 text-base">
          <ValueBoard values={pod.live.versions} nameOf={namesOfClass(lab)} />
        </div>
      )}
      {/* biome-ignore lint/a11y: each row has a button that does the same. */}
      <div
        onClickCapture={ignoreRepeatedClick}
        onClick={openClickedRow}
        className="text-base **:data-site:cursor-pointer"
      >
        <SiteBoard
          pod={pod}
          cities={lab.cities}
          controls={{ renderButtons, onChoose: ({ id }) => setOpenId(id) }}
        />
      </div>
      {open && (
        <SiteDialog
          pod={pod}
          site={open}
          clients={lab.cities.find(({ site }) => site === open.id)?.clients ?? 0}
          run={run}
          onClose={() => setOpenId(null)}
        />
      )}
    </>
  );
}

/** Only its student can bring back a site whose tab is out of reach. */
function MainAction({ site, run }: { readonly site: PodSiteSnapshot; readonly run: RunCommands }) {
  if (isUnreachable(site)) return <RemoveButton site={site} run={run} />;
  const verb = isAway(site) ? "restart" : "crash";
  return (
    <Button
      size="small"
      aria-label={`${capitalise(verb)} ${site.city}`}
      onClick={() => void run(`${site.city} has ${verb}ed`, { do: verb, site: site.id })}
    >
      {capitalise(verb)}
    </Button>
  );
}
