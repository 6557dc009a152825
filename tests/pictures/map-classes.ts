import { type City, cities } from "@/lib/cluster/presets/cities";
import { limits } from "@/lib/protocol/limits";
import { nearest, spreadOut } from "@/lib/teaching/lesson/distance";
import { aCity, aLab, aLesson, aPod, aSide, aSite } from "./lab-builders";

/** Names the side of the nth site. */
type Partition = (city: City, n: number) => string;

export const partitions = {
  northSouth: ({ lat }) => (lat > 20 ? "North" : "South"),
  eastWest: ({ lon }) => (lon < 20 ? "West" : "East"),
  diagonal: ({ lat, lon }) => (lon < lat * 2 ? "West" : "East"),
  threeWays: ({ lon }) => (lon < -30 ? "West" : lon < 60 ? "Middle" : "East"),
  scattered: (_, n) => (n % 3 === 0 ? "Mumbai" : "The rest"),
  aisle: (_, n) => (n % 3 === 1 ? "Right" : "Left"),
} satisfies Record<string, Partition>;

/** A class seated as a lesson seats it. Cities after the first `siteCount` hold no data. */
export function aClass(students: number, partition?: Partition, siteCount: number = limits.sitesPerPod) {
  const places = spreadOut(cities, Math.min(students, limits.sitesPerPod));
  const sites = places.slice(0, siteCount);
  const siteOf = (city: City) => nearest(sites, city) ?? city;
  const sideOf = (city: City) => partition?.(siteOf(city), sites.indexOf(siteOf(city)));
  const sides = [...new Set(places.flatMap((city) => sideOf(city) ?? []))].map((name) => {
    const own = places.filter((city) => sideOf(city) === name).map(({ id }) => id);
    return aSide(name, own, { saved: Math.round((own.length * students) / 5) });
  });
  const primaries = [sites[0]?.id, ...sides.flatMap(({ leaders }) => leaders)];
  const pod = aPod(
    sites.map(({ id }) => aSite(id, { role: primaries.includes(id) ? "primary" : "replica" })),
    { sides },
  );
  const primaryOf = (city: City) =>
    sides.find(({ name }) => name === sideOf(city))?.leaders[0] ?? primaries[0];
  const seated = places.map((city, n) => {
    const seats = Math.ceil((students - n) / places.length);
    const isSite = sites.includes(city);
    return aCity(city.id, {
      ...(!isSite && { part: "customer", servedBy: siteOf(city).id, savedBy: primaryOf(city) }),
      ...(seats > 1 && { clients: isSite ? seats - 1 : seats }),
    });
  });
  return { lab: aLab({ cities: seated, lesson: aLesson(3), pods: [pod] }), pod };
}
