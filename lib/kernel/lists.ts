export function addToGroup<Name, Item>(groups: Map<Name, Item[]>, name: Name, item: Item): void {
  const group = groups.get(name);
  if (group === undefined) groups.set(name, [item]);
  else group.push(item);
}

/** `Map.groupBy`, which Node 20 lacks. */
export function groupBy<Name, Item>(items: Iterable<Item>, nameOf: (item: Item) => Name): Map<Name, Item[]> {
  const groups = new Map<Name, Item[]>();
  for (const item of items) addToGroup(groups, nameOf(item), item);
  return groups;
}

/** Ties go to the first, here and in `maxBy`. */
export function minBy<Item>(items: readonly Item[], sizeOf: (item: Item) => number): Item | undefined {
  let least: { readonly item: Item; readonly size: number } | undefined;
  for (const item of items) {
    const size = sizeOf(item);
    if (least === undefined || size < least.size) least = { item, size };
  }
  return least?.item;
}

export function maxBy<Item>(items: readonly Item[], sizeOf: (item: Item) => number): Item | undefined {
  return minBy(items, (item) => -sizeOf(item));
}

/** Binary search: the length of the prefix whose items pass `test`. All later items must fail it. */
export function prefixLength<Item>(items: readonly Item[], test: (item: Item) => boolean): number {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (test(items[middle] as Item)) low = middle + 1;
    else high = middle;
  }
  return low;
}
