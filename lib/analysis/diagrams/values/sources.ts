import type { Side } from "../../../cluster/faults/sides";
import type { Values } from "../../../protocol/lab/values";
import type { OpFilter } from "../../history/uncounted-requests";
import type { Judge } from "../../history/writes/judge";
import type { Divergence } from "../../history/writes/sides";
import type { Write } from "../../history/writes/write";
import type { AckedWrite } from "../../results/by-side";
import type { Mechanisms } from "../mechanisms/mechanisms";

/** The pod's trackers. The live board and the result read the same ones. */
export type ValueSources = {
  readonly judge: Judge;
  readonly mechanisms: Mechanisms;
  readonly saved: ReadonlyMap<string, AckedWrite>;
  readonly divergence: Divergence | null;
  readonly isUncounted: OpFilter;
  readonly rule: string;
};

export type Versions = Pick<Values, "versions" | "merged" | "resolution">;

/** The writes that one side made apart. */
export type Branch = Side & { readonly writes: readonly Write[] };

/** True once the partition has healed, and each side's writes have begun to arrive at another. */
export function hasMerged({ partition }: Divergence, branches: readonly Branch[]): boolean {
  const hasCrossed = ({ sites, writes }: Branch) =>
    (writes.at(-1)?.holders.keys() ?? []).some((holder) => !sites.some((site) => site === holder));
  return (
    partition.healedMs !== null && branches.every((each) => each.writes.length === 0 || hasCrossed(each))
  );
}
