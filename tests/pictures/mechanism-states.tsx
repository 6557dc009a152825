import { must } from "@/lib/kernel/assert";
import { lessonNamed } from "@/lib/lesson/bundled/all";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { cities } from "@/lib/scenario/cities";
import { atTakeaway, simulateMoments } from "./lesson-moments";
import { drawPage } from "./lesson-pages";
import type { PageState } from "./page-state";

/** An act for each diagram, and the class sizes to draw it at. */
const examples = {
  "heartbeats-released": ["hands-on", "close-the-tab", [5]],
  heartbeats: ["hands-on", "primary-offline", [2, 5, 40]],
  logs: ["taster", "leader-dies", [2, 5, 40]],
  "logs-stale": ["own-writes", "missing", [5]],
  lww: ["hands-on", "offline-lww", [2, 5, 40]],
  "lww-skew": ["clocks", "old-price", [5]],
  crdt: ["hands-on", "offline-crdt", [2, 5, 40]],
  "crdt-set": ["carts", "the-tent-stays-out", [5]],
  raft: ["consensus", "leader-with-the-few", [3, 5, 40]],
  "raft-no-majority": ["consensus", "four-lose-two", [5]],
  quorum: ["quorums", "they-meet", [2, 5, 40]],
  "quorum-sloppy": ["quorums", "stand-ins", [5]],
} as const;

function takeawayOf(id: string, act: string, size: number): LabSnapshot {
  const lesson = must(lessonNamed(id), "the lesson");
  const index = lesson.acts.findIndex((each) => each.id === act);
  return atTakeaway(must(simulateMoments(lesson, index, cities.slice(0, size)).at(-1), "the act's result"));
}

/** Each is simulated when it is first drawn. */
export const mechanismStates = Object.entries(examples).flatMap(([name, [lesson, act, sizes]]) =>
  sizes.flatMap((size): PageState[] => {
    let simulated: LabSnapshot | undefined;
    function lab(): LabSnapshot {
      simulated ??= takeawayOf(lesson, act, size);
      return simulated;
    }
    return [
      { name: `mechanism-${name}-${size}-screen`, on: ["wall"], draw: () => drawPage(lab(), "screen") },
      {
        name: `mechanism-${name}-${size}-seat`,
        on: ["phone"],
        draw: () => drawPage(lab(), must(cities[1], "a city").id),
      },
    ];
  }),
);
