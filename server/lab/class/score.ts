import type { SeatId } from "../../../lib/protocol/ids";
import type { PrivateSeatState } from "../../../lib/protocol/lab/seat";
import { markedPredictionsOf } from "../../../lib/teaching/lesson/polls";
import { markedExperiments } from "../marked-experiments";
import { activeLesson, type LabState } from "../state";

/** Once the lesson is over: how the seat's predictions were marked, in its acts and in any "What if?". */
export function scoreOf(lab: LabState, seat: SeatId): Pick<PrivateSeatState, "score"> {
  const classState = activeLesson(lab);
  if (!classState?.lessonState.isOver) return {};
  const inExperiments = markedExperiments(lab).flatMap(({ prediction }) => {
    const own = lab.predictions.find(({ poll }) => poll === prediction?.poll)?.answers[seat];
    return own === undefined || prediction?.truth == null ? [] : own === prediction.truth;
  });
  const marks = [...markedPredictionsOf(classState.lesson, classState.lessonState, seat), ...inExperiments];
  return marks.length === 0 ? {} : { score: { right: marks.filter(Boolean).length, marked: marks.length } };
}
