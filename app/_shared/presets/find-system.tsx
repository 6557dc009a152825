import { questions } from "./grouping";

/** `typed` is the search text; `ask` is the selected grouping or sort order. */
export type SystemFilter = { readonly typed: string; readonly ask: string };

const box =
  "min-h-11 min-w-0 rounded-[0.875rem] border-[1.5px] border-outline bg-surface px-4 text-base text-text";

/** Search field and grouping selector for a list of systems. */
export function FindSystem({
  wanted: { typed, ask },
  first = [],
  onChange,
}: {
  readonly wanted: SystemFilter;
  /** Extra sort orders, listed before the groupings. */
  readonly first?: readonly string[];
  readonly onChange: (wanted: SystemFilter) => void;
}) {
  return (
    <span className="flex min-w-0 flex-wrap gap-2">
      <input
        type="search"
        aria-label="Find a system"
        placeholder="Find a system"
        autoComplete="off"
        value={typed}
        className={`${box} w-48 flex-1 placeholder:text-muted`}
        onChange={({ target }) => onChange({ typed: target.value, ask })}
      />
      <select
        aria-label="Sort or group systems"
        value={ask}
        className={`${box} max-w-full font-city`}
        onChange={({ target }) => onChange({ typed, ask: target.value })}
      >
        {[...first, ...questions.map((question) => question.ask)].map((each) => (
          <option key={each}>{each}</option>
        ))}
      </select>
    </span>
  );
}
