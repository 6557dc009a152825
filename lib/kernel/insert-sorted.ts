/** Returns a copy of a sorted list with `item` inserted. Searches from the end, where new items usually belong. */
export function insertSorted<T>(list: readonly T[], item: T, compare: (a: T, b: T) => number): T[] {
  return list.toSpliced(list.findLastIndex((each) => compare(each, item) <= 0) + 1, 0, item);
}
