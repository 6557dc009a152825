import { formatCount } from "@/lib/protocol/format";
import type { Blocker } from "@/lib/protocol/lab/lesson";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";

/** The server cannot tell a locked phone from one that has left. Null once the lesson no longer needs them. */
export function describeAsleep({ students, lesson }: LabSnapshot): string | null {
  const asleep = students?.asleep ?? 0;
  if (asleep === 0 || lesson === null || lesson.isOver) return null;
  return `${formatCount(asleep, "phone is", "phones are")} asleep or away`;
}

/** The console shows the problem and its remedy, and the projector shows the request. */
export const blockerTexts: Readonly<Record<Blocker, Record<"problem" | "remedy" | "request", string>>> = {
  "too-few-awake": {
    problem: "Too few sites are running.",
    remedy:
      "Ask students to unlock their phones or rejoin, or press Restart act. Any bots return by themselves.",
    request: "Too few sites are running. Unlock your phone now.",
  },
  "primary-asleep": {
    problem: "The cluster has no working primary.",
    remedy: "A phone may be asleep or offline. The act continues once it has a primary again.",
    request: "We are waiting for a primary. Unlock your phone now.",
  },
  "needs-writes": {
    problem: "There is nothing to merge yet.",
    remedy: "Two sides must write before the partition heals. Ask everybody to use their phone now.",
    request: "We need writes on both sides. Use your phone now.",
  },
};
