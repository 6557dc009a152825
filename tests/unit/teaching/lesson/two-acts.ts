import { cities } from "../../../../lib/cluster/presets/cities";
import type { SiteId } from "../../../../lib/protocol/ids";
import { conduct } from "../../../../lib/teaching/lesson/conductor";
import type { LessonEvent, Progress } from "../../../../lib/teaching/lesson/events";
import { lessonOf } from "../../../../lib/teaching/lesson/read";
import type { Lesson } from "../../../../lib/teaching/lesson/schema";
import { type LessonCommand, type LessonState, lobby } from "../../../../lib/teaching/lesson/state";
import { aResult } from "../../../pictures/lab-builders";

const say = { predict: "Ask.", break: "Break.", see: "See.", explain: "Explain." };
export const lesson = read({
  name: "Two acts",
  minutes: 10,
  acts: [
    {
      id: "leader-dies",
      title: "The leader dies",
      minutes: 5,
      cluster: { preset: "postgres-async" },
      task: { do: "vote", ask: "Pizza on Friday?", by: "route" },
      traffic: { ratePerSec: 5 },
      say,
      predict: {
        ask: "Is every saved vote still there?",
        answers: ["Yes", "Some are lost", "All are lost"],
        truth: { metric: "lostShare", upTo: [0, 0.99, 1] },
        whyNot: ["Not copied.", "Copied.", "Copied before."],
      },
      break: [
        { do: "partition", groups: [["$leader"]] },
        { afterMs: 3000, do: "crash", site: "$leader", when: { saved: 10, fromCities: 3, byMs: 15_000 } },
      ],
      seeMs: 20_000,
    },
    {
      id: "one-server",
      title: "One server",
      minutes: 5,
      cluster: { preset: "single" },
      task: { do: "vote" },
      say,
    },
  ],
});

export function read(value: unknown): Lesson {
  const result = lessonOf(value);
  if (!result.ok) throw new Error(`${result.error.path}: ${result.error.expected}`);
  return result.value;
}

export const here = cities.slice(0, 5).map(({ id, lat, lon }) => ({ site: id, lat, lon, isBot: false }));
export const tallies = { savedBy: {}, savedByStudents: {} };
export const result = aResult({
  outage: { downMs: 2100 },
  writes: { saved: 300, lost: 80 },
  verdict: { truth: 1 },
});

export function createClass(of: Lesson = lesson) {
  let state: LessonState = lobby;
  return {
    state: () => state,
    /** Applies an event and returns its commands or its error message. */
    send(event: LessonEvent): readonly LessonCommand[] | string {
      const turn = conduct(of, state, event);
      if (!turn.ok) return turn.error;
      state = turn.value.state;
      return turn.value.commands;
    },
    tick(atMs: number, savedBy: Progress["savedBy"] = {}): readonly LessonCommand[] | string {
      return this.send({
        type: "tick",
        atMs,
        progress: { leader: "mumbai" as SiteId, isReady: true, savedBy },
      });
    },
    press(type: "next" | "back" | "skip") {
      return this.send({ type, atMs: 1000, here });
    },
    step: () => state.run?.step ?? null,
  };
}
