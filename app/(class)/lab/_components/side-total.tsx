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

/** The votes on this side of a partition, large enough to read from the other side of the room. */
export function SideTotal({ view, cut }: { readonly view: RunningSeat; readonly cut: SeatPartition }) {
  const total = sideTotalOf(view, cut);
  const own = view.ownVotes;
  return (
    <div data-side-total className="shrink-0 pt-2 text-words leading-snug">
      {total !== null && (
        <p>
          <b
            translate="no"
            className="block text-[min(8.5rem,26vw,14*var(--vh))] leading-none font-[650] tracking-[-0.05em] tabular-nums framed:text-5xl"
          >
            {total}
          </b>{" "}
          {total === 1 ? "vote" : "votes"} on your side.{" "}
          <span className="short:hidden framed:hidden">Compare with somebody on another side.</span>
        </p>
      )}{" "}
      <p className="font-strong">
        {`You have saved ${formatCount(own.saved, "vote")}${own.isSinceReturn ? " since you came back" : ""}.`}
      </p>
    </div>
  );
}
