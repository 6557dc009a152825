import { useLayoutEffect, useRef, useState } from "react";
import type { Flight } from "@/lib/cluster/runtime/flights";
import { everySiteWrites } from "@/lib/protocol/deciders";
import { isSeveredEitherWay } from "@/lib/protocol/faults";
import type { NodeId, SiteId } from "@/lib/protocol/ids";
import type { PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { useMotion, useSize } from "../ui/use-size";
import { MessageMark } from "./mark";
import type { Box, Point, Routes } from "./routes";
import type { MessageTraffic } from "./traffic";
import { lastFlights, movingFlights } from "./traffic";

type Props = {
  readonly pod: PodSnapshot;
  readonly sites: readonly SiteId[];
  readonly traffic: MessageTraffic;
  readonly routes: Routes;
};

/** Two directions that follow the same line have the same `id`. */
type Wire = {
  readonly id: string;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly path: readonly Point[];
};

/** Draws links and their messages between the elements of its parent that have a `data-node`, or a board's rows. */
export function Wires({ pod, sites, traffic, routes }: Props) {
  const layer = useRef<HTMLDivElement>(null);
  const size = useSize(layer);
  const [wires, setWires] = useState<readonly Wire[]>([]);
  const { mode } = pod.view.cluster;
  // biome-ignore lint/correctness/useExhaustiveDependencies: these are what moves the nodes.
  useLayoutEffect(() => {
    if (layer.current === null) return;
    const measured = measureWires(layer.current, sites, routes);
    // New paths would restart every message's animation.
    setWires((old) => (JSON.stringify(old) === JSON.stringify(measured) ? old : measured));
  }, [size, sites.join(), pod, routes]);

  const speed = useMotion() ? traffic.speed : 0;
  const wireOf = ({ from, to }: Flight) => wires.find((wire) => wire.from === from && wire.to === to);
  const moving = movingFlights(traffic);
  const hubs = ["coordinator", pod.view.primary, ...pod.situation.primaries];
  const busy = moving.map(wireOf);
  // Replicas are connected to each other too, but use those links only for elections.
  const used = wires.filter(
    (wire) => everySiteWrites(mode) || sites.length === 2 || hubs.includes(wire.from) || busy.includes(wire),
  );
  const lines = new Map(used.map((wire) => [wire.id, wire]));
  const isStopped = (node: NodeId) =>
    pod.sites.some(({ id, presence }) => id === node && presence !== "running" && presence !== "silent");
  const isDown = ({ from, to }: Wire) =>
    isSeveredEitherWay(pod.faults, from, to) || [from, to].some(isStopped);
  const down = [...lines.values()].filter(isDown);
  const lineOf = (flight: Flight) => wireOf(flight)?.id ?? "";
  // At rest on a broken link, a message from before the fault would seem to be crossing it, or its sender running.
  const isCurrent = (flight: Flight) =>
    flight.isLost ? !isStopped(flight.from) : !down.some(({ id }) => id === lineOf(flight));
  const marks = speed > 0 ? moving : lastFlights(traffic, lineOf).filter(isCurrent);
  // One label on each wire. A message that is only scheduled does not take it from one under way.
  const flights = marks.filter(({ isRoutine }) => speed === 0 || !isRoutine);
  const newest = [traffic.nowMs, traffic.untilMs].flatMap((nowMs) =>
    lastFlights({ ...traffic, flights, nowMs }, lineOf),
  );
  return (
    <div
      ref={layer}
      role="img"
      aria-label={`Messages on ${lines.size} links, of which ${down.length} are down`}
      translate="no"
      className="@container pointer-events-none absolute inset-0 -z-1 contain-strict"
    >
      <svg aria-hidden="true" className="size-full fill-none stroke-outline stroke-2" strokeLinejoin="round">
        {[...lines.values()].map((wire) => (
          <polyline
            key={wire.id}
            points={wire.path.join(" ")}
            strokeDasharray={down.includes(wire) ? "3 6" : undefined}
          />
        ))}
      </svg>
      {marks.map((flight) => {
        const wire = wireOf(flight);
        return (
          wire &&
          lines.has(wire.id) && (
            <MessageMark
              key={flight.id}
              flight={flight}
              isLabelled={flight === newest.find((each) => lineOf(each) === wire.id)}
              path={wire.path}
              nowMs={traffic.nowMs}
              speed={speed}
            />
          )
        );
      })}
    </div>
  );
}

function measureWires(layer: HTMLElement, sites: readonly SiteId[], routes: Routes): readonly Wire[] {
  const { x, y, width, height } = layer.getBoundingClientRect();
  function boxOf(node: NodeId): Box | undefined {
    const element = layer.parentElement?.querySelector(`[data-node="${node}"], [data-site="${node}"]`);
    const box = element?.getBoundingClientRect();
    return box && { left: box.left - x, top: box.top - y, bottom: box.bottom - y, width: box.width };
  }
  const ends = sites
    .flatMap((site) => {
      const box = boxOf(site);
      return box ? { ...box, site } : [];
    })
    .sort((a, b) => a.top - b.top || a.left - b.left)
    .map((end, index) => ({ ...end, index }));
  const space = { count: ends.length, width, height, rows: new Set(ends.map(({ top }) => top)).size };
  const coordinator = boxOf("coordinator");
  const wire = (from: NodeId, to: NodeId, path: readonly Point[]) => ({
    from,
    to,
    path,
    id: path.toSorted().join(),
  });
  return ends.flatMap((a) => {
    const peers = ends.filter((b) => b !== a).map((b) => wire(a.site, b.site, routes.between(a, b, space)));
    const path = coordinator && routes.toCoordinator?.(a, coordinator, space);
    if (!path) return peers;
    return [...peers, wire(a.site, "coordinator", path), wire("coordinator", a.site, path.toReversed())];
  });
}
