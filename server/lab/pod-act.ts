import { withOption } from "../../lib/teaching/lesson/choice";
import { runWithPod } from "../../lib/teaching/lesson/runs";
import type { Act } from "../../lib/teaching/lesson/schema";
import type { LabPod, LabState } from "./state";

/** The act that a pod plays, with the option that the class chose. Undefined outside a lesson. */
export function actIn({ class: taught }: LabState, pod: Pick<LabPod, "id" | "act">): Act | undefined {
  const act = taught?.lesson.acts.find(({ id }) => id === pod.act);
  return taught && act ? withOption(act, runWithPod(taught.lessonState, pod.id)?.option) : undefined;
}
