import { MessagePage } from "../_kit/message-page";

/** Until the first picture of the run is there. */
export function Waking() {
  return (
    <MessagePage title="Starting the simulation">
      <p role="status">The whole cluster runs in this tab.</p>
    </MessagePage>
  );
}
