import { findingsOf } from "../../analysis/results/findings";
import { finishedRunOf } from "./runs";
import type { Lesson } from "./schema";
import type { LessonState } from "./state";

/**
 * The recap has a page for each act that left a picture or a table of attempts. Null if it has none, or is not on
 * screen. A late trace can take a picture away, so a page past the end means the last.
 */
export function recapOf({ acts }: Lesson, state: LessonState) {
  if (state.slide !== "recap") return null;
  const pictured = acts.filter(({ predict, task }, index) => {
    const result = finishedRunOf(state, index)?.result;
    if (result == null) return false;
    const { mechanism } = findingsOf({ asks: predict?.truth.metric ?? null, does: task.do, result });
    return mechanism !== null || result.verdict.requirements !== null;
  });
  const page = Math.min(state.recapPage, pictured.length - 1);
  const act = pictured[page];
  return act === undefined ? null : { act: act.id, page, pages: pictured.length };
}
