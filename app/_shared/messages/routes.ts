/** Where the wires run, given where the page has laid out their ends. In pixels. */

export type Point = readonly [x: number, y: number];
export type Box = {
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly bottom: number;
};
/** `index` is its place on the page, in reading order. */
type End = Box & { readonly index: number };
/** `count` is the number of sites, and `width` and `height` are those of the drawing. */
type Space = {
  readonly count: number;
  readonly width: number;
  readonly height: number;
  readonly rows: number;
};
type Path = readonly Point[];
type Route = (from: End, to: End, space: Space) => Path;

export type Routes = {
  readonly between: Route;
  /** Null where there is no room for the wire. */
  readonly toCoordinator?: (site: End, coordinator: Box, space: Space) => Path | null;
};

const xAt = ({ left, width }: Box, share: number) => left + width * share;
const yAt = ({ top, bottom }: Box, share: number) => top + (bottom - top) * share;

/** Two sites side by side, with a wire for each direction. */
export const acrossGap: Routes = {
  between(from, to) {
    const y = yAt(from, 0.3 + 0.4 * from.index);
    return [
      [xAt(from, to.index), y],
      [xAt(to, from.index), y],
    ];
  },
};

/** Both directions share the wire that `route` lays from the earlier site to the later. */
const shared =
  (route: Route): Route =>
  (from, to, space) =>
    from.index < to.index ? route(from, to, space) : route(to, from, space).toReversed();

/** Below one row of tabs, or between two rows of two. */
export const aroundTabs: Routes = {
  between: shared((a, b, space) => (space.rows > 1 ? betweenRows : belowRow)(a, b, space)),
  toCoordinator: (site, coordinator, { rows }) =>
    rows > 1
      ? null
      : [
          [xAt(site, 0.5), site.top],
          [xAt(site, 0.5), coordinator.bottom],
        ],
};

/** A board's row stands this far inside its panel. */
const rowInsetPx = 12;

/** In the margins of a board: replication on the right, and heartbeats on the left. */
export const besideBoard: Routes = {
  between: shared((a, b, { count, width }) => {
    const { depth, offset } = laneOf(a, b, count);
    const edge = xAt(a, 1) + rowInsetPx;
    const x = edge + (width - edge) * depth;
    const [start, end] = [yAt(a, 0.5 + offset), yAt(b, 0.5 - offset)];
    return [
      [edge, start],
      [x, start],
      [x, end],
      [edge, end],
    ];
  }),
  toCoordinator(site, coordinator, { count }) {
    const edge = site.left - rowInsetPx;
    const x = (edge * (count - site.index)) / (count + 1);
    return [
      [edge, yAt(site, 0.5)],
      [x, yAt(site, 0.5)],
      [x, coordinator.bottom],
    ];
  },
};

/** Longer wires run further out, and those that cannot overlap share a lane. Both results are shares of the room. */
function laneOf(a: End, b: End, count: number) {
  const lanesUpTo = (span: number): number =>
    span === 0 ? 0 : Math.min(span, count - span) + lanesUpTo(span - 1);
  const span = b.index - a.index;
  const lane = lanesUpTo(span - 1) + (a.index % span) + 1;
  return { depth: lane / (lanesUpTo(count - 1) + 0.6), offset: (count / 2 - span) / (2 * count) };
}

const belowRow: Route = (a, b, { count, height }) => {
  const { depth, offset } = laneOf(a, b, count);
  const y = a.bottom + (height - a.bottom) * depth;
  return stepped([xAt(a, 0.5 + offset), a.bottom], y, [xAt(b, 0.5 - offset), b.bottom]);
};

const lanePx = 13;

/** Neighbours in a row are joined along the gap's edge, which leaves its middle to the diagonals. */
const betweenRows: Route = (a, b) => {
  const port = (end: End, inset: number): Point => [
    xAt(end, end.index % 2 === 0 ? inset : 1 - inset),
    end.index < 2 ? end.bottom : end.top,
  ];
  if (a.top === b.top)
    return stepped(port(a, 0.7), a.index === 0 ? a.bottom + lanePx : a.top - lanePx, port(b, 0.7));
  const inset = a.left === b.left ? 0.14 : 0.3;
  return [port(a, inset), port(b, inset)];
};

const stepped = (start: Point, y: number, end: Point): Path => [start, [start[0], y], [end[0], y], end];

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
