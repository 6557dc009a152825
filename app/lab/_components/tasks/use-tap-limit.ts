import { useEffect, useState } from "react";
import type { FeedbackLine } from "@/app/_shared/phone/feedback";
import type { TaskAction } from "@/lib/lesson/task-actions";
import { createWriteShare } from "@/lib/lesson/write-share";
import type { RunningSeat, Seat } from "@/lib/session/view-model";

const burst = 3;
/** The notice outlasts the taps that do get through, or it would flicker. */
const noticeMs = 3_000;

/**
 * Holds a student to an equal share of a large class's writes. A refused tap never becomes an operation, so it is in no
 * log or figure.
 */
export function useTapLimit(
  seat: Pick<Seat, "perform">,
  { snapshot, offline }: RunningSeat,
): {
  /** Returns whether the action was sent. */
  readonly perform: (action: TaskAction) => boolean;
  readonly notice: FeedbackLine | null;
} {
  const [share] = useState(() => createWriteShare(burst));
  const [notice, setNotice] = useState<FeedbackLine | null>(null);
  useEffect(() => {
    if (notice === null) return;
    const timer = setTimeout(() => setNotice(null), noticeMs);
    return () => clearTimeout(timer);
  }, [notice]);

  function perform(action: TaskAction): boolean {
    let students = 0;
    for (const { clients, isHere, part } of snapshot?.cities ?? [])
      students += (clients ?? 0) + Number(isHere && (clients === undefined || part === "site"));
    // An offline phone puts no load on the class.
    if (offline !== null || share(performance.now(), students)) {
      void seat.perform(action);
      return true;
    }
    setNotice({
      icon: "waiting",
      text: "Too fast: extra taps not sent",
      detail: `${students} students get equal turns.`,
    });
    return false;
  }

  return { perform, notice };
}
