import { LiveMap } from "@/app/(class)/screen/_components/live-map";
import { capacityDefaults } from "@/lib/protocol/cluster";
import type { LabSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { aClass, partitions } from "./map-classes";
import type { PageState } from "./page-state";

type Class = { readonly lab: LabSnapshot; readonly pod: PodSnapshot };

const onProjector = (name: string, props: Class, on: PageState["on"] = ["wall"]): PageState => ({
  name: `map-class-${name}`,
  on,
  draw: () => <LiveMap {...props} />,
});

/** The first site is overloaded. */
function underLoad({ lab, pod }: Class): Class {
  const cluster = { ...pod.view.cluster, capacity: { ...capacityDefaults, opsPerSec: 20 } };
  const busy = { utilization: 1, offered: 1.4, accepted: 60, rejected: 24, waitMs: 2000 };
  const quiet = { utilization: 0.25, offered: 0.25, accepted: 0, rejected: 0, waitMs: 0 };
  const sites = pod.sites.map((site, i) => ({ ...site, load: i === 0 ? busy : quiet }));
  return { lab, pod: { ...pod, sites, view: { ...pod.view, cluster } } };
}

/** The map of a lesson with 5, 40 and 300 students, whole and partitioned. */
export const mapClassStates: readonly PageState[] = [
  onProjector("5-east-west", aClass(5, partitions.eastWest)),
  onProjector("5-gauges", underLoad(aClass(5, partitions.eastWest))),
  onProjector("40-gauges", underLoad(aClass(40))),
  onProjector("40-north-south", aClass(40, partitions.northSouth)),
  onProjector("40-diagonal", aClass(40, partitions.diagonal)),
  onProjector("40-scattered", aClass(40, partitions.scattered)),
  onProjector("5-aisle", aClass(5, partitions.aisle)),
  onProjector("40-aisle", aClass(40, partitions.aisle)),
  onProjector("300-east-west", aClass(300, partitions.eastWest), ["wall", "phone"]),
];
