import type { RunCommands } from "@/app/_shared/fault-controls/commands";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { type Step, useGuardedStep } from "./next";
import { useRerunWarning } from "./rerun-warning";

/** What Next and Back do now. Next approves typed words only where the teacher can have read them. */
export function useLessonSteps(
  { lesson, teacher }: LabSnapshot,
  run: RunCommands,
  { approvesText = true } = {},
) {
  const { runLessonCommand, warning } = useRerunWarning(lesson, run);
  const act = lesson?.act ?? null;
  const position = teacher?.position;
  const ids = approvesText ? (teacher?.preview?.unapproved ?? []) : [];
  const forward: Step = {
    label: teacher?.next ?? "",
    perform: () =>
      runLessonCommand(
        "",
        ids.length > 0
          ? { do: "approveText", ids }
          : teacher?.isTakeawayNext
            ? { do: "takeaway", show: true }
            : { do: "next", position },
      ),
  };
  const backward = () =>
    void runLessonCommand(
      "",
      act?.showsTakeaway ? { do: "takeaway", show: false } : { do: "back", position },
    );
  const next = useGuardedStep(lesson === null || lesson.isOver ? null : forward, [position, ...ids].join());
  const back = act !== null || lesson?.isOver ? backward : null;
  return { next, back, runLessonCommand, warning };
}
