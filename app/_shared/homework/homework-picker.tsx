import { type CourseItem, chaptersOf, course } from "@/lib/teaching/challenge/homework/course";

type Props = { readonly chosen: readonly string[]; readonly onChange: (ids: readonly string[]) => void };

export function HomeworkPicker({ chosen, onChange }: Props) {
  function choose(items: readonly CourseItem[], isChosen: boolean): void {
    onChange(
      course
        .filter((item) => (items.includes(item) ? isChosen : chosen.includes(item.id)))
        .map(({ id }) => id),
    );
  }
  const checkbox = (label: string, items: readonly CourseItem[]) => (
    <label className="flex min-h-10 items-center gap-3 py-1">
      <input
        type="checkbox"
        className="size-5 shrink-0 accent-text"
        checked={items.every(({ id }) => chosen.includes(id))}
        onChange={(event) => choose(items, event.target.checked)}
      />
      {label}
    </label>
  );
  return (
    <div className="my-3 max-h-[36dvh] overflow-y-auto border-y border-line px-1">
      {chaptersOf(course).map(({ title, items }) => (
        <fieldset key={title}>
          <legend className="font-strong">{checkbox(title, items)}</legend>
          <ul className="pl-8">
            {items.map((item) => (
              <li key={item.id}>{checkbox(item.title, [item])}</li>
            ))}
          </ul>
        </fieldset>
      ))}
    </div>
  );
}
