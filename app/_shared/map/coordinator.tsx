import type { Layout } from "./layout";
import type { MapHeartbeat } from "./types";

/** The band below the cities that the coordinator takes, in label heights. */
export const coordinatorHeight = 1.7;

type Props = {
  readonly heartbeats: readonly MapHeartbeat[];
  readonly layout: Layout;
  readonly x: number;
  readonly y: number;
  readonly em: number;
};

/** The coordinator, with a line from each site. A line whose heartbeats are overdue stops halfway, at a cross. */
export function Coordinator({ heartbeats, layout, x, y, em }: Props) {
  const arm = em * 0.3 * layout.scale;
  return (
    <g strokeLinecap="round" strokeWidth={em * 0.04} className="fill-none stroke-muted">
      {heartbeats.map(({ site, isOverdue }) => {
        const spot = layout.spots.get(site);
        if (spot === undefined) return null;
        const end = isOverdue ? `${(spot.x + x) / 2} ${(spot.y + y) / 2}` : `${x} ${y}`;
        const line = `M${spot.x} ${spot.y}L${end}`;
        const cross = `M${end}m${-arm} ${-arm}l${2 * arm} ${2 * arm}m0 ${-2 * arm}l${-2 * arm} ${2 * arm}`;
        return (
          <g key={site}>
            <path d={line} strokeOpacity={0.6 * layout.scale ** 2} />
            {isOverdue ? (
              <path d={cross} strokeWidth={arm / 2} className="stroke-text" />
            ) : (
              <path d={line} pathLength="1" strokeWidth={arm} className="in-transit" />
            )}
          </g>
        );
      })}
      <rect
        x={x - 8 * em}
        y={y - 0.7 * em}
        width={16 * em}
        height={1.4 * em}
        rx={0.4 * em}
        className="fill-surface"
      />
      <text x={x} y={y + 0.3 * em} textAnchor="middle" fontSize={0.9 * em} className="fill-text stroke-none">
        <tspan className="font-strong">Coordinator</tspan> listens for heartbeats
      </text>
    </g>
  );
}
