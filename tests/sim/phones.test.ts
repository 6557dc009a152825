import { expect, test } from "vitest";
import { cutOf, standingOf } from "../../app/_seat/standing";
import { actsToTake } from "../../lib/lesson/bundled/all";
import type { SiteId } from "../../lib/protocol/ids";
import type { PodPicture } from "../../lib/protocol/lab/picture";
import { playAct } from "../../lib/tools/lesson/play";

/**
 * For each student write in a partition: whether the phone showed it as possible (`told`) and it succeeded (`came`).
 */
function toldAndCame(lessonId: string, actId: string, students: number) {
  const lesson = actsToTake().find(({ id }) => id === lessonId);
  const index = lesson?.acts.findIndex(({ id }) => id === actId) ?? -1;
  const pictures: PodPicture[] = [];
  const look = (_: unknown, picture: () => PodPicture) => void pictures.push(picture());
  const played = lesson && playAct(lesson, index, { seed: 3, students, isBrief: true, look });
  if (!played?.ok) throw new Error(`${actId} was not played`);
  const { events } = played.value;
  return events.flatMap((call) => {
    if (call.kind !== "invoke" || !call.session.endsWith(".1")) return [];
    const city = call.session.slice(0, -2) as SiteId;
    const pod = pictures.findLast(({ nowMs }) => nowMs <= call.atMs) ?? null;
    const cut = cutOf(standingOf(pod, city, false));
    // Skip the last writes, whose replies are lost when the primary crashes.
    const lasts = pictures.some(({ nowMs, sides }) => nowMs > call.atMs + 500 && sides.length > 0);
    if (cut === null || !lasts) return [];
    const came = events.some((end) => end.kind === "ok" && end.id === call.id && end.atMs < call.atMs + 500);
    return [{ city, told: cut.mine.canWrite, came }];
  });
}

test.each([3, 12])(
  "with %i cities and a partitioned primary, each phone correctly shows whether it can write",
  (students) => {
    const writes = toldAndCame("taster", "leader-dies", students);
    expect(new Set(writes.map(({ came }) => came))).toEqual(new Set([true, false]));
    expect(writes.filter(({ told, came }) => told !== came)).toEqual([]);
  },
);
