import { X } from "lucide-react";
import { memo, useLayoutEffect, useRef } from "react";
import type { Flight } from "@/lib/cluster/runtime/flights";
import { must } from "@/lib/kernel/assert";
import { cx } from "../ui/cx";
import { follow, type Point } from "./routes";
import { shownMsOf, travelMsOf } from "./traffic";

type Props = {
  readonly flight: Flight;
  readonly isLabelled: boolean;
  readonly path: readonly Point[];
  readonly nowMs: number;
  readonly speed: number;
};

const translate = ([x, y]: Point) => `translate(${x}px, ${y}px)`;

/** One message. The compositor moves it, so it needs no render as time passes, and busy engines cannot stall it. */
export const MessageMark = memo(
  Mark,
  (a, b) =>
    a.flight === b.flight && a.speed === b.speed && a.path === b.path && a.isLabelled === b.isLabelled,
);

function Mark({ flight, isLabelled, path, nowMs, speed }: Props) {
  const { kind, label, from, to, isLost, isRoutine } = flight;
  const element = useRef<HTMLSpanElement>(null);
  const isControl = from === "coordinator" || to === "coordinator";
  // Short of the middle of a shared wire, so that the two directions do not cover each other.
  const rest = path.length > 2 ? 0.35 : 0.5;
  const corners = follow(path, speed > 0 && !isLost ? 1 : rest);
  const transform = translate(must(corners.at(-1), "a path has an end").at);
  useLayoutEffect(() => {
    if (speed === 0) return;
    const shownMs = shownMsOf(flight);
    const journey = corners.map(({ at, share }) => ({
      transform: translate(at),
      opacity: 1,
      offset: Math.min(1, (share * travelMsOf(flight)) / shownMs),
    }));
    const animation = element.current?.animate([...journey, { transform, opacity: 1 }], {
      delay: (flight.sentMs - nowMs) / speed,
      duration: shownMs / speed,
    });
    return () => animation?.cancel();
  });
  const hasChip = isLabelled && label !== "" && !(isRoutine && isControl);
  const isNewWrite = kind === "write" && !isRoutine;
  const text = kind === "write" && isRoutine ? "resend" : label;
  const arrow = arrowOf(path);
  return (
    <span
      ref={element}
      data-message={kind}
      data-from={from}
      data-to={to}
      data-lost={isLost || undefined}
      style={{ transform }}
      className={cx(
        "absolute top-0 left-0 flex size-0 items-center justify-center gap-0.5 text-xs whitespace-nowrap *:shrink-0 @2xl:text-note",
        speed > 0 && "opacity-0",
        hasChip && (isNewWrite ? "z-2" : "z-1"),
        arrow === "←" && "flex-row-reverse",
      )}
    >
      {hasChip && (
        <span
          className={cx(
            "rounded-md px-1.5",
            !isNewWrite && "max-md:hidden",
            isNewWrite
              ? "bg-replica py-0.5 font-strong text-replica-ink"
              : "border border-outline bg-surface",
          )}
        >
          {arrow === "←" ? `← ${text}` : `${text} ${arrow}`}
        </span>
      )}
      {isLost && <X className="size-4.5 rounded-full bg-text stroke-3 p-0.5 text-canvas" />}
      {!isLost && (!hasChip || !isNewWrite) && (
        <span
          className={cx(
            "rounded-full",
            hasChip && "md:hidden",
            isNewWrite
              ? "size-2.5 bg-replica"
              : kind === "heartbeat"
                ? "size-2.5 bg-text"
                : "size-2 bg-outline",
          )}
        />
      )}
      {isControl && !hasChip && label !== "" && (
        <span className="absolute left-3.5 text-muted @max-2xl:hidden">
          {label}
          {isLost && " lost"}
        </span>
      )}
    </span>
  );
}

function arrowOf(path: readonly Point[]): string {
  const [x, y] = must(path[0], "a path has a start");
  const [endX, endY] = must(path.at(-1), "a path has an end");
  if (Math.abs(endX - x) < Math.abs(endY - y)) return endY > y ? "↓" : "↑";
  return endX > x ? "→" : "←";
}
