/**
 * A set and a map for a few dozen entries, where there are thousands of them. They search an array that has no spare
 * capacity, so they take a third of the memory of a hash table. Like `Set` and `Map`, they keep insertion order.
 */

const empty: readonly never[] = [];

export class SmallSet<Item extends string> {
  private items: readonly Item[] = empty;

  get size(): number {
    return this.items.length;
  }

  has(item: Item): boolean {
    return this.items.includes(item);
  }

  add(item: Item): void {
    if (!this.has(item)) this.items = this.items.toSpliced(this.items.length, 0, item);
  }

  delete(item: Item): boolean {
    const at = this.items.indexOf(item);
    if (at >= 0) this.items = this.items.toSpliced(at, 1);
    return at >= 0;
  }

  clear(): void {
    this.items = empty;
  }

  [Symbol.iterator](): Iterator<Item> {
    return this.items.values();
  }
}

export class SmallMap<Key extends string, Value> {
  private names: readonly Key[] = empty;
  private held: readonly Value[] = empty;

  get size(): number {
    return this.names.length;
  }

  has(key: Key): boolean {
    return this.names.includes(key);
  }

  get(key: Key): Value | undefined {
    const at = this.names.indexOf(key);
    return at < 0 ? undefined : this.held[at];
  }

  set(key: Key, value: Value): void {
    const at = this.names.indexOf(key);
    if (at < 0) this.names = this.names.toSpliced(this.names.length, 0, key);
    this.held = this.held.toSpliced(at < 0 ? this.held.length : at, 1, value);
  }

  delete(key: Key): void {
    const at = this.names.indexOf(key);
    if (at < 0) return;
    this.names = this.names.toSpliced(at, 1);
    this.held = this.held.toSpliced(at, 1);
  }

  clear(): void {
    this.names = empty;
    this.held = empty;
  }

  keys(): readonly Key[] {
    return this.names;
  }

  values(): readonly Value[] {
    return this.held;
  }

  [Symbol.iterator](): Iterator<readonly [Key, Value]> {
    return this.names.map((key, at) => [key, this.held[at] as Value] as const).values();
  }
}
