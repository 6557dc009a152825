import type { Plan } from "../scenario/plan";
import { baselineOf } from "./geography";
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
  pod.coordinator.start(
    plan.sites.map((city) => city.id),
    plan.cluster,
  );
  pod.schedule.runUntil(0);
  for (const host of pod.hosts) host.start();
  operator.connect();
  pod.schedule.runUntil(0);
  isBooting = false;
  operator.begin();
  return { ...pod, ...operator };
}
