import { classSize, type Student } from "@/app/_shared/framed-seats/roster";
import { namesOfClass } from "@/app/_shared/site/names";
import { listOf } from "@/lib/protocol/format";
import { pendingIn } from "@/lib/protocol/lab/hand-step";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";

/** What to press now, where the teacher's script would speak of phones. Null if the script will do. */
export function instructionFor(lab: LabSnapshot, students: readonly Student[]): string | null {
  const { lesson, pods } = lab;
  if (lesson === null || lesson.slide !== undefined) return null;
  if (lesson.stop)
    return lesson.stop.poll
      ? "This question is yours: answer in any student’s tab."
      : "In class, you would show your slides now.";
  if (lesson.isOver) return "The lesson is over.";
  if (lesson.act === null)
    return students.length < classSize
      ? "Your students are joining…"
      : "You are the teacher. Press Next to start.";
  const { byHand, blockedBy, heldOffline } = lesson.act;
  const closed = students.filter(({ isClosed }) => isClosed);
  const namesOf = (some: readonly Student[]) => listOf(some.map(({ site }) => namesOfClass(lab)(site)));
  if (blockedBy === "too-few-awake" && closed.length > 0) return `Reopen ${namesOf(closed)} to continue.`;
  if (byHand === undefined || blockedBy !== undefined) return null;
  const asked = students.filter(
    ({ site }) => pendingIn(byHand).includes(site) && !heldOffline?.includes(site),
  );
  if (asked.length === 0) return null;
  const who = namesOf(asked);
  const askedAndClosed = asked.filter(({ isClosed }) => isClosed);
  if (askedAndClosed.length > 0 && (byHand.do === "restart" || byHand.do === "heal"))
    return `Reopen ${namesOf(askedAndClosed)} to continue.`;
  const isPrimary = asked.some(({ site }) => site === pods[0]?.view.primary);
  const watch =
    isPrimary && pods[0]?.view.cluster.mode !== "single" ? ", then watch which tab turns blue" : "";
  return {
    crash: `Press ✕ on ${who}${watch}.`,
    isolate: `Turn off Wi-Fi for ${who}${watch}.`,
    restart: `Press “Restart my site” in ${who}.`,
    heal: `Turn Wi-Fi back on for ${who}.`,
    promote: `${who} is on call. Choose a replica in that tab.`,
    op: `Enter a value in ${who}, and save it.`,
    resolve: `Resolve the conflict in ${who}.`,
  }[byHand.do];
}
