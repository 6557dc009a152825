/** A binary min-heap ordered by a total comparator; ties must be broken by the comparator itself. */
type Heap<T> = {
  readonly push: (item: T) => void;
  readonly pop: () => T | undefined;
  readonly peek: () => T | undefined;
  readonly size: () => number;
};

/** Creates an empty heap. `before(a, b)` is true when `a` leaves the heap first. */
export function createHeap<T>(before: (a: T, b: T) => boolean): Heap<T> {
  const items: T[] = [];

  /** Sifts `item` up from the free place `start`. */
  function siftUp(start: number, item: T): void {
    let at = start;
    while (at > 0) {
      const parent = (at - 1) >> 1;
      const above = items[parent] as T;
      if (!before(item, above)) break;
      items[at] = above;
      at = parent;
    }
    items[at] = item;
  }

  function siftDown(item: T): void {
    const size = items.length;
    let at = 0;
    for (let child = 1; child < size; child = 2 * at + 1) {
      const right = child + 1;
      if (right < size && before(items[right] as T, items[child] as T)) child = right;
      const least = items[child] as T;
      if (!before(least, item)) break;
      items[at] = least;
      at = child;
    }
    items[at] = item;
  }

  return {
    push(item) {
      items.push(item);
      siftUp(items.length - 1, item);
    },
    pop() {
      const first = items[0];
      const last = items.pop();
      if (items.length > 0 && last !== undefined) siftDown(last);
      return first;
    },
    peek: () => items[0],
    size: () => items.length,
  };
}
