import { MessagePage } from "../ui/message-page";

/** Shown until the run's first snapshot arrives. */
export function SimulationLoading() {
  return (
    <MessagePage title="Starting the simulation">
      <p role="status">The whole cluster runs in this tab.</p>
    </MessagePage>
  );
}
