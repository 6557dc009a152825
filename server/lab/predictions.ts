/** Puts a question to the phones before an experiment's fault, and takes their answers. */

import type { SeatId } from "../../lib/protocol/ids";
import type { Experiment } from "../../lib/protocol/lab/experiment";
import type { Vote } from "../../lib/protocol/lab/poll";
import type { MarkedQuestion, PredictionTopic } from "../../lib/protocol/lab/prediction";
import type { LabSnapshot, PodSnapshot } from "../../lib/protocol/lab/snapshot";
import { predictionQuestions } from "../../lib/teaching/lesson/prediction-questions";
import type { Pod } from "../pod/pod";
import type { LabLog } from "./log";
import { countAnswers, questionOf, resultFor } from "./marked-experiments";
import type { Prediction } from "./prediction-log";
import type { Seating } from "./seating";
import { activeLesson, hasGroups, seatsOf } from "./state";

export type Predictions = ReturnType<typeof createPredictions>;

type Options = {
  readonly log: LabLog;
  readonly pods: () => readonly Pod[];
  readonly isHere: Seating["isHere"];
  readonly onChange: () => void;
};

type Pending = { readonly pod: Pod; readonly prediction: Prediction };

const primaryOf = (pod: Pod) => pod.coordinator.snapshot().view.primary;
const hasLapsed = ({ pod, prediction }: Pending) =>
  prediction.pod !== pod.id || prediction.abandonedMs !== undefined;
const hasAnswers = ({ prediction }: Pending) => Object.keys(prediction.answers).length > 0;

const lapsedVerdict = "The question was withdrawn, because the system was reset or changed.";

export function createPredictions({ log, pods, isHere, onChange }: Options) {
  /** Each pod's last question, if it has no result. In one cluster, that may have been asked in an earlier pod. */
  function unmarkedIn(among: readonly Pod[]): readonly Pending[] {
    const lab = log.state();
    if (activeLesson(lab) !== null) return [];
    return among.flatMap((pod) => {
      const prediction = lab.predictions.findLast((each) => each.pod === pod.id || !hasGroups(lab));
      return prediction === undefined || resultFor(lab, prediction) ? [] : { pod, prediction };
    });
  }

  /** Those that a result can still mark. */
  const pendingIn = (among = pods()) => unmarkedIn(among).filter((each) => !hasLapsed(each));

  /** The class is told of a question that has lapsed, until the next experiment. */
  function noticeIn(among: readonly Pod[]): MarkedQuestion | undefined {
    const [lapsed] = unmarkedIn(among).filter(hasLapsed);
    if (lapsed === undefined || !hasAnswers(lapsed)) return undefined;
    const { pod, prediction } = lapsed;
    const sinceMs = prediction.pod === pod.id ? (prediction.abandonedMs ?? 0) : 0;
    const isOld = log.state().experiments.some((each) => each.pod === pod.id && each.fromMs >= sinceMs);
    return isOld ? undefined : { ...questionOf(prediction), truth: null, verdict: lapsedVerdict };
  }

  /** A student's own fault sends no command, and shows as an outage and then as another primary. */
  function isOpen({ pod, prediction }: Pending): boolean {
    const { frozen, experiments } = log.state();
    // A takeover that has been recorded without answering the question was an accident.
    const takeover = experiments.findLast(
      (each) => each.pod === pod.id && each.result.failover && each.result.untilMs > prediction.askedMs,
    );
    const hasSamePrimary = primaryOf(pod) === (takeover?.result.failover?.to ?? prediction.primary);
    return prediction.closedMs === null && hasSamePrimary && (frozen || pod.downForMs() === 0);
  }

  async function withdraw(pending: readonly Pending[]): Promise<void> {
    if (pending.length === 0) return;
    await log.commit(
      ...pending.map(({ prediction: { poll } }) => ({ type: "prediction-withdrawn" as const, poll })),
    );
  }

  /** Replaces any other question that has no result. Resolves to null, or to the reason for a refusal. */
  async function ask(topic: PredictionTopic): Promise<string | null> {
    const { frozen } = log.state();
    const isUnderWay = (pod: Pod) => {
      const { situation, sides, isMerging } = pod.snapshot();
      const isDown = situation.is === "outage" && !frozen;
      return isDown || isMerging || sides.length > 0 || situation.reason?.kind === "starting";
    };
    // An empty group is down, and has nobody to ask.
    const occupied = pods().filter(({ id }) => seatsOf(log.state(), id).length > 0);
    if (occupied.length === 0) return "Nobody has joined yet.";
    if (occupied.some(isUnderWay))
      return "Ask before the fault, once the cluster is connected and accepts writes.";
    const isAsked = (pod: Pod) =>
      pendingIn([pod]).some((each) => each.prediction.topic === topic && isOpen(each));
    const unasked = occupied.filter((pod) => !isAsked(pod));
    const asked = unasked.map((pod) => {
      const askedMs = pod.trace.nowMs();
      const poll = `${pod.id}/${topic}/${Math.round(askedMs)}`;
      return {
        type: "prediction-asked" as const,
        poll,
        pod: pod.id,
        topic,
        askedMs,
        primary: primaryOf(pod),
      };
    });
    await Promise.all([withdraw(unmarkedIn(unasked)), log.commit(...asked)]);
    return null;
  }

  /** Resolves to true once the answer is stored, to false if it does not count, and to null if the store failed. */
  async function answer(seatId: SeatId, { poll, index }: Vote): Promise<boolean | null> {
    const pending = pendingIn().find(({ prediction }) => prediction.poll === poll);
    if (pending === undefined || !isOpen(pending)) return false;
    const { pod, topic, answers } = pending.prediction;
    const isAsked = seatsOf(log.state(), pod).some((seat) => seat.seatId === seatId);
    if (!isAsked || index >= predictionQuestions[topic].answers.length) return false;
    // A repeated answer adds no event, but its original may not be stored yet.
    const stored =
      answers[seatId] === index
        ? log.commit()
        : log.commit({ type: "prediction-answered", poll, seatId, index });
    onChange();
    return stored.then(
      () => true,
      () => null,
    );
  }

  /** Called as the teacher injects a fault. */
  function close(among: readonly Pod[]): Promise<unknown> {
    const closed = pendingIn(among)
      .filter(({ prediction }) => prediction.closedMs === null)
      .map(({ pod, prediction: { poll } }) =>
        log.commit({ type: "prediction-closed", poll, closedMs: pod.trace.nowMs() }),
      );
    return Promise.all([...closed, withdraw(unmarkedIn(among).filter(hasLapsed))]);
  }

  /** Called as the system changes, since the answers were about the old one. */
  function abandon(among: readonly Pod[]): Promise<unknown> {
    const abandoned = pendingIn(among)
      .filter(isOpen)
      .map(({ pod, prediction: { poll } }) =>
        log.commit({ type: "prediction-abandoned", poll, abandonedMs: pod.trace.nowMs() }),
      );
    return Promise.all(abandoned);
  }

  /** An open question takes the place of a result. */
  function withQuestion(snapshot: PodSnapshot, experiments: readonly Experiment[]): PodSnapshot {
    const own = pods().filter(({ id }) => id === snapshot.id);
    const [pending] = pendingIn(own);
    const { result, ...live } = snapshot;
    const marked = experiments.find(({ id }) => id === result?.id)?.prediction ?? noticeIn(own);
    const withResult = marked ? { ...snapshot, marked } : snapshot;
    if (pending === undefined) return withResult;
    const { poll, topic, answers } = pending.prediction;
    const question = { poll, ...predictionQuestions[topic], isOpen: isOpen(pending) };
    const awaited = seatsOf(log.state(), snapshot.id).filter(
      ({ seatId, isBot }) => !isBot && isHere(seatId) && answers[seatId] === undefined,
    );
    const answered = Object.keys(answers).length;
    const turnout = { answered, polled: answered + awaited.length };
    return { ...(question.isOpen ? live : withResult), question, turnout };
  }

  return {
    ask,
    answer,
    withQuestion,
    isOpen: () => pendingIn().some(isOpen),
    hasUnmarkedAnswers: () => pendingIn().some(hasAnswers),
    withdraw: () => withdraw(unmarkedIn(pods())),
    close,
    abandon,
    /** What the class has answered so far, which only the teacher sees. */
    snapshot(): Pick<LabSnapshot, "predicted"> {
      const counts = pendingIn().map(({ pod, prediction }) => [pod.id, countAnswers(prediction)]);
      return counts.length === 0 ? {} : { predicted: Object.fromEntries(counts) };
    },
  };
}
