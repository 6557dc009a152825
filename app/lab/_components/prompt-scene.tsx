import type { ReactNode } from "react";
import { AssistButton } from "@/app/_shared/phone/buttons";
import { Frame, Headline, Subtext } from "@/app/_shared/phone/frame";
import { unitOfTask } from "@/app/_shared/results/result-text";
import { primaryTerm } from "@/app/_shared/site/names";
import type { RunningSeat, Seat } from "@/lib/session/view-model";
import { CityHeader } from "./city-header";

/**
 * Asks this student to cause a fault in a `byHand` step. Says how to return, and offers to simulate the fault
 * instead. A touch device shuts its site down before the tab is closed.
 */
export function PromptScene({
  prompt,
  view,
  footer,
  seat,
}: {
  readonly prompt: "close-tab" | "go-offline";
  readonly view: RunningSeat;
  readonly footer: ReactNode;
  readonly seat: Seat;
}) {
  const isPrimary = view.podSnapshot?.view.primary === view.site;
  const unit = unitOfTask(view.act?.task.do);
  const shutsDownFirst = prompt === "close-tab" && seat.isTouchDevice;
  return (
    <Frame
      tone={isPrimary ? "primary" : "sand"}
      header={
        <CityHeader
          city={view.city}
          mark={null}
          note={isPrimary ? <span className="capitalize">{primaryTerm(view.podSnapshot)}</span> : undefined}
        />
      }
      top={
        shutsDownFirst ? (
          <>
            <Headline>Shut down, then close this tab.</Headline>
            <Subtext>
              {isPrimary && `Every ${unit} goes through you. `}Shutting down tells the cluster that you are
              leaving.
            </Subtext>
          </>
        ) : prompt === "close-tab" ? (
          <>
            <BrowserTab title={view.city} />
            <Headline size="huge">Close this tab now.</Headline>
            <Subtext>
              {isPrimary && `Every ${unit} goes through you. `}Close the tab, then watch the projector.
            </Subtext>
            <Subtext>
              To come back, open the join address in a new tab. You will still be {view.city}.
            </Subtext>
          </>
        ) : (
          <>
            <Headline size="huge">Go offline now.</Headline>
            <Subtext>
              {seat.isTouchDevice
                ? "Turn off Wi-Fi and mobile data."
                : "Press “Disconnect me” to cut off this tab."}{" "}
              Keep this page open, and do not reload it.
            </Subtext>
            <Subtext>The projector will tell you when to reconnect.</Subtext>
          </>
        )
      }
      footer={footer}
    >
      {prompt === "go-offline" ? (
        <AssistButton isMain={!seat.isTouchDevice} onClick={seat.assist}>
          {seat.isTouchDevice ? "Disconnect me instead" : "Disconnect me"}
        </AssistButton>
      ) : (
        <AssistButton isMain={shutsDownFirst} onClick={shutsDownFirst ? seat.shutDown : seat.assist}>
          {shutsDownFirst ? "Shut down my site" : "Crash it for me instead"}
        </AssistButton>
      )}
    </Frame>
  );
}

/** The page has left the lab, so only the projector can say when to come back. */
export function ShutDownScene({
  city,
  onComeBack,
}: {
  readonly city: string;
  readonly onComeBack: () => void;
}) {
  return (
    <Frame
      grows
      header={<CityHeader city={city} mark="dead" />}
      top={
        <>
          <BrowserTab title={city} />
          <Headline>Close this tab now.</Headline>
          <Subtext>Your site has shut down. Watch the projector.</Subtext>
          <Subtext>When it asks you to come back, scan the code again or use this button.</Subtext>
        </>
      }
    >
      <AssistButton onClick={onComeBack}>{`Come back as ${city}`}</AssistButton>
    </Frame>
  );
}

function BrowserTab({ title }: { readonly title: string }) {
  return (
    <svg
      viewBox="0 0 342 110"
      aria-hidden="true"
      strokeWidth="4"
      strokeLinecap="round"
      className="mt-[min(5rem,6dvh)] w-full max-w-86 short:hidden"
    >
      <path
        d="M2 106H14Q30 106 30 90V30Q30 6 54 6H288Q312 6 312 30V90Q312 106 328 106H340"
        className="fill-none stroke-text"
      />
      <text x="54" y="67" fontSize={Math.min(32, 290 / title.length)} className="fill-text font-semibold">
        {title}
      </text>
      <circle cx="262" cy="57" r="28" className="fill-text" />
      <path d="M251 46l22 22m0-22-22 22" strokeWidth="5" className="stroke-canvas" />
    </svg>
  );
}
