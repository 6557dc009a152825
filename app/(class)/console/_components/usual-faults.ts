import { primaryTermOf } from "@/app/_shared/site/names";
import { halvesOf } from "@/lib/cluster/faults/sides";
import { everySiteWrites } from "@/lib/protocol/deciders";
import { capitalise } from "@/lib/protocol/format";
import type { Command } from "@/lib/protocol/lab/command";
import type { PodSnapshot } from "@/lib/protocol/lab/snapshot";

type UsualFault = {
  readonly label: string;
  /** The status line once it has been injected. */
  readonly done: string;
  /** Null if the pod has no suitable site. */
  readonly commandFor: (pod: PodSnapshot) => Command | null;
};

/** The faults that the console offers at one click, named for the system that `shown` runs. */
export function usualFaults(shown: PodSnapshot): readonly UsualFault[] {
  const target = everySiteWrites(shown.view.cluster.mode) ? "a site" : `the ${primaryTermOf(shown)}`;
  const atTarget = (verb: "crash" | "isolate") => (pod: PodSnapshot) => {
    const site = everySiteWrites(pod.view.cluster.mode) ? connectedSites(pod)[0]?.id : pod.situation.primary;
    return site ? { do: verb, site } : null;
  };
  return [
    { label: `Crash ${target}`, done: `${capitalise(target)} has crashed`, commandFor: atTarget("crash") },
    { label: "Split the class in two", done: "The network is partitioned", commandFor: splitCommand },
    {
      label: `Cut off ${target}`,
      done: `${capitalise(target)} is isolated`,
      commandFor: atTarget("isolate"),
    },
  ];
}

function connectedSites({ sites, faults }: PodSnapshot) {
  return sites.filter(({ id, presence }) => presence === "running" && !faults.isolated.includes(id));
}

function splitCommand(pod: PodSnapshot): Command | null {
  const [first] = halvesOf(pod.sites, connectedSites(pod)) ?? [];
  return first && pod.sides.length === 0 ? { do: "partition", groups: [first.map(({ id }) => id)] } : null;
}
