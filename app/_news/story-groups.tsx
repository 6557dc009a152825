"use client";
import { useState } from "react";
import { pageAt } from "../_kit/pages";
import { type Group, groups, groupsWith, type Row, type Story, smallest } from "./groups";

/** A searchable list of the bundled scenarios, with each failure next to its fixes. */
export function StoryGroups() {
  const [words, setWords] = useState("");
  const isSearch = words.trim() !== "";
  const found = groupsWith(words, isSearch ? [...groups, smallest] : groups);
  return (
    <>
      <input
        type="search"
        aria-label="Find a scenario"
        placeholder="Find a scenario: clock, cart, etcd…"
        value={words}
        maxLength={60}
        className="min-h-13 w-full rounded-2xl bg-surface px-5 text-words inset-ring-[1.5px] inset-ring-outline placeholder:text-muted lg:max-w-md"
        onChange={({ target }) => setWords(target.value)}
      />
      <p role="status" className={found.length > 0 ? "sr-only" : "mt-6 text-muted"}>
        {found.length === 0
          ? "No scenarios match your search."
          : isSearch && `${found.reduce((sum, { rows }) => sum + rows.length, 0)} found`}
      </p>
      {found.map((group) => (
        <Section key={group.title} group={group} />
      ))}
      {!isSearch && (
        <details className="mt-10">
          <summary className="min-h-11 cursor-pointer py-2 font-city">{smallest.title}</summary>
          <Rows rows={smallest.rows} />
        </details>
      )}
    </>
  );
}

const Section = ({ group: { title, rows } }: { readonly group: Group }) => (
  <section aria-label={title} className="mt-10">
    <h3 className="mb-2 font-strong text-title tracking-[-0.035em]">{title}</h3>
    <Rows rows={rows} />
  </section>
);

const Rows = ({ rows }: { readonly rows: readonly Row[] }) => (
  <ul className="divide-y divide-line border-y border-line">
    {rows.map(({ fault, cures }) => (
      <li key={fault.id} className="grid gap-x-10 py-1.5 lg:grid-cols-2">
        <Way story={fault} />
        <span>
          {cures.map((cure) => (
            <Way key={cure.id} story={cure} isCure />
          ))}
        </span>
      </li>
    ))}
  </ul>
);

const Way = ({ story, isCure = false }: { readonly story: Story; readonly isCure?: boolean }) => (
  <a
    href={`${pageAt("solo")}?scenario=${story.id}`}
    className={`flex min-h-11 items-center gap-3 py-1 hover:underline ${isCure ? "text-muted max-lg:pl-5" : "text-words"}`}
  >
    {isCure && (
      <svg viewBox="0 0 12 12" className="size-3 shrink-0" role="img" aria-label="Prevented:">
        <circle cx="6" cy="6" r="6" className="fill-replica" />
      </svg>
    )}
    <span>{story.says}</span>
  </a>
);
