import { conduct } from "@/lib/teaching/lesson/conductor";
import type { LessonEvent } from "@/lib/teaching/lesson/events";
import type { Lesson } from "@/lib/teaching/lesson/schema";
import { type LessonState, lobby } from "@/lib/teaching/lesson/state";

/** Rebuilds the state from its events, as the lab server does. Their commands are discarded. */
export function foldLesson(lesson: Lesson, events: readonly LessonEvent[]): LessonState {
  return events.reduce((state, event) => {
    const turn = conduct(lesson, state, event);
    return turn.ok ? turn.value.state : state;
  }, lobby);
}
