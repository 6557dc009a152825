import { presetLabel } from "@/lib/lesson/system-label";
import { underPreset } from "@/lib/solo/scripts";
import { groupsBy, whoWrites } from "../presets/grouping";
import type { SoloClient } from "./solo-client";
import { customSystemLabel } from "./system-choice-placeholder";

/** Selects a preset and restarts the same scenario with it. */
export function SystemChoice({
  client,
  preset,
  className,
}: {
  readonly client: SoloClient;
  readonly preset: string | null;
  readonly className: string;
}) {
  return (
    <select
      aria-label="System"
      className={className}
      value={preset ?? ""}
      onChange={({ target: { value } }) =>
        // `value` is captured first: React resets the controlled field before the Worker responds.
        void client
          .scenario()
          .then((old) => client.do({ do: "open", scenario: underPreset(old, value), atMs: 0 }))
      }
    >
      {preset === null && <option value="">{customSystemLabel}</option>}
      {groupsBy(whoWrites).map(({ label, presets }) => (
        <optgroup key={label} label={label}>
          {presets.map(({ name }) => (
            <option key={name} value={name}>
              {presetLabel(name)}
            </option>
          ))}
        </optgroup>
      ))}
    </select>
  );
}
