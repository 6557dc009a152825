import { SelectField } from "@/app/_shared/ui/field";
import { formatCount, listOf } from "@/lib/protocol/format";
import { itemsWithIds } from "@/lib/teaching/challenge/homework/course";
import type { HandIn } from "./identity";

type LinkedSet = { readonly key: string; readonly ids: readonly string[]; readonly links: number };

/** The homework sets that the links name, most common first. A student can edit theirs, so one set marks everybody. */
export function setsIn(received: readonly HandIn[]): readonly LinkedSet[] {
  const sets = new Map<string, LinkedSet>();
  for (const { set = [] } of received) {
    const ids = itemsWithIds(set).map(({ id }) => id);
    const key = ids.join();
    if (ids.length > 0) sets.set(key, { key, ids, links: (sets.get(key)?.links ?? 0) + 1 });
  }
  return [...sets.values()].sort((a, b) => b.links - a.links || b.ids.length - a.ids.length);
}

type Props = {
  readonly sets: readonly LinkedSet[];
  readonly chosen: LinkedSet;
  readonly onChange: (key: string) => void;
};

const titlesOf = ({ ids }: LinkedSet) => listOf(itemsWithIds(ids).map(({ title }) => title));

export function SetChoice({ sets, chosen, onChange }: Props) {
  if (sets.length === 1)
    return <p className="mt-2 text-muted">{`Marked against the set in the links: ${titlesOf(chosen)}.`}</p>;
  return (
    <SelectField
      label="Homework set"
      hint="The links name different sets. Everybody is marked against this one."
      className="mt-2 max-w-md"
      value={chosen.key}
      options={sets.map((set) => ({
        value: set.key,
        text: `${formatCount(set.links, "link")}: ${titlesOf(set)}`,
      }))}
      onChange={({ target }) => onChange(target.value)}
    />
  );
}
