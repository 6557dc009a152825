import type { MapCity, MapLink, MapSide } from "@/app/_shared/map/types";
import { isSevered } from "@/lib/protocol/faults";
import type { PodSnapshot } from "@/lib/protocol/lab/snapshot";

type Model = {
  readonly cities: readonly MapCity[];
  readonly links: readonly MapLink[];
  readonly sides: readonly MapSide[];
};

/** In an act about fencing, names the leases, and puts the coordinator on the side of a partition that reaches it. */
export function withFencing(model: Model, { live, faults, sites, view }: PodSnapshot): Model {
  const leases = live?.leases;
  if (leases === undefined) return model;
  const cities = model.cities.map((city) => {
    const lease = leases.find(({ site }) => site === city.id);
    const state = lease?.isExpired ? "lease expired" : "has the lease";
    return lease ? { ...city, label: `${city.name} (${state})` } : city;
  });
  const reached: string[] = sites.flatMap(({ id }) => (isSevered(faults, id, "coordinator") ? [] : id));
  const [side, other] = model.sides.filter((each) => each.cities.some((id) => reached.includes(id)));
  if (side === undefined || other !== undefined) return { ...model, cities };
  const near = cities.filter(({ id }) => side.cities.includes(id));
  // It has no city. In the middle of its side, it cannot change where the rift runs.
  const middle = (axis: "lat" | "lon") => near.reduce((sum, city) => sum + city[axis], 0) / near.length;
  const coordinator: MapCity = {
    id: "coordinator",
    name: "Coordinator",
    label: "Coordinator",
    description: `Coordinator, on the side of ${side.name}`,
    lat: middle("lat"),
    lon: middle("lon"),
    state: "replica",
    variant: "coordinator",
  };
  const toPrimary: MapLink[] = view.primary
    ? [{ from: coordinator.id, to: view.primary, kind: "client" }]
    : [];
  return {
    cities: [...cities, coordinator],
    links: [...model.links, ...toPrimary],
    sides: model.sides.map((each) =>
      each === side ? { ...each, cities: [...each.cities, coordinator.id] } : each,
    ),
  };
}
