/** Applies a reader's masks to the parts of a snapshot or report that can hold students' text. */

import { jsonBytes } from "../../lib/kernel/json";
import type { ClassReport } from "../../lib/protocol/lab/class-report";
import { type Holding, maxHeldValueBytes } from "../../lib/protocol/lab/holding";
import type { ActSnapshot, ClassFunction } from "../../lib/protocol/lab/lesson";
import { textId } from "../../lib/protocol/lab/redaction";
import { sentenceKey } from "../../lib/protocol/lab/sentence";
import type { LabSnapshot, PodSnapshot } from "../../lib/protocol/lab/snapshot";
import type { TeacherSnapshot } from "../../lib/protocol/lab/teacher";
import type { TextMerge } from "../../lib/protocol/lab/text-merge";
import type { LabState } from "./state";
import { type LabRedactor, type Reader, redactorsOf, visibilityIn } from "./text-visibility";

/** Also passes the removed ids on, because seats get their data from each other and have to mask it themselves. */
export function redactSnapshot(snapshot: LabSnapshot, lab: LabState, reader: Reader): LabSnapshot {
  const { lesson, pods, experiments, pagePreviews, projectedPage } = snapshot;
  const { removed } = lab.text;
  const teacher = withPreview(snapshot, lab);
  if (reader === "teacher" && removed.length === 0) return { ...snapshot, teacher };
  const redactors = redactorsOf(lab);
  const redactor = redactors[reader];
  return {
    ...snapshot,
    teacher,
    ...(removed.length > 0 && { removedText: [...removed] }),
    lesson: lesson && { ...lesson, acts: lesson.acts.map((act) => redactAct(act, lab, reader)) },
    ...(pagePreviews && { pagePreviews: redactor.within(pagePreviews) }),
    // The teacher has shown this version as a whole.
    ...(projectedPage && { projectedPage: redactors.teacher.within(projectedPage) }),
    ...(experiments && { experiments: redactor.within(experiments) }),
    pods: pods.map((pod) => redactPod(pod, redactor)),
  };
}

/** For the room, since the report's token is on the projector. */
export function redactReport(report: ClassReport, lab: LabState): ClassReport {
  const { acts, earlierAttempts, whatIf, written } = report;
  return {
    ...report,
    acts: acts.map((act) => redactAct(act, lab, "room")),
    ...(earlierAttempts && { earlierAttempts: earlierAttempts.map((act) => redactAct(act, lab, "room")) }),
    ...(whatIf && { whatIf: redactorsOf(lab).room.within(whatIf) }),
    ...(written && {
      written: written.map((act) => ({
        ...act,
        functions: act.functions.map((each) => redactFunction(each, lab)),
      })),
    }),
  };
}

function redactFunction(written: ClassFunction, lab: LabState) {
  const masked = redactorsOf(lab).room.within(written);
  return visibilityIn(lab)(written.code) === "waiting"
    ? { ...masked, awaitsApproval: true as const }
    : masked;
}

function redactAct<Act extends ActSnapshot>(act: Act, lab: LabState, reader: Reader): Act {
  if (act.result === null) return act;
  const result = redactorsOf(lab)[reader].within(act.result);
  const { sentence } = result;
  const isWaiting =
    reader === "room" && act.result.sentence && waitingIn(act.result.sentence, lab).length > 0;
  return {
    ...act,
    result: sentence && isWaiting ? { ...result, sentence: { ...sentence, awaitsApproval: true } } : result,
  };
}

function redactPod(pod: PodSnapshot, redactor: LabRedactor): PodSnapshot {
  const { within } = redactor;
  const { view, conflicts, sites, live } = pod;
  return {
    ...pod,
    view: { ...view, cluster: { ...view.cluster, app: within(view.cluster.app) } },
    conflicts: within(conflicts),
    sites: sites.map((site) =>
      site.holding ? { ...site, holding: redactHolding(site.holding, redactor) } : site,
    ),
    ...(live && { live: within(live) }),
  };
}

/** Masks can be longer than their texts, and pages reject a value that is too long for the board. */
function redactHolding(holding: Holding, { within, prose }: LabRedactor): Holding {
  const { value: masked, ...rest } = within(holding);
  const value =
    holding.key === sentenceKey && typeof holding.value === "string" ? prose(holding.value) : masked;
  return value === undefined || jsonBytes(value) > maxHeldValueBytes ? rest : { ...rest, value };
}

/** Gives the teacher an `edit` task's result to read, and makes Next show its typed words. */
function withPreview({ teacher, lesson }: LabSnapshot, lab: LabState): TeacherSnapshot | null {
  const sentence = lesson?.act?.step === "explain" && lesson.acts[lesson.act.index]?.result?.sentence;
  if (teacher === null || !sentence) return teacher;
  const { lww, crdt, winner } = sentence;
  const unapproved = waitingIn(sentence, lab);
  return {
    ...teacher,
    preview: { merge: redactorsOf(lab).teacher.within({ lww, crdt, winner }), unapproved },
    ...(unapproved.length > 0 && {
      next: "Show the typed words",
      say: "Some of you typed your own words. Let me read them first.",
    }),
  };
}

/** The ids of the typed words that the teacher has neither shown nor removed. */
function waitingIn({ lww, crdt }: TextMerge, lab: LabState): string[] {
  const visibilityOf = visibilityIn(lab);
  const typed = [...crdt.runs, ...lww.runs].filter(
    ({ text, author }) => author !== null && visibilityOf(text) === "waiting",
  );
  return [...new Set(typed.map(({ text }) => textId(text)))];
}
