import { questions } from "./questions";

/** What a list of systems is narrowed to, and by which question it is ordered. */
export type Wanted = { readonly typed: string; readonly ask: string };

const box =
  "min-h-11 min-w-0 rounded-[0.875rem] border-[1.5px] border-outline bg-surface px-4 text-base text-text";

/** Finds a system in a long list: by its name, or by the answer to a question. */
export function FindSystem({
  wanted: { typed, ask },
  first = [],
  onChange,
}: {
  readonly wanted: Wanted;
  /** Further orders, before those by a question. */
  readonly first?: readonly string[];
  readonly onChange: (wanted: Wanted) => void;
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
