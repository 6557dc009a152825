import type { ReactNode } from "react";
import type { RunningSeat } from "@/lib/session/view-model";
import { OwnWords } from "../_kit/own-words";
import { DoButton, DoLink } from "./do-button";
import { Frame, Headline, Say } from "./frame";
import { Me } from "./me";
import { onlyServer } from "./standing";

/**
 * Shown while the site is crashed. If the act crashed it, the student cannot restart it early and spoil the result.
 */
export function Down({
  view,
  byHand,
  settled,
  footer,
  onRestart,
}: {
  readonly view: RunningSeat;
  /** The student crashed the site. */
  readonly byHand: boolean;
  readonly settled: boolean;
  readonly footer: ReactNode;
  readonly onRestart: () => void;
}) {
  const waits =
    !byHand && view.act?.prompt !== "reconnect" && (view.act?.step === "break" || view.act?.step === "see");
  return (
    <Frame
      header={<Me city={view.city} mark="dead" />}
      top={
        <>
          <Headline>Your city is down.</Headline>
          <Say>
            {onlyServer(view.podPicture) === null
              ? "Watch how the cluster copes without it. "
              : "It held all the data, and there is no replica. "}
            {!waits && "It will restart with the data on its disk."}
          </Say>
        </>
      }
      footer={footer}
    >
      {!waits && (
        <DoButton size="plain" disabled={!settled} onClick={onRestart}>
          Restart my city
        </DoButton>
      )}
    </Frame>
  );
}

/** Shown while the whole class (`all`) or just this site is paused. */
export function StandsStill({
  city,
  all,
  footer,
}: {
  readonly city: string;
  readonly all: boolean;
  readonly footer: ReactNode;
}) {
  return (
    <Frame
      header={<Me city={city} mark={all ? "replica" : "suspect"} />}
      top={
        <>
          <Headline>{all ? "The class is paused." : "Your city is paused."}</Headline>
          <Say>
            {all
              ? "The teacher has paused every city. No data is lost."
              : "It cannot tell that it is paused. To the other cities, it looks like a crash."}
          </Say>
        </>
      }
      footer={footer}
    />
  );
}

/** Tells the student their city while they wait for the first act. */
export function Lobby({ view }: { readonly view: RunningSeat }) {
  const present = view.picture?.cities.filter(({ isHere }) => isHere) ?? [];
  const here = Math.max(1, present.length);
  const bots = present.filter(({ isBot }) => isBot).length;
  return (
    <Frame
      header={<Me city={<OwnWords>{view.lab.title || "Faultline"}</OwnWords>} mark={null} />}
      top={
        <>
          <svg
            viewBox="-14 -14 28 28"
            aria-hidden="true"
            className="mt-[min(3rem,5dvh)] size-[min(11rem,22dvh)]"
          >
            <circle r="12" className="pulse-once fill-replica" />
          </svg>
          <Headline size="huge" className="mt-[min(2.25rem,4dvh)]">{`You are ${view.city}.`}</Headline>
          <Say className="text-[1.3125rem]">
            This tab is now a city on the projector’s map. Keep this page open.
          </Say>
        </>
      }
    >
      <p className="text-xl leading-tight font-[550]">
        {here === 1
          ? "You are the first one here."
          : `${here} cities have joined${bots === 0 ? "" : `, ${bots} of them bots`}.`}
        <small className="block text-base font-normal text-muted">The lesson will start soon.</small>
      </p>
    </Frame>
  );
}

/** Links to the class report after the last act. */
export function LessonOver({ view }: { readonly view: RunningSeat }) {
  return (
    <Frame
      header={<Me city={view.city} mark="replica" />}
      top={
        <>
          <Headline>Lesson complete.</Headline>
          <Say>See what you broke, what it cost, and what happened to your writes.</Say>
        </>
      }
    >
      <DoLink href={`/report/${view.lab.code}#${view.picture?.lesson?.reportToken ?? ""}&city=${view.site}`}>
        Open the report
      </DoLink>
    </Frame>
  );
}
