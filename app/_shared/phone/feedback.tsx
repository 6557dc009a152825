import type { ReactNode } from "react";
import { SiteMark } from "../site/site-mark";
import { cx } from "../ui/cx";

/** Feedback on one operation. `icon` does not rely on colour; `detail` is a muted second line. */
export type FeedbackLine = {
  readonly icon: "saved" | "refused" | "unknown" | "waiting" | "lost";
  readonly text: string;
  readonly detail: string | null;
  /** An earlier result shown for comparison. Hidden on short screens. */
  readonly isEarlier?: boolean;
};

/**
 * Outcomes of the latest writes, newest last. Placed above the button so that the student's hand does not cover them.
 */
export function Feedback({ lines }: { readonly lines: readonly FeedbackLine[] }) {
  return (
    <div role="status" className="flex shrink-0 flex-col gap-3">
      {lines.map((line, i) => (
        <p
          // biome-ignore lint/suspicious/noArrayIndexKey: lines are identified by position.
          key={i}
          className={cx(
            "grid min-h-11 grid-cols-[2.25rem_1fr] items-center gap-3 text-[min(1.25rem,5.1vw)] leading-tight font-[550] framed:text-words",
            line.isEarlier === true && "short:hidden",
          )}
        >
          <FeedbackIcon icon={line.icon} />
          <span>
            {line.text}
            {line.detail !== null && (
              <small className="block text-base font-normal text-muted">{line.detail}</small>
            )}
          </span>
        </p>
      ))}
    </div>
  );
}

const marks: Readonly<Record<FeedbackLine["icon"], ReactNode>> = {
  saved: (
    <>
      <circle cx="18" cy="18" r="18" className="fill-replica" />
      <path d="m10.5 18.5 5.2 5.2L26 13" className="fill-none stroke-replica-ink" strokeWidth="3.4" />
    </>
  ),
  refused: (
    <>
      <circle cx="18" cy="18" r="16.2" className="fill-none stroke-muted" strokeWidth="3" />
      <path d="M10 18h16" className="stroke-muted" strokeWidth="3.4" />
    </>
  ),
  unknown: (
    <>
      <circle
        cx="18"
        cy="18"
        r="16.2"
        className="fill-none stroke-muted"
        strokeWidth="3"
        strokeDasharray="6 4.2"
      />
      <path
        d="M13.6 14.4a4.6 4.6 0 1 1 6.5 4.2c-1.4.7-2.1 1.5-2.1 3v.4M18 26.2v.2"
        className="fill-none stroke-muted"
        strokeWidth="3"
        strokeLinecap="round"
      />
    </>
  ),
  waiting: (
    <circle
      cx="18"
      cy="18"
      r="16.2"
      className="fill-none stroke-muted"
      strokeWidth="3"
      strokeDasharray="0.2 6.2"
      strokeLinecap="round"
    />
  ),
  lost: (
    <g transform="translate(18 18) scale(1.48)" className="*:animate-none">
      <SiteMark state="diverged" />
    </g>
  ),
};

export function FeedbackIcon({
  icon,
  className = "size-9",
}: {
  readonly icon: FeedbackLine["icon"];
  readonly className?: string;
}) {
  return (
    <svg viewBox="0 0 36 36" aria-hidden="true" className={className}>
      {marks[icon]}
    </svg>
  );
}
