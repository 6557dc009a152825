import { expect, test } from "vitest";
import { citySituationOf, seatPartitionOf } from "../../app/(class)/lab/_components/situation";
import type { SiteId } from "../../lib/protocol/ids";
import type { PodSnapshot } from "../../lib/protocol/lab/snapshot";
import { lessonNamed } from "../../lib/teaching/lesson/bundled/all";
import { playAct } from "../../lib/teaching/rehearsal/play";

/**
 * For each student write in a partition: whether the phone showed it as possible (`told`) and it succeeded (`came`).
 */
function predictedAndActual(lessonId: string, actId: string, students: number) {
  const lesson = lessonNamed(lessonId);
  const index = lesson?.acts.findIndex(({ id }) => id === actId) ?? -1;
  const snapshots: PodSnapshot[] = [];
  const look = (_: unknown, snapshot: () => PodSnapshot) => void snapshots.push(snapshot());
  const played = lesson && playAct(lesson, index, { seed: 3, students, isBrief: true, look });
  if (!played?.ok) throw new Error(`${actId} was not played`);
  const { events } = played.value;
  return events.flatMap((call) => {
    if (call.kind !== "invoke" || !call.session.endsWith(".1")) return [];
    const city = call.session.slice(0, -2) as SiteId;
    const pod = snapshots.findLast(({ nowMs }) => nowMs <= call.atMs) ?? null;
    const cut = seatPartitionOf(citySituationOf(pod, city, false));
    // Skip the last writes, whose replies are lost when the primary crashes.
    const lasts = snapshots.some(({ nowMs, sides }) => nowMs > call.atMs + 500 && sides.length > 0);
    if (cut === null || !lasts) return [];
    const came = events.some((end) => end.kind === "ok" && end.id === call.id && end.atMs < call.atMs + 500);
    return [{ city, told: cut.mine.canWrite, came }];
  });
}

test.each([3, 12])(
  "with %i cities and a partitioned primary, each phone correctly shows whether it can write",
  (students) => {
    const writes = predictedAndActual("taster", "leader-dies", students);
    expect(new Set(writes.map(({ came }) => came))).toEqual(new Set([true, false]));
    expect(writes.filter(({ told, came }) => told !== came)).toEqual([]);
  },
);
