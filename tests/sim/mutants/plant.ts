import { createCoordinator } from "../../../lib/cluster/coordinator/coordinator";
import type { Coordinator } from "../../../lib/cluster/coordinator/types";
import { createEngine } from "../../../lib/cluster/engine/all-parts";
import type { Engine, EngineInput, EngineOutput } from "../../../lib/cluster/engine/types";
import type { Cluster } from "../../../lib/protocol/cluster";
import type { SiteMessage, SiteMessageOf } from "../../../lib/protocol/site/message";
import type { Machines } from "../../../lib/simulator/sim/pod";
import type { Property } from "../../../lib/simulator/verify/invariants";
import type { FaultKind } from "../../swarm/faults";

/** An injected bug and the guarantee that it violates. */
export type Mutant = {
  /** A description for the test title. */
  readonly bug: string;
  /** The rule of a SPEC.md that it breaks. */
  readonly rule: string;
  /** The guarantee row whose swarm, seeds and checks must catch it. */
  readonly row: string;
  /** Restricts the swarm's faults, so that a bug needing a combination is found sooner. */
  readonly faults?: readonly FaultKind[];
  readonly breaks: Property;
  /** Other guarantees that it may violate as a side effect. */
  readonly drags?: readonly Property[];
  readonly machines: Machines;
};

type Step = Engine["step"];

/** Replaces each engine's `step`. The coordinator is unchanged. */
export function mutateEngines(plant: (engine: Engine) => Step): Machines {
  return {
    createCoordinator,
    createEngine(identity) {
      const engine = createEngine(identity);
      return { ...engine, step: plant(engine) };
    },
  };
}

/** Wraps the coordinator. The engines are unchanged. */
export function mutateCoordinator(plant: (machine: Coordinator) => Coordinator): Machines {
  return { createEngine, createCoordinator: () => plant(createCoordinator()) };
}

/** Rewrites each engine input. Null drops it. */
export function mutateInputs(change: (input: EngineInput, engine: Engine) => EngineInput | null): Machines {
  return mutateEngines((engine) => (input) => {
    const mutated = change(input, engine);
    return mutated === null ? [] : engine.step(mutated);
  });
}

/** Rewrites incoming peer messages of one type. Null drops the message. */
export function mutateMessages<Type extends SiteMessage["type"]>(
  type: Type,
  change: (message: SiteMessageOf<Type>, engine: Engine) => SiteMessage | null,
): Machines {
  return mutateInputs((input, engine) => {
    if (input.type !== "message" || input.message.type !== type) return input;
    const message = change(input.message as SiteMessageOf<Type>, engine);
    return message === null ? null : { ...input, message };
  });
}

/** Rewrites each engine output. */
export function mutateOutputs(change: (output: EngineOutput, engine: Engine) => EngineOutput): Machines {
  return mutateEngines((engine) => (input) => engine.step(input).map((output) => change(output, engine)));
}

/** Makes the engines follow a different configuration from the coordinator's. */
export function mutateConfig(change: (cluster: Cluster) => Cluster): Machines {
  return mutateInputs((input) => {
    if (input.type !== "coordination" || input.message.type !== "view") return input;
    const { view } = input.message;
    const obeyed = { ...view, cluster: change(view.cluster) };
    return { ...input, message: { ...input.message, view: obeyed } };
  });
}

/** Engines that treat every disk write as immediately durable. */
export const skipDiskWait: Machines = mutateEngines((engine) => (input) => {
  const due = [...engine.step(input)];
  const done: EngineOutput[] = [];
  for (let output = due.shift(); output !== undefined; output = due.shift()) {
    done.push(output);
    if (output.type !== "persist") continue;
    due.push(...engine.step({ type: "persisted", now: input.now, seq: output.seq }));
  }
  return done;
});
