import { cx } from "@/app/_shared/ui/cx";
import { formatCount } from "@/lib/protocol/format";
import { votesKey } from "@/lib/protocol/lab/holding";
import type { RunningSeat } from "@/lib/tab/view-model";
import type { SeatPartition } from "./situation";

/** A site reads its own copy. A client, or a site that does not store the votes, is told that of a site on its side. */
function sideTotalOf(view: RunningSeat, { mine }: SeatPartition): number | null {
  const own = view.part === "site" ? view.engine.keys[votesKey]?.value : undefined;
  if (typeof own === "number") return own;
  return view.sideTotals?.find(({ site }) => mine.cities.includes(site))?.total ?? null;
}

/**
 * The votes on this side of a partition, large enough to read from the other side of the room. The number shrinks
 * rather than move the Vote button.
 */
export function SideTotal({ view, cut }: { readonly view: RunningSeat; readonly cut: SeatPartition }) {
  const total = sideTotalOf(view, cut);
  const { saved, isSinceReturn } = view.ownVotes;
  return (
    <div
      data-side-total
      className={cx(
        "overflow-hidden text-words leading-5.5 [container-type:size]",
        total !== null && "basis-54",
        total !== null && isSinceReturn ? "min-h-24" : "min-h-18",
      )}
    >
      {total !== null && (
        <p>
          <b
            translate="no"
            className="block leading-none font-[650] tracking-[-0.05em] tabular-nums"
            style={{
              fontSize: `min(9rem, ${160 / String(total).length}cqw, max(1.75rem, 100cqh - 4.25rem))`,
            }}
          >
            {total}
          </b>{" "}
          {total === 1 ? "vote" : "votes"} on your side.{" "}
          {/* After a return, the student's own count needs this line. */}
          {!isSinceReturn && (
            <span className="[@container(height<7rem)]:hidden">Compare with somebody on another side.</span>
          )}
        </p>
      )}{" "}
      <p className="font-strong">
        {`You have saved ${formatCount(saved, "vote")}${isSinceReturn ? " since you came back" : ""}.`}
      </p>
    </div>
  );
}
