import { seconds } from "@/lib/protocol/format";
import type { PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { cx } from "../ui/cx";

/** Margins for a map that has the card above it, in label heights. */
export const marginsBelowOutageCard = { top: 4, right: 2.5, bottom: 3, left: 2.5 };

type Pod = Pick<PodSnapshot, "outage" | "situation">;

/** The timer shown until a write is acknowledged again. A site that no client is using may still be writable. */
export function OutageCard({
  pod: { outage, situation },
  atMs,
  isCompact = false,
}: {
  readonly pod: Pod;
  readonly atMs: number;
  /** One line even on a wide screen, where the map shares its width. */
  readonly isCompact?: boolean;
}) {
  if (outage === null || outage.firstOkMs !== null || outage.wasInterrupted) return null;
  const forMs = Math.max(0, atMs - outage.lastOkMs);
  return (
    <div
      role="alert"
      className={cx(
        "pointer-events-none absolute top-3 left-6 flex items-baseline gap-3 rounded-2xl bg-outage px-4 py-2 text-outage-ink ring-1 ring-outline max-lg:left-4",
        !isCompact && "lg:block lg:rounded-3xl lg:px-6.5 lg:pt-4 lg:pb-5",
      )}
    >
      <p className="font-strong text-title">
        {situation.is === "outage" ? "Nobody can write" : "No writes saved"}
      </p>
      <p
        className={cx(
          "font-strong tabular-nums",
          isCompact ? "text-title" : "text-display max-lg:text-title",
        )}
        aria-hidden="true"
      >
        {(forMs / 1000).toFixed(1)}
        <small className="text-[0.55em]"> s</small>
      </p>
      <p className="sr-only">For {seconds(forMs)}</p>
    </div>
  );
}
