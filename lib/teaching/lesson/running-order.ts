type Named = { readonly id: string };
type Placed = Named & { readonly after?: string | undefined };

/** An act with its index among the acts, or a stop. */
export type Entry<A, S> =
  | { readonly act: A; readonly index: number; readonly stop?: undefined }
  | { readonly stop: S; readonly act?: undefined; readonly index?: undefined };

/** A lesson's acts and stops, in the order in which they are taught. */
export function runningOrder<A extends Named, S extends Placed>(lesson: {
  readonly acts: readonly A[];
  readonly stops?: readonly S[] | undefined;
}): readonly Entry<A, S>[] {
  const { acts, stops = [] } = lesson;
  const stopsAfter = (id?: string) => stops.filter(({ after }) => after === id).map((stop) => ({ stop }));
  return [...stopsAfter(), ...acts.flatMap((act, index) => [{ act, index }, ...stopsAfter(act.id)])];
}

/** The act or the stop. */
export const partOf = <A, S>(entry: Entry<A, S>): A | S =>
  entry.index === undefined ? entry.stop : entry.act;

/** The entry after the one with this id, or the first. Undefined at the end. Stops are never passed over. */
export function entryAfter<A extends Named & { readonly optional?: boolean | undefined }, S extends Placed>(
  order: readonly Entry<A, S>[],
  id: string | undefined,
  skipOptional = false,
): Entry<A, S> | undefined {
  const at = order.findIndex((entry) => partOf(entry).id === id);
  return order.find(({ act }, i) => i > at && !(skipOptional && act?.optional));
}
