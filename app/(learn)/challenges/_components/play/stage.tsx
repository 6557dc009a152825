import { type ComponentProps, type ReactNode, useState } from "react";
import { OutageCard } from "@/app/_shared/player/outage-card";
import { cx } from "@/app/_shared/ui/cx";
import { frameAt } from "@/lib/simulator/playback/playhead";
import { moveAtMs } from "@/lib/teaching/challenge/attempt";
import { maxMoves } from "@/lib/teaching/challenge/schema";
import type { Simulation } from "./attempt-worker";
import { stageColumn } from "./board";
import { ClusterBoard } from "./cluster-board";

type Playback = { readonly simulation: Simulation | null; readonly atMs: number };

/** The moves that have begun. `change` is null until a move's turn is over. */
function turnsOf({ simulation, atMs }: Playback) {
  if (simulation === null) return [];
  const { challenge, moves } = simulation.attempt;
  return moves
    .filter((_, i) => atMs >= moveAtMs(challenge, i))
    .map(({ label }, i) => {
      const endMs = moveAtMs(challenge, i + 1);
      return { label, endMs, change: atMs >= endMs ? (simulation.verdict.changes[i] ?? "") : null };
    });
}

type Props = Playback &
  Partial<Pick<ComponentProps<typeof ClusterBoard>, "renderMoves">> & { readonly banner?: ReactNode };

/** The board at the playhead, and the moves so far. Once the run is over, selecting a move goes back to it. */
export function Stage({ banner, renderMoves = () => null, ...playback }: Props) {
  const { simulation, atMs } = playback;
  const isOver = atMs === simulation?.frames.at(-1)?.atMs;
  const [selectedMs, select] = useState<number | null>(null);
  if (!isOver && selectedMs !== null) select(null);
  const frame = frameAt(simulation?.frames ?? [], selectedMs ?? atMs);
  const turns = turnsOf(playback);
  const last = turns.at(-1);
  const selection =
    selectedMs === null ? "a move to see the cluster after it" : "it again to return to the end";
  const hint = isOver ? `Select ${selection}.` : "Time is paused between moves.";
  return (
    <section
      aria-label="Cluster"
      className={`${stageColumn} top-0 flex flex-col lg:sticky lg:h-page lg:overflow-y-auto`}
    >
      {banner}
      <p
        role="status"
        hidden={isOver}
        className="top-0 z-10 min-h-24 border-b border-line bg-surface px-5 py-1.5 text-note max-lg:portrait:tall:sticky lg:sr-only"
      >
        <b className="block font-strong">
          {last ? `Move ${turns.length} of ${maxMoves}: ${last.label}. ` : "No moves yet. "}
        </b>
        {last ? last.change : "Time is paused."}
      </p>
      {simulation === null || frame === undefined ? (
        <p className="grid min-h-52 flex-1 place-items-center text-muted">Starting the simulation…</p>
      ) : (
        <div className="relative flex-1 px-3 pt-11 pb-3 text-base max-lg:tall:**:scroll-my-28 lg:px-10">
          {/* The move's own announcement covers an outage; the timer would interrupt it on every frame. */}
          <div aria-hidden="true" className="absolute inset-x-0 top-0 origin-top-left scale-65 lg:left-6">
            <OutageCard isCompact pod={frame.pod} atMs={frame.pod.nowMs} />
          </div>
          {frame.isRepaired && (
            <p className="absolute top-3 px-[0.7em] font-strong">After the faults were repaired</p>
          )}
          <ClusterBoard challenge={simulation.attempt.challenge} frame={frame} renderMoves={renderMoves} />
        </div>
      )}
      <div
        className={cx(
          "border-t border-line bg-surface px-5 py-3 text-note lg:px-10",
          !isOver && "max-lg:hidden",
        )}
      >
        <ol aria-label="Moves played" className="flex gap-2.5 leading-snug text-muted max-lg:flex-col">
          {turns.map(({ label, change, endMs }, i) => (
            <li key={endMs} className="grid lg:grow lg:basis-0">
              <button
                type="button"
                disabled={!isOver}
                aria-pressed={isOver ? endMs === selectedMs : undefined}
                className="flex flex-col rounded-2xl border border-outline px-3 py-2 text-left enabled:hover:bg-sunken aria-pressed:border-text aria-pressed:inset-ring-2 aria-pressed:inset-ring-text"
                onClick={() => select(endMs === selectedMs ? null : endMs)}
              >
                <b className="font-strong text-text">
                  {i + 1}. {label}
                </b>{" "}
                {change ?? "Playing…"}
              </button>
            </li>
          ))}
        </ol>
        <p className="mt-2 text-muted">{hint}</p>
      </div>
    </section>
  );
}
