"use client";
import { useId, useState } from "react";
import { toneClasses } from "@/app/_shared/phone/tone";
import { cx } from "@/app/_shared/ui/cx";
import { roomSideNames, roomSideSchema, type SideAnswer } from "@/lib/protocol/lab/room";
import type { RunningSeat, Seat } from "@/lib/tab/view-model";

type Props = {
  readonly seat: Seat;
  readonly view: RunningSeat;
  /** `lobby` and `details` stay once answered, so that the answer can be changed. */
  readonly place: "lobby" | "details" | "task" | "footer";
};

const tints = { left: toneClasses.ice, right: toneClasses.sand } as const;
const margins = { lobby: "mb-5", details: "py-2", task: "my-3 short:my-1", footer: "basis-full" } as const;

/** Asks which side of the room the student is on. A frame has no student of its own. */
export function SideQuestion({ seat, view, place }: Props) {
  const [isRefused, setRefused] = useState(false);
  const id = useId();
  const { roomSide } = view;
  if (roomSide === undefined || seat.device === "frame") return null;
  const isLarge = place === "lobby";
  const choose = async (side: SideAnswer) => setRefused(!(await seat.chooseSide(side)));
  return (
    <section aria-labelledby={id} className={cx("shrink-0", margins[place])}>
      <h2 id={id} className={cx("font-strong leading-tight", isLarge ? "text-title" : "text-base")}>
        Which side of the room are you on?
      </h2>
      <p className={cx("leading-snug text-muted", isLarge ? "mt-1 text-base" : "text-note short:hidden")}>
        As you face the projector.
        {isLarge && " When the network splits, you and your neighbours stay together."}
      </p>
      <div className={cx("flex", isLarge ? "mt-3 gap-3" : "mt-1.5 gap-2")}>
        {roomSideSchema.options.map((side) => (
          <button
            key={side}
            type="button"
            aria-pressed={roomSide === side}
            onClick={() => void choose(side)}
            className={cx(
              "flex-1 border border-outline bg-canvas font-strong text-text aria-pressed:border-4 aria-pressed:border-text",
              tints[side],
              isLarge
                ? "h-[clamp(3.5rem,16dvh,9rem)] rounded-[2rem] text-action"
                : "h-11 rounded-2xl text-words",
            )}
          >
            {roomSideNames[side]}
            {roomSide === side && <span aria-hidden="true"> ✓</span>}
          </button>
        ))}
        {(place === "task" || place === "footer") && (
          <button type="button" className="px-3 text-words font-medium" onClick={() => void choose("none")}>
            Skip
          </button>
        )}
      </div>
      {isRefused && (
        <p role="alert" className="mt-1.5 text-base">
          {view.server === "connected"
            ? "Sides cannot change during a fault. Try again afterwards."
            : "The lab server is unreachable. Try again in a moment."}
        </p>
      )}
    </section>
  );
}
