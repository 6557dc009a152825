import { expect, test } from "vitest";
import { cities } from "@/lib/cluster/presets/cities";
import { must } from "@/lib/kernel/assert";
import { lessonNamed } from "@/lib/teaching/lesson/bundled/all";
import { lectures } from "@/lib/teaching/lesson/bundled/lectures";
import { conduct } from "@/lib/teaching/lesson/conductor";
import type { LessonEvent } from "@/lib/teaching/lesson/events";
import { ifPlaying } from "@/lib/teaching/lesson/phases";
import type { Lesson } from "@/lib/teaching/lesson/schema";
import { lobby } from "@/lib/teaching/lesson/state";
import { timesAsked } from "@/lib/teaching/lesson/turns";

const here = cities.slice(0, 8).map(({ id, lat, lon }) => ({ site: id, lat, lon, isBot: false }));

/** Plays a lesson in which every request times out, and lists those that were made of a single student. */
function soloRequestsIn(lesson: Lesson) {
  const requests = new Map<string, { act: string; site: string | undefined }>();
  let state = lobby;
  let atMs = 0;
  function send(event: LessonEvent): void {
    const turn = conduct(lesson, state, event);
    state = must(turn.ok ? turn.value.state : null, "an accepted event");
  }
  for (const { id } of lesson.acts) {
    send({ type: "act", atMs, here, id, step: "break" });
    for (let run = ifPlaying(state.run); run !== null; run = ifPlaying(state.run)) {
      const { manualStep, done, formation } = run;
      if (manualStep?.sites.length === 1)
        requests.set(`${id} ${done}`, { act: id, site: manualStep.sites[0] });
      atMs += 10_000;
      const leader = formation.sites[0] ?? null;
      send({
        type: "tick",
        atMs,
        progress: { leader, isReady: true, savedBy: {}, timesAsked: timesAsked(lesson, state) },
      });
    }
  }
  return [...requests.values()];
}

const lectureIds = lectures.map(({ id }) => id);

test.each(lectureIds)("[L26] %s has two acts by hand, and shares them among eight students", (id) => {
  const requests = soloRequestsIn(must(lessonNamed(id), "a lecture"));
  const turns = here.map(({ site }) => requests.filter((each) => each.site === site).length);
  expect(new Set(requests.map(({ act }) => act)).size).toBeGreaterThanOrEqual(2);
  expect(Math.max(...turns)).toBeLessThanOrEqual(2);
  expect(turns.filter((count) => count > 0).length).toBeGreaterThanOrEqual(0.75 * requests.length);
});
