/**
 * A delta between two JSON values: `[value]` replaces the whole value, an object holds the deltas of those members
 * that changed, by name or index.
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
  return changes.length === 0 ? null : Object.fromEntries(changes);
}

/** Applies a delta. It may come from an untrusted sender: members that `before` does not have are ignored. */
export function withChanges(before: unknown, changes: unknown): unknown {
  if (Array.isArray(changes)) return changes[0];
  if (!isContainer(before) || !isContainer(changes)) return before;
  const change = (value: unknown, name: string | number) =>
    Object.hasOwn(changes, name) ? withChanges(value, changes[name]) : value;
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
