import type { SiteState } from "../_site/site-state";

/** A city as the map draws it: nothing here knows of labs, pods or lessons. */
export type MapCity = {
  readonly id: string;
  readonly name: string;
  readonly lat: number;
  readonly lon: number;
  readonly state: SiteState;
  /** Its state in words, for whoever hears the map: "Mumbai, primary, epoch 3". */
  readonly says: string;
  /** What is written at it in place of its name: "London (primary)". */
  readonly label?: string;
  /** The newest event has the largest label. */
  readonly isNews?: boolean;
  /** Nobody sits there: its name is slanted. */
  readonly isBot?: boolean;
};

export type MapLink = {
  readonly from: string;
  readonly to: string;
  /**
   * `copies`: a copy follows its leader. `waits`: that leader is gone. `serves`: a customer and the city that
   * holds everything. `cut`: somebody cut it.
   */
  readonly look: "copies" | "waits" | "serves" | "cut";
};

/** One part of a cut network. */
export type MapSide = {
  readonly name: string;
  readonly cities: readonly string[];
  /** A side that cannot write is dark. */
  readonly canWrite: boolean;
  /** A number worth reading from the last row, and what it counts: 14 "votes", 2 "of the 5 voters". */
  readonly figure?: { readonly value: string; readonly unit: string };
  /** Room at the left that a page keeps for its own words: at the top for the first side, at the foot for the last. */
  readonly keeps?: { readonly width: number; readonly height: number };
};

/** Room kept free at each edge of the map, in heights of a city's name: headlines stand there. */
export type Room = {
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
  readonly left: number;
};

/** A mark's radius against that of a copy; a leader is seen first. */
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
/** How far the drawing of each shape reaches from its middle, in its own units. */
export const markReach: Record<SiteState, number> = {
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

/** More parts than this are no rift any more: the map stays whole, and its cut links say it. */
export const mostSides = 4;
