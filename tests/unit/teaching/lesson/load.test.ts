import { expect, test } from "vitest";
import { cities } from "../../../../lib/cluster/presets/cities";
import { conduct } from "../../../../lib/teaching/lesson/conductor";
import { newAct } from "../../../../lib/teaching/lesson/lesson-repair";
import { lessonOf } from "../../../../lib/teaching/lesson/read";
import { seatClass } from "../../../../lib/teaching/rehearsal/simulated-class";
import { foldLesson } from "./fold-lesson";

const read = (act: object) => lessonOf({ name: "Load", minutes: 10, acts: [{ ...newAct, ...act }] });

test.each([
  { students: 4, opsPerSec: 10, ratePerSec: 20 },
  { students: 90, opsPerSec: 45, ratePerSec: 90 },
  { students: 300, opsPerSec: 150, ratePerSec: 200 },
])(
  "$students students get a capacity of $opsPerSec and $ratePerSec background requests a second",
  ({ students, opsPerSec, ratePerSec }) => {
    const lesson = read({
      cluster: { capacity: { opsPerSec: 10, queueMs: 500 } },
      capacityPerStudent: 0.5,
      traffic: { load: 2, readShare: 0.75 },
    });
    if (!lesson.ok) throw new Error(lesson.error.expected);
    const here = seatClass(cities, students);
    const state = foldLesson(lesson.value, [{ type: "act", atMs: 0, here, id: newAct.id, step: "break" }]);
    expect(state.run?.formation.cluster.capacity).toMatchObject({ opsPerSec, queueMs: 500 });
    const progress = { leader: null, isReady: false, savedBy: {} };
    const turn = conduct(lesson.value, state, { type: "tick", atMs: 0, progress });
    expect(turn.ok && turn.value.commands).toMatchObject([
      { do: "traffic", ratePerSec, mix: { put: 25, get: 75 } },
    ]);
  },
);

test.each([
  [{ capacityPerStudent: 1 }, "capacityPerStudent", "cluster.capacity"],
  [{ traffic: { load: 1 } }, "traffic.load", "cluster.capacity"],
  [{ traffic: { load: 1, ratePerSec: 1 } }, "traffic.ratePerSec", "either ratePerSec or load"],
  [{ traffic: {} }, "traffic.ratePerSec", "either ratePerSec or load"],
])("%j is rejected", (act, field, message) => {
  expect(read(act)).toMatchObject({
    error: { path: `$.acts[0].${field}`, expected: expect.stringContaining(message) },
  });
});
