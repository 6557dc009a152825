import type { Cluster } from "../../../protocol/cluster";
import type { Mechanism } from "../../../protocol/lab/mechanism";
import type { OpFilter } from "../../history/uncounted-requests";
import type { ActEvidence } from "../../results/act-metrics";
import type { ClassResult } from "../../results/class-result";
import type { Mechanisms } from "./mechanisms";

export type PictureEvidence = ActEvidence & { readonly mechanisms: Mechanisms };

/** What a picture is drawn from: the pod's trackers, the act's plan and the result that the class sees. */
export type RunRecord = PictureEvidence & {
  readonly cluster: Cluster;
  readonly result: ClassResult;
  /** False for the requests that the result leaves out: late ones and, usually, background traffic. */
  readonly isShown: OpFilter;
};

export type Picture = {
  /** Its name in the lesson editor. */
  readonly label: string;
  /** Null if the run lacks what the picture is meant to show. */
  readonly draw: (run: RunRecord) => Mechanism | null;
};
