import type { ClusterPatch } from "../protocol/cluster";
import data from "./exercises.json" with { type: "json" };

/** A merge to be written: the task, a first try, and the functions from which a phone chooses. */
export type Exercise = {
  readonly id: string;
  readonly title: string;
  /** The standard name of what the exercise teaches. */
  readonly concept: string;
  readonly task: string;
  /** The function that stands in the editor at first. */
  readonly start: string;
  /** Four to choose from where nobody can type; the first is right, unless no function is. */
  readonly answers: readonly { readonly name: string; readonly code: string }[];
  /** Where no merge keeps the promise: what does, and it has its price. */
  readonly cure: { readonly name: string; readonly how: string; readonly cluster: ClusterPatch } | null;
  /** What one knows afterwards, and the word that engineers have for it. */
  readonly principle: { readonly text: string; readonly called: string; readonly name: string };
};

/** In the order in which they teach: each needs what the ones before it have shown. */
export const exercises = data as readonly Exercise[];
