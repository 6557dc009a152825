import { createHmac } from "node:crypto";
import { must } from "../../../lib/kernel/assert";
import type { ClassReport } from "../../../lib/protocol/lab/class-report";
import type { ActSnapshot } from "../../../lib/protocol/lab/lesson";
import { publishResult } from "../../../lib/protocol/lab/result/published";
import { downMsOf } from "../../../lib/protocol/lab/result/result";
import { attemptedRuns } from "../../../lib/teaching/lesson/attempts";
import { reportedPolls, total } from "../../../lib/teaching/lesson/poll-snapshot";
import { polledIn } from "../../../lib/teaching/lesson/polls";
import { actOf, endRun, finishedRunOf, shownRun } from "../../../lib/teaching/lesson/runs";
import { lessonSnapshot } from "../../../lib/teaching/lesson/snapshot";
import { reportedQuestions } from "../../../lib/teaching/lesson/stops";
import { submissionsIn } from "../../../lib/teaching/lesson/submissions";
import { actNumber } from "../../../lib/teaching/lesson/upcoming";
import { cityById } from "../../catalogue";
import { markedExperiments } from "../marked-experiments";
import { countStudents, seatsByCity, seatsInCity } from "../seats";
import { type ClassState, type LabState, podOf } from "../state";

/**
 * The token for reading the class report and recordings. It is shown on the projector, so it grants nothing else. It
 * is derived from stored state and so survives a restart.
 */
export function reportTokenOf({ keyHash, code }: Pick<LabState, "keyHash" | "code">): string {
  return createHmac("sha256", keyHash).update(`report of ${code}`).digest("base64url").slice(0, 22);
}

/**
 * Predictions and results by act. `written` lists the submitted merge functions, and a city's `deeds` are its
 * acknowledged (`saved`) and lost writes in each act. Null in a lab without a lesson.
 */
export function classReportOf(lab: LabState): ClassReport | null {
  const { class: classState, code, title } = lab;
  if (classState === null) return null;
  const { acts, name, lang } = reportedSnapshot(classState);
  const latest = acts.flatMap((act, index) =>
    act.result === null ? [] : reportedRun(classState, act, index),
  );
  const earlier = acts.flatMap((_, index) => earlierAttemptsAt(classState, index));
  const played = [...latest, ...earlier];
  const questions = reportedQuestions(classState.lesson, classState.lessonState);
  // A city keeps its row after its last seat has gone, so that the rows add up.
  const writers = played.flatMap(({ tallies }) => Object.keys(tallies?.savedBy ?? {}));
  const present = { seats: lab.seats.filter(({ isBot, hasAttended }) => isBot || hasAttended) };
  const sites = new Set([
    ...seatsByCity(present).keys(),
    ...lab.sites.filter((site) => writers.includes(site)),
  ]);
  return {
    code,
    title,
    lesson: name,
    ...(lang !== undefined && { lang }),
    beganAt: new Date(lab.createdAtMs).toISOString(),
    expiresAt: new Date(lab.expiresAtMs).toISOString(),
    // A student who was removed later still took part, even one who came too late for an act's start but answered.
    students: Math.max(
      countStudents(present.seats),
      ...questions.map(({ counts }) => total(counts)),
      ...played.flatMap(({ act, attendance = 0 }) => [attendance, total(act.expected ?? [])]),
    ),
    bots: lab.seats.filter(({ isBot }) => isBot).length,
    acts: latest.map(({ act }) => act),
    ...(earlier.length > 0 && { earlierAttempts: earlier.map(({ act }) => act) }),
    ...(lab.experiments.length > 0 && { whatIf: placedExperimentsOf(lab) }),
    ...(questions.length > 0 && { questions }),
    written: submissionsIn(classState.lesson, classState.lessonState),
    cities: [...sites].map((site) => {
      const seats = seatsInCity(present, site);
      const students = countStudents(seats);
      const { city, lat, lon } = cityById(site);
      const deeds = played.map(({ act: { id, result }, tallies }) => {
        const { count: lost = 0, own = lost } =
          result?.writes.lostBy.find((each) => each.site === site) ?? {};
        const { savedBy = {}, savedByStudents = {} } = tallies ?? {};
        return {
          act: id,
          saved: savedBy[site] ?? 0,
          lost,
          own: { saved: savedByStudents[site] ?? 0, lost: own },
        };
      });
      return {
        site,
        city,
        lat,
        lon,
        isBot: students === 0 && seats.length > 0,
        ...(seats.length !== 1 && { students }),
        deeds,
      };
    }),
  };
}

/** The experiments of a lab with a lesson, each with the act after which it was made. */
function placedExperimentsOf(lab: LabState) {
  return markedExperiments(lab).map((experiment) => ({
    afterAct: podOf(lab, experiment.pod).whatIf?.afterAct ?? null,
    experiment,
  }));
}

/** The report as the API serves it. */
export function publishReport({ acts, earlierAttempts, ...report }: ClassReport) {
  const publish = (act: ActSnapshot) => ({ ...act, result: act.result && publishResult(act.result) });
  return { ...report, acts: acts.map(publish), earlierAttempts: earlierAttempts?.map(publish) };
}

function reportedRun(classState: ClassState, act: ActSnapshot, index: number) {
  const run = finishedRunOf(classState.lessonState, index);
  return {
    act: {
      ...act,
      number: index + 1,
      shownNumber: actNumber(classState.lesson.acts, index),
      does: act.does ?? "none",
      ...pollsOf(classState, index),
    },
    tallies: run?.tallies,
    attendance: run?.attendance,
  };
}

/** Each is reported as if the lesson had ended with it. The takeaway and the check belong to the last run. */
function earlierAttemptsAt(classState: ClassState, index: number) {
  const { lessonState } = classState;
  return attemptedRuns(lessonState, index)
    .filter((run) => run !== finishedRunOf(lessonState, index))
    .map(({ round }, i) => {
      const past = lessonState.past.filter((run) => run.round <= round);
      const ended = { ...classState, lessonState: { ...endRun(lessonState), past } };
      const { act, ...counts } = reportedRun(
        ended,
        must(reportedSnapshot(ended).acts[index], "an attempt's act"),
        index,
      );
      const { takeaway: _takeaway, check: _check, id, title, ...rest } = act;
      return { act: { ...rest, id: `${id}/${i + 1}`, title: `${title} (attempt ${i + 1})` }, ...counts };
    });
}

/** A choice keeps its attempts in the report while the class makes another. */
function reportedSnapshot({ lesson, lessonState }: ClassState) {
  const { run } = lessonState;
  const isAttempting = actOf(lesson, run)?.choice !== undefined && run?.result === null;
  return lessonSnapshot(lesson, isAttempting ? { ...lessonState, run: null } : lessonState, {
    progress: null,
  });
}

function pollsOf({ lesson, lessonState }: ClassState, index: number) {
  const polled = polledIn(lesson, lessonState, finishedRunOf(lessonState, index) ?? null);
  return reportedPolls(must(polled, "a played act's run"), shownRun(lessonState)?.index === index);
}

/** One row of the lab report for each act played. */
export function actRowsOf({ class: classState }: LabState) {
  if (classState === null) return null;
  const { lesson, lessonState } = classState;
  const { acts } = reportedSnapshot(classState);
  return acts.flatMap(({ id, title, result, attempts }, index) => {
    if (result === null) return [];
    const { writes, notes, missing } = result;
    const { truth, inconclusive } = result.verdict;
    const { preset = null } = notes.system ?? actOf(lesson, finishedRunOf(lessonState, index))?.cluster ?? {};
    const { cast, lww, crdt, siblings } = result.merge?.votes ?? { cast: null };
    const merges = cast === null ? null : { cast, lww, crdt, siblings };
    const predictions = { counts: pollsOf(classState, index).expected ?? [], truth };
    return [
      {
        id,
        title,
        preset,
        downMs: downMsOf(result),
        worstMs: result.waits.worstMs,
        lostWrites: writes.lost,
        staleReads: result.requests.staleReads,
        conflicts: writes.conflicts,
        merges,
        predictions,
        ...(attempts && { attempts: attempts.map(({ option, passed }) => ({ option, passed })) }),
        ...(result.load && { load: result.load }),
        ...(writes.undelivered.length > 0 && { undelivered: writes.undelivered }),
        ...(inconclusive && { inconclusive }),
        ...(notes.refusal && { refusal: notes.refusal }),
        ...(writes.mayHaveSaved.length > 0 && { mayHaveSaved: writes.mayHaveSaved }),
        ...(missing.length > 0 && { missing }),
      },
    ];
  });
}
