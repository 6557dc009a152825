import { type FaultState, healthyLink } from "../../protocol/faults";
import type { NodeId, SiteId } from "../../protocol/ids";
import type { CommandVerb } from "../../protocol/lab/command";
import type { VerbOf } from "../../protocol/verb";
import { faultNames, findFault, isFault } from "./all";
import type { Baseline, FaultName, ProcessFaultName, Repair } from "./fault";

/** Verbs that change a pod's `FaultState`. The others act on processes or on the coordinator. */
export type FaultVerb = VerbOf<Exclude<FaultName, ProcessFaultName>>;

/** True for the verbs that `reduceFaults` understands. */
export function isFaultVerb(verb: { readonly do: string }): verb is FaultVerb {
  return isFault(verb as { readonly do: FaultName }) && findFault((verb as FaultVerb).do).inject !== null;
}

/**
 * The faults of a pod after one verb; pure, so that the server, the simulator and a replay agree. `version` rises by
 * one with every verb.
 */
export function reduceFaults(
  faults: FaultState,
  verb: FaultVerb,
  sites: readonly SiteId[],
  baseline: Baseline = () => healthyLink,
): FaultState {
  const after = findFault(verb.do).inject(faults, verb, { sites, baseline });
  return { ...after, version: faults.version + 1 };
}

/** The nodes a verb refers to. The verb is valid only if all of them exist in the pod. */
export function listNamedNodes(verb: CommandVerb): readonly NodeId[] {
  if ("from" in verb) return [verb.from, verb.to];
  if (verb.do === "partition") return verb.groups.flat();
  return "site" in verb && verb.site !== "route" ? [verb.site] : [];
}

/** The verbs that clear every active fault ("Heal everything"). */
export function listRepairs({
  faults,
  isWhole,
  down,
}: {
  readonly faults: Pick<FaultState, "sites">;
  /** True if no link needs healing. */
  readonly isWhole: boolean;
  readonly down: readonly SiteId[];
}): readonly Repair[] {
  return [
    ...(isWhole ? [] : [{ do: "heal" } as const]),
    ...faultNames.flatMap((name) =>
      faults.sites.flatMap(({ site, condition }) => findFault(name).repair?.(site, condition) ?? []),
    ),
    ...down.map((site) => ({ do: "restart", site }) as const),
  ];
}
