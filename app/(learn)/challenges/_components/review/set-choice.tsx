import { SelectField } from "@/app/_shared/ui/field";
import { formatCount, listOf } from "@/lib/protocol/format";
import { itemsWithIds } from "@/lib/teaching/challenge/homework/course";
import { type HandIn, setOf } from "./identity";

type NamedSet = { readonly key: string; readonly ids: readonly string[]; readonly count: number };

/** The homework sets that the hand-ins name, most common first. A student can edit theirs, so one set marks everybody. */
export function setsIn(received: readonly HandIn[]): readonly NamedSet[] {
  const sets = new Map<string, NamedSet>();
  for (const handIn of received) {
    const ids = setOf(handIn).map(({ id }) => id);
    const key = ids.join();
    if (ids.length > 0) sets.set(key, { key, ids, count: (sets.get(key)?.count ?? 0) + 1 });
  }
  return [...sets.values()].sort((a, b) => b.count - a.count || b.ids.length - a.ids.length);
}

type Props = {
  readonly sets: readonly NamedSet[];
  readonly chosen: NamedSet;
  readonly onChange: (key: string) => void;
};

const titlesOf = ({ ids }: NamedSet) => listOf(itemsWithIds(ids).map(({ title }) => title));

export function SetChoice({ sets, chosen, onChange }: Props) {
  if (sets.length === 1)
    return (
      <p className="mt-2 text-muted">{`Marked against the set that the hand-ins name: ${titlesOf(chosen)}.`}</p>
    );
  return (
    <SelectField
      label="Homework set"
      hint="The hand-ins name different sets. Everybody is marked against this one."
      className="mt-2 max-w-md"
      value={chosen.key}
      options={sets.map((set) => ({
        value: set.key,
        text: `${formatCount(set.count, "hand-in")}: ${titlesOf(set)}`,
      }))}
      onChange={({ target }) => onChange(target.value)}
    />
  );
}
