"use client";
import { type ReactNode, useTransition } from "react";
import { systemName } from "@/app/_shared/cluster-editor/systems";
import type { RunCommands } from "@/app/_shared/fault-controls/commands";
import { shownPods } from "@/app/_shared/lab/shown-pods";
import { groupNameOf } from "@/app/_shared/site/names";
import { nameSites } from "@/app/_shared/site/outage-reason";
import { Button } from "@/app/_shared/ui/button";
import { useSettled } from "@/app/_shared/ui/use-settled";
import { patchTo } from "@/lib/cluster/presets/preset-of";
import { hasNoLog } from "@/lib/protocol/deciders";
import { cityOf } from "@/lib/protocol/format";
import type { LabSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";

/** The steps that may lose saved writes, which the lab never takes by itself. */
export function DataDecisions({ lab, run }: { readonly lab: LabSnapshot; readonly run: RunCommands }) {
  const pods = shownPods(lab);
  return (
    <div aria-live="polite">
      {pods.map((pod) => {
        const props = { pod, run, prefix: pods.length > 1 ? `${groupNameOf(pod.id)}: ` : "" };
        return (
          <div key={pod.id}>
            <Impasse {...props} />
            <BlockedChange {...props} />
          </div>
        );
      })}
    </div>
  );
}

type Props = { readonly pod: PodSnapshot; readonly run: RunCommands; readonly prefix: string };

function Impasse({ pod, run, prefix }: Props) {
  if (pod.impasse === undefined) return null;
  const { survivor, awaited, isEmpty } = pod.impasse;
  const [city, absent] = [cityOf(survivor), nameSites(awaited)];
  const situation =
    awaited.length > 0
      ? `${absent} may have saved writes that the running sites lack.`
      : "No site is known to have every saved write.";
  const cost = hasNoLog(pod.view.cluster)
    ? `If you continue, those writes are missing until ${absent} ${awaited.length === 1 ? "returns" : "return"}, and newer writes may replace them for good.`
    : isEmpty
      ? `${city}’s disk is empty. If you continue, every saved write is lost for good.`
      : `If you continue, every write that ${city} lacks is lost for good.`;
  return (
    <Decision
      name="Waiting for data"
      situation={prefix + situation}
      cost={awaited.length > 0 ? `Waiting loses nothing. ${cost}` : cost}
      label={`Continue from ${city}`}
      decide={() => run(`Continuing from ${city}`, { do: "recover", pod: pod.id })}
    />
  );
}

function BlockedChange({ pod, run, prefix }: Props) {
  if (pod.blockedChange === undefined) return null;
  const { cluster, sites } = pod.blockedChange;
  const system = systemName(cluster);
  const isRisky = pod.situation.is !== "healthy";
  const command = { do: "configure", pod: pod.id, cluster: patchTo(cluster, pod.view.cluster) } as const;
  return (
    <Decision
      name="Change not made"
      situation={`${prefix}The change to ${system} was not made.`}
      cost={
        isRisky
          ? `${nameSites(sites)} may have saved writes that the other sites lack. If you change anyway, those are lost for good.`
          : "Every site is back, so it can now keep the data."
      }
      label={isRisky ? "Change anyway" : "Change now"}
      decide={() => run(`Cluster switched to ${system}`, { ...command, force: isRisky })}
    >
      <Button onClick={() => void run("The system is unchanged", { ...command, cluster: {} })}>Cancel</Button>
    </Decision>
  );
}

function Decision(props: {
  readonly name: string;
  readonly situation: string;
  readonly cost: string;
  readonly label: string;
  readonly decide: () => Promise<boolean>;
  readonly children?: ReactNode;
}) {
  const [isDeciding, startDeciding] = useTransition();
  // A click must not accept a loss that has only just appeared under the pointer.
  const isReady = useSettled(props.situation + props.label) && !isDeciding;
  return (
    <section
      aria-label={props.name}
      className="my-2 flex flex-wrap items-center gap-x-4 gap-y-2 rounded-2xl border-2 border-text bg-surface px-4 py-3"
    >
      <p className="grow basis-72 text-base">
        <b className="font-strong">{props.situation}</b> {props.cost}
      </p>
      <Button disabled={!isReady} onClick={() => startDeciding(async () => void (await props.decide()))}>
        {props.label}
      </Button>
      {props.children}
    </section>
  );
}
