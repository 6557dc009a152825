import type { MarkVariant, SiteState } from "../site/site-state";

/** A city as the map draws it. The map knows nothing about labs, pods or lessons. */
export type MapCity = {
  readonly id: string;
  readonly name: string;
  readonly lat: number;
  readonly lon: number;
  readonly state: SiteState;
  readonly variant?: MarkVariant | undefined;
  /** Screen-reader description, such as "Mumbai, primary, epoch 3". */
  readonly description: string;
  /** Shown instead of the name, such as "London (primary)". */
  readonly label?: string;
  /** Enlarges the marker and label of the city involved in the latest event. */
  readonly isHighlighted?: boolean;
  /** Bots are labelled in italics. */
  readonly isBot?: boolean;
  /** Clients in a city that also has a site. Shown after the name, such as "Lima +7". */
  readonly clients?: number;
  /** Students in a city without a site. Shown in the marker. */
  readonly headcount?: number;
  /** The load of a running site with a capacity, shown as a gauge. Null while there is no recent reading. */
  readonly loadPct?: number | null;
};

/** A label keeps the width of this text free for its gauge. */
export const gaugePlaceholder = " 000%";

/** A highlighted label is a sentence, such as "Lima is down", so it takes no count. */
export const clientsSuffix = ({ clients = 0, isHighlighted }: MapCity) =>
  clients === 0 || isHighlighted === true ? "" : ` +${clients}`;

export type MapLink = {
  readonly from: string;
  readonly to: string;
  /**
   * `replication`: replica to primary, or between two sites that both accept writes.
   * `waiting`: replica or client to a primary that is down or cannot write.
   * `client`: client to the site that saved its latest write, or coordinator to primary.
   * `cut`: a replication link that has been cut.
   */
  readonly kind: "replication" | "waiting" | "client" | "cut";
  /** It starts at the clients of a city that also has a site, and not at that site. */
  readonly isBesideSite?: boolean;
  /** The ends that are sending data over a replication link. */
  readonly senders?: readonly string[];
};

export type MapHeartbeat = { readonly site: string; readonly isOverdue: boolean };

/** One side of a network partition. */
export type MapSide = {
  readonly name: string;
  readonly cities: readonly string[];
  /** A side that cannot write is drawn dark. */
  readonly canWrite: boolean;
  /** A large number and its unit, such as 14 "votes" or 2 "of the 5 voters". */
  readonly figure?: { readonly value: string; readonly unit: string };
  /** Its figure is out of date, and only keeps its room while the rift closes. */
  readonly isHealed?: boolean;
  /**
   * Space reserved for the page's own text, in label heights: top left for the first side, bottom left for the last.
   */
  readonly reserved?: { readonly width: number; readonly height: number };
};

/** Space left for text at each edge of the map, in label heights (the font size of a city's name). */
export type MapMargins = {
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
  readonly left: number;
};

/** Marker radius relative to a replica's. */
export const markScale: Record<SiteState, number> = {
  primary: 1.68,
  replica: 1,
  learner: 1,
  customer: 1.1,
  syncing: 1,
  suspect: 1,
  diverged: 1,
  dead: 1,
  empty: 0.8,
};
/** Radius of each marker shape in its own SVG units. */
export const markRadius: Record<SiteState, number> = {
  primary: 13.2,
  replica: 9,
  learner: 5.4,
  customer: 8.4,
  syncing: 10.5,
  suspect: 11.8,
  diverged: 11.5,
  dead: 10,
  empty: 8.6,
};

/** A partition with more sides than this is drawn on an unbroken map. */
export const maxDrawnSides = 4;
