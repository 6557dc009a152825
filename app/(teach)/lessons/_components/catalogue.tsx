"use client";
import { Children, type ReactNode, type SyntheticEvent, useState } from "react";
import { useHydrated } from "@/app/_shared/ui/use-hydrated";
import { search } from "@/app/(teach)/_shared/lesson-plan/search";
import { CatalogueRow } from "./catalogue-row";
import { CreateForm } from "./create-form";
import type { CatalogueEntry, CatalogueGroup } from "./entries";
import { LessonDetails } from "./lesson-details";
import { StoredLessons } from "./stored-lessons";
import { noLesson, useSelection } from "./use-selection";

/** The searchable list of lessons. `children` follow the list. */
export function Catalogue({
  groups,
  children,
}: {
  readonly groups: readonly CatalogueGroup[];
  readonly children: ReactNode;
}) {
  const { query, lesson, update } = useSelection();
  const isSearching = query.trim() !== "";
  const all = groups.flatMap(({ entries }) => entries);
  const folded = all.filter(({ diagram }) => diagram === undefined);
  const introductionFirst = all
    .filter((entry) => !folded.includes(entry))
    .toSorted((a, b) => Number(a.isLecture) - Number(b.isLecture));
  const listed = isSearching ? search(all, query) : introductionFirst;
  const ids = (isSearching ? listed : [...listed, ...folded]).map(({ id }) => id);
  const shown = [...ids, noLesson].find((id) => id === lesson) ?? ids[0] ?? noLesson;
  const rowState = (id: string) => ({
    isShown: id === shown,
    isChosen: id === lesson,
    onChoose: (isChosen: boolean) => update({ query, lesson: isChosen ? id : "" }),
  });
  const isShownFolded = folded.some(({ id }) => id === shown);
  const [isOpen, setOpen] = useState(false);
  function toggle({ currentTarget: { open } }: SyntheticEvent<HTMLDetailsElement>): void {
    setOpen(open);
    if (!open && isShownFolded) update({ query, lesson: "" });
  }
  const rowOf = (entry: CatalogueEntry) => (
    <CatalogueRow key={entry.id} {...entry} {...rowState(entry.id)}>
      <LessonDetails entry={entry} />
    </CatalogueRow>
  );
  const freeLab = (
    <CatalogueRow
      title="Lab without a lesson"
      line="Choose a system and inject your own faults"
      {...rowState(noLesson)}
    >
      <p className="mb-5 text-lg text-muted">Your class runs the system, and you decide what breaks.</p>
      <CreateForm />
    </CatalogueRow>
  );
  return (
    <main className="board relative px-6 pt-6 pb-12 lg:h-page lg:w-[57.5%] lg:overflow-y-auto lg:pr-14 lg:pl-10">
      <header className="flex flex-wrap items-center justify-between gap-x-6 gap-y-3">
        <h1 className="font-strong text-[2.375rem] leading-none tracking-display">Lessons</h1>
        <SearchField value={query} onChange={(typed) => update({ query: typed, lesson: "" })} />
      </header>
      <p role="status" className="mt-4 text-base empty:m-0">
        {isSearching && <ResultCount count={ids.length} />}
      </p>
      {!isSearching && <StoredLessons />}
      <Group title={isSearching ? "Best matches first" : "An introduction and four lectures"}>
        {listed.map(rowOf)}
      </Group>
      {!isSearching && (
        <details open={isOpen || isShownFolded} onToggle={toggle} className="border-t border-line">
          <summary className="py-3 font-strong text-xl">{folded.length} more lessons</summary>
          {groups.map(({ title, entries }) => (
            <Group key={title} title={title}>
              {entries.filter((entry) => folded.includes(entry)).map(rowOf)}
            </Group>
          ))}
        </details>
      )}
      <Group title="Any other topic">{freeLab}</Group>
      {children}
    </main>
  );
}

function SearchField({
  value,
  onChange,
}: {
  readonly value: string;
  readonly onChange: (value: string) => void;
}) {
  const isHydrated = useHydrated();
  return (
    <input
      type="search"
      aria-label="Find a topic"
      placeholder="Find a topic: Raft, split brain, RPO…"
      autoComplete="off"
      maxLength={100}
      readOnly={!isHydrated}
      value={value}
      onChange={(event) => onChange(event.target.value)}
      className="h-11 w-full min-w-0 rounded-[0.875rem] border border-outline bg-surface px-4 text-base placeholder:text-muted sm:w-85"
    />
  );
}

function ResultCount({ count }: { readonly count: number }) {
  if (count > 0) return count === 1 ? "1 lesson found" : `${count} lessons found`;
  return (
    <>
      No lessons found. Try another term, or look it up in the{" "}
      <a href="/docs/glossary" className="underline underline-offset-4">
        glossary
      </a>
      .
    </>
  );
}

function Group({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  if (Children.count(children) === 0) return null;
  return (
    <>
      <h2 className="mt-4.5 mb-1.5 text-label font-medium text-muted">{title}</h2>
      <ul aria-label={title}>{children}</ul>
    </>
  );
}
