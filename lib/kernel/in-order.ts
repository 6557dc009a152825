/** A list that is in order, with one more where it belongs: as a rule near the end, so it is looked for from there. */
export function withInOrder<T>(list: readonly T[], item: T, compare: (a: T, b: T) => number): T[] {
  return list.toSpliced(list.findLastIndex((each) => compare(each, item) <= 0) + 1, 0, item);
}
