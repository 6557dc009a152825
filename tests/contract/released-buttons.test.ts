import { expect, test } from "vitest";
import { must } from "../../lib/kernel/assert";
import { lessonSnapshot } from "../../lib/teaching/lesson/snapshot";
import { recordingsOf } from "../../server/http/recordings";
import { classReportOf } from "../../server/lab/class/report";
import { foldLab } from "../../server/lab/state";
import { restoreLab } from "../../server/store/restore/lab";
import { released } from "./released";
import { withReleasedNames } from "./released-result";

/** A simulated class whose teacher pressed buttons at random. After each, a stop has what the release's conductor showed. */
type RandomClass = {
  readonly seed: number;
  readonly log: readonly object[];
  readonly stops: readonly {
    readonly events: number;
    readonly isOver: boolean;
    readonly act: { readonly id: string; readonly step: string } | null;
    readonly acts: readonly object[];
    readonly recordings: readonly string[];
  }[];
};

test.each(released<RandomClass[]>("4f7835f1", "random-buttons"))(
  "a class of 4f7835f1 (seed $seed) opens as it was after any button",
  async ({ log, stops }) => {
    for (const { events, isOver, act, acts, recordings } of stops) {
      const rows = log.slice(0, events).map((event) => JSON.stringify(event));
      const lab = foldLab(await restoreLab(rows, null, async () => {}));
      const { lesson, lessonState } = must(lab.class, "a lesson");
      const isRestarted = lessonState.run?.step === "predict" && lessonState.run.isRestarted;
      expect(lessonSnapshot(lesson, lessonState, { progress: null })).toMatchObject({
        isOver,
        act: isRestarted ? { id: act?.id } : act,
      });
      if (act?.step === "break" || act?.step === "see") expect(isRestarted).toBe(true);
      expect(withReleasedNames(classReportOf(lab)?.acts)).toMatchObject(acts);
      expect(recordingsOf(lab).runs.map(({ name }) => name)).toEqual(recordings);
    }
  },
);
