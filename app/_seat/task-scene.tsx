"use client";
import { type ReactNode, useState } from "react";
import type { ActTask } from "@/lib/protocol/lab/lesson";
import type { RunningSeat, Seat } from "@/lib/session/view-model";
import { OwnWords, quotable } from "../_kit/own-words";
import { type NameOf, primaryTerm } from "../_site/names";
import { DoButton, FooterButton } from "./do-button";
import { Frame, Headline, Say } from "./frame";
import { Heard } from "./heard";
import { heardLines } from "./heard-lines";
import { Me, markOf } from "./me";
import { comparisonOf, OfflineFor, OfflineTop, SavedHereOnly, savesOffline } from "./offline";
import { beforeWords, type Past, useBuzz, useSince } from "./past";
import { CutBanner, StandTop } from "./stand-top";
import { cutOf, type Standing, standingOf, toneOf } from "./standing";
import { KeyBox, TaskControl } from "./tasks/task-control";
import { taskParts, totalWords, useTaskValue } from "./tasks/task-parts";
import { isTooEarly } from "./tasks/too-early";

/**
 * The student's task below a headline on the city's situation. The control stays in place when the headline changes.
 */
export function TaskScene({
  seat,
  view,
  task,
  control,
  past,
  nameOf,
  footer,
}: {
  readonly seat: Seat;
  readonly view: RunningSeat;
  readonly past: Past;
  readonly task: ActTask;
  /** Replaces the task's default control. */
  readonly control?: ReactNode;
  readonly nameOf: NameOf;
  readonly footer: ReactNode;
}) {
  const leads = view.part === "site" && view.engine.role === "primary";
  const isEarly = view.offline === null && isTooEarly(view);
  const standing = standingIn(view, leads, isEarly);
  const cut = cutOf(standing);
  const cutSince = useSince(cut !== null);
  const shown = useTaskValue(seat, view, task);
  useBuzz(standing.is === "leads");
  const { say, middle, beside } = taskParts(view, task, shown, past.sides, nameOf);
  const judged = judgedAnswer(view);
  const { offline } = view;
  const comparison = comparisonOf(view, task.key, past.wasOffline);
  // Lets students on different sides of a partition compare their totals.
  const count =
    standing.is === "cut" && cut?.mine.canWrite && task.do === "vote" ? totalWords(shown.value) : null;
  return (
    <Frame
      tone={offline === null ? toneOf(standing) : "sand"}
      banner={<CutBanner standing={standing} />}
      header={
        <Me
          city={view.city}
          mark={standing.is === "leads" || offline !== null ? null : markOf(view)}
          note={
            offline === null ? (
              (podName(view) ?? (cut?.mine.cities.length === 1 ? undefined : cut?.mine.name))
            ) : (
              <OfflineFor sinceMs={offline.sinceMs} />
            )
          }
        />
      }
      top={
        offline !== null ? (
          <OfflineTop view={view} task={task} onAssist={seat.assist} />
        ) : standing.is === "plain" ? (
          <>
            <Headline isOwn={task.ask !== ""} size={middle === undefined ? "auto" : "column"}>
              {task.ask || "Watch the projector."}
            </Headline>
            {judged === null ? say !== null && !isEarly && <Say>{say}</Say> : <Say>{judged}</Say>}
            {comparison !== null && <Say className={judged === null ? "" : "short:hidden"}>{comparison}</Say>}
          </>
        ) : (
          <>
            <StandTop
              standing={standing}
              nameOf={nameOf}
              primary={primaryTerm(view.podPicture)}
              before={beforeWords(past, view.podPicture, nameOf)}
              isTight={task.do !== "vote"}
            />
            {count !== null && <Say>{count}</Say>}
            {(judged !== null || needsAsking(task, standing)) && (
              <Say className={cutOf(standing) === null ? "text-center wide:text-left" : ""}>
                {judged ?? <OwnWords>{task.ask}</OwnWords>}
              </Say>
            )}
          </>
        )
      }
      middle={middle}
      beside={standing.is === "leads" ? undefined : beside}
      footer={footer}
    >
      {offline !== null && savesOffline(view, task) ? (
        <SavedHereOnly saved={offline.saved} task={task} />
      ) : (
        <Heard lines={heardLines(view, { nameOf, cut, cutSince })} />
      )}
      <fieldset disabled={isEarly} className="contents">
        {control ?? (
          <TaskControl
            {...{ view, task, nameOf }}
            value={shown.value}
            onDo={(deed) => void seat.perform(deed)}
          />
        )}
      </fieldset>
    </Frame>
  );
}

/** With several pods, city names repeat, so show the pod id that the projector uses. */
function podName({ act, picture, podPicture }: RunningSeat): string | undefined {
  const isOneOfSeveral = (picture?.cities.length ?? 0) > (podPicture?.sites.length ?? 0);
  return act === null && isOneOfSeveral ? podPicture?.id : undefined;
}

/** Feedback on the student's prediction once the result is revealed; null if there is none. */
function judgedAnswer({ act, picture }: RunningSeat): ReactNode {
  const told = picture?.lesson?.acts.find(({ id }) => id === act?.id);
  if (act === null || act.answer === null || told == null || told.expected === null) return null;
  if (act.answer === told.result?.truth) return "Your prediction was right.";
  const why = told.whyNot?.[act.answer] ?? "";
  if (why === "") return null;
  return (
    <>
      You predicted “<OwnWords>{quotable(act.question?.answers[act.answer] ?? "")}</OwnWords>”.{" "}
      <OwnWords>{why}</OwnWords>
    </>
  );
}

/** Having no primary while an act's cluster is starting does not count as an outage. */
function standingIn({ podPicture, site, offline }: RunningSeat, leads: boolean, isEarly: boolean): Standing {
  // An offline phone's last snapshot is stale.
  if (offline !== null) return { is: "plain" };
  const standing = standingOf(podPicture, site, leads);
  return isEarly && standing.is === "dark" ? { is: "plain" } : standing;
}

/**
 * Whether to repeat the prompt when the city's situation has replaced it. Booking and cart grids are unclear without
 * it.
 */
function needsAsking({ do: deed, ask }: ActTask, standing: Standing): boolean {
  const canWrite = standing.is === "leads" || (standing.is === "cut" && standing.cut.mine.canWrite);
  return canWrite && ask !== "" && (deed === "book" || deed === "cart");
}

const vote: ActTask = { do: "vote", ask: "Vote, and see which city saves it.", key: "votes", by: "site" };
const write: ActTask = { do: "none", ask: "Write, and see which city saves it.", key: "", by: "site" };

/** The task screen of a lab without a lesson: vote on a shared counter, or write any key. */
export function FreeScene({
  seat,
  view,
  past,
  nameOf,
  footer,
}: {
  readonly seat: Seat;
  readonly view: RunningSeat;
  readonly past: Past;
  readonly nameOf: NameOf;
  readonly footer: ReactNode;
}) {
  const [task, setTask] = useState(vote);
  const isVote = task === vote;
  return (
    <TaskScene
      {...{ seat, view, past, task, nameOf }}
      control={
        isVote ? (
          <DoButton size="thumb" onClick={() => void seat.run({ f: "increment", key: vote.key, by: 1 })}>
            Vote
          </DoButton>
        ) : (
          <KeyBox onRun={(op) => void seat.run(op)} />
        )
      }
      footer={
        <>
          {footer}
          <FooterButton onClick={() => setTask(isVote ? write : vote)}>
            {isVote ? "Write a key" : "Vote"}
          </FooterButton>
        </>
      }
    />
  );
}
