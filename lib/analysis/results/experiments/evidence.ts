import type { SiteId } from "../../../protocol/ids";
import type { ExperimentFigures } from "../../../protocol/lab/experiment";
import type { Mechanism } from "../../../protocol/lab/mechanism";
import type { ActEvidence } from "../act-metrics";
import type { DroppedVote } from "../votes";

/** Its pictures are costly, so they are drawn on demand. */
export type FoundExperiment = {
  readonly figures: ExperimentFigures;
  readonly draw: () => readonly Mechanism[];
};

export type Evidence = Pick<
  ActEvidence,
  "cities" | "history" | "changes" | "judge" | "partitions" | "votes" | "saved" | "mechanisms"
> & {
  readonly nowMs: number;
  readonly uploading: readonly SiteId[] | undefined;
  readonly dropped: () => readonly DroppedVote[];
};
