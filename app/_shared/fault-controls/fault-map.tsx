"use client";
import type { ReactNode } from "react";
import { withCut } from "@/lib/cluster/faults/link";
import { directionsBetween } from "@/lib/cluster/faults/partition";
import { sidesOf } from "@/lib/cluster/faults/sides";
import { noFaults } from "@/lib/protocol/faults";
import type { SiteId } from "@/lib/protocol/ids";
import type { LabSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import type { CutLine } from "../map/cut-line";
import { mapModelOf } from "../map/map-model";
import type { MapMargins } from "../map/types";
import { WorldMap } from "../map/world-map";
import { useWide } from "../ui/use-size";
import type { RunCommands } from "./commands";
import { CityMenu, LinkMenu, MenuFrame } from "./fault-menus";

/** A city, or the link between two cities. */
export type MapSelection = readonly [city: string] | readonly [from: string, to: string];

const phoneMargins = { top: 1.5, right: 2, bottom: 1.5, left: 2 };

/**
 * The console's map. The teacher selects a city or link to inject a fault, or draws a line to partition the network.
 */
export function FaultMap({
  lab,
  pod,
  run,
  chosen,
  onChoose,
  cut,
  onCut,
  onDetails,
  margins,
  renderNote,
}: {
  readonly lab: Pick<LabSnapshot, "cities">;
  readonly pod: PodSnapshot | null;
  readonly run: RunCommands;
  readonly chosen: MapSelection | null;
  readonly onChoose: (chosen: MapSelection | null) => void;
  readonly cut: CutLine | null;
  readonly onCut: (cut: CutLine | null) => void;
  readonly onDetails: () => void;
  /** For a wide screen. */
  readonly margins: MapMargins;
  /** Heads a city's card. With it, a city that has only clients has a card too. */
  readonly renderNote?: (city: SiteId) => ReactNode;
}) {
  const isWide = useWide();
  const { cities, links, sides } = mapModelOf(lab.cities, pod);
  const selectedSites = (chosen ?? []).flatMap((id) => pod?.sites.find((site) => site.id === id) ?? []);
  const [site, other] = selectedSites;
  const menu = { run, onDetails, onClose: () => onChoose(null) };
  const card = cardOf();

  function cardOf() {
    if (pod === null || chosen === null) return null;
    if (chosen.length === 2)
      return site && other ? <LinkMenu {...menu} pod={pod} from={site} to={other} /> : null;
    if (site) return <CityMenu {...menu} pod={pod} site={site} note={renderNote?.(site.id)} />;
    const client = lab.cities.find((each) => each.site === chosen[0]);
    return client && renderNote ? (
      <MenuFrame {...menu} name={client.city}>
        {renderNote(client.site)}
      </MenuFrame>
    ) : null;
  }

  return (
    <WorldMap
      cities={cities}
      links={links}
      sides={sides}
      margins={isWide ? margins : phoneMargins}
      mark={0.68}
      chosen={chosen?.length === 1 ? chosen[0] : null}
      onChoose={(id) => onChoose(chosen?.length === 1 && chosen[0] === id ? null : [id])}
      {...(pod !== null && {
        onChooseLink: (from: string, to: string) => onChoose([from, to]),
        cut,
        onCut: (line: CutLine | null) => {
          onChoose(null);
          onCut(line && { ...line, tones: tonesOf(line, pod) });
        },
        onPartition: (line: CutLine) => {
          onCut(null);
          void run("The network is partitioned", { do: "partition", groups: partitionGroupsOf(line, pod) });
        },
        card: chosen && card && { at: chosen, content: card },
      })}
    />
  );
}

/** The sites on each side of the line. Client-only seats are omitted: they follow the site that serves them. */
function partitionGroupsOf({ sides }: CutLine, pod: PodSnapshot): SiteId[][] {
  return sides
    .map((side) => pod.sites.map(({ id }) => id).filter((id) => side.includes(id)))
    .filter((group) => group.length > 0);
}

/** The index, and so the colour, that each side of the line will have. Undefined unless both sides have a site. */
function tonesOf(line: CutLine, pod: PodSnapshot): CutLine["tones"] {
  const groups = partitionGroupsOf(line, pod);
  if (groups.length < 2) return undefined;
  const faults = withCut(
    noFaults,
    directionsBetween(
      groups,
      pod.sites.map(({ id }) => id),
    ),
    true,
  );
  const order = sidesOf(faults, pod.sites).flatMap(({ sites }) => sites);
  const [first = 0, second = 0] = groups.map((group) => order.findIndex((site) => group.includes(site)));
  return first < second ? [0, 1] : [1, 0];
}
