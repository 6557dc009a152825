import { servedSteps } from "@/lib/simulator/playback/time";

const barHeight = 26;

export const availabilityLabel = "Who can write";

/** Write availability over time; a black bar means that nobody could write. A run in progress fills only a part. */
export function AvailabilityStrip({
  served,
  className = "h-6.5 w-full",
}: {
  readonly served: readonly number[];
  readonly className?: string;
}) {
  return (
    <svg
      viewBox={`0 0 ${servedSteps * 4} ${barHeight}`}
      preserveAspectRatio="none"
      role="img"
      className={`block ${className}`}
    >
      <title>{availabilityLabel}</title>
      <path d={barsOf(served, isUnavailable)} className="fill-text" />
      <path d={barsOf(served, (share) => !isUnavailable(share))} className="fill-replica" />
    </svg>
  );
}

const isUnavailable = (share: number) => share < 0.01;

/**
 * One SVG path for all bars of a colour. With thirty strips on a page, separate elements would number two thousand.
 */
function barsOf(served: readonly number[], includes: (share: number) => boolean): string {
  const bars = served.map((share, i) => {
    if (Number.isNaN(share) || !includes(share)) return "";
    const [width, height] = isUnavailable(share) ? [4, 4] : [3.2, Math.max(5, share * barHeight)];
    return `M${i * 4} ${barHeight}v${-height}h${width}v${height}z`;
  });
  return bars.join("");
}
