import { crashBalancer } from "./balancer";
import { crash, pause, restart, resume } from "./crash";
import type { Fault, FaultName } from "./fault";
import { cut, heal, link, mend, plug, pull } from "./link";
import { isolate, partition, reconnect } from "./partition";
import { apply, clock, disk } from "./site";

/** Registry of the verbs that inject or repair a fault. A site's faults are repaired in this order. */
export const faults: { readonly [Name in FaultName]: Fault<Name> } = {
  partition,
  isolate,
  reconnect,
  cut,
  mend,
  pull,
  plug,
  link,
  heal,
  crashBalancer,
  crash,
  restart,
  pause,
  resume,
  clock,
  disk,
  apply,
};
export const faultNames = Object.keys(faults) as readonly FaultName[];

export function findFault<Name extends FaultName>(name: Name): Fault<Name> {
  return faults[name];
}

/** True for fault and repair verbs, false for client and operator verbs. */
export function isFault<AnyVerb extends { readonly do: string }>(
  verb: AnyVerb,
): verb is Extract<AnyVerb, { readonly do: FaultName }> {
  return Object.hasOwn(faults, verb.do);
}

/** The effect of a verb recorded in a trace, or null if it is not a fault verb. */
export function effectOf(verb: string): Fault<FaultName>["effect"] | null {
  return isFault({ do: verb }) ? findFault(verb as FaultName).effect : null;
}

/** True if the verb can cause writes to fail. */
export function isDisruptive(verb: string): boolean {
  return effectOf(verb) === "interrupts";
}
