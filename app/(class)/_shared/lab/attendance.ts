import type { CitySnapshot } from "@/lib/protocol/lab/city";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";

/** Connected students, without bots. A snapshot that lacks the count has one seat per city. */
export function studentsHere({ students, cities }: LabSnapshot): number {
  return students?.here ?? cities.filter(({ isHere, isBot }) => isHere && !isBot).length;
}

/** The students whom the open poll counts: those who are connected, and those who answered before they left. */
export function studentsPolled(lab: LabSnapshot): number {
  return studentsHere(lab) + (lab.lesson?.act?.answeredAway ?? lab.lesson?.stop?.turnout?.away ?? 0);
}

/** Whether the class has outgrown the map, so that a city no longer identifies a student. */
export function hasSharedCities({ cities }: LabSnapshot): boolean {
  return cities.some(({ clients }) => clients !== undefined);
}

/** The connected seats in a city that run no site. */
export function clientsIn({ clients, part, isHere }: CitySnapshot): number {
  return clients ?? (part === "customer" && isHere ? 1 : 0);
}
