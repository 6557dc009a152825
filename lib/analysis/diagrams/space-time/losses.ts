import type { SiteId } from "../../../protocol/ids";
import type { LostWrite } from "../../../protocol/lab/seat";
import type { OpLifecycle } from "./lifecycles";

/** A group of acknowledged writes lost together, represented by the last of them. */
export type Loss = {
  readonly op: string;
  readonly f: string;
  /** The city that made it. */
  readonly city: SiteId;
  /** The site that acknowledged it, at `savedAtMs`. */
  readonly savedBy: SiteId;
  readonly why: LostWrite["why"];
  readonly savedAtMs: number;
  /** When it was lost or, if the trace does not show that, when the loss was detected. */
  readonly goneAtMs: number;
  /** The size of the group. */
  readonly count: number;
};

/** One site's losses within this window form a group. */
const groupWindowMs = 250;

/** Returns the groups in order of loss. */
export function groupLosses(
  lost: readonly (LostWrite & { readonly city: SiteId })[],
  lifeOf: (op: string) => OpLifecycle | null,
): readonly Loss[] {
  const each = lost.map(({ op, what, city, savedBy, why, savedAtMs, lostAtMs }) => {
    const gone = lifeOf(op)?.gone ?? null;
    const goneAtMs = gone?.atMs ?? lostAtMs;
    return { op, f: what.f, city, savedBy, why, savedAtMs, goneAtMs, count: 1 };
  });
  const losses: Loss[] = [];
  for (const loss of each.sort((a, b) => a.goneAtMs - b.goneAtMs || a.savedAtMs - b.savedAtMs)) {
    const place = losses.findLastIndex(
      (other) => other.savedBy === loss.savedBy && loss.goneAtMs - other.goneAtMs < groupWindowMs,
    );
    const others = losses[place];
    if (others === undefined) losses.push(loss);
    else losses[place] = { ...loss, count: others.count + 1 };
  }
  return losses;
}

/** The index of the loss whose acknowledged-to-lost interval contains `atMs`, or else is nearest to it. */
export function lossAt(losses: readonly Loss[], atMs: number): number {
  const distanceTo = ({ savedAtMs, goneAtMs }: Loss) =>
    savedAtMs <= atMs && atMs <= goneAtMs
      ? 0
      : Math.min(...[savedAtMs, goneAtMs].map((ms) => Math.abs(ms - atMs)));
  const distances = losses.map(distanceTo);
  return Math.max(0, distances.indexOf(Math.min(...distances)));
}
