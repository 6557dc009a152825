"use client";
import { Button } from "@/app/_shared/ui/button";
import type { LessonChange } from "@/app/(teach)/_shared/lesson-drafts/draft";
import { isAct, type Part } from "@/app/(teach)/_shared/lesson-drafts/outline";

/** The editor's sidebar for selecting or adding an act or a stop. */
export function ActList({
  parts,
  lang,
  at,
  isAdding,
  onChoose,
  onAdd,
}: {
  readonly parts: readonly Part[];
  readonly lang: string;
  /** Null while no act is selected. */
  readonly at: number | null;
  readonly isAdding: boolean;
  readonly onChoose: (at: number) => void;
  readonly onAdd: () => void;
}) {
  const row = "flex min-h-15 w-full items-center gap-3 rounded-2xl px-4 py-2 text-left text-lg";
  const selectedStyle = "bg-surface inset-ring-[2.5px] inset-ring-text";
  return (
    <nav aria-label="Acts">
      <ol>
        {parts.map((part, i) => {
          const { id, title, minutes } = part;
          const isSelected = i === at && !isAdding;
          return (
            <li key={id} className={isSelected ? `rounded-2xl ${selectedStyle}` : ""}>
              <button
                type="button"
                aria-current={isSelected ? "true" : undefined}
                className={`${row} ${isSelected ? "" : "hover:bg-sunken"}`}
                onClick={() => onChoose(i)}
              >
                <b
                  lang={lang}
                  dir="auto"
                  className="min-w-0 flex-1 leading-tight font-semibold tracking-[-0.01em]"
                >
                  {!isAct(part) && (
                    <small lang="en" className="block text-label font-normal text-muted">
                      {part.question ? "Your question" : "Your slides"}{" "}
                    </small>
                  )}
                  {title}
                </b>
                <span className="text-label whitespace-nowrap text-muted">{minutes} min</span>
              </button>
            </li>
          );
        })}
      </ol>
      <button
        type="button"
        aria-current={isAdding ? "true" : undefined}
        className={`${row} font-city ${isAdding ? selectedStyle : "text-muted hover:bg-sunken"}`}
        onClick={onAdd}
      >
        Add an act
      </button>
    </nav>
  );
}

/** Buttons that move or remove an act or a stop. A lesson keeps at least one act. */
export function ActButtons({
  parts,
  at,
  change,
}: {
  readonly parts: readonly Part[];
  readonly at: number;
  readonly change: (change: LessonChange) => void;
}) {
  if (parts.length === 1) return null;
  const isStop = parts.some((part, i) => i === at && !isAct(part));
  return (
    <p className="-ml-3.5 flex flex-wrap text-base tracking-normal">
      <Button tone="quiet" disabled={at === 0} onClick={() => change({ do: "move", from: at, to: at - 1 })}>
        Move up
      </Button>
      <Button
        tone="quiet"
        disabled={at === parts.length - 1}
        onClick={() => change({ do: "move", from: at, to: at + 1 })}
      >
        Move down
      </Button>
      {(isStop || parts.filter(isAct).length > 1) && (
        <Button tone="quiet" onClick={() => change({ do: "remove", at })}>
          Remove this {isStop ? "stop" : "act"}
        </Button>
      )}
    </p>
  );
}
