import { type ReactNode, useMemo, useState } from "react";
import { FooterButton } from "@/app/_shared/phone/buttons";
import { Feedback } from "@/app/_shared/phone/feedback";
import { Frame, Headline, Subtext } from "@/app/_shared/phone/frame";
import { describeData, describeTotals, disagreementOf } from "@/app/_shared/site/comparison-text";
import type { NameOf } from "@/app/_shared/site/names";
import { groupNameOf, primaryTermOf } from "@/app/_shared/site/names";
import { cx } from "@/app/_shared/ui/cx";
import { lazyComponent } from "@/app/_shared/ui/lazy-component";
import { votesKey } from "@/lib/protocol/lab/holding";
import type { ActTask } from "@/lib/protocol/lab/lesson";
import type { RunningSeat, Seat } from "@/lib/tab/view-model";
import { CityHeader, ownMarkOf } from "../city-header";
import { feedbackLines } from "../feedback-lines";
import { LaptopMap } from "../laptop-map";
import { SideQuestion } from "../lazy-side-question";
import { acceptsWritesOffline, OfflineFor, offlineAdvice, SavedHereOnly } from "../offline";
import type { SeatHistory } from "../seat-history";
import { describeOthers, describeTakeover, useSince, useVibrateOnPromotion } from "../seat-history";
import { SideTotal } from "../side-total";
import type { CitySituation } from "../situation";
import { displayedSituation, seatPartitionOf, sideNoteOf, toneOf } from "../situation";
import { SituationHeadline } from "../situation-headline";
import { useTurns } from "../tasks/use-turns";
import { VoteButton } from "../tasks/vote-button";
import { usePreload } from "../use-preload";
import { HoldingPanel, shownHoldingOf } from "./holding-panel";

type Props = {
  readonly seat: Seat;
  readonly view: RunningSeat;
  readonly past: SeatHistory;
  readonly nameOf: NameOf;
  readonly footer: ReactNode;
  readonly onChangeAnswer: () => void;
};

const KeyValueForm = lazyComponent(async () => (await import("../tasks/task-control")).KeyValueForm);
const OwnPrediction = lazyComponent(async () => (await import("./prediction")).OwnPrediction);

const voteTask: ActTask = { do: "vote", ask: "", key: votesKey, by: "site" };

/** A seat in a lab without a lesson: what its site holds, above the Vote button or a form for any key. */
export function OpenLabScene({ seat, view, past, nameOf, footer, onChangeAnswer }: Props) {
  const [isVoting, setVoting] = useState(true);
  usePreload(KeyValueForm);
  const { offline, podSnapshot: pod } = view;
  const situation = displayedSituation(view, view.part === "site" && view.engine.role === "primary", false);
  const cut = seatPartitionOf(situation);
  const cutSince = useSince(cut !== null);
  useVibrateOnPromotion(situation.is === "primary");
  const { perform, waitSec } = useTurns(
    { perform: () => seat.run({ f: "increment", key: votesKey, by: 1 }) },
    view,
  );
  // A tick under "dropped 3 of your votes" would contradict it, so it waits for the next write.
  // biome-ignore lint/correctness/useExhaustiveDependencies: it is the latest write at the time of the drop.
  const lastBeforeDrop = useMemo(() => (view.droppedVotes ? view.ops[0]?.id : null), [view.droppedVotes]);
  const lines = feedbackLines(view, { nameOf, cut, cutSince }).filter(
    ({ icon }) => !(icon === "saved" && view.ops[0]?.id === lastBeforeDrop),
  );
  const showsTotal = cut !== null && isVoting;
  const tone = offline === null ? toneOf(situation) : "sand";
  const group =
    !view.snapshot?.oneCluster && (view.snapshot?.cities.length ?? 0) > (pod?.sites.length ?? 0)
      ? pod && groupNameOf(pod.id)
      : undefined;
  return (
    <Frame
      tone={tone}
      header={
        <CityHeader
          city={view.city}
          pod={pod}
          mark={tone === "primary" || offline !== null ? null : ownMarkOf(view)}
          note={
            offline === null ? (group ?? sideNoteOf(cut, view)) : <OfflineFor sinceMs={offline.sinceMs} />
          }
        />
      }
      top={
        <div className="portrait:[&_h1]:mt-3 portrait:[&_h1]:text-[min(1.875rem,7vw)] portrait:[&_p]:mt-1.5 portrait:[&_p]:text-base portrait:[&_p]:leading-snug">
          <Story view={view} past={past} nameOf={nameOf} situation={situation} />
          {view.predicted && <OwnPrediction view={view} onChange={onChangeAnswer} />}
        </div>
      }
      middle={
        <div className={cx("contents", tone === "primary" && "[--primary-ink:#00549a] [--primary:#ffffff]")}>
          {showsTotal && <SideTotal view={view} cut={cut} />}
          <HoldingPanel seat={seat} view={view} task={voteTask} nameOf={nameOf} hidesVotes={showsTotal} />
        </div>
      }
      map={offline === null && <LaptopMap view={view} />}
      footer={
        <>
          {footer}
          <FooterButton onClick={() => setVoting(!isVoting)}>
            {isVoting ? "Write a key" : "Vote"}
          </FooterButton>
        </>
      }
    >
      {view.roomSide === "asked" && offline === null && pod?.situation.is === "healthy" && !pod.result && (
        <SideQuestion seat={seat} view={view} place="task" />
      )}
      {offline !== null && acceptsWritesOffline(view, voteTask) ? (
        <SavedHereOnly saved={offline.saved} task={isVoting ? voteTask : { ...voteTask, do: "none" }} />
      ) : (
        <Feedback lines={lines} />
      )}
      {isVoting ? (
        <div className="contents *:mt-3! *:h-23!">
          <VoteButton view={view} total={null} waitSec={waitSec} onVote={() => perform({ do: "vote" })} />
        </div>
      ) : (
        <KeyValueForm onRun={(op) => void seat.run(op)} />
      )}
    </Frame>
  );
}

/** What has just happened, from this seat's point of view. */
function Story({
  view,
  past,
  nameOf,
  situation,
}: Omit<Props, "seat" | "footer" | "onChangeAnswer"> & { readonly situation: CitySituation }) {
  if (view.offline !== null) {
    const { headline, text } = offlineAdvice(view, voteTask);
    return (
      <>
        <Headline size="lines">{headline}</Headline>
        <Subtext>{text}</Subtext>
      </>
    );
  }
  const pod = view.server === "connected" ? view.podSnapshot : null;
  const result = pod?.result;
  const outcome = result?.headline.join("\n");
  // A phone that has a part to play says that first, and the result may be from long before.
  const told = result && (situation.is === "plain" ? result.detail : `Experiment ${result.id}: ${outcome}`);
  const news =
    told ??
    (situation.is === "dark" ? null : ((pod && describeData(pod)) ?? describeOthers(past, view, nameOf)));
  // The server's totals are up to a second older than those below the sentence.
  const totals = pod && disagreementOf(pod) && (shownHoldingOf(view)?.totals ?? pod.comparison);
  return (
    <div data-result={result?.kind}>
      {situation.is === "plain" ? (
        <Headline size="small" className="mt-8 whitespace-pre-line">
          {outcome ?? (totals ? describeTotals(totals, "\n") : "Vote, and see which site saves it.")}
        </Headline>
      ) : (
        <SituationHeadline
          situation={situation}
          nameOf={nameOf}
          primary={primaryTermOf(view.podSnapshot)}
          before={describeTakeover(past, view, nameOf)}
        />
      )}
      {news && <Subtext>{news}</Subtext>}
    </div>
  );
}
