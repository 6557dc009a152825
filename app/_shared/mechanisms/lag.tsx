import { formatDuration } from "@/lib/protocol/format";
import { type DiagramProps, Figure, Label } from "./parts";

/** The scale is at least this high, so that a negligible lag looks flat. */
const minScaleMs = 1_000;

function LagDiagram(props: DiagramProps<"lag">) {
  const { points, site } = props.data;
  const name = props.nameOf(site);
  const quarters = [1, 2, 3, 4].map((n) => points[Math.ceil((n * points.length) / 4) - 1]?.lagMs ?? 0);
  const keptGrowing = quarters.slice(1).every((lagMs, i) => lagMs >= (quarters[i] ?? 0) + minScaleMs / 2);
  const caption = keptGrowing
    ? `Writes arrived faster than ${name} could apply them, so its lag kept growing.`
    : `Until ${name} had applied a saved write, its readers could not see it.`;
  return (
    <Figure kind="lag" caption={caption}>
      <LagChart {...props} />
    </Figure>
  );
}

/** One replica's lag against time, with a dashed line at its peak. */
export function LagChart({ data: { site, points, atMs: endMs }, nameOf, own }: DiagramProps<"lag">) {
  const startMs = points[0]?.atMs ?? 0;
  const peakMs = Math.max(...points.map(({ lagMs }) => lagMs));
  const y = (lagMs: number) => 100 - (100 * lagMs) / Math.max(minScaleMs, peakMs);
  const line = points
    .map(({ atMs, lagMs }) => `${(100 * (atMs - startMs)) / (endMs - startMs)},${y(lagMs)}`)
    .join(" ");
  return (
    <div>
      <p className="mb-[0.3em] flex items-baseline justify-between gap-[1em] font-strong">
        <Label text={`Lag at ${nameOf(site)}`} isOwn={site === own} />{" "}
        <span className="whitespace-nowrap">peak {formatDuration(peakMs)}</span>
      </p>
      <svg
        viewBox="0 0 100 100"
        preserveAspectRatio="none"
        aria-hidden="true"
        className="h-[7.5em] w-full overflow-visible fill-none *:[vector-effect:non-scaling-stroke]"
      >
        <polygon points={`0,100 ${line} 100,100`} className="fill-replica opacity-15" />
        <path
          d={`M0 ${y(peakMs)}H100`}
          strokeWidth="0.06em"
          strokeDasharray="0.3em"
          className="stroke-outline"
        />
        <path d="M0 0V100H100" strokeWidth="0.06em" className="stroke-text" />
        <polyline points={line} strokeWidth="0.18em" strokeLinejoin="round" className="stroke-replica" />
      </svg>
      <p className="mt-[0.3em] flex justify-between text-[0.9em] text-muted">
        <span>0</span> <span>time</span> <span>{Math.round((endMs - startMs) / 1000)} s</span>
      </p>
    </div>
  );
}

export const lagDiagrams = { lag: LagDiagram };
