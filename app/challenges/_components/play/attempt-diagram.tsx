import { useEffect, useState } from "react";
import { SimulationLoading } from "@/app/_shared/player/simulation-loading";
import { openSoloClient, type SoloClient } from "@/app/_shared/player/solo-client";
import { Why } from "@/app/_shared/player/why";
import { MessagePage } from "@/app/_shared/ui/message-page";
import { useStore } from "@/app/_shared/ui/use-store";
import { type Attempt, scenarioOf } from "@/lib/challenge/attempt";
import { cityName } from "@/lib/scenario/cities";

/** The sandbox's "Why?" page for a finished attempt. */
export function AttemptDiagram({
  attempt,
  onClose,
}: {
  readonly attempt: Attempt;
  readonly onClose: () => void;
}) {
  const [client, setClient] = useState<SoloClient | null>(null);
  useEffect(() => {
    const scenario = scenarioOf(attempt);
    const opened = openSoloClient({ scenario, atMs: scenario.durationMs });
    opened.do({ do: "pause" });
    setClient(opened);
    return opened.close;
  }, [attempt]);
  return client === null ? <SimulationLoading /> : <Diagram client={client} onClose={onClose} />;
}

function Diagram({ client, onClose }: { readonly client: SoloClient; readonly onClose: () => void }) {
  const view = useStore(client.store);
  const workerError = useStore(client.workerError);
  if (workerError !== null)
    return (
      <MessagePage title="Why?">
        <p role="alert">{workerError}</p>
      </MessagePage>
    );
  if (view === null) return <SimulationLoading />;
  return <Why run={client} state={view.state} atMs={view.state.atMs} nameOf={cityName} onClose={onClose} />;
}
