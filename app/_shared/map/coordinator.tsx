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

/** The coordinator, with a line from each site. A site whose heartbeats are overdue has a ring instead. */
export function Coordinator({ heartbeats, layout, x, y, em }: Props) {
  const dotSize = em * 0.3 * layout.scale;
  return (
    <g strokeLinecap="round" strokeWidth={em * 0.04} className="fill-none stroke-muted">
      {heartbeats.map(({ site, isOverdue }) => {
        const spot = layout.spots.get(site);
        if (spot === undefined) return null;
        if (isOverdue)
          return (
            <circle
              key={site}
              cx={spot.x}
              cy={spot.y}
              r={spot.r + dotSize}
              strokeWidth={dotSize / 2}
              className="stroke-suspect"
            />
          );
        const line = `M${spot.x} ${spot.y}L${x} ${y}`;
        return (
          <g key={site}>
            <path d={line} strokeOpacity={0.6 * layout.scale ** 2} />
            <path d={line} pathLength="1" strokeWidth={dotSize} className="in-transit" />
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
