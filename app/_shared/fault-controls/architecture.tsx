import { useState } from "react";
import type { ClusterMode, ClusterPatch } from "@/lib/protocol/cluster";
import type { Command } from "@/lib/protocol/lab/command";
import { Choice } from "../ui/choice";

/** Each value is the mode of the systems that belong to it. */
const architectures = [
  { value: "active-passive", text: "Active-passive", preset: "postgres-async" },
  { value: "active-active", text: "Active-active", preset: "yjs" },
  { value: "consensus", text: "Raft", preset: "etcd-raft" },
] as const;

/** Starts the same students on empty data, under the architecture's usual system. */
export function switchCommand(mode: ClusterMode, settings: ClusterPatch = {}): Command {
  const preset = architectures.find(({ value }) => value === mode)?.preset;
  return { do: "reset", cluster: { preset, ...settings } };
}

/** Shows a choice from the click until `onChoose` has carried it out. Nothing is selected under any other kind of system. */
export function ArchitectureChoice({
  mode,
  wanted,
  onChoose,
}: {
  readonly mode: ClusterMode;
  readonly wanted?: ClusterMode | undefined;
  readonly onChoose: (mode: ClusterMode) => Promise<boolean>;
}) {
  const [chosen, setChosen] = useState<ClusterMode | null>(null);
  if (chosen === mode) setChosen(null);
  async function choose(next: ClusterMode): Promise<void> {
    setChosen(next);
    if (!(await onChoose(next))) setChosen(null);
  }
  return (
    <Choice<ClusterMode>
      label="Architecture"
      hideLabel
      size="toolbar"
      options={architectures}
      value={chosen ?? mode}
      wanted={wanted}
      onChange={(next) => void choose(next)}
    />
  );
}
