"use client";
import type { ReactNode } from "react";
import { AssistButton } from "@/app/_shared/phone/buttons";
import { Feedback, type FeedbackLine } from "@/app/_shared/phone/feedback";
import { Frame, Headline, Subtext } from "@/app/_shared/phone/frame";
import { type NameOf, primaryTermOf } from "@/app/_shared/site/names";
import { cx } from "@/app/_shared/ui/cx";
import { AuthoredText } from "@/app/_shared/ui/lesson-language";
import type { ActTask } from "@/lib/protocol/lab/lesson";
import type { RunningSeat, Seat } from "@/lib/tab/view-model";
import { tasks } from "@/lib/teaching/lesson/tasks";
import { blockerLine, stayAwakeLine } from "./blocker-line";
import { CityHeader, ownMarkOf } from "./city-header";
import { feedbackLines } from "./feedback-lines";
import { LaptopMap } from "./laptop-map";
import { liveLine } from "./live-line";
import { acceptsWritesOffline, hasNothingToMerge, OfflineFor, offlineAdvice, SavedHereOnly } from "./offline";
import {
  describeOthers,
  describeTakeover,
  type SeatHistory,
  useSince,
  useVibrateOnPromotion,
} from "./seat-history";
import { SideTotal } from "./side-total";
import { readingsOf } from "./site-panel/readings";
import { SitePanel } from "./site-panel/site-panel";
import { type CitySituation, displayedSituation, seatPartitionOf, sideNoteOf, toneOf } from "./situation";
import { SituationHeadline } from "./situation-headline";
import { TaskControl } from "./tasks/task-control";
import { taskParts } from "./tasks/task-parts";
import { isTooEarly } from "./tasks/too-early";
import { useTaskValue } from "./tasks/use-task-value";
import { useTurns } from "./tasks/use-turns";

/**
 * The student's task below a headline on the city's situation. The control stays in place when the headline changes.
 */
export function TaskScene({
  seat,
  view,
  task,
  past,
  nameOf,
  footer,
}: {
  readonly seat: Seat;
  readonly view: RunningSeat;
  readonly past: SeatHistory;
  readonly task: ActTask;

  readonly nameOf: NameOf;
  readonly footer: ReactNode;
}) {
  const isPrimary = view.part === "site" && view.engine.role === "primary";
  const isStarting = view.offline === null && isTooEarly(view);
  // The Vote button shows for itself that it has closed.
  const isOver = view.act?.step === "explain" && task.do !== "vote";
  const situation = displayedSituation(view, isPrimary, isStarting);
  const cut = seatPartitionOf(situation);
  const cutSince = useSince(cut !== null);
  const shown = useTaskValue(seat, view, task);
  useVibrateOnPromotion(situation.is === "primary");
  const { hint, middle, beside } = taskParts(view, task, shown, past.sides, nameOf);
  const { perform, waitSec } = useTurns(seat, view);
  const notice =
    waitSec > 0 && !isOver && task.do !== "vote"
      ? turnLine(waitSec)
      : (blockerLine(view) ?? stayAwakeLine(seat, view));
  const live = liveLine(view, nameOf);
  const feedback = feedbackLines(view, { nameOf, cut, cutSince });
  const lines = live === null ? feedback : [live, ...feedback.slice(-1)];
  const { offline } = view;
  const advice = offline && offlineAdvice(view, task);
  const offersReconnect = advice?.text === null && seat.device !== "frame";
  const mustReconnect = offersReconnect && !hasNothingToMerge(view, task);
  const tone = offline === null ? toneOf(situation) : "sand";
  // An outage has its own explanation.
  const news = situation.is !== "dark" ? describeOthers(past, view, nameOf) : null;
  const newsLine = news !== null && (
    <Subtext>
      <b className="font-medium text-text">{news}</b>
    </Subtext>
  );
  return (
    <Frame
      tone={tone}
      header={
        <CityHeader
          city={view.city}
          pod={view.podSnapshot}
          mark={tone === "primary" || offline !== null ? null : ownMarkOf(view)}
          note={offline === null ? sideNoteOf(cut, view) : <OfflineFor sinceMs={offline.sinceMs} />}
        />
      }
      top={
        advice !== null ? (
          <>
            <Headline size="lines">{advice.headline}</Headline>
            {advice.text !== null && <Subtext className="framed:hidden">{advice.text}</Subtext>}
          </>
        ) : situation.is === "plain" ? (
          <>
            <Headline isAuthored={task.ask !== ""} size={middle === undefined ? "compact" : "column"}>
              {task.ask || "Watch the projector."}
            </Headline>
            {hint !== null && !isStarting && (
              <Subtext className={news === null ? "" : "short:hidden"}>{hint}</Subtext>
            )}
            {newsLine}
          </>
        ) : (
          <>
            <SituationHeadline
              situation={situation}
              nameOf={nameOf}
              primary={primaryTermOf(view.podSnapshot)}
              before={describeTakeover(past, view, nameOf)}
            />
            {newsLine}
            {needsPrompt(task, situation) && (
              <Subtext>
                <AuthoredText>{task.ask}</AuthoredText>
              </Subtext>
            )}
          </>
        )
      }
      middle={
        <>
          {middle}
          {cut && task.do === "vote" && <SideTotal view={view} cut={cut} />}
          <SitePanel readings={readingsOf(view, task, nameOf)} fills={middle === undefined} />
        </>
      }
      map={beside === undefined && offline === null && <LaptopMap view={view} />}
      beside={situation.is === "primary" ? undefined : beside}
      footer={footer}
    >
      {offline !== null && acceptsWritesOffline(view, task) && view.act?.voting?.is !== "waiting" ? (
        <SavedHereOnly saved={offline.saved} task={task} />
      ) : (
        <Feedback lines={notice === null ? lines : [notice, ...lines.slice(-1)]} />
      )}
      {offersReconnect && (
        <AssistButton isMain={mustReconnect} onClick={seat.assist}>
          Reconnect me
        </AssistButton>
      )}
      <fieldset
        disabled={isStarting || isOver}
        className={cx("contents", mustReconnect && "[--do-ink:var(--text)] [--do:var(--surface)]")}
      >
        <TaskControl
          view={view}
          task={task}
          nameOf={nameOf}
          value={shown.value}
          waitSec={waitSec}
          onAction={perform}
        />
      </fieldset>
    </Frame>
  );
}

/** The Vote button shows its own countdown. */
function turnLine(waitSec: number): FeedbackLine {
  return { icon: "waiting", text: `Your turn in ${waitSec} s`, detail: "The class takes turns." };
}

/**
 * Whether to repeat the prompt when the city's situation has replaced it. Booking and cart grids are unclear without
 * it.
 */
function needsPrompt({ do: action, ask }: ActTask, situation: CitySituation): boolean {
  const canWrite = situation.is === "primary" || (situation.is === "cut" && situation.cut.mine.canWrite);
  return canWrite && ask !== "" && tasks[action].isGrid === true;
}
