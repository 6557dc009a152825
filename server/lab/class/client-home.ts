import { createVoteRouter, type VoteRouter } from "../../../lib/lesson/vote-router";
import type { SiteId } from "../../../lib/protocol/ids";
import type { Pod } from "../../pod/pod";
import { type LabState, placeOf, podOf, type SeatState, servedBy } from "../state";

const routers = new WeakMap<Pod, VoteRouter>();

/** The city from which a seat's request enters the pod: its own, except in an act with a voting window. */
export function clientHomeOf(lab: LabState, seat: SeatState, pod: Pod): SiteId {
  const { act, faults } = podOf(lab, pod.id);
  if (lab.class?.lesson.acts.find(({ id }) => id === act)?.task.apartMs === undefined) return seat.site;
  const route = routers.get(pod) ?? createVoteRouter();
  routers.set(pod, route);
  const voter = { site: servedBy(lab, seat.site) ?? seat.site, isClient: placeOf(lab, seat).part !== "site" };
  return route(voter, faults, pod.awake());
}
