import type { FeedbackLine } from "@/app/_shared/phone/feedback";
import type { Blocker } from "@/lib/protocol/lab/lesson";
import type { RunningSeat } from "@/lib/session/view-model";

/** What the student can do about an act that is held up. Null if it is not, or if the snapshot is stale. */
export function blockerLine({ snapshot, server, act }: RunningSeat): FeedbackLine | null {
  const blocker = snapshot?.lesson?.act?.blockedBy;
  if (blocker === undefined || server !== "connected") return null;
  if (blocker === "needs-writes" && act?.task.do === "none") return null;
  const lines: Record<Blocker, Omit<FeedbackLine, "icon">> = {
    "too-few-awake": { text: "Too few phones are awake", detail: "Ask your neighbours to unlock theirs." },
    "primary-asleep": { text: "The primary is asleep", detail: "Its owner needs to unlock their phone." },
    "needs-writes":
      act?.task.do === "vote"
        ? { text: "Vote now", detail: "The lab needs votes from two sides." }
        : { text: "Write now", detail: "The lab needs writes from two sides." },
  };
  return { icon: "waiting", ...lines[blocker] };
}
