import { type FormEvent, useState } from "react";
import type { Capacity } from "@/lib/protocol/cluster";
import {
  type LoadProblem,
  loadSettingsOf,
  maxSoloRatePerSec,
  withLoadSettings,
} from "@/lib/simulator/playback/load-settings";
import type { Script } from "@/lib/simulator/playback/scripts";
import { capacityDisclaimer } from "../cluster-settings/capacity-sentences";
import { Button } from "../ui/button";
import { TextField } from "../ui/field";
import { Modal } from "../ui/modal";
import { Notice } from "../ui/notice";
import type { SoloClient } from "./solo-client";

type Props = { readonly client: SoloClient; readonly capacity?: Capacity };

/** Restarts the run with another capacity or traffic rate. */
export function LoadButton({ client, capacity }: Props) {
  const [scenario, setScenario] = useState<Script | null>(null);
  return (
    <>
      <Button aria-haspopup="dialog" onClick={() => void client.scenario().then(setScenario)}>
        {capacity === undefined ? "Set a capacity" : `Capacity: ${capacity.opsPerSec} a second`}
      </Button>
      {scenario !== null && (
        <LoadDialog
          scenario={scenario}
          onApply={(changed) => client.do({ do: "open", scenario: changed, atMs: 0 })}
          onClose={() => setScenario(null)}
        />
      )}
    </>
  );
}

function LoadDialog({
  scenario,
  onApply,
  onClose,
}: {
  readonly scenario: Script;
  readonly onApply: (scenario: Script) => void;
  readonly onClose: () => void;
}) {
  const current = loadSettingsOf(scenario);
  const hasTraffic = current.ratePerSec > 0;
  const [capacity, setCapacity] = useState(String(current.opsPerSec ?? ""));
  const [rate, setRate] = useState(String(current.ratePerSec));
  const [problem, setProblem] = useState<LoadProblem | null>(null);
  function submit(event: FormEvent): void {
    const opsPerSec = capacity.trim() === "" ? null : Number(capacity);
    const changed = withLoadSettings(scenario, { opsPerSec, ratePerSec: Number(rate) });
    if (changed.ok) onApply(changed.value);
    else {
      event.preventDefault();
      setProblem(changed.error);
    }
  }
  return (
    <Modal title="Capacity and traffic" onClose={onClose}>
      <form method="dialog" className="mt-2 flex flex-col gap-4" onSubmit={submit}>
        <p className="text-muted">
          Set the capacity a little below the traffic to overload a primary, then try an active-active system.{" "}
          {capacityDisclaimer}
        </p>
        <TextField
          label="Capacity of each site"
          hint="Requests a second. Leave empty for no limit."
          placeholder="Unlimited"
          inputMode="decimal"
          aria-invalid={problem?.field === "opsPerSec"}
          value={capacity}
          onChange={({ target }) => setCapacity(target.value)}
        />
        <TextField
          label="Traffic from all clients"
          hint={
            hasTraffic
              ? `Requests a second, from 1 to ${maxSoloRatePerSec}.`
              : "This scenario has no steady traffic."
          }
          disabled={!hasTraffic}
          inputMode="decimal"
          aria-invalid={problem?.field === "ratePerSec"}
          value={rate}
          onChange={({ target }) => setRate(target.value)}
        />
        {problem !== null && (
          <div role="alert">
            <Notice look="warn" title={problem.message} />
          </div>
        )}
        <div className="flex justify-end gap-2">
          <Button size="large" onClick={({ currentTarget }) => currentTarget.closest("dialog")?.close()}>
            Cancel
          </Button>
          <Button size="large" tone="main" type="submit">
            Restart the run
          </Button>
        </div>
      </form>
    </Modal>
  );
}
