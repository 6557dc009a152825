import type { SiteId } from "../../../protocol/ids";
import type { ExperimentFigures } from "../../../protocol/lab/experiment";
import type { Mechanism } from "../../../protocol/lab/mechanism";
import type { Outage } from "../../../protocol/lab/snapshot";
import type { PictureEvidence } from "../../diagrams/mechanisms/picture";
import type { Interval } from "../../history/interval";
import type { DroppedVote } from "../../results/votes";
import type { WriteRequest } from "./requests";

/** Its pictures are costly, so they are drawn on demand. */
export type FoundExperiment = {
  readonly figures: ExperimentFigures;
  /** Sites that are in contact have yet to agree, so it is too early to show. */
  readonly isSettling?: boolean;
  readonly draw: () => readonly Mechanism[];
};

/** A fault that has ended. Its fields are cheap to find, and change if its result may have. */
export type Candidate = Span & {
  /** Null if there is no result, or none yet. */
  readonly derive: () => FoundExperiment | null;
};

/** What tells one experiment from another. A late trace may turn a partition into a merge. */
export type Span = Interval & {
  readonly kind: Exclude<ExperimentFigures["kind"], "merge"> | "joint";
  readonly isInjected: boolean;
};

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
  /** In the order in which they began. */
  readonly requests: readonly WriteRequest[];
  /** When the oldest write that still waits for its answer was made. */
  readonly pendingSinceMs: number;
  readonly outages: readonly Outage[];
  /** The sites in contact whose traces have yet to reach a time, or their return if they were away then. */
  readonly uploading: (untilMs: number) => readonly SiteId[];
  readonly dropped: (fromMs?: number) => readonly DroppedVote[];
};

/** **Heal everything** restarts the sites once the others have confirmed, which may take two seconds. */
const sameRepairMs = 3_000;

export const overlap = (a: Interval, b: Interval) => a.fromMs < b.toMs && b.fromMs < a.toMs;

/** Faults that one repair ended are one experiment. */
export const endTogether = (a: Interval, b: Interval) =>
  overlap(a, b) && Math.abs(a.toMs - b.toMs) <= sameRepairMs;

/** A late trace may move either end of an experiment, or join two absences into one. */
export function isRecordOf(span: Span, { kind, fromMs, result, isInjected }: ExperimentFigures): boolean {
  const known = { fromMs, toMs: result.untilMs };
  if (span.kind === "joint" || result.joint) return span.kind === "joint" && span.fromMs === fromMs;
  if (span.kind !== (kind === "merge" ? "partition" : kind)) return false;
  if (span.kind === "failover") return span.toMs === known.toMs;
  return span.kind === "fault"
    ? endTogether(span, known)
    : span.isInjected === isInjected && overlap(span, known);
}
