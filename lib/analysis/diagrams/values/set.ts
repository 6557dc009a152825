/** A set, such as a cart: what each side of a partition added and removed, and what the merge kept of that. */

import type { ValueItem } from "../../../protocol/lab/values";
import { byLwwOrder } from "../../history/writes/lww-order";
import { isInPastOf, stampOf, type Write } from "../../history/writes/write";
import { hasMerged, type ValueSources, type Versions } from "./sources";

/** A copy's elements, each with the additions that put it there. `latest` is the write that stored the whole copy. */
type Copy = { readonly elements: ReadonlyMap<string, readonly Write[]>; readonly latest?: Write };

/** Each write stores the whole set that it made from the version before. Null if the trace still lacks one of those. */
function storedBy(latest: Write, { judge }: ValueSources): Copy | null {
  const lastChanges = new Map<string, Write>();
  let write: Write | undefined = latest;
  while (write?.author) {
    if (!lastChanges.has(String(write.arg))) lastChanges.set(String(write.arg), write);
    if (write.over === null) {
      const added = [...lastChanges].filter(([, { f }]) => f === "add");
      return { elements: new Map(added.map(([element]) => [element, []])), latest };
    }
    write = judge.write(write.over);
  }
  return null;
}

function lastWritten(writes: readonly Write[], sources: ValueSources): Copy {
  for (const write of writes.toSorted(byLwwOrder).toReversed()) {
    const copy = storedBy(write, sources);
    if (copy !== null) return copy;
  }
  return { elements: new Map() };
}

/** An observed-remove set: a removal cancels only the additions that it had seen. */
function observedRemove(writes: readonly Write[]): Copy {
  const removals = writes.filter(({ f }) => f === "remove");
  const elements = new Map<string, Write[]>();
  for (const write of writes) {
    const isCancelled = (removal: Write) => removal.arg === write.arg && isInPastOf(removal, write);
    if (write.f === "add" && !removals.some(isCancelled))
      elements.set(String(write.arg), [...(elements.get(String(write.arg)) ?? []), write]);
  }
  return { elements };
}

const elementsOf = ({ elements }: Copy) => [...elements.keys()].sort();

/** What `copy` has made of `base`. An element that a side added again counts as added, since it has a new tag. */
function changesIn(copy: Copy, base: Copy, own: readonly Write[]): ValueItem[] {
  return [...new Set([...elementsOf(base), ...elementsOf(copy)])].map((value) => {
    const additions = copy.elements.get(value);
    if (additions === undefined) return { value, state: "removed" };
    const isAdded = !base.elements.has(value) || additions.some((write) => own.includes(write));
    return { value, state: isAdded ? "added" : "shared" };
  });
}

/** The merged `elements`, and the additions that they lack. If one side added what another removed, either may win. */
export function compareMerged(versions: Versions["versions"], elements: readonly string[]): ValueItem[] {
  const all = new Set([
    ...versions.flatMap(({ items }) => items.map(({ value }) => String(value))),
    ...elements,
  ]);
  const compared = [...all].flatMap((value): ValueItem | [] => {
    const indexesOf = (state: ValueItem["state"]) =>
      versions.flatMap(({ items }, i) =>
        items.some((item) => item.value === value && item.state === state) ? i : [],
      );
    const [from, otherAdder] = indexesOf("added");
    const isRemoved = indexesOf("removed").length > 0;
    if (!elements.includes(value)) return isRemoved ? [] : { value, state: "lost" };
    if (from === undefined) return { value, state: isRemoved ? "back" : "shared" };
    return otherAdder === undefined ? { value, state: "kept", from } : { value, state: "shared" };
  });
  return compared.toSorted((a, b) => Number(a.state === "lost") - Number(b.state === "lost"));
}

export function setVersionsOf(writes: readonly Write[], sources: ValueSources): Versions {
  const { divergence, rule, mechanisms } = sources;
  const copyOf = (some: readonly Write[]) =>
    rule === "lww" ? lastWritten(some, sources) : observedRemove(some);
  if (divergence === null) return { versions: [], merged: compareMerged([], elementsOf(copyOf(writes))) };
  const branches = divergence.sides.map((side) => ({
    ...side,
    writes: writes.filter((write) => divergence.sideOf(write) === side),
  }));
  const shared = writes.filter((write) => !divergence.sideOf(write) && !divergence.isLater(write));
  const base = copyOf(shared);
  const versions = branches.map(({ name, sites, writes: own }, side) => {
    const copy = copyOf([...shared, ...own]);
    const { skewMs } = copy.latest ? stampOf(copy.latest, mechanisms.view().originMs) : {};
    return {
      name,
      side,
      sites: [...sites],
      items: changesIn(copy, base, own),
      ...(copy.latest && { stamp: { wallMs: copy.latest.wallMs, ...(skewMs && { skewMs }) } }),
    };
  });
  if (rule === "app" || !hasMerged(divergence, branches)) return { versions, merged: null };
  const merged = copyOf([...shared, ...branches.flatMap((branch) => branch.writes)]);
  return { versions, merged: compareMerged(versions, elementsOf(merged)) };
}
