import { LiveMap } from "@/app/screen/_components/live-map";
import type { LabSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { aClass, partitions } from "./map-classes";
import type { PageState } from "./page-state";

type Class = { readonly lab: LabSnapshot; readonly pod: PodSnapshot };

const onProjector = (name: string, props: Class, on: PageState["on"] = ["wall"]): PageState => ({
  name: `map-class-${name}`,
  on,
  draw: () => <LiveMap {...props} />,
});

/** The map of a lesson with 5, 40 and 300 students, whole and partitioned. */
export const mapClassStates: readonly PageState[] = [
  onProjector("5-east-west", aClass(5, partitions.eastWest)),
  onProjector("40-north-south", aClass(40, partitions.northSouth)),
  onProjector("40-diagonal", aClass(40, partitions.diagonal)),
  onProjector("40-scattered", aClass(40, partitions.scattered)),
  onProjector("300-east-west", aClass(300, partitions.eastWest), ["wall", "phone"]),
];
