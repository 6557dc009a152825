import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { mergeDrafts } from "../../app/(learn)/_shared/drafts/merge-work";
import { listStoredLessons } from "../../app/(teach)/_shared/lesson-drafts/lesson-storage";
import { released, releasesSince, storageWith } from "./released";

/** A browser's draft store, and what the release read from it. */
type ReleasedDrafts = {
  readonly localStorage: Readonly<Record<string, string>>;
  readonly lessons: readonly object[];
  readonly merges: readonly object[];
  readonly progress: object;
};

describe.each(releasesSince("0e7dd0a"))("the draft store of %s", (release) => {
  const { localStorage, lessons, merges, progress } = released<ReleasedDrafts>(release, "drafts");
  beforeEach(() => void vi.stubGlobal("localStorage", storageWith(localStorage)));
  afterEach(() => void vi.unstubAllGlobals());

  test("lessons keep their source text, even if it is invalid", () => {
    expect(listStoredLessons()).toMatchObject(lessons);
  });

  test("merge functions keep their order and revisions", () => {
    expect(mergeDrafts()).toMatchObject(merges);
  });

  test("homework keeps its name, challenges, designs, solved exercises and finished acts", async () => {
    // The store caches what it reads, so this test needs a copy of its own.
    vi.resetModules();
    const { currentProgress } = await import("../../app/(learn)/_shared/progress/store");
    vi.resetModules();
    expect(currentProgress()).toMatchObject(progress);
  });
});
