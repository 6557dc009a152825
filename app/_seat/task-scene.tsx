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

/** The task, under whatever is the matter with the city. The control stays where it was. */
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
  /** Instead of the task's own. */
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
  // Neighbours on two sides of a cut compare their totals.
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

/** Where a class is several pods, each has a Mumbai, and the wall tells them apart by this. */
function podName({ act, picture, podPicture }: RunningSeat): string | undefined {
  const isOneOfSeveral = (picture?.cities.length ?? 0) > (podPicture?.sites.length ?? 0);
  return act === null && isOneOfSeveral ? podPicture?.id : undefined;
}

/** What became of the student's answer, once the class has seen what is true; null where nothing is to be said. */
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

/** Before an act has begun nobody leads, and that is no outage. */
function standingIn({ podPicture, site, offline }: RunningSeat, leads: boolean, isEarly: boolean): Standing {
  // What an offline phone last heard of its cluster is out of date.
  if (offline !== null) return { is: "plain" };
  const standing = standingOf(podPicture, site, leads);
  return isEarly && standing.is === "dark" ? { is: "plain" } : standing;
}

/** True where the headline is about the city, and seats or goods to tap do not say by themselves what is asked. */
function needsAsking({ do: deed, ask }: ActTask, standing: Standing): boolean {
  const canWrite = standing.is === "leads" || (standing.is === "cut" && standing.cut.mine.canWrite);
  return canWrite && ask !== "" && (deed === "book" || deed === "cart");
}

const vote: ActTask = { do: "vote", ask: "Vote, and see which city saves it.", key: "votes", by: "site" };
const write: ActTask = { do: "none", ask: "Write, and see which city saves it.", key: "", by: "site" };

/** A lab without a lesson: count together, or write any key. */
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
