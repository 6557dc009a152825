import type { LinkInfo } from "@/lib/net/link";

/** In degrees. */
type GlobePoint = { readonly lat: number; readonly lon: number };
type Peer = GlobePoint & { readonly link: LinkInfo; readonly name: string; readonly isPrimary: boolean };
export type DialPoint = Peer &
  LabelPosition & {
    readonly x: number;
    readonly y: number;
    /** Follows the name: the round-trip time in ms, or the link's status if it is not up. */
    readonly note: string;
  };
type Dial = {
  readonly points: readonly DialPoint[];
  readonly rings: readonly { readonly ms: number; readonly radius: number }[];
  /** Number of peers omitted for lack of space. */
  readonly left: number;
};

type DialOptions = {
  /** Radius of the outermost ring. */
  readonly radius: number;
  /** Half the available width; labels should stay within it. */
  readonly halfWidth: number;
  /** Font size. */
  readonly fontSize: number;
  /** Maximum number of peers to draw. */
  readonly maxPeers: number;
};

const spreadIterations = 80;

/**
 * Lays out a polar chart of a site's peers: distance is round-trip time, angle is geographic bearing. The primary and
 * unreachable peers take priority, then the nearest.
 */
export function layOutDial(me: GlobePoint, peers: readonly Peer[], options: DialOptions): Dial {
  const { radius } = options;
  const ranked = [...peers].sort((a, b) => rankOf(a) - rankOf(b));
  const shown = ranked.slice(0, options.maxPeers);
  const rings = ringsFor(Math.max(1, ...shown.map(({ link }) => link.rttMs ?? 0)));
  const outer = rings.at(-1) ?? 1;
  const inner = radius * 0.28;
  const angles = spreadAngles(shown.map((peer) => directionOf(me, peer)));
  const ends = shown.map((peer, i) => {
    const angle = angles[i] ?? 0;
    const fraction = peer.link.status === "up" ? quantise((peer.link.rttMs ?? outer) / outer) : 1;
    const length = inner + (radius - inner) * Math.min(1, fraction);
    const note = noteOf(peer.link);
    return {
      ...peer,
      note,
      label: `${peer.name} ${note}`,
      x: Math.cos(angle) * length,
      y: -Math.sin(angle) * length,
    };
  });
  const shownRings = rings.map((ms) => ({ ms, radius: inner + (radius - inner) * (ms / outer) }));
  return {
    points: placeLabels(ends, { ...options, marks: shownRings.map((ring) => ring.radius) }),
    rings: shownRings,
    left: peers.length - shown.length,
  };
}

/** Stops labels from jittering as the round-trip time fluctuates. */
function quantise(share: number): number {
  return Math.round(share * 15) / 15;
}

function noteOf({ status, rttMs }: LinkInfo): string {
  return status === "up" ? String(Math.round(rttMs ?? 0)) : status;
}

function rankOf({ isPrimary, link }: Peer): number {
  if (isPrimary) return -2;
  return link.status === "up" ? (link.rttMs ?? 1e6) : -1;
}

/** Three round values in ms, the outermost at or beyond the slowest round trip. */
function ringsFor(slowestMs: number): number[] {
  const third = slowestMs / 3;
  const power = 10 ** Math.floor(Math.log10(third));
  const step = [1, 2, 2.5, 5, 10].map((n) => n * power).find((n) => n >= third) ?? third;
  return [1, 2, 3].map((n) => Math.round(n * step * 10) / 10);
}

/** The angle on a flat map, going the shorter way round the globe. */
function directionOf(from: GlobePoint, to: GlobePoint): number {
  const east = ((to.lon - from.lon + 540) % 360) - 180;
  return Math.atan2(to.lat - from.lat, east || 0.01);
}

/** Nudges angles apart just enough for their lines to be distinguishable. */
function spreadAngles(wanted: readonly number[]): readonly number[] {
  const gap = Math.min(0.5, (Math.PI * 1.9) / Math.max(1, wanted.length));
  const order = wanted.map((angle, i) => ({ angle, i })).sort((a, b) => a.angle - b.angle);
  for (let iteration = 0; iteration < spreadIterations && order.length > 1; iteration += 1) {
    for (const [n, here] of order.entries()) {
      const next = order[(n + 1) % order.length] ?? here;
      const between = next.angle - here.angle + (n === order.length - 1 ? Math.PI * 2 : 0);
      if (between >= gap) continue;
      here.angle -= (gap - between) / 2;
      next.angle += (gap - between) / 2;
    }
  }
  const angles = [...wanted];
  for (const { angle, i } of order) angles[i] = angle;
  return angles;
}

/** A label's text anchor and vertical centre. */
type LabelPosition = {
  readonly labelX: number;
  readonly labelY: number;
  readonly anchor: "start" | "middle" | "end";
};
type Endpoint = {
  readonly x: number;
  readonly y: number;
  readonly label: string;
  readonly isPrimary: boolean;
};
type Box = { readonly left: number; readonly right: number; readonly top: number; readonly bottom: number };
type LabelArea = {
  readonly halfWidth: number;
  readonly fontSize: number;
  /** The y coordinates of the ring labels, below the centre. */
  readonly marks: readonly number[];
};

const rounds = 3;
/** Penalties for a label position: for what it overlaps, for pointing inwards, and per pixel away from its dot. */
const penalty = { name: 500, edge: 200, dot: 120, mark: 60, line: 40, inwards: 12, away: 0.8 };

/** Gives each label the lowest-cost position around its dot, over several rounds. The primary's label goes first. */
function placeLabels<E extends Endpoint>(
  ends: readonly E[],
  options: LabelArea,
): readonly (E & LabelPosition)[] {
  const order = [...ends.keys()].sort((a, b) => Number(ends[b]?.isPrimary) - Number(ends[a]?.isPrimary));
  const boxes: (Box | null)[] = ends.map(() => null);
  const places: (LabelPosition | null)[] = ends.map(() => null);
  for (let round = 0; round < rounds; round += 1) {
    for (const i of order) {
      const end = ends[i];
      if (end === undefined) continue;
      const names = boxes.flatMap((box, n) => (box === null || n === i ? [] : [box]));
      let minCost = Number.POSITIVE_INFINITY;
      for (const place of candidatePositions(end, options.fontSize)) {
        const box = boxOf(end.label, place, options.fontSize);
        const cost = costOf(box, end, place, { ends, names, options });
        if (cost >= minCost) continue;
        minCost = cost;
        [boxes[i], places[i]] = [box, place];
      }
    }
  }
  return ends.map((end, i) => ({
    ...end,
    ...(places[i] ?? { labelX: end.x, labelY: end.y, anchor: "start" }),
  }));
}

/** Estimates a label's bounding box, with a little padding. */
export function boxOf(label: string, { labelX, labelY, anchor }: LabelPosition, fontSize: number): Box {
  const width = label.length * fontSize * 0.52;
  const left = labelX - { start: 0, middle: width / 2, end: width }[anchor];
  return { left, right: left + width, top: labelY - fontSize * 0.6, bottom: labelY + fontSize * 0.6 };
}

function candidatePositions({ x, y, isPrimary }: Endpoint, fontSize: number): readonly LabelPosition[] {
  const beside = isPrimary ? 22 : 13;
  const over = fontSize * 0.7 + (isPrimary ? 18 : 9);
  const steps = [0, -0.5, 0.5, -1, 1, -1.5, 1.5].map((n) => n * fontSize);
  return [
    ...steps.flatMap((dy): LabelPosition[] => [
      { labelX: x + beside, labelY: y + dy, anchor: "start" },
      { labelX: x - beside, labelY: y + dy, anchor: "end" },
    ]),
    ...[-over, over].flatMap((dy) =>
      [0, -2, 2, -4, 4].map(
        (n): LabelPosition => ({ labelX: x + n * fontSize, labelY: y + dy, anchor: "middle" }),
      ),
    ),
  ];
}

function costOf(
  box: Box,
  { x, y }: Endpoint,
  { labelX, labelY, anchor }: LabelPosition,
  others: { readonly ends: readonly Endpoint[]; readonly names: readonly Box[]; readonly options: LabelArea },
): number {
  const { halfWidth, marks, fontSize } = others.options;
  const overflow = Math.max(0, box.right - halfWidth) + Math.max(0, -halfWidth - box.left);
  const isInwards = anchor !== "middle" && (anchor === "start") === x < 0;
  const touched = others.names.filter((name) => isTouching(box, name)).length;
  const dots = others.ends.filter((end) => isTouching(box, dotBox(end))).length;
  const lines = others.ends.filter((end) => isCrossed(box, end)).length;
  const covered = marks.filter((labelY) =>
    isTouching(box, boxOf("0000", { labelX: 0, labelY, anchor: "middle" }, fontSize)),
  ).length;
  return (
    penalty.name * touched +
    penalty.mark * covered +
    penalty.edge * overflow +
    penalty.dot * dots +
    penalty.line * lines +
    penalty.inwards * Number(isInwards) +
    penalty.away * Math.hypot(labelX - x, labelY - y)
  );
}

function dotBox({ x, y, isPrimary }: Endpoint): Box {
  const radius = isPrimary ? 15 : 6;
  return { left: x - radius, right: x + radius, top: y - radius, bottom: y + radius };
}

export function isTouching(a: Box, b: Box): boolean {
  return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
}

/** Whether the segment from the centre to this endpoint intersects the box (slab method). */
function isCrossed({ left, right, top, bottom }: Box, { x, y }: Endpoint): boolean {
  let [from, to] = [0, 1];
  for (const [d, low, high] of [
    [x, left, right],
    [y, top, bottom],
  ] as const) {
    if (d === 0) {
      if (low > 0 || high < 0) return false;
      continue;
    }
    const [a, b] = [low / d, high / d];
    from = Math.max(from, Math.min(a, b));
    to = Math.min(to, Math.max(a, b));
  }
  return from < to;
}
