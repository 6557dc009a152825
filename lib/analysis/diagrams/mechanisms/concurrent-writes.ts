import { saw, type Write } from "../../history/writes/write";

/**
 * The latest write and one that was concurrent with it, or undefined if there is no such pair. Only numbers are
 * considered, so that text typed by a student never reaches the projector this way.
 */
export function concurrentWritesOf(writes: readonly Write[]) {
  const puts = writes.filter(({ f, arg }) => f === "put" && typeof arg === "number");
  const second = puts.at(-1);
  if (second === undefined) return undefined;
  const others = puts.filter((put) => put !== second && put.key === second.key);
  const first = others.findLast((put) => !saw(second, put) && !saw(put, second));
  if (first === undefined) return undefined;
  const [a, b] = [first.author, second.author];
  if (!a || !b || a === b) return undefined;
  // The two writers' counters are enough to show concurrency.
  const versionOf = ({ arg, shadow }: Write) => ({
    value: Number(arg),
    vector: [first, second].map(({ dot }) => shadow[dot?.stream ?? ""] ?? 0),
  });
  const ancestor = others.findLast((put) => saw(first, put) && saw(second, put));
  return {
    sites: [a, b],
    ancestor: ancestor === undefined ? null : versionOf(ancestor),
    siblings: [first, second].map(versionOf),
  };
}
