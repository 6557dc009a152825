import { type ReactNode, useEffect } from "react";
import { useTemporaryAddress } from "@/app/_shared/homework/use-temporary-address";
import { MainButton, MainLink } from "@/app/_shared/phone/buttons";
import { Frame, Headline, Subtext } from "@/app/_shared/phone/frame";
import { AuthoredText } from "@/app/_shared/ui/lesson-language";
import { describeScore, keepOwnPredictions } from "@/app/(class)/_shared/results/own-predictions";
import { formatCount } from "@/lib/protocol/format";
import type { ShownResult } from "@/lib/protocol/lab/projector";
import type { RunningSeat, Seat } from "@/lib/tab/view-model";
import { CityHeader } from "./city-header";
import { LaptopMap } from "./laptop-map";
import { OwnPrediction } from "./open-lab/prediction";
import { SideQuestion } from "./side-question";
import { singleServerOf } from "./situation";

/**
 * Shown while the site is crashed. If the act or a request crashed it, the student cannot restart it early and spoil the result.
 */
export function CrashedScene({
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
  const isFenced = view.podSnapshot?.sites.some(
    ({ id, presence }) => id === view.site && presence === "fenced",
  );
  const request = view.podSnapshot?.byHand;
  const isPlanned =
    view.act?.step === "break" ||
    view.act?.step === "see" ||
    (request?.do === "crash" && request.sites.includes(view.site));
  const mustWait = !byHand && view.prompt !== "reconnect" && isPlanned;
  return (
    <Frame
      header={<CityHeader city={view.city} mark="dead" />}
      top={
        <>
          <Headline>Your site is down.</Headline>
          <Subtext>
            {isFenced && "The coordinator powered it off before a failover (fencing). "}
            {singleServerOf(view.podSnapshot) === view.site
              ? "It held all the data, and there is no replica."
              : "Watch how the cluster copes without it."}
          </Subtext>
          <OwnPrediction view={view} />
        </>
      }
      footer={footer}
    >
      {!mustWait && (
        <MainButton size="plain" disabled={!settled} onClick={onRestart}>
          Restart my site
        </MainButton>
      )}
    </Frame>
  );
}

/** Shown while the whole class (`all`) or just this site is paused. */
export function PausedScene({
  city,
  all,
  result,
  footer,
}: {
  readonly city: string;
  readonly all: boolean;
  readonly result?: ShownResult | undefined;
  readonly footer: ReactNode;
}) {
  return (
    <Frame
      header={<CityHeader city={city} mark={all ? null : "suspect"} />}
      top={
        <>
          <Headline>{all ? "The class is paused." : "Your site is paused."}</Headline>
          <Subtext>
            {all
              ? "The teacher has paused every site. Keep this page open."
              : "It cannot tell that it is paused. To the other sites, it looks like a crash."}
          </Subtext>
          {result && (
            <div data-result={result.kind}>
              <Subtext>{result.headline.join(" ")}</Subtext>
            </div>
          )}
        </>
      }
      footer={footer}
    />
  );
}

function sharesCity({ snapshot, site }: RunningSeat): boolean {
  return snapshot?.cities.find((city) => city.site === site)?.clients !== undefined;
}

/** Tells the student their city while they wait for the first act. */
export function Lobby({ seat, view }: { readonly seat: Seat; readonly view: RunningSeat }) {
  const present = view.snapshot?.cities.filter(({ isHere }) => isHere) ?? [];
  const presentCount = Math.max(1, present.length);
  const isShared = sharesCity(view);
  const bots = present.filter(({ isBot }) => isBot).length;
  return (
    <Frame
      header={
        <CityHeader
          city={<AuthoredText>{(view.snapshot ?? view.lab).title || "Faultline"}</AuthoredText>}
          mark={null}
        />
      }
      top={
        <>
          <svg
            viewBox="-14 -14 28 28"
            aria-hidden="true"
            className="mt-[min(2rem,3dvh)] size-[min(5rem,9*var(--vh))] short:hidden wide:hidden framed:hidden"
          >
            <circle r="12" className={view.server === "away" ? "fill-line" : "pulse-once fill-replica"} />
          </svg>
          <Headline
            size="huge"
            className="mt-[min(2.25rem,4dvh)]"
          >{`You are ${isShared ? "in " : ""}${view.city}.`}</Headline>
          <Subtext className="text-[1.3125rem]">
            {isShared
              ? "You share this site with classmates, and take turns to run its data centre."
              : "This tab is now a site on the projector’s map."}{" "}
            Keep this page open.
          </Subtext>
        </>
      }
      map={<LaptopMap view={view} />}
    >
      <SideQuestion seat={seat} view={view} place="lobby" />
      <p className="text-xl leading-tight font-[550]">
        {presentCount === 1
          ? "You are the first one here."
          : `${presentCount} sites have joined${bots === 0 ? "" : `, including ${formatCount(bots, "bot")}`}.`}
        <small className="block text-base font-normal text-muted">
          {view.server === "away"
            ? "The lab server is unreachable. Trying again…"
            : "The lesson will start soon."}
        </small>
      </p>
    </Frame>
  );
}

/** Links to the class report after the last act. */
export function LessonOver({ view }: { readonly view: RunningSeat }) {
  const { opening, conclusion } = view.snapshot?.lesson ?? {};
  const { lab, site, predictions } = view;
  const score = describeScore(predictions ?? []);
  const isTemporary = useTemporaryAddress();
  useEffect(() => keepOwnPredictions(lab.code, site, predictions ?? []), [lab.code, site, predictions]);
  return (
    <Frame
      header={<CityHeader city={view.city} mark={null} />}
      top={
        <>
          <Headline>Lesson complete.</Headline>
          {score && <p className="mt-4 text-action leading-tight font-[650]">{score}</p>}
          {conclusion && (
            <Subtext className="font-strong">
              <AuthoredText>{[opening, conclusion].join(" ")}</AuthoredText>
            </Subtext>
          )}
          <Subtext>
            See what you broke, what it cost, and what happened to {sharesCity(view) ? "your site’s" : "your"}{" "}
            writes.{isTemporary && " Save a copy before you leave: this address may not work after class."}
          </Subtext>
        </>
      }
    >
      <MainLink
        href={`/report/${view.lab.code}#${view.snapshot?.lesson?.reportToken ?? ""}&city=${view.site}`}
      >
        {isTemporary ? "Open the report to save it" : "Open the report"}
      </MainLink>
    </Frame>
  );
}
