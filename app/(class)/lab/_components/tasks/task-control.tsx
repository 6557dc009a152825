"use client";
import { type FormEvent, type ReactNode, useState } from "react";
import type { NameOf } from "@/app/_shared/site/names";
import { cx } from "@/app/_shared/ui/cx";
import { parseValue } from "@/app/_shared/ui/format";
import { unreachable } from "@/lib/kernel/assert";
import type { Json } from "@/lib/kernel/json";
import type { ActTask } from "@/lib/protocol/lab/lesson";
import type { Operation } from "@/lib/protocol/operation";
import { siblingValuesOf } from "@/lib/protocol/siblings";
import type { RunningSeat } from "@/lib/tab/view-model";
import { exclusiveItemIn, isSavingLine } from "@/lib/teaching/lesson/task-actions";
import { bookableSeats, goods, type TaskAction } from "@/lib/teaching/lesson/tasks";
import { bookedBy } from "./bookings";
import { VoteButton } from "./vote-button";

/** The input for a task: a Vote button, a text field, or a grid of seats or goods. */
export function TaskControl({
  view,
  task,
  value,
  nameOf,
  waitSec,
  onAction,
}: {
  readonly view: RunningSeat;
  readonly task: ActTask;
  /** The value of the task's key as this city sees it. */
  readonly value: Json;
  readonly nameOf: NameOf;
  /** Seconds until the student's turn. */
  readonly waitSec: number;
  /** Returns whether the action was sent. */
  readonly onAction: (action: TaskAction) => boolean;
}) {
  switch (task.do) {
    // The first two fill the page, so they have scenes of their own.
    case "edit":
    case "merge":
    case "none":
      return null;
    case "vote":
      return (
        <VoteButton view={view} total={value} waitSec={waitSec} onVote={() => onAction({ do: "vote" })} />
      );
    case "write":
      return (
        <LineForm
          isSaving={isSavingLine(task, view.ops)}
          onWrite={(line) => onAction({ do: "write", line })}
        />
      );
    case "book":
      return <BookTask view={view} taskKey={task.key} nameOf={nameOf} onAction={onAction} />;
    case "cart":
      return (
        <CartTask
          value={value}
          extraItem={exclusiveItemIn(view.podSnapshot, view.site)}
          onAction={onAction}
        />
      );
    default:
      return unreachable(task.do);
  }
}

const fieldClass =
  "h-17 min-w-0 border-2 border-b-0 border-(--do) bg-surface px-5 text-field text-text placeholder:text-muted";

/** A form whose fields are visually joined to the submit button. */
function JoinedForm({
  button,
  onSubmit,
  children,
}: {
  readonly button: string;
  readonly onSubmit: () => void;
  readonly children: ReactNode;
}) {
  function submit(event: FormEvent): void {
    event.preventDefault();
    onSubmit();
  }
  return (
    <form
      onSubmit={submit}
      className="mt-5.5 flex min-h-40 shrink basis-50 flex-col wide:h-50 wide:flex-none"
    >
      {children}
      <button
        type="submit"
        className="min-h-23 w-full flex-1 rounded-b-[2rem] bg-(--do) text-[min(2.5rem,10vw)] font-[650] tracking-[-0.03em] text-(--do-ink)"
      >
        {button}
      </button>
    </form>
  );
}

/** Writes any key and value. */
export function KeyValueForm({ onRun }: { readonly onRun: (op: Operation) => void }) {
  const [key, setKey] = useState("x");
  const [value, setValue] = useState("");
  return (
    <JoinedForm button="Write" onSubmit={() => onRun({ f: "put", key, value: parseValue(value) })}>
      <div className="grid shrink-0 grid-cols-[minmax(0,2fr)_minmax(0,3fr)]">
        <input
          aria-label="Key"
          required
          maxLength={128}
          autoComplete="off"
          autoCapitalize="off"
          value={key}
          onChange={(event) => setKey(event.target.value)}
          className={`${fieldClass} rounded-tl-[1.375rem] border-r-0`}
        />
        <input
          aria-label="Value"
          placeholder="Value"
          autoComplete="off"
          enterKeyHint="send"
          value={value}
          onChange={(event) => setValue(event.target.value)}
          className={`${fieldClass} rounded-tr-[1.375rem]`}
        />
      </div>
    </JoinedForm>
  );
}

/** Submits one line of text, and clears the field if it was sent. */
function LineForm({
  isSaving,
  onWrite,
}: {
  readonly isSaving: boolean;
  readonly onWrite: (text: string) => boolean;
}) {
  const [text, setText] = useState("");
  function submit(): void {
    const line = text.trim();
    if (line !== "" && !isSaving && onWrite(line)) setText("");
  }
  return (
    <JoinedForm button={isSaving ? "Saving…" : "Write"} onSubmit={submit}>
      <input
        aria-label="Your line"
        placeholder="Type a line"
        required
        maxLength={80}
        autoComplete="off"
        enterKeyHint="send"
        value={text}
        onChange={(event) => setText(event.target.value)}
        className={`${fieldClass} w-full shrink-0 rounded-t-[1.375rem]`}
      />
    </JoinedForm>
  );
}

/** A grid of seats. Free ones can be booked; the others show their owner. */
function BookTask({
  view,
  taskKey,
  nameOf,
  onAction,
}: {
  readonly view: RunningSeat;
  readonly taskKey: string;
  readonly nameOf: NameOf;
  readonly onAction: (action: TaskAction) => void;
}) {
  return (
    <ul className="mt-5.5 grid shrink basis-85 auto-rows-fr grid-cols-3 gap-3 wide:flex-none wide:h-75">
      {bookableSeats.map((place) => {
        const owner = bookedBy(view, `${taskKey}-${place}`);
        const isMine = owner === view.seatName;
        return (
          <li key={place} className="min-h-24">
            <button
              type="button"
              aria-label={
                owner === null ? `Book seat ${place}` : `Seat ${place}, ${isMine ? "yours" : nameOf(owner)}`
              }
              disabled={owner !== null}
              onClick={() => onAction({ do: "book", place })}
              className={cx(
                "flex size-full flex-col items-center justify-center gap-1 rounded-[1.75rem] border-2 leading-none",
                owner === null && "border-(--do) bg-(--do) text-(--do-ink)",
                owner !== null && (isMine ? "border-text bg-surface" : "border-line text-muted"),
              )}
            >
              <b className="text-[min(3rem,12vw)] font-[650] tracking-[-0.04em]">{place}</b>
              {owner !== null && (
                <span className="max-w-full truncate px-1 text-base">{isMine ? "yours" : nameOf(owner)}</span>
              )}
            </button>
          </li>
        );
      })}
    </ul>
  );
}

/** A grid of goods, each of which toggles in and out of the cart. */
function CartTask({
  value,
  extraItem,
  onAction,
}: {
  readonly value: Json;
  readonly extraItem: string | null;
  readonly onAction: (action: TaskAction) => void;
}) {
  const inCart = new Set(itemsOf(value));
  const offered = new Set([...goods, ...(extraItem === null ? [] : [extraItem]), ...inCart]);
  return (
    <ul className="mt-5.5 grid shrink basis-85 auto-rows-fr grid-cols-2 gap-3 wide:flex-none wide:h-[min(22.5rem,46dvh)]">
      {[...offered].slice(0, 8).map((item) => (
        <li key={item} className="min-h-12">
          <button
            type="button"
            aria-pressed={inCart.has(item)}
            onClick={() =>
              onAction(inCart.has(item) ? { do: "cart", remove: item } : { do: "cart", add: item })
            }
            className={cx(
              "flex size-full flex-col items-start justify-center rounded-[min(1.75rem,3.5dvh)] border-2 px-[min(1.25rem,5vw)] text-left leading-tight [container-type:size]",
              inCart.has(item) ? "border-(--do) bg-(--do) text-(--do-ink)" : "border-outline bg-surface",
            )}
          >
            <b className="text-[min(1.75rem,7vw)] font-[650] tracking-[-0.03em]">{item}</b>
            <span className="mt-1.5 text-base [@container_(height<4rem)]:hidden">
              {inCart.has(item) ? "in the cart" : "add"}
            </span>
          </button>
        </li>
      ))}
    </ul>
  );
}

/** The items in a cart, or in all of its siblings. */
function itemsOf(value: Json): readonly string[] {
  const carts = siblingValuesOf(value) ?? [value];
  return carts.flatMap((cart) =>
    Array.isArray(cart) ? cart.filter((item) => typeof item === "string") : [],
  );
}
