import type { SeatId } from "../../../lib/protocol/ids";
import type { PrivateSeatState } from "../../../lib/protocol/lab/seat";
import { predictionsOf } from "../../../lib/teaching/lesson/polls";
import { markedExperiments } from "../marked-experiments";
import { activeLesson, type LabState } from "../state";

/** Once the lesson is over: the seat's predictions in its acts, then in any "What if?". */
export function ownPredictionsOf(lab: LabState, seat: SeatId): Pick<PrivateSeatState, "predictions"> {
  const classState = activeLesson(lab);
  if (!classState?.lessonState.isOver) return {};
  const inExperiments = markedExperiments(lab).map(({ prediction }) => ({
    question: prediction,
    own: lab.predictions.find(({ poll }) => poll === prediction?.poll)?.answers[seat],
    truth: prediction?.truth,
  }));
  const predictions = [
    ...predictionsOf(classState.lesson, classState.lessonState, seat),
    ...inExperiments,
  ].flatMap(({ question, own, truth }) => {
    if (!question) return [];
    const textOf = (index?: number | null) => (index == null ? null : (question.answers[index] ?? null));
    const answer = textOf(own);
    return answer === null ? [] : { ask: question.ask, answer, truth: textOf(truth) };
  });
  return predictions.length === 0 ? {} : { predictions };
}
