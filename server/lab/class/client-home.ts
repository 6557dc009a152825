import { isSevered } from "../../../lib/protocol/faults";
import type { SiteId } from "../../../lib/protocol/ids";
import { nearest } from "../../../lib/teaching/lesson/distance";
import { keepsClients } from "../../../lib/teaching/lesson/task-actions";
import { createVoteRouter, type VoteRouter } from "../../../lib/teaching/lesson/vote-router";
import { cityById } from "../../catalogue";
import type { Pod } from "../../pod/pod";
import { hostOf, preferSide, servedBy, sidesOfClass } from "../room";
import { hasOneCluster, type LabState, placeOf, podOf, type SeatState } from "../state";

const routers = new WeakMap<Pod, VoteRouter>();

/** Without a lesson, a client uses its own site while that is up, and otherwise the nearest on its side. */
export function servingSiteOf(lab: LabState, seat: SeatState, pod: Pod): SiteId {
  const { members } = pod.coordinator.snapshot().view;
  const own = hostOf(lab, seat) ?? servedBy(lab, seat.site) ?? seat.site;
  const { faults } = podOf(lab, pod.id);
  const up = pod
    .awake()
    .filter((each) => members.includes(each) && !isRebuilding(pod, each) && !isSevered(faults, own, each));
  const near = preferSide(lab, up, sidesOfClass(lab)?.get(own));
  return nearest(near.map(cityById), cityById(seat.site))?.id ?? own;
}

export function isRebuilding(pod: Pod, site: SiteId): boolean {
  return pod.coordinator.snapshot().sites.some((each) => each.site === site && each.role === "rebuilding");
}

/** The city from which a seat's request enters the pod: its own, unless it must use a particular site. */
export function clientHomeOf(lab: LabState, seat: SeatState, pod: Pod): SiteId {
  if (hasOneCluster(lab)) return servingSiteOf(lab, seat, pod);
  const { act, faults } = podOf(lab, pod.id);
  const task = lab.class?.lesson.acts.find(({ id }) => id === act)?.task;
  const host = hostOf(lab, seat);
  const own = host ?? servedBy(lab, seat.site) ?? seat.site;
  if (task?.apartMs === undefined)
    return task?.by === "site" && keepsClients(own, faults, pod.awake()) ? own : (host ?? seat.site);
  const route = routers.get(pod) ?? createVoteRouter();
  routers.set(pod, route);
  const voter = { site: own, isClient: placeOf(lab, seat).part !== "site" };
  return route(voter, faults, pod.awake());
}
