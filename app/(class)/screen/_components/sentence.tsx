import { TextMergeFigure } from "@/app/_shared/mechanisms/text-merge";
import { accountOf, type PlayedAct } from "@/app/_shared/results/wording";
import { namesOfClass } from "@/app/_shared/site/names";
import { AuthoredText } from "@/app/_shared/ui/lesson-language";
import { listOf } from "@/lib/protocol/format";
import type { MergedSentence } from "@/lib/protocol/lab/sentence";
import type { LabSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { Disruptions } from "./disruptions";
import { PredictionSummary } from "./predictions";
import { Slide } from "./slide";

export function editingHeadline({ lesson }: LabSnapshot): string {
  const { voting, step, task } = lesson?.act ?? {};
  if (lesson?.act?.blockedBy === "needs-writes") return "Two authors must save an edit.";
  if (step === "break" && voting?.is === "closed") return "Editing has closed.";
  if (step === "explain" || voting?.is === "closed") return "Merging the edits.";
  return voting?.is === "waiting"
    ? "Every site starts with this sentence."
    : task?.ask || "Edit the sentence.";
}

/** Shows only the original, since the edits are on offline phones. */
export function Editing({ lab, pod }: { readonly lab: LabSnapshot; readonly pod: PodSnapshot }) {
  return (
    <Slide lab={lab} headline={[editingHeadline(lab)]} note="Each author edits their own copy">
      <figure className="rounded-[2rem] bg-line px-16 py-12">
        <figcaption>The original</figcaption>
        <p translate="no" className="text-[5.5rem] leading-tight">
          <AuthoredText>{lab.lesson?.act?.task.sentence ?? ""}</AuthoredText>
        </p>
      </figure>
      <p className="text-wall-says">Authors: {listOf(pod.view.members.map(namesOfClass(lab)))}.</p>
    </Slide>
  );
}

export function SentenceResult({
  lab,
  act,
  sentence,
}: {
  readonly lab: LabSnapshot;
  readonly act: PlayedAct;
  readonly sentence: MergedSentence;
}) {
  const nameOf = namesOfClass(lab);
  const note = sentence.awaitsApproval ? "The teacher reads typed words first" : "Both merged the same edits";
  return (
    <Slide lab={lab} headline={accountOf(act, nameOf).headline} note={note}>
      <div className="text-[2.4rem]">
        <TextMergeFigure merge={sentence} nameOf={nameOf} />
      </div>
      <PredictionSummary act={act} lab={lab} />
      <Disruptions lab={lab} act={act} />
    </Slide>
  );
}
