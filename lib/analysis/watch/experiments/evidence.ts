import type { SiteId } from "../../../protocol/ids";
import type { ExperimentFigures } from "../../../protocol/lab/experiment";
import type { Mechanism } from "../../../protocol/lab/mechanism";
import type { PictureEvidence } from "../../diagrams/mechanisms/picture";
import type { DroppedVote } from "../../results/votes";

/** Its pictures are costly, so they are drawn on demand. */
export type FoundExperiment = {
  readonly figures: ExperimentFigures;
  /** Any later event may change it. */
  readonly isSettling?: boolean;
  readonly draw: () => readonly Mechanism[];
};

/** A failover or a healed partition. Its fields are cheap to find, and change if its result may have. */
export type Candidate = Span & {
  /** Null if there is no result, or none yet. */
  readonly derive: () => FoundExperiment | null;
};

/** What tells one experiment from another. */
export type Span = Pick<ExperimentFigures, "fromMs" | "toMs"> &
  ({ readonly kind: "failover" } | { readonly kind: "merge"; readonly isInjected: boolean });

export type Evidence = Pick<
  PictureEvidence,
  | "nameOf"
  | "history"
  | "changes"
  | "judge"
  | "partitions"
  | "votes"
  | "saved"
  | "partitionVotes"
  | "isOffTask"
  | "mechanisms"
> & {
  readonly nowMs: number;
  /** The sites in contact whose traces have yet to reach a time, or their return if they were away then. */
  readonly uploading: (untilMs: number) => readonly SiteId[];
  readonly dropped: (fromMs?: number) => readonly DroppedVote[];
};
