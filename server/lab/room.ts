/** The class's seating: who is on which side of the room, and which site therefore serves a client. */

import { aisleOf } from "../../lib/cluster/faults/sides";
import type { SiteId } from "../../lib/protocol/ids";
import type { RoomSide } from "../../lib/protocol/lab/room";
import type { PrivateSeatState } from "../../lib/protocol/lab/seat";
import type { PodSnapshot } from "../../lib/protocol/lab/snapshot";
import type { VerbOf } from "../../lib/protocol/verb";
import { followsAisle, haveMostAnswered, type RoomSides, roomSidesOf } from "../../lib/teaching/lesson/aisle";
import { nearest } from "../../lib/teaching/lesson/distance";
import { ifPlaying } from "../../lib/teaching/lesson/phases";
import { cityById } from "../catalogue";
import { runsSite, type SeatState, seatsInCity } from "./seats";
import { activeLesson, classPod, hasGroups, type LabPod, type LabState } from "./state";

export const roomSideOf = (seat: SeatState | undefined) => (seat?.side === "none" ? undefined : seat?.side);

const studentsOf = ({ seats }: LabState) =>
  seats.flatMap((seat) => (seat.isBot ? [] : { side: roomSideOf(seat) }));

/** Groups have clusters of their own, and a visitor who tries the lab alone is in no room. */
const hasRoom = (lab: LabState) => !hasGroups(lab) && lab.kind !== "try";

export const isSeatingKnown = (lab: LabState) => haveMostAnswered(studentsOf(lab));

/** Every client request asks. The state is immutable, so the answer is memoised. */
const knownSides = new WeakMap<LabState, RoomSides | null>();

/** The side of each site of the class's pod, or null. A split along the aisle keeps its sides, whoever joins or leaves. */
export function sidesOfClass(lab: LabState): RoomSides | null {
  if (!knownSides.has(lab)) knownSides.set(lab, findSides(lab));
  return knownSides.get(lab) ?? null;
}

function findSides(lab: LabState): RoomSides | null {
  const pod = classPod(lab);
  if (pod === null) return null;
  const left = aisleOf(pod.faults, pod.sites);
  if (left !== null) return new Map(pod.sites.map((site) => [site, left.includes(site) ? "left" : "right"]));
  const runnerOf = (site: SiteId) => seatsInCity(lab, site).find((seat) => runsSite(pod, seat));
  const sites = pod.sites.map((site) => ({ ...cityById(site), side: roomSideOf(runnerOf(site)) }));
  return roomSidesOf(sites, studentsOf(lab));
}

export function withRoomSides(lab: LabState, pod: PodSnapshot): PodSnapshot {
  const sides = sidesOfClass(lab);
  return sides ? { ...pod, sites: pod.sites.map((site) => ({ ...site, side: sides.get(site.id) })) } : pod;
}

/** Adds `left` to a partition that follows the aisle. The trace then has what it needs to name the sides. */
export function withAisle(lab: LabState, verb: VerbOf<"partition">): VerbOf<"partition"> {
  const sides = [...(sidesOfClass(lab) ?? [])];
  const groupOf = (site: SiteId) => verb.groups.findIndex((group) => group.includes(site));
  const groups = new Set(sides.map(([site]) => groupOf(site)));
  const pairs = new Set(sides.map(([site, side]) => `${groupOf(site)} ${side}`));
  if (groups.size !== 2 || pairs.size !== 2) return verb;
  return { ...verb, left: sides.flatMap(([site, side]) => (side === "left" ? site : [])) };
}

/** Nobody changes sides during an act's experiment or a partition, which a client would thereby cross. */
export function mayChooseSide(lab: LabState): boolean {
  const isCut = classPod(lab)?.faults.links.some(({ condition }) => condition.cut || condition.pulled);
  return hasRoom(lab) && !isCut && ifPlaying(activeLesson(lab)?.lessonState.run) === null;
}

/** Once a lesson has begun, a student is asked only if the class has gone along with it. */
export function seatingOf(lab: LabState, { side }: SeatState): Pick<PrivateSeatState, "roomSide"> {
  if (side !== undefined) return { roomSide: side };
  const hasBegun = (activeLesson(lab)?.lessonState.rounds ?? 0) > 0;
  return hasRoom(lab) && (!hasBegun || isSeatingKnown(lab)) ? { roomSide: "asked" } : {};
}

/** Those of `sites` that are on this side, if the pod's clients follow the seating and there are any. Otherwise all. */
export function preferSide(lab: LabState, sites: readonly SiteId[], side: RoomSide | undefined) {
  const pod = classPod(lab);
  const sides = side && pod && seatsClients(lab, pod) ? sidesOfClass(lab) : null;
  const near = sides ? sites.filter((site) => sides.get(site) === side) : [];
  return near.length > 0 ? near : sites;
}

function seatsClients(lab: LabState, pod: LabPod): boolean {
  const act = lab.class?.lesson.acts.find(({ id }) => id === pod.act);
  return act === undefined || followsAisle(act, pod.cluster);
}

/** The site that serves a city's clients: its own, or else the nearest on its first student's side of the room. */
export function servedBy(lab: LabState, city: SiteId): SiteId | null {
  const pod = classPod(lab);
  if (pod === null) return null;
  if (pod.sites.includes(city)) return city;
  const usual = pod.customers.find(({ site }) => site === city)?.servedBy ?? nearestTo(city, pod.sites);
  return acrossAisle(lab, pod, seatsInCity(lab, city).find(roomSideOf), usual) ?? usual;
}

/** The site that serves a client whose city's site is across the aisle. Null for any other seat. */
export function hostOf(lab: LabState, seat: SeatState): SiteId | null {
  const pod = classPod(lab);
  return pod && !runsSite(pod, seat) ? acrossAisle(lab, pod, seat, servedBy(lab, seat.site)) : null;
}

function acrossAisle(lab: LabState, pod: LabPod, seat: SeatState | undefined, usual: SiteId | null) {
  const near = preferSide(lab, pod.sites, roomSideOf(seat));
  return seat === undefined || usual === null || near.includes(usual) ? null : nearestTo(seat.site, near);
}

function nearestTo(city: SiteId, sites: readonly SiteId[]): SiteId | null {
  return nearest(sites.map(cityById), cityById(city))?.id ?? null;
}
