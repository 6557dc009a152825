import { crash, pause, restart, resume } from "./crash";
import type { Fault, FaultName } from "./fault";
import { cut, heal, link, mend, plug, pull } from "./link";
import { isolate, partition, reconnect } from "./partition";
import { apply, clock, disk } from "./site";

/** Every verb that breaks or mends something. Whatever is wrong with a site is repaired in this order. */
const faults: { readonly [Name in FaultName]: Fault<Name> } = {
  partition,
  isolate,
  reconnect,
  cut,
  mend,
  pull,
  plug,
  link,
  heal,
  crash,
  restart,
  pause,
  resume,
  clock,
  disk,
  apply,
};
export const faultNames = Object.keys(faults) as readonly FaultName[];

/** The record of a verb. */
export function faultOf<Name extends FaultName>(name: Name): Fault<Name> {
  return faults[name];
}

/** True for what breaks or mends something; false for what clients and operators do. */
export function isFault<Done extends { readonly do: string }>(
  verb: Done,
): verb is Extract<Done, { readonly do: FaultName }> {
  return Object.hasOwn(faults, verb.do);
}

/** What a verb that a trace tells of does; null where it is no fault. */
export function effectOf(verb: string): Fault<FaultName>["does"] | null {
  return isFault({ do: verb }) ? faultOf(verb as FaultName).does : null;
}

/** True for a verb after which writes may fail that succeeded before. */
export function isDisruptive(verb: string): boolean {
  return effectOf(verb) === "interrupts";
}
