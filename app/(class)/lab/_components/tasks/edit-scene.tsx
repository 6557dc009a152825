import type { ReactNode } from "react";
import { AssistButton } from "@/app/_shared/phone/buttons";
import { Frame, Headline, Subtext } from "@/app/_shared/phone/frame";
import type { NameOf } from "@/app/_shared/site/names";
import { spliceGraphemes } from "@/lib/kernel/characters";
import { listOf } from "@/lib/protocol/format";
import { heldValueOf } from "@/lib/tab/held-value";
import type { RunningSeat, Seat, SeatAct } from "@/lib/tab/view-model";
import { isUnedited } from "@/lib/teaching/lesson/edits";
import { isTaskOpen } from "@/lib/teaching/lesson/task-actions";
import { CityHeader, ownMarkOf } from "../city-header";
import { howToReconnect, OfflineFor } from "../offline";
import { SentenceEditor, sentenceClass } from "./sentence-editor";

type Props = {
  readonly seat: Seat;
  readonly view: RunningSeat;
  readonly act: SeatAct;
  readonly nameOf: NameOf;
  readonly footer: ReactNode;
};

/** The `edit` task, for its authors and for those who watch. */
export function EditScene({ seat, view, act, nameOf, footer }: Props) {
  const { offline } = view;
  const isOpen = isTaskOpen(act);
  const canDraft = isUnedited(act.task, heldValueOf(view)) && (isOpen || act.voting?.is === "opening");
  const [headline, advice] = canDraft
    ? [act.task.ask || "Edit the sentence.", ""]
    : statusOf(view, act, nameOf);
  const secondsLeft = view.part === "site" ? act.voting?.secondsLeft : null;
  const copy = ownCopyOf(view, act);
  return (
    <Frame
      grows
      tone={offline === null ? "plain" : "sand"}
      header={
        <CityHeader
          city={view.city}
          pod={view.podSnapshot}
          mark={offline === null ? ownMarkOf(view) : null}
          note={offline === null ? undefined : <OfflineFor sinceMs={offline.sinceMs} />}
        />
      }
      top={
        <>
          <Headline size="small" isAuthored={canDraft}>
            {headline}
          </Headline>
          {advice !== "" && <Subtext>{advice}</Subtext>}
        </>
      }
      footer={footer}
    >
      {secondsLeft != null && (
        <p
          role="timer"
          className="font-medium tabular-nums"
        >{`Editing ${isOpen ? "closes" : "opens"} in ${secondsLeft} s.`}</p>
      )}
      {canDraft ? (
        <SentenceEditor
          task={act.task}
          author={view.podSnapshot?.view.members.indexOf(view.site) ?? 0}
          isOpen={isOpen}
          onSave={(edit) => seat.perform({ do: "edit", ...edit })}
        />
      ) : (
        <p dir="auto" translate="no" className={sentenceClass}>
          {copy}
        </p>
      )}
      {view.prompt === "reconnect" &&
        offline !== null &&
        view.server === "connected" &&
        seat.device !== "frame" && (
          <AssistButton isMain onClick={seat.assist}>
            Reconnect me
          </AssistButton>
        )}
    </Frame>
  );
}

/** The sentence with this student's edit alone, since the teacher has not yet read the others. */
function ownCopyOf(view: RunningSeat, { task: { sentence = "", key } }: SeatAct): string {
  const op = view.ops.find((each) => each.op.f === "insert" && each.outcome?.status === "ok")?.op;
  if (op?.f === "insert") return spliceGraphemes(sentence, op.at, 0, op.text);
  if (view.part !== "site") return sentence;
  // A reloaded page has forgotten its operations, but its Yjs document knows who inserted what.
  const entries = view.engine.crdtEntries.filter((entry) => entry.key === key);
  const foreign = entries.flatMap(({ site, value }) => (site === view.site ? [] : String(value))).join("");
  return foreign === "" || foreign === sentence ? String(heldValueOf(view) ?? sentence) : sentence;
}

function statusOf(
  view: RunningSeat,
  act: SeatAct,
  nameOf: NameOf,
): readonly [headline: string, advice: string] {
  const isConnected = view.server === "connected";
  const isOver = act.step === "explain" || act.voting?.is === "closed";
  if (view.prompt === "reconnect" && (view.offline !== null || !isConnected))
    return ["Reconnect now.", isConnected ? "" : howToReconnect];
  if (view.part !== "site") {
    const authors = listOf(view.podSnapshot?.view.members.map(nameOf) ?? []);
    return [
      "Stay online and watch.",
      `The students who run ${authors} each edit a copy of this sentence. What will it say after the merge?`,
    ];
  }
  if (view.offline === null)
    return view.snapshot?.lesson?.act?.voting?.is === "waiting"
      ? ["You are an author.", "Keep this page open. You can edit once you are offline."]
      : ["Merging the edits.", "Watch the projector."];
  const held = heldValueOf(view);
  if (held === null) return ["Nothing to edit.", "Your site was cut off before the sentence reached it."];
  const isWaiting = isConnected && (isOver || view.snapshot?.lesson?.act?.heldOffline?.includes(view.site));
  return [
    isUnedited(act.task, ownCopyOf(view, act)) ? "You made no edit." : "Saved on this device only.",
    isWaiting
      ? "The lab will reconnect your site automatically."
      : "This page will tell you when to reconnect.",
  ];
}
