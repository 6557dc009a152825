"use client";
import { type ReactNode, useState } from "react";
import { AssistButton } from "@/app/_shared/phone/buttons";
import { Frame, Headline, Subtext } from "@/app/_shared/phone/frame";
import { useTappingPaused } from "@/app/_shared/phone/use-tapping-paused";
import { formatValueForDisplay, type NameOf } from "@/app/_shared/site/names";
import type { Json } from "@/lib/kernel/json";
import { listOf } from "@/lib/protocol/format";
import { type Decision, isAmount, maxAmount, type OperatorRequest } from "@/lib/protocol/lab/hand-step";
import type { RunningSeat, Seat } from "@/lib/tab/view-model";
import { CityHeader, ownMarkOf } from "./city-header";
import { choicesOf } from "./conflicts/siblings";
import { useSecondsLeft } from "./use-seconds-left";

type Props = {
  readonly request: OperatorRequest;
  readonly view: RunningSeat;
  readonly seat: Seat;
  readonly nameOf: NameOf;
  readonly footer: ReactNode;
};

type Wording = {
  readonly headline: string;
  readonly situation: string;
  readonly ask: string;
  /** Writing one of these again would hide which write won. */
  readonly currentValues?: readonly Json[];
  readonly options: readonly { readonly choice: Decision; readonly name: string; readonly note: string }[];
};

const controlClass =
  "min-h-18 rounded-[1.375rem] border-2 border-text px-5 text-2xl font-semibold disabled:opacity-45 short:min-h-13 framed:min-h-10 framed:px-3 framed:text-lg";

/** Asks this student to promote a replica, write a value or resolve a conflict. */
export function OperatorScene(props: Props) {
  const { request, view, seat, footer } = props;
  const isPromotion = request.key === undefined;
  const { headline, situation, ask, options, currentValues } = isPromotion
    ? promotionWording(props)
    : writeWording(props);
  const [delivery, setDelivery] = useState<"unsent" | "sent" | "refused" | "unchanged">("unsent");
  // The buttons move when an option comes or goes.
  const isReady = useTappingPaused(options.map(({ choice }) => choice).join());
  const secondsLeft = useSecondsLeft(view);

  async function decide(choice: Decision): Promise<void> {
    if (currentValues?.includes(choice)) return setDelivery("unchanged");
    setDelivery("sent");
    if (!(await seat.decide(choice))) setDelivery("refused");
  }

  return (
    <Frame
      grows
      header={<CityHeader city={view.city} pod={view.podSnapshot} mark={ownMarkOf(view)} />}
      top={
        <>
          <Headline size="column">{headline}</Headline>
          <Subtext>{situation}</Subtext>
        </>
      }
      footer={footer}
    >
      <fieldset
        disabled={!isReady || delivery === "sent"}
        className="grid min-w-0 gap-2.5 disabled:pointer-events-none framed:gap-1.5"
      >
        <legend className="mb-3 text-xl font-[550] framed:mb-1 framed:text-base">{ask}</legend>
        {options.map(({ choice, name, note }) => (
          <button
            key={choice}
            type="button"
            onClick={() => void decide(choice)}
            className={`${controlClass} flex flex-wrap items-center justify-between gap-x-3`}
          >
            {name} <span className="text-words font-normal">{note}</span>
          </button>
        ))}
        {request.fallback !== undefined && <AmountForm label={`New ${request.key}`} onSubmit={decide} />}
        {!isPromotion && request.fallback === undefined && (
          <AssistButton isMain onClick={seat.assist}>
            Send
          </AssistButton>
        )}
      </fieldset>
      {(delivery === "refused" || delivery === "unchanged") && (
        <p role="alert" className="mt-3 text-words font-[550]">
          {delivery === "refused"
            ? "Your choice was not accepted. Try again."
            : `That is already the ${request.key}. Choose another.`}
        </p>
      )}
      {secondsLeft !== null && (
        <p role="timer" className="mt-3 text-words">{`The lab does it for you in ${secondsLeft} s.`}</p>
      )}
    </Frame>
  );
}

function promotionWording({ request: { candidates = [] }, view: { podSnapshot }, nameOf }: Props): Wording {
  const isDown = podSnapshot?.situation.is === "outage";
  return {
    headline: "You are on call.",
    situation: isDown ? "Nobody can write until you promote a replica." : "The cluster needs a new primary.",
    ask: candidates.length === 0 ? "Waiting for a replica to respond…" : "Which replica do you promote?",
    options: candidates.map(({ site, lsn, classWrites }) => ({
      choice: site,
      name: nameOf(site),
      note: classWrites === undefined ? `LSN ${lsn}` : `log ends at ${classWrites}`,
    })),
  };
}

function writeWording({ request: { key = "", fallback }, view, nameOf }: Props): Wording {
  const held = view.part === "site" ? view.engine.keys[key] : undefined;
  const merge = view.podSnapshot?.view.cluster.merge;
  const versions =
    held === undefined || merge === undefined ? [] : [...new Set(choicesOf(held, merge) ?? [held.value])];
  const shown = listOf(versions.map((value) => formatValueForDisplay(value, nameOf, 30)));
  const isResolution = view.prompt === "resolve";
  if (fallback === undefined)
    return {
      headline: isResolution ? "Resolve the conflict." : "Send the request.",
      situation: `The lesson has prepared a request for the key “${key}”.`,
      ask: "The class is waiting for you.",
      options: [],
    };
  const situation = versions.length === 0 ? `Your site has no ${key} yet.` : `Your site has ${shown}.`;
  if (!isResolution)
    return {
      headline: `Set the ${key}.`,
      situation,
      ask: "Choose a number of your own.",
      options: [],
      currentValues: versions,
    };
  return {
    headline: versions.length > 1 ? "Resolve the conflict." : `Confirm the ${key}.`,
    situation,
    ask: `Which ${key} should every site keep?`,
    options: versions.filter(isAmount).map((choice) => ({ choice, name: `Keep ${choice}`, note: "" })),
  };
}

function AmountForm({
  label,
  onSubmit,
}: {
  readonly label: string;
  readonly onSubmit: (amount: number) => void;
}) {
  return (
    <form
      className="flex gap-2.5"
      onSubmit={(event) => {
        event.preventDefault();
        onSubmit(Number(new FormData(event.currentTarget).get("amount")));
      }}
    >
      <input
        required
        name="amount"
        type="number"
        inputMode="decimal"
        min={0}
        max={maxAmount}
        step={0.01}
        aria-label={label}
        placeholder={label}
        className={`${controlClass} w-0 flex-1 bg-surface placeholder:font-normal placeholder:text-muted`}
      />
      <button type="submit" className={`${controlClass} bg-text text-canvas`}>
        Save
      </button>
    </form>
  );
}
