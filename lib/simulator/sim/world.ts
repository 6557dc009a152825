import { foundersOf, type Plan } from "../scenario/plan";
import { baselineOf } from "./geography";
import { scheduleNewcomers } from "./newcomers";
import { createOperator, type Operator } from "./operator";
import { createPod, type SimOptions, type SimPod } from "./pod";

/** Disk commit latency, roughly an SSD flush. Every write takes at least this long. */
const diskMs = 1;

/** A running simulated pod and its operator. */
export type World = SimPod & Pick<Operator, "perform" | "connect" | "faults" | "healOnly" | "isNetworkWhole">;

/** Builds a plan's pod and boots it on zero-latency links and disks, so that it is already running at time zero. */
export function createWorld(plan: Plan, options: SimOptions = {}): World {
  let isBooting = true;
  const pod = createPod(
    plan,
    () => (isBooting ? 0 : diskMs),
    () => operator.connect(),
    options,
  );
  const operator: Operator = createOperator(pod, baselineOf(plan), options);
  const sites = plan.sites.map((city) => city.id);
  pod.coordinator.start(foundersOf(sites, plan.cluster, plan), plan.cluster);
  // They connect during the coordinator's first write, so the next one enrols them all and they start together.
  for (const host of pod.hosts) if (!plan.newcomers?.some(({ site }) => site === host.site)) host.start();
  operator.connect();
  pod.schedule.runUntil(0);
  isBooting = false;
  operator.begin();
  scheduleNewcomers(plan, pod, operator.connect);
  for (const atMs of plan.coordinatorRestartsMs ?? [])
    pod.schedule.after(atMs, () => {
      pod.coordinator.restart();
      operator.connect();
    });
  return { ...pod, ...operator };
}
