import { useHydrated } from "@/app/_shared/ui/use-hydrated";
import { questions } from "./grouping";

/** `query` is the search text; `grouping` is the selected grouping or sort order. */
export type SystemFilter = { readonly query: string; readonly grouping: string };

const box =
  "min-h-11 min-w-0 rounded-[0.875rem] border-[1.5px] border-outline bg-surface px-4 text-base text-text";

/** Search field and grouping selector for a list of systems. */
export function FindSystem({
  filter: { query, grouping },
  first = [],
  onChange,
}: {
  readonly filter: SystemFilter;
  /** Extra sort orders, listed before the groupings. */
  readonly first?: readonly string[];
  readonly onChange: (filter: SystemFilter) => void;
}) {
  const isHydrated = useHydrated();
  return (
    <span className="flex min-w-0 flex-wrap gap-2">
      <input
        type="search"
        aria-label="Find a system"
        placeholder="Find a system"
        autoComplete="off"
        value={query}
        readOnly={!isHydrated}
        className={`${box} w-48 flex-1 placeholder:text-muted`}
        onChange={({ target }) => onChange({ query: target.value, grouping })}
      />
      <select
        aria-label="Sort or group systems"
        value={grouping}
        disabled={!isHydrated}
        className={`${box} max-w-full font-city`}
        onChange={({ target }) => onChange({ query, grouping: target.value })}
      >
        {[...first, ...questions.map((question) => question.title)].map((each) => (
          <option key={each}>{each}</option>
        ))}
      </select>
    </span>
  );
}
