import { assert } from "../kernel/assert";
import { isDecidedBySites } from "../protocol/deciders";
import type { View } from "../protocol/view";
import type { Coordinator, CoordinatorOutput } from "./types";

/** The coordinator's invariants. After a violation it is restarted from its persisted state. */
export const coordinatorRules = {
  epochs: "Epochs only rise.",
  views: "Views are numbered upwards.",
  generations: "Generations only rise.",
  reigns: "Another primary is another epoch.",
  members: "Only a member is named primary.",
  stored: "Nobody hears of a view before it is stored.",
  leases: "Only the primary of the present view is granted a lease.",
} as const;

/** Wraps a coordinator to assert the invariants after every input. */
export function heldToRules(coordinator: Coordinator): Coordinator {
  /** The last view persisted, and the last one sent. */
  let view: View | null = null;
  let told: View | null = null;
  /** The last view sent that named a primary. */
  let reign: View | null = null;

  function look(output: CoordinatorOutput): void {
    if (output.type === "persist") {
      view = output.memory.view;
      if (told !== null) follows(told, view);
      if (reign !== null) assert(!isUsurped(reign, view), coordinatorRules.reigns);
      assert(view.primary === null || view.members.includes(view.primary), coordinatorRules.members);
    } else if (output.type === "send" && output.message.type === "view") {
      told = output.message.view;
      if (told.primary !== null) reign = told;
      assert(view !== null && told.number <= view.number, coordinatorRules.stored);
    } else if (output.type === "send" && output.message.type === "beat-reply" && output.message.granted)
      assert(view?.primary === output.to, coordinatorRules.leases);
  }

  return {
    snapshot: coordinator.snapshot,
    step(input) {
      if (input.type === "start") {
        view = input.memory?.view ?? null;
        told = view;
        reign = null;
      }
      const outputs = coordinator.step(input);
      for (const output of outputs) look(output);
      return outputs;
    },
  };
}

function follows(before: View, after: View): void {
  assert(after.number >= before.number, coordinatorRules.views);
  assert(after.epoch >= before.epoch, coordinatorRules.epochs);
  assert(after.generation >= before.generation, coordinatorRules.generations);
}

/**
 * True for another primary without a higher epoch. Not checked where the sites elect it: there
 * they number the epochs.
 */
function isUsurped(reign: View, { primary, epoch, cluster }: View): boolean {
  return primary !== null && !isDecidedBySites(cluster) && primary !== reign.primary && epoch <= reign.epoch;
}
