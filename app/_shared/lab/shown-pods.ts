import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";

/** The pods that a page may draw. While an earlier result is shown, the running pod belongs to another act. */
export function shownPods({ lesson, pods }: LabSnapshot): LabSnapshot["pods"] {
  return lesson?.act?.isReview ? [] : pods;
}
