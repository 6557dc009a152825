"use client";
import { useState } from "react";
import { FooterButton } from "@/app/_shared/phone/buttons";
import type { NameOf } from "@/app/_shared/site/names";
import { lazyComponent } from "@/app/_shared/ui/lazy-component";
import { useSettled } from "@/app/_shared/ui/use-settled";
import { unreachable } from "@/lib/kernel/assert";
import { votesKey } from "@/lib/protocol/lab/holding";
import type { RunningSeat, Seat } from "@/lib/tab/view-model";
import { lazyScene, loadingScene } from "./lazy-scene";
import { SideQuestion } from "./lazy-side-question";
import { OpenLabScene } from "./open-lab/open-lab-scene";
import { offersDetails, type Seen, sceneOf, unseenDoubleBooking, unseenLosses } from "./scene";
import { useSeatHistory } from "./seat-history";
import { usePreload } from "./use-preload";
import { useScopedState } from "./use-scoped-state";

/** Loaded lazily so that a phone can make its first write sooner; nothing can be lost before then. */
const LostScene = lazyScene(async () => (await import("./preloaded-views")).LostScene);
const MissedActScene = lazyScene(async () => (await import("./preloaded-views")).MissedActScene);
const ResultScene = lazyScene(async () => (await import("./result-scene")).ResultScene);
const TakeawayScene = lazyScene(async () => (await import("./takeaway-scene")).TakeawayScene);
const ReviewScene = lazyScene(async () => (await import("./takeaway-scene")).ReviewScene);
/** A seat that can write shows none of these. */
const CrashedScene = lazyScene(async () => (await import("./idle-scenes")).CrashedScene);
const PausedScene = lazyScene(async () => (await import("./idle-scenes")).PausedScene);
const Lobby = lazyScene(async () => (await import("./idle-scenes")).Lobby);
const LessonOver = lazyScene(async () => (await import("./idle-scenes")).LessonOver);
/** Only a lesson needs these, and it preloads them in its lobby. */
const TaskScene = lazyScene(async () => (await import("./task-scene")).TaskScene);
const QuestionScene = lazyScene(async () => (await import("./question-scene")).QuestionScene);
const CheckAnswerScene = lazyScene(async () => (await import("./question-scene")).CheckAnswerScene);
const TermsScene = lazyScene(async () => (await import("./question-scene")).TermsScene);
const StopScene = lazyScene(async () => (await import("./question-scene")).StopScene);
const PromptScene = lazyScene(async () => (await import("./prompt-scene")).PromptScene);
/** Loaded lazily, because only merge lessons need the exercise runner. */
const MergeScene = lazyScene(async () => (await import("./merge-scene")).MergeScene);
const EditScene = lazyScene(async () => (await import("./tasks/edit-scene")).EditScene);
const OperatorScene = lazyScene(async () => (await import("./operator-scene")).OperatorScene);
const PredictionScene = lazyScene(async () => (await import("./open-lab/prediction")).PredictionScene);
const SeatOffer = lazyComponent(async () => (await import("./seat-offer")).SeatOffer);
const FramedTab = lazyComponent(async () => (await import("./open-lab/framed-tab")).FramedTab);
const DoubleBookingScene = lazyScene(async () => (await import("./double-booking-scene")).DoubleBookingScene);

/** What Details opens on instead of its overview: the shared page, or one key under every merge rule. */
export type DetailsTopic = "shared-page" | { readonly comparedKey: string | undefined };

/** Renders the student's current scene and tracks which losses they have dismissed. */
export function CurrentScene({
  seat,
  view,
  nameOf,
  crashedByHand = false,
  onDetails,
}: {
  readonly crashedByHand?: boolean;
  readonly seat: Seat;
  readonly view: RunningSeat;
  readonly nameOf: NameOf;
  readonly onDetails: (topic?: DetailsTopic) => void;
}) {
  // Kept for each run, since a "What if?" returns to one.
  const [seenIn, setSeenIn] = useState<Readonly<Record<string, Seen>>>({});
  const scope = `${view.snapshot?.lesson?.act?.round ?? view.pod}`;
  const seen = seenIn[scope] ?? new Set();
  const current = sceneOf(view, seen);
  // Even a notice that the student opened gives way as soon as the lesson moves on.
  const [showsMissedAct, setShowsMissedAct] = useScopedState(
    [
      view.missedAct?.pod,
      view.pod,
      view.act?.step,
      view.prompt,
      view.snapshot?.lesson?.act?.poll?.id,
      view.snapshot?.lesson?.stop?.id,
      current,
    ].join(),
    false,
  );
  const [showsLosses, setShowsLosses] = useScopedState(
    `${view.pod} ${current} ${view.lost.length > 0}`,
    false,
  );
  const question = view.podSnapshot?.question?.isOpen ? view.podSnapshot.question : null;
  const [isChanging, setChanging] = useScopedState(question?.poll ?? null, false);
  const opened = isChanging ? "prediction" : showsLosses ? "lost" : current;
  const scene = showsMissedAct ? "missed-act" : opened;
  const past = useSeatHistory(view);
  const settled = useSettled(scene);
  const markSeen = (names: readonly string[]) =>
    setSeenIn({ ...seenIn, [scope]: new Set([...seen, ...names]) });
  const footer = (
    <>
      {view.roomSide === "asked" && (view.act?.step === "predict" || view.act?.step === "explain") && (
        <SideQuestion seat={seat} view={view} place="footer" />
      )}
      {offersDetails(view) && <FooterButton onClick={() => onDetails()}>Details</FooterButton>}
      {view.missedAct !== null && (
        <FooterButton onClick={() => setShowsMissedAct(true)}>What you missed</FooterButton>
      )}
      {view.recovery && view.server === "connected" && (
        <SeatOffer recovery={view.recovery} nameOf={nameOf} onRequest={seat.requestSeat} />
      )}
    </>
  );
  const losses = unseenLosses(view, seen);
  function dismissLosses(): void {
    setShowsLosses(false);
    markSeen(losses.map(({ op }) => op));
  }
  const hasLesson = view.snapshot?.lesson != null;
  usePreload(CrashedScene);
  usePreload(TaskScene, hasLesson, 0);
  usePreload(QuestionScene, hasLesson, 0);
  usePreload(PromptScene, hasLesson, 0);
  usePreload(LostScene);
  usePreload(EditScene, view.act?.task.do === "edit", 0);
  usePreload(DoubleBookingScene, view.act?.task.do === "book");
  usePreload(ResultScene, view.act?.step === "explain");
  usePreload(TakeawayScene, view.act?.step === "explain");

  if (seat.device === "frame" && !hasLesson && view.part === "site" && (scene === "task" || scene === "lost"))
    return (
      <FramedTab
        seat={seat}
        view={view}
        nameOf={nameOf}
        losses={losses}
        onDismiss={dismissLosses}
        onDetails={onDetails}
      />
    );
  switch (scene) {
    case "close-tab":
    case "go-offline":
      return <PromptScene prompt={scene} view={view} footer={footer} seat={seat} />;
    case "operator": {
      const request = view.snapshot?.lesson?.act?.byHand?.request;
      return (
        request && (
          <OperatorScene
            key={request.id}
            request={request}
            view={view}
            seat={seat}
            nameOf={nameOf}
            footer={footer}
          />
        )
      );
    }
    case "missed-act":
      return (
        view.missedAct && (
          <MissedActScene
            view={view}
            act={view.missedAct}
            nameOf={nameOf}
            settled={settled}
            onContinue={seat.dismissMissedAct}
          />
        )
      );
    case "down":
      return (
        <CrashedScene
          view={view}
          byHand={crashedByHand}
          settled={settled}
          footer={footer}
          onRestart={() => void seat.restart()}
        />
      );
    case "paused":
    case "frozen":
      return (
        <PausedScene
          result={view.podSnapshot?.result}
          city={view.city}
          all={scene === "frozen"}
          footer={footer}
        />
      );
    case "result":
      return <ResultScene view={view} sides={past.sides} nameOf={nameOf} footer={footer} />;
    case "takeaway":
      return <TakeawayScene view={view} sides={past.sides} nameOf={nameOf} footer={footer} />;
    case "review":
      return <ReviewScene view={view} footer={footer} />;
    case "lobby":
      return <Lobby seat={seat} view={view} />;
    case "loading":
      return loadingScene;
    case "lesson-over":
      return <LessonOver view={view} />;
    case "question":
      return <QuestionScene view={view} seat={seat} footer={footer} />;
    case "prediction":
      return (
        question && (
          <PredictionScene
            view={view}
            question={question}
            footer={footer}
            onAnswer={async (index) => {
              const isStored = await seat.answer(index);
              if (isStored) setChanging(false);
              return isStored;
            }}
          />
        )
      );
    case "answer":
      return <CheckAnswerScene view={view} footer={footer} />;
    case "stop":
      return <StopScene view={view} seat={seat} footer={footer} />;
    case "terms":
      return <TermsScene view={view} footer={footer} />;
    case "booked-twice": {
      const booking = unseenDoubleBooking(view, seen);
      return (
        booking && (
          <DoubleBookingScene
            view={view}
            booking={booking}
            sides={past.sides}
            nameOf={nameOf}
            settled={settled}
            footer={footer}
            onContinue={() => markSeen([booking.place, ...losses.map(({ op }) => op)])}
          />
        )
      );
    }
    case "lost":
      return (
        <LostScene
          view={view}
          nameOf={nameOf}
          sides={past.sides}
          settled={settled}
          footer={footer}
          onContinue={dismissLosses}
          onCompare={() => {
            dismissLosses();
            const comparedKey = losses[0]?.what.key;
            if (hasLesson || comparedKey !== votesKey) onDetails({ comparedKey });
          }}
        />
      );
    case "task": {
      const lossesButton = losses.length > 0 && view.act === null && (
        <FooterButton onClick={() => setShowsLosses(true)}>Lost writes</FooterButton>
      );
      const taskFooter = (
        <>
          {footer}
          {lossesButton}
          {view.part === "site" && view.act === null && (
            <>
              <FooterButton onClick={() => onDetails("shared-page")}>Shared page</FooterButton>
              <FooterButton onClick={seat.shutDown}>Shut down my site</FooterButton>
            </>
          )}
        </>
      );
      const { act } = view;
      if (act?.task.do === "edit")
        return <EditScene key={view.pod} seat={seat} view={view} act={act} nameOf={nameOf} footer={footer} />;
      if (act?.task.do === "merge")
        return (
          <div aria-live="off">
            <MergeScene
              key={act.id}
              seat={seat}
              act={act}
              seatId={view.seatId}
              city={view.city}
              isConnected={view.server === "connected"}
              onDetails={() => onDetails()}
            />
          </div>
        );
      return act === null ? (
        <OpenLabScene
          onChangeAnswer={() => setChanging(true)}
          seat={seat}
          view={view}
          past={past}
          nameOf={nameOf}
          footer={taskFooter}
        />
      ) : (
        <TaskScene
          key={view.pod}
          seat={seat}
          view={view}
          past={past}
          nameOf={nameOf}
          task={act.task}
          footer={taskFooter}
        />
      );
    }
    default:
      return unreachable(scene);
  }
}
