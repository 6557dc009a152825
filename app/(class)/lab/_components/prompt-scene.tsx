import type { ComponentProps, ReactNode } from "react";
import { AssistButton } from "@/app/_shared/phone/buttons";
import { Frame, Headline, Subtext } from "@/app/_shared/phone/frame";
import { unitOfTask } from "@/app/_shared/results/result-text";
import { primaryTermOf } from "@/app/_shared/site/names";
import type { RunningSeat, Seat } from "@/lib/tab/view-model";
import { CityHeader } from "./city-header";
import { useSecondsLeft } from "./use-seconds-left";

const howToGoOffline: Readonly<Record<Seat["device"], string>> = {
  // The iPhone's Code Scanner discards the page if the student leaves it for Settings.
  touch: "Swipe down to turn off Wi-Fi and mobile data. Don’t leave or reload this page.",
  laptop: "Press “Disconnect me” to cut off this tab. Keep this page open, and do not reload it.",
  frame: "Turn off the Wi-Fi switch above.",
};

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
  const { device } = seat;
  const isPrimary = view.podSnapshot?.view.primary === view.site;
  const stakes = isPrimary && `Your site is the ${primaryTermOf(view.podSnapshot)}. `;
  const secondsLeft = useSecondsLeft(view);
  const top =
    prompt === "go-offline" ? (
      <>
        <Headline size="huge">Go offline now.</Headline>
        <Subtext>{howToGoOffline[device]}</Subtext>
        <Subtext>
          {view.act?.voting === undefined
            ? "The projector will tell you when to reconnect."
            : `This page will tell you when to ${unitOfTask(view.act.task.do)} and when to reconnect.`}
        </Subtext>
      </>
    ) : device === "touch" ? (
      <>
        <Headline>Shut down, then close this tab.</Headline>
        <Subtext>{stakes}You can bring it back later, with its data.</Subtext>
      </>
    ) : device === "frame" ? (
      <>
        <Headline size="huge">Close this tab now.</Headline>
        <Subtext>{stakes}Press ✕ above, then watch the projector.</Subtext>
      </>
    ) : (
      <>
        <BrowserTab title={view.city} />
        <Headline size="huge">Close this tab now.</Headline>
        <Subtext>{stakes}Close the tab, then watch the projector.</Subtext>
        <Subtext>To come back, open the join address in a new tab. You will still be {view.city}.</Subtext>
      </>
    );
  return (
    <Frame
      tone={isPrimary ? "primary" : "plain"}
      header={
        <CityHeader
          city={view.city}
          mark={null}
          note={isPrimary ? <span className="capitalize">{primaryTermOf(view.podSnapshot)}</span> : undefined}
        />
      }
      top={top}
      footer={footer}
    >
      {secondsLeft !== null && (
        <p role="timer" className="text-xl leading-tight font-[550]">
          {`The lab does it for you in ${secondsLeft} s.`}
        </p>
      )}
      {device !== "frame" && <PromptButton prompt={prompt} seat={seat} />}
    </Frame>
  );
}

function PromptButton({ prompt, seat }: Pick<ComponentProps<typeof PromptScene>, "prompt" | "seat">) {
  const isTouch = seat.device === "touch";
  return prompt === "go-offline" ? (
    <AssistButton isMain={!isTouch} onClick={seat.assist}>
      {isTouch ? "Disconnect me instead" : "Disconnect me"}
    </AssistButton>
  ) : (
    <AssistButton isMain={isTouch} onClick={isTouch ? seat.shutDown : seat.assist}>
      {isTouch ? "Shut down my site" : "Crash it for me instead"}
    </AssistButton>
  );
}

/** The page has left the lab, so its words must stay true after the projector has asked the student back. */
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
          <Headline>Your site has shut down.</Headline>
          <Subtext>You can close this tab.</Subtext>
          <Subtext>
            When the projector asks you to come back, press this button or scan the code again.
          </Subtext>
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
