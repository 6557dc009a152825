/** Where the wires run, given where the page has laid out their ends. In pixels. */

export type Point = readonly [x: number, y: number];
export type Box = {
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly bottom: number;
};
type End = Box & { readonly index: number };
/** `count` is the number of sites, and `height` that of the drawing. */
export type Route = (
  from: End,
  to: End,
  space: { readonly count: number; readonly height: number; readonly rows: number },
) => readonly Point[];

const xAt = ({ left, width }: Box, share: number) => left + width * share;

/** Two sites side by side, with a wire for each direction. */
export const routeAcross: Route = (from, to) => {
  const y = from.top + (from.bottom - from.top) * (0.3 + 0.4 * from.index);
  return [
    [xAt(from, to.index), y],
    [xAt(to, from.index), y],
  ];
};

/** Below one row of sites, or between two rows of two. Both directions share a wire. */
export const routeAround: Route = (from, to, space) => {
  if (from.index > to.index) return routeAround(to, from, space).toReversed();
  return (space.rows > 1 ? betweenRows : belowRow)(from, to, space);
};

/** Longer wires run lower, and those that cannot overlap share a lane. */
const belowRow: Route = (a, b, { count, height }) => {
  const lanesUpTo = (span: number): number =>
    span === 0 ? 0 : Math.min(span, count - span) + lanesUpTo(span - 1);
  const span = b.index - a.index;
  const lane = lanesUpTo(span - 1) + (a.index % span) + 1;
  const y = a.bottom + ((height - a.bottom) * lane) / (lanesUpTo(count - 1) + 0.6);
  const offset = (count / 2 - span) / (2 * count);
  return stepped([xAt(a, 0.5 + offset), a.bottom], y, [xAt(b, 0.5 - offset), b.bottom]);
};

const lanePx = 9;

/** Keeps to the edges of the gap, because the timers are in its middle. */
const betweenRows: Route = (a, b) => {
  const port = (end: End, inset: number): Point => [
    xAt(end, end.index % 2 === 0 ? inset : 1 - inset),
    end.index < 2 ? end.bottom : end.top,
  ];
  if (b.index - a.index === 2) return [port(a, 0.16), port(b, 0.16)];
  if (a.top === b.top)
    return stepped(port(a, 0.4), a.index === 0 ? a.bottom + lanePx : a.top - lanePx, port(b, 0.4));
  return stepped(port(a, 0.24), a.index === 0 ? b.top - 2 * lanePx : a.bottom + 2 * lanePx, port(b, 0.32));
};

const stepped = (start: Point, y: number, end: Point): readonly Point[] => [
  start,
  [start[0], y],
  [end[0], y],
  end,
];

export function routeToCoordinator(site: Box, coordinator: Box): readonly Point[] {
  const x = Math.min(Math.max(xAt(site, 0.5), xAt(coordinator, 0.08)), xAt(coordinator, 0.92));
  return site.top > coordinator.top
    ? [
        [x, site.top],
        [x, coordinator.bottom],
      ]
    : [
        [x, site.bottom],
        [x, coordinator.top],
      ];
}

/** The corners of the first `share` of a path, each with how far along the whole path it lies. */
export function follow(path: readonly Point[], share: number): readonly { at: Point; share: number }[] {
  const legs = path.map((end, i) => {
    const start = path[i - 1] ?? end;
    return { start, end, length: Math.hypot(end[0] - start[0], end[1] - start[1]) };
  });
  const total = legs.reduce((sum, { length }) => sum + length, 0) || 1;
  let done = 0;
  return legs.flatMap(({ start: [x, y], end, length }) => {
    if (done >= share) return [];
    const part = Math.min(1, ((share - done) * total) / length);
    done = Math.min(share, done + length / total);
    return { at: [x + (end[0] - x) * part, y + (end[1] - y) * part] as const, share: done };
  });
}
