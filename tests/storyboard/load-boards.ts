import { loadLesson } from "./load-lesson";
import { playBoards, type StoryOptions } from "./play";

/** Plays the load lesson. Only its last act needs a large class. */
export async function playLoadBoards(cities?: StoryOptions["cities"]) {
  const lesson = { ...loadLesson, acts: loadLesson.acts.slice(0, -1) };
  return [
    ...(await playBoards({ lesson, students: 3, seed: 7, cities })),
    ...(await playBoards({ lesson: loadLesson, students: 40, seed: 7, acts: ["forty"] })),
  ];
}
