import { afterEach, describe, expect, test, vi } from "vitest";
import { listStoredLessons } from "../../app/(teach)/_shared/lesson-drafts/lesson-storage";
import { lessonInLink } from "../../app/(teach)/_shared/lesson-drafts/link";
import { readSource } from "../../lib/teaching/lesson/files/lesson-file";
import { released, releasesSince, storageWith } from "./released";

type ReleasedLessons = {
  /** Lessons edited in one browser, newest first. */
  readonly lessons: readonly {
    readonly id: string;
    /** The file that Save downloaded. */
    readonly yaml: string;
    /** The editor opens JSON files but saves only YAML, so this is the JSON of its stored draft. */
    readonly json: string;
    readonly link: string;
    /** The lesson as the release parsed it, with defaults filled in. */
    readonly lesson: object;
  }[];
  readonly localStorage: Readonly<Record<string, string>>;
};

const intact = (lesson: object) => ({ ok: true, value: { lesson, problems: [] } });

afterEach(() => void vi.unstubAllGlobals());

describe.each(releasesSince("b94e576"))("lessons edited in %s", (release) => {
  const { lessons, localStorage } = released<ReleasedLessons>(release, "lessons");

  test.each(["yaml", "json"] as const)("%s files open without loss or repairs", (format) => {
    for (const saved of lessons) expect(readSource(saved[format])).toMatchObject(intact(saved.lesson));
  });

  test("links open without loss or repairs", async () => {
    for (const { link, lesson } of lessons) {
      const { hash } = new URL(link, "http://lab.test");
      expect(await lessonInLink(hash.slice(1))).toMatchObject(intact(lesson));
    }
  });

  test("drafts in localStorage keep their ids, order and content", () => {
    vi.stubGlobal("localStorage", storageWith(localStorage));
    expect(listStoredLessons()).toMatchObject(lessons.map(({ id, lesson }) => ({ id, lesson })));
  });
});
