import { covers } from "../../clock/vector";
import { faultsAfter } from "../../faults/holding";
import { type Side, sidesOf } from "../../faults/sides";
import { type FaultState, noFaults } from "../../protocol/faults";
import type { Position } from "../../protocol/position";
import type { TraceEvent } from "../../protocol/trace";
import type { Vector } from "../../protocol/vector";
import type { Role } from "../../protocol/view";
import type { City } from "../../scenario/cities";
import { homeOf } from "../outages/waits";
import { type Arrival, type EventOf, isArrival, isCompletion, isDiskLoss, siteOf } from "../outcomes";
import { isWhole } from "../writes/write-kind";

/** A point on a line of time. */
export type TimePoint = { readonly node: string; readonly atMs: number; readonly e: number };

/** The few moments that matter of one operation. */
export type Life = {
  readonly op: string;
  readonly f: string;
  /** The city of its client; where nobody says, the name of its session. */
  readonly by: string;
  readonly asked: TimePoint | null;
  /** Where a write was first taken in. */
  readonly saved: TimePoint | null;
  /** How many other sites ever had it. */
  readonly copies: number;
  readonly answered: (TimePoint & { readonly vc: Vector }) | null;
  /** Where a site no longer had it, nor a total that it was in, and everything that had led to that. */
  readonly gone: (TimePoint & { readonly vc: Vector }) | null;
};

type Lives = {
  readonly add: (event: TraceEvent) => void;
  /** Null for an operation that the trace does not know. */
  readonly of: (op: string) => Life | null;
};

/** Starts before the first event; keeps what each operation is named in, and no copy of it. */
export function createLives(): Lives {
  const naming = new Map<string, TraceEvent[]>();
  const reigns: EventOf<"role">[] = [];
  const burnt: TraceEvent[] = [];
  const values = createValues();

  function note(op: string, event: TraceEvent): void {
    const events = naming.get(op);
    if (events === undefined) naming.set(op, [event]);
    else events.push(event);
  }

  function goneAt(events: readonly TraceEvent[], saved: Arrival): TraceEvent | null {
    const discarded = events.findLast(({ kind }) => kind === "discard");
    if (discarded !== undefined) return discarded;
    const isWithout = ({ atMs, end }: EventOf<"role">) =>
      atMs > saved.atMs && end !== undefined && isBefore(end, saved.position);
    const isItsDisk = (event: TraceEvent) =>
      event.atMs > saved.atMs && event.kind === "fault" && siteOf(event.fields) === saved.site;
    // The coordinator of a quorum may hold no copy: then it is gone where one was.
    let hidden = values.withoutIt(saved);
    for (const event of events) if (isArrival(event)) hidden ??= values.withoutIt(event);
    const disk = burnt.find(isItsDisk);
    const first = hidden === undefined || (disk !== undefined && disk.atMs < hidden.atMs) ? disk : hidden;
    return reigns.find(isWithout) ?? first ?? null;
  }

  return {
    add(event) {
      if (event.kind === "invoke" || isCompletion(event)) note(event.id, event);
      else if (event.kind === "discard") note(event.op, event);
      else if (isArrival(event)) {
        note(event.op, event);
        values.add(event);
      } else if (event.kind === "role" && event.role === "primary") reigns.push(event);
      else if (event.kind === "fault" && isDiskLoss(event)) burnt.push(event);
    },
    of(op) {
      const events = naming.get(op) ?? [];
      const asked = events.find((event) => event.kind === "invoke");
      if (asked === undefined) return null;
      const saved = events.find((event) => event.kind === "append" && event.op === op);
      const answered = events.find(
        (event) => isCompletion(event) && event.id === op && event.site === asked.site,
      );
      const gone = saved !== undefined && isArrival(saved) ? goneAt(events, saved) : null;
      return {
        ...{
          op,
          f: asked.f,
          by: homeOf(asked, []) ?? asked.session.replace(/\..*$/, ""),
          asked: spotOf(asked),
        },
        saved: saved === undefined ? null : spotOf(saved),
        copies: new Set(
          events.flatMap((event) => (event.kind === "apply" && event.op === op ? [event.site] : [])),
        ).size,
        answered: answered === undefined ? null : { ...spotOf(answered), vc: answered.vc },
        gone: gone === null ? null : { ...spotOf(gone), vc: gone.vc },
      };
    },
  };
}

/** What each site showed of each key, one value after the other. */
type Values = {
  readonly add: (event: Arrival) => void;
  /** When a site that took in a write first showed a value that it is not in. */
  readonly withoutIt: (saved: Arrival) => Arrival | undefined;
};

/** A vote lives on in the votes that are added to it, so only the values that began anew are kept. */
function createValues(): Values {
  const keys = new Map<string, { shown: Arrival; readonly anew: Arrival[] }>();
  const isOn = (later: Arrival, earlier: Arrival) =>
    later.shows === later.op && !isWhole(later.f) && covers(later.shadow, earlier.shadow);
  return {
    add(event) {
      const name = `${event.site} ${event.key}`;
      const key = keys.get(name);
      if (key === undefined) keys.set(name, { shown: event, anew: [] });
      if (key === undefined || event.shows === key.shown.shows) return;
      if (!isOn(event, key.shown)) key.anew.push(event);
      key.shown = event;
    },
    withoutIt(saved) {
      if (saved.shows !== saved.op) return saved;
      const isLater = ({ atMs, e }: Arrival) => (atMs - saved.atMs || e - saved.e) > 0;
      const anew = keys.get(`${saved.site} ${saved.key}`)?.anew;
      return anew?.find((later) => isLater(later) && later.shows !== saved.op && !isOn(later, saved));
    },
  };
}

const spotOf = ({ site, atMs, e }: TraceEvent): TimePoint => ({ node: site, atMs, e });

const isBefore = (a: Position, b: Position) => a.epoch < b.epoch || (a.epoch === b.epoch && a.lsn < b.lsn);

/** A time in which a site was one thing, in one epoch. */
export type Stretch = {
  readonly node: string;
  readonly role: Role | "dead";
  readonly epoch: number;
  readonly fromMs: number;
  /** Infinite while it lasts. */
  readonly toMs: number;
};

/** A time in which the network lay in the same parts. */
export type Parted = { readonly fromMs: number; readonly toMs: number; readonly sides: readonly Side[] };

/** What lies behind the messages: who led when, and how the network was cut. */
type Background = {
  readonly add: (event: TraceEvent) => void;
  readonly stretches: () => readonly Stretch[];
  readonly parted: () => readonly Parted[];
};

/** Starts before the first event, with a whole network between `cities`. */
export function createBackground(cities: readonly City[]): Background {
  const ids = cities.map(({ id }) => id);
  const stretches: Stretch[] = [];
  const open = new Map<string, number>();
  const parted: Parted[] = [];
  let faults: FaultState = noFaults;

  function begin(stretch: Omit<Stretch, "toMs">): void {
    const place = open.get(stretch.node);
    const last = place === undefined ? undefined : stretches[place];
    if (last?.role === stretch.role && last.epoch === stretch.epoch) return;
    if (place !== undefined && last !== undefined) stretches[place] = { ...last, toMs: stretch.fromMs };
    open.set(stretch.node, stretches.length);
    stretches.push({ ...stretch, toMs: Number.POSITIVE_INFINITY });
  }

  function cut(atMs: number): void {
    const sides = sidesOf(faults, cities);
    const last = parted.at(-1);
    const isOpen = last?.toMs === Number.POSITIVE_INFINITY;
    if (isOpen && JSON.stringify(last.sides) === JSON.stringify(sides)) return;
    if (isOpen) parted[parted.length - 1] = { ...last, toMs: atMs };
    if (sides.length > 0) parted.push({ fromMs: atMs, toMs: Number.POSITIVE_INFINITY, sides });
  }

  return {
    add(event) {
      const { atMs } = event;
      if (event.kind === "role") {
        begin({ node: event.site, role: event.role, epoch: event.epoch, fromMs: atMs });
      } else if (event.kind === "fault") {
        const node = siteOf(event.fields);
        if (event.verb === "crash" && node !== null) begin({ node, role: "dead", epoch: 0, fromMs: atMs });
        faults = faultsAfter(faults, event, ids);
        cut(atMs);
      }
    },
    stretches: () => stretches,
    parted: () => parted,
  };
}
