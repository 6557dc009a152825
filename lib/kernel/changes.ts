/**
 * A delta between two JSON values: `[value]` replaces the whole value, an object holds the deltas of those members
 * that changed, by name or index. An array's members that changed in the same way share one entry, as in "0,2,3".
 */
export type Changes = readonly [unknown?] | { readonly [name: string]: Changes };

/** Computes the delta, or null if the values are equal. */
export function changesBetween(before: unknown, after: unknown): Changes | null {
  if (Object.is(before, after)) return null;
  if (!isContainer(before) || !isContainer(after) || !haveSameKeys(before, after))
    return after === undefined ? [] : [after];
  const changes: [name: string, Changes][] = [];
  for (const name of Object.keys(after)) {
    const within = changesBetween(before[name], after[name]);
    if (within !== null) changes.push([name, within]);
  }
  if (changes.length === 0) return null;
  return Object.fromEntries(Array.isArray(after) ? groupEqual(changes) : changes);
}

/** When half a hall's sites return, every phone would otherwise be told the same twenty times. */
function groupEqual(changes: readonly (readonly [index: string, Changes])[]) {
  const groups = new Map<string, readonly [indexes: string, Changes]>();
  for (const [index, within] of changes) {
    const text = JSON.stringify(within);
    const [earlier] = groups.get(text) ?? [];
    groups.set(text, [earlier === undefined ? index : `${earlier},${index}`, within]);
  }
  return groups.values();
}

/** Applies a delta. It may come from an untrusted sender: members that `before` does not have are ignored. */
export function withChanges(before: unknown, changes: unknown): unknown {
  if (Array.isArray(changes)) return changes[0];
  if (!isContainer(before) || !isContainer(changes)) return before;
  const byName = new Map(
    Object.entries(changes).flatMap(([names, within]) =>
      (Array.isArray(before) ? names.split(",") : [names]).map((name) => [name, within]),
    ),
  );
  const change = (value: unknown, name: string | number) => withChanges(value, byName.get(`${name}`));
  if (Array.isArray(before)) return before.map(change);
  return Object.fromEntries(Object.entries(before).map(([name, value]) => [name, change(value, name)]));
}

/** True for an object or array. */
export function isContainer(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null;
}

/** Compares keys without reading any values. */
export function haveSameKeys(a: object, b: object): boolean {
  const names = Object.keys(a);
  return (
    Array.isArray(a) === Array.isArray(b) &&
    names.length === Object.keys(b).length &&
    names.every((name) => Object.hasOwn(b, name))
  );
}

/** Returns a function that applies successive deltas and returns the current value. */
export function createDeltaDecoder(): (changes: unknown) => unknown {
  let value: unknown = null;
  return (changes) => {
    value = withChanges(value, changes);
    return value;
  };
}
