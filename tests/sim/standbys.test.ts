import { expect, test } from "vitest";
import { must } from "../../lib/kernel/assert";
import { lessonNamed } from "../../lib/teaching/lesson/bundled/all";
import { tryAct } from "../../lib/teaching/rehearsal/play";

const lesson = must(lessonNamed("standbys"), "a bundled lesson");

test.each([
  ["cold-standby", 300, 0.4],
  ["busy-primary", 4, 0.5],
  ["busy-primary", 4, 6],
  ["busy-primary", 300, 0.4],
  ["read-replicas", 300, 1],
  ["write-scaling", 300, 1],
  ["survivor", 300, 1],
  ["headroom", 300, 1],
])("%s meets its expectations with %i students at %f taps a second", (id, students, tapsPerSec) => {
  const index = lesson.acts.findIndex((act) => act.id === id);
  expect(tryAct(lesson, index, { seed: 1, students, tapsPerSec })).toMatchObject({ value: { broken: [] } });
});
