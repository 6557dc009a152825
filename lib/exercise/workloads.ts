import { canonicalJson, type Json } from "../kernel/json";
import { cityOf, listOf } from "../protocol/format";
import type { SiteId } from "../protocol/ids";
import type { WriteOperation } from "../protocol/operation";

/** What a client knows when it writes. `clock` is the site's local time in seconds, which may be skewed. */
export type WriteContext = {
  readonly city: SiteId;
  /** The number of earlier client turns in the test case. */
  readonly n: number;
  readonly luck: readonly [number, number];
  readonly clock: number;
  /** All earlier writes. Use them only for state that a real client would hold, such as its own sequence number. */
  readonly made: readonly WriteOperation[];
};
export type ClientWrite = { readonly city: SiteId; readonly op: WriteOperation };
/** The key's final value, and every write that was not lost in a crash. */
export type WorkloadOutcome = { readonly end: Json; readonly deeds: readonly ClientWrite[] };

/** How clients use an exercise's key, and the invariant that the final value must satisfy. */
export type ExerciseWorkload = {
  /** Describes the initial value, which the `start` writes create. */
  readonly begins: string;
  readonly start: readonly WriteOperation[];
  /** The write that a client makes after reading this value, or null for none. */
  readonly move: (shown: Json, moment: WriteContext) => WriteOperation | null;
  /** Describes a write as a verb phrase, such as "sells a cake". */
  readonly does: (op: WriteOperation) => string;
  /** Describes the invariant violation, or returns null if there is none. */
  readonly wrong: (ending: WorkloadOutcome) => string | null;
};

export const key = "it";

const places =
  "museum lake castle zoo cinema farm harbour forest stadium cave island market tower beach garden bridge library palace mill pier";
const foods =
  "salad soup cake rice juice pizza fruit cheese noodles pie beans tea chips jam bread nuts olives waffles milk curry";
const goods =
  "apples rice soap tea honey beans salt cheese onions juice jam nuts paper oil pasta plums sugar flour carrots candles";
export const stops = [
  "ordered",
  "paid",
  "packed",
  "sent",
  "in town",
  "on the van",
  "at the door",
  "delivered",
];

type Fields = Readonly<Record<string, Json | undefined>>;
const listIn = (value: Json): readonly Json[] => (Array.isArray(value) ? value : []);
const fieldsIn = (value: Json | undefined): Fields =>
  value !== null && typeof value === "object" && !Array.isArray(value) ? (value as Fields) : {};
const nth = (words: string, n: number) => words.split(" ").at(n % words.split(" ").length) ?? "";
const pick = <T>(list: readonly T[], luck: number) => list[Math.floor(luck * list.length)] as T;
/** The element, field value or whole value that a write carries. */
const writtenValue = (op: WriteOperation): Json => ("value" in op ? op.value : null);
const fieldOf = (op: WriteOperation) => (op.f === "patch" ? op.field : "");
const numberIn = (value: Json | undefined) => (typeof value === "number" ? value : 0);

/** Reports the first value that was never written, initially or by a client. */
function findUnwrittenValue(
  values: readonly Json[],
  { start }: ExerciseWorkload,
  deeds: readonly ClientWrite[],
): string | null {
  const written = new Set([...start, ...deeds.map(({ op }) => op)].flatMap(partsOf).map(canonicalJson));
  const extra = values.map(canonicalJson).find((value) => !written.has(value));
  return extra === undefined ? null : `The result contains ${extra}, which nobody wrote.`;
}

/** What a write adds. A client puts a whole list, but is the author of only its last item. */
function partsOf(op: WriteOperation): readonly Json[] {
  if (op.f === "patch") return [{ [op.field]: op.value }];
  if (op.f === "remove") return [];
  const value = writtenValue(op);
  return Array.isArray(value) ? value.slice(-1) : [value];
}
const entriesIn = (record: Json): readonly Json[] =>
  Object.entries(fieldsIn(record)).map(([field, value]) => ({ [field]: value ?? null }));

const trip: ExerciseWorkload = {
  begins: "The list starts with one wish: the sea.",
  start: [{ f: "add", key, value: "sea" }],
  move: (_, { n }) => ({ f: "add", key, value: nth(places, n) }),
  does: (op) => `adds the ${writtenValue(op)}`,
  wrong({ end, deeds }) {
    const list = listIn(end);
    const lost = deeds.find(({ op }) => !list.includes(writtenValue(op)));
    if (lost !== undefined)
      return `${cityOf(lost.city)}’s wish, the ${writtenValue(lost.op)}, is not on the list.`;
    return list.includes("sea")
      ? findUnwrittenValue(list, trip, deeds)
      : "The sea was on the list from the start, and is gone.";
  },
};

const parcel: ExerciseWorkload = {
  begins: "The parcel is “ordered”.",
  start: [{ f: "put", key, value: stops[0] ?? "" }],
  move: (_, { n }) => (n + 1 < stops.length ? { f: "put", key, value: stops[n + 1] ?? "" } : null),
  does: (op) => `scans the parcel: “${writtenValue(op)}”`,
  wrong({ end, deeds }) {
    const farthest = Math.max(0, ...deeds.map(({ op }) => stops.indexOf(String(writtenValue(op)))));
    return end === stops[farthest]
      ? null
      : `The parcel is already “${stops[farthest]}”, but the page says “${end}”.`;
  },
};

const auction: ExerciseWorkload = {
  begins: "The first bid is 10.",
  start: [{ f: "put", key, value: { by: "nobody", amount: 10 } }],
  move(shown, { city, luck }) {
    const amount = (numberIn(fieldsIn(shown).amount) || 10) + 1 + Math.floor(luck[0] * 20);
    return { f: "put", key, value: { by: city, amount } };
  },
  does: (op) => `bids ${fieldsIn(writtenValue(op)).amount}`,
  wrong({ end, deeds }) {
    const bids = deeds.map(({ city, op }) => ({ city, amount: numberIn(fieldsIn(writtenValue(op)).amount) }));
    const highestBid = Math.max(10, ...bids.map(({ amount }) => amount));
    const best = bids.filter(({ amount }) => amount === highestBid).map(({ city }) => city);
    const { by, amount } = fieldsIn(end);
    if (amount === highestBid && (best.length === 0 ? by === "nobody" : best.includes(by as SiteId)))
      return findUnwrittenValue([end], auction, deeds);
    const leader = typeof by === "string" && by !== "nobody" ? cityOf(by as SiteId) : "nobody";
    return `${listOf(best.map(cityOf))} bid ${highestBid}, but the page says: ${leader}, ${numberIn(amount)}.`;
  },
};

const likes: ExerciseWorkload = {
  begins: "The picture has 3 likes.",
  start: [{ f: "increment", key, by: 3 }],
  move: () => ({ f: "increment", key, by: 1 }),
  does: () => "likes the picture",
  wrong({ end, deeds }) {
    if (end === 3 + deeds.length) return null;
    return `The picture had 3 likes and got ${deeds.length} more, but it shows ${end ?? 0}.`;
  },
};

const party: ExerciseWorkload = {
  begins: "The plan says that Lagos brings plates.",
  start: [{ f: "patch", key, field: "lagos", value: "plates" }],
  move: (_, { city, n }) => ({ f: "patch", key, field: city, value: nth(foods, n) }),
  does: (op) => `offers to bring ${writtenValue(op)}`,
  wrong({ end, deeds }) {
    const last = new Map<string, Json>([["lagos", "plates"]]);
    for (const { op } of deeds) last.set(fieldOf(op), writtenValue(op));
    const plan = fieldsIn(end);
    const missed = [...last].find(([city, food]) => plan[city] !== food);
    if (missed === undefined) return findUnwrittenValue(entriesIn(end), party, deeds);
    const [city, food] = missed;
    return `${cityOf(city as SiteId)} brings ${food}, but the plan says ${plan[city] ?? "nothing"}.`;
  },
};

const cart: ExerciseWorkload = {
  begins: "The cart has milk, bread and eggs.",
  start: ["milk", "bread", "eggs"].map((value) => ({ f: "add", key, value })),
  move(shown, { n, luck }) {
    const seen = listIn(shown);
    if (luck[0] < 0.5 && seen.length > 0) return { f: "remove", key, value: pick(seen, luck[1]) };
    return { f: "add", key, value: nth(goods, n) };
  },
  does: (op) => (op.f === "add" ? `adds the ${writtenValue(op)}` : `removes the ${writtenValue(op)}`),
  wrong({ end, deeds }) {
    const inCart = listIn(end);
    const out = deeds.filter(({ op }) => op.f === "remove");
    const back = out.find(({ op }) => inCart.includes(writtenValue(op)));
    if (back !== undefined) {
      const thing = writtenValue(back.op);
      return `${cityOf(back.city)} removed the ${thing}, but the cart has the ${thing} again.`;
    }
    const isMissing = (thing: Json) =>
      !inCart.includes(thing) && !out.some(({ op }) => writtenValue(op) === thing);
    const lost = deeds.find(({ op }) => op.f === "add" && isMissing(writtenValue(op)));
    if (lost !== undefined) {
      const thing = writtenValue(lost.op);
      return `${cityOf(lost.city)} added the ${thing}, which nobody removed, but the cart has no ${thing}.`;
    }
    const gone = ["milk", "bread", "eggs"].find(isMissing);
    return gone === undefined
      ? findUnwrittenValue(inCart, cart, deeds)
      : `Nobody removed the ${gone}, but the cart has no ${gone}.`;
  },
};

const idsIn = (chat: Json) => listIn(chat).map((message) => fieldsIn(message).id);
const chat: ExerciseWorkload = {
  begins: "The chat begins with “Hello”.",
  start: [{ f: "put", key, value: [{ id: "Hello", at: 0 }] }],
  move: (shown, { city, n, clock }) => ({
    f: "put",
    key,
    value: [...listIn(shown), { id: `${cityOf(city)} ${n + 1}`, at: clock }],
  }),
  does(op) {
    const ids = idsIn(writtenValue(op));
    return `writes “${ids.at(-1)}” below “${ids.at(-2)}”`;
  },
  wrong({ end, deeds }) {
    const ids = idsIn(end);
    const twice = ids.find((id, at) => ids.indexOf(id) !== at);
    if (twice !== undefined)
      return `The message “${twice}” appears ${ids.filter((id) => id === twice).length} times.`;
    for (const { op } of deeds) {
      const [above, own] = idsIn(writtenValue(op)).slice(-2);
      if (!ids.includes(own)) return `The message “${own}” is gone.`;
      if (ids.indexOf(above) > ids.indexOf(own))
        return `“${own}” is a reply to “${above}”, but appears before it.`;
    }
    return ids.includes("Hello")
      ? findUnwrittenValue(listIn(end), chat, deeds)
      : "The message “Hello” is gone.";
  },
};

const voteOf = (box: Json, phone: string) => numberIn(fieldsIn(fieldsIn(box)[phone]).n);
const vote: ExerciseWorkload = {
  begins: "The red phone has voted once.",
  start: [{ f: "patch", key, field: "red phone", value: { vote: "pizza", n: 1 } }],
  move(_, { luck, made }) {
    const field = pick(["red phone", "blue phone", "green phone"], luck[0]);
    const before = made.filter((op) => fieldOf(op) === field).length + (field === "red phone" ? 1 : 0);
    return {
      f: "patch",
      key,
      field,
      value: { vote: pick(["pizza", "soup", "rice"], luck[1]), n: before + 1 },
    };
  },
  does(op) {
    const { vote: chosen, n } = fieldsIn(writtenValue(op));
    return `records vote ${n} from the ${fieldOf(op)}: ${chosen}`;
  },
  wrong({ end, deeds }) {
    const last = new Map([["red phone", 1]]);
    for (const { op } of deeds) {
      const [phone, n] = [fieldOf(op), numberIn(fieldsIn(writtenValue(op)).n)];
      last.set(phone, Math.max(last.get(phone) ?? 0, n));
    }
    const missed = [...last].find(([phone, n]) => voteOf(end, phone) !== n);
    if (missed === undefined) return findUnwrittenValue(entriesIn(end), vote, deeds);
    const [phone, n] = missed;
    const shown = voteOf(end, phone);
    return `The last vote of the ${phone} was number ${n}, but ${shown === 0 ? "none of its votes counts" : `its vote number ${shown} counts`}.`;
  },
};

const seat: ExerciseWorkload = {
  begins: "One seat is free.",
  start: [{ f: "put", key, value: "free" }],
  // Compare-and-set sells the seat only if it is still free when the write is applied.
  move: (shown, { city }) => (shown === "free" ? { f: "cas", key, from: "free", to: city } : null),
  does: () => "says “the seat is yours”",
  wrong({ end, deeds }) {
    const sold = deeds.map(({ city }) => city);
    const out = sold.find((city) => city !== end);
    if (out === undefined) return null;
    const owner = sold.find((city) => city === end);
    return `${cityOf(out)} said “the seat is yours”, but ${owner === undefined ? "nobody" : `a client in ${cityOf(owner)}`} has it.`;
  },
};

const stock: ExerciseWorkload = {
  begins: "There are 2 cakes.",
  start: [{ f: "increment", key, by: 2 }],
  move: (shown) => (numberIn(shown) > 0 ? { f: "increment", key, by: -1 } : null),
  does: () => "sells a cake",
  wrong: ({ deeds }) =>
    deeds.length <= 2 ? null : `${deeds.length} cakes were sold, but there were only 2.`,
};

/** Workloads by exercise id. */
export const exerciseWorkloads: Readonly<Record<string, ExerciseWorkload>> = {
  trip,
  parcel,
  auction,
  likes,
  party,
  cart,
  chat,
  vote,
  seat,
  stock,
};
