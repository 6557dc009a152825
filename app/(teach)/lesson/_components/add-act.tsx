"use client";
import { useMemo, useState } from "react";
import { Button } from "@/app/_shared/ui/button";
import { TextField } from "@/app/_shared/ui/field";
import { type LessonChange, maxActs } from "@/app/(teach)/_shared/lesson-drafts/draft";
import { listStoredLessons } from "@/app/(teach)/_shared/lesson-drafts/lesson-storage";
import { isUnparsed } from "@/app/(teach)/_shared/lesson-drafts/unparsed";
import { ActSteps } from "@/app/(teach)/_shared/lesson-plan/act-plan";
import { systemOf } from "@/app/(teach)/_shared/lesson-plan/act-system";
import { formatCount } from "@/lib/protocol/format";
import { newAct } from "@/lib/teaching/lesson/lesson-repair";
import type { Lesson } from "@/lib/teaching/lesson/schema";
import { type OfferedAct, offeredActs, shelvesOf } from "./act-shelves";
import { newQuestion, newSlides } from "./stop-form";

type Props = {
  readonly lesson: Lesson;
  /** Draft id of the lesson being edited, which is left out of the list. */
  readonly draftId: string;
  /** The title of what the addition will follow. */
  readonly after: string;
  readonly onAdd: (change: LessonChange) => void;
};

/** Adds a stop, a blank act, or an act from the library or from another of the teacher's lessons. */
export function AddAct(props: Props) {
  const { lesson, after, onAdd } = props;
  const hasRoom = lesson.acts.length < maxActs;
  const hasRoomForStop = (lesson.stops?.length ?? 0) < maxActs;
  return (
    <div className="text-words tracking-normal text-text">
      <h2 className="text-lead font-strong">Add after “{after}”</h2>
      <p className="mt-3 mb-5 flex flex-wrap gap-2.5">
        <Button disabled={!hasRoomForStop} onClick={() => onAdd({ do: "add-stop", stop: newSlides })}>
          Stop for my slides
        </Button>
        <Button disabled={!hasRoomForStop} onClick={() => onAdd({ do: "add-stop", stop: newQuestion })}>
          Ask my own question
        </Button>
        <Button disabled={!hasRoom} onClick={() => onAdd({ do: "add", act: newAct })}>
          New act
        </Button>
      </p>
      {!(hasRoom && hasRoomForStop) && (
        <p className="mb-5">
          A lesson has at most {maxActs} acts and {maxActs} stops.
        </p>
      )}
      {hasRoom && <Library {...props} />}
    </div>
  );
}

function Library({ lesson, draftId, onAdd }: Props) {
  const [query, setQuery] = useState("");
  const [previewed, setPreviewed] = useState<string | null>(null);
  const offered = useMemo(() => {
    const others = listStoredLessons().filter((stored) => stored.id !== draftId && !isUnparsed(stored));
    return offeredActs(others.map((stored) => ({ ...stored.lesson, id: stored.id })));
  }, [draftId]);
  const shelves = shelvesOf(offered, query);
  const found = shelves.flatMap(({ acts }) => acts).length;
  return (
    <>
      <TextField
        type="search"
        label="Search the acts"
        placeholder="split brain, DNS, Raft"
        value={query}
        onChange={({ target }) => setQuery(target.value)}
      />
      <p role="status" className="mt-1 text-note text-muted">
        {found === 0
          ? "No act matches. Try fewer words."
          : `${formatCount(found, "act")}. Select one to preview it.`}
      </p>
      {shelves.map(({ from, acts }) => (
        <section key={from?.id ?? ""} className="mt-4">
          {from && (
            <h3 lang={from.lang} dir="auto" className="border-b border-line pb-1 text-note text-muted">
              {from.name}
            </h3>
          )}
          <ul>
            {acts.map((each) => (
              <Offer
                key={each.key}
                offer={each}
                notes={[
                  !from && each.from.name,
                  lesson.acts.some(({ id }) => id === each.act.id) && "in this lesson",
                ]}
                isOpen={each.key === previewed}
                onToggle={() => setPreviewed(each.key === previewed ? null : each.key)}
                onAdd={() => onAdd({ do: "add", act: each.act })}
              />
            ))}
          </ul>
        </section>
      ))}
    </>
  );
}

function Offer({
  offer: { act, from },
  notes,
  isOpen,
  onToggle,
  onAdd,
}: {
  readonly offer: OfferedAct;
  readonly notes: readonly (string | false)[];
  readonly isOpen: boolean;
  readonly onToggle: () => void;
  readonly onAdd: () => void;
}) {
  return (
    <li
      className={`-mx-3 rounded-xl ${isOpen ? "my-2 bg-surface inset-ring-[1.5px] inset-ring-outline" : ""}`}
    >
      <button
        type="button"
        aria-expanded={isOpen}
        className={`grid min-h-11 w-full grid-cols-[minmax(0,1fr)_auto] items-baseline gap-x-4 rounded-xl px-3 py-2 text-left ${isOpen ? "" : "hover:bg-sunken"}`}
        onClick={onToggle}
      >
        <b lang={from.lang} dir="auto" className="font-semibold">
          {act.title}
        </b>
        <span className="text-note whitespace-nowrap text-muted">{act.minutes} min</span>
        <span className="text-note text-muted">
          {[...new Set([act.takeaway?.term, systemOf(act), ...notes])].filter(Boolean).join(" · ")}
        </span>
      </button>
      {isOpen && (
        <section aria-label="Preview" className="px-3 pb-2 text-base">
          <Button tone="main" className="mb-3" onClick={onAdd}>
            Add this act
          </Button>
          <ActSteps act={act} />
        </section>
      )}
    </li>
  );
}
