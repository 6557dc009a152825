import { ok, type Result } from "../../kernel/result";
import type { Lesson } from "../../lesson/schema";
import type { PodPicture } from "../../protocol/lab/picture";
import { createRecordedRun } from "../solo/recorded-run";
import { playAct } from "./play";

/** A preview of one run of an act. */
export type ActShown = {
  /** Write availability over the act. */
  readonly served: readonly number[];
  readonly downMs: number;
  /** The pod snapshot at the most severe moment. */
  readonly picture: PodPicture;
};

/** Simulates an act once for the lesson editor's preview. */
export function showAct(
  lesson: Lesson,
  index: number,
  asked: { readonly seed: number; readonly students: number },
): Result<ActShown, string> {
  const played = playAct(lesson, index, asked);
  if (!played.ok) return played;
  const { header, events, report } = played.value;
  const { replay } = createRecordedRun({ header: { ...header, config: report.config }, events });
  const { pictures, result } = replay;
  const worst = pictures.reduce(
    (best, picture, i) => (badnessOf(picture) > badnessOf(pictures[best]) ? i : best),
    0,
  );
  return ok({
    served: result.served,
    downMs: result.downMs,
    picture: pictures[worst] as PodPicture,
  });
}

/** Ranks snapshots: an outage counts most, then a partition, then each crashed site. */
function badnessOf(picture: PodPicture | undefined): number {
  if (picture === undefined) return 0;
  const isOut = picture.outage !== null && picture.outage.firstOkMs === null;
  const gone = picture.sites.filter(({ status }) => status === "dead").length;
  return Number(isOut) * 100 + picture.sides.length * 10 + gone;
}
