import { ok, type Result } from "../../kernel/result";
import type { PodSnapshot } from "../../protocol/lab/snapshot";
import { createRecordedRun } from "../../simulator/playback/recorded-run";
import type { Lesson } from "../lesson/schema";
import { playAct } from "./play";

/** A preview of one run of an act. */
export type ActPreviewData = {
  /** Write availability over the act. */
  readonly served: readonly number[];
  readonly downMs: number;
  /** The pod snapshot at the most severe moment. */
  readonly snapshot: PodSnapshot;
};

/** Simulates an act once for the lesson editor's preview. */
export function previewAct(
  lesson: Lesson,
  index: number,
  options: { readonly seed: number; readonly students: number },
): Result<ActPreviewData, string> {
  const played = playAct(lesson, index, options);
  if (!played.ok) return played;
  const { header, events, report } = played.value;
  const { replay, frames } = createRecordedRun({ header: { ...header, config: report.config }, events });
  const { result } = replay;
  const snapshots = frames().map(({ snapshot }) => snapshot);
  const worst = snapshots.reduce(
    (best, snapshot, i) => (severityOf(snapshot) > severityOf(snapshots[best]) ? i : best),
    0,
  );
  return ok({
    served: result.served,
    downMs: result.downMs,
    snapshot: snapshots[worst] as PodSnapshot,
  });
}

/** Ranks snapshots: an outage counts most, then a partition, then each crashed site. */
function severityOf(snapshot: PodSnapshot | undefined): number {
  if (snapshot === undefined) return 0;
  const isInOutage = snapshot.situation.is === "outage";
  const crashedSites = snapshot.sites.filter(({ presence }) => presence === "crashed").length;
  return Number(isInOutage) * 100 + snapshot.sides.length * 10 + crashedSites;
}
