import type { ReactNode } from "react";
import { cx } from "../ui/cx";
import { hasTallScript, useLessonTextAttributes } from "../ui/lesson-language";
import { type Tone, toneClasses } from "./tone";

/**
 * Layout of a student's page: status at the top and controls at the bottom, or side by side on a laptop. It fills the
 * viewport. The page scrolls only if its text does not fit.
 *
 * A seat renders its frames inside one live region. Every part but `top` opts out of it, because their figures tick.
 */
export function Frame({
  tone = "plain",
  header,
  top,
  middle,
  children,
  footer,
  beside,
  map,
  grows = false,
}: {
  readonly tone?: Tone;
  readonly header: ReactNode;
  readonly top: ReactNode;
  /** Fills the remaining space. */
  readonly middle?: ReactNode;
  /** The controls and their feedback. */
  readonly children?: ReactNode;
  readonly footer?: ReactNode;
  /** Larger content for the task: below it on a phone, beside it on a laptop. */
  readonly beside?: ReactNode;
  /** Fills the space below the headline on a laptop. */
  readonly map?: ReactNode;
  /** Lets a page of text, where nothing can shrink, grow taller than the viewport. */
  readonly grows?: boolean;
}) {
  return (
    <main ref={scrollToTop} className={cx("relative isolate bg-canvas text-text", toneClasses[tone])}>
      <div aria-hidden="true" className="fixed inset-0 -z-10 bg-canvas transition-colors duration-180" />
      <div
        className={cx(
          "board flex flex-col px-6 pt-5 framed:px-4 framed:pt-3",
          grows ? "min-h-dvh" : "h-[calc(100*var(--vh))]",
          beside === undefined
            ? "wide:grid wide:grid-cols-[minmax(0,1fr)_min(27rem,42vw)] wide:grid-rows-[auto_1fr_auto] wide:gap-x-16 wide:px-10 wide:pt-7"
            : "wide:w-100 wide:px-8 wide:pt-6",
        )}
      >
        <div aria-live="off" className="shrink-0 wide:col-span-2">
          <header className="flex items-center gap-2.5 text-words font-medium framed:hidden">{header}</header>
        </div>
        <div className="flex shrink-0 flex-col">
          <div data-announced className="flex flex-col">
            {top}
          </div>
          <div aria-live="off" className="contents">
            {map}
          </div>
        </div>
        <div aria-live="off" className="contents wide:flex wide:flex-1 wide:flex-col">
          {middle ?? <div className="min-h-3 flex-1" />}
          {children}
        </div>
        <footer
          aria-live="off"
          className="flex shrink-0 flex-wrap items-center justify-between gap-x-5 gap-y-3 bg-canvas transition-colors duration-180 pt-5 pb-[max(1.375rem,env(safe-area-inset-bottom))] text-words font-medium wide:col-span-2 framed:pt-1 framed:pb-3"
        >
          {footer}
        </footer>
      </div>
      <div aria-live="off" className="contents">
        {beside}
      </div>
    </main>
  );
}

/** The previous scene may have been scrolled. Does nothing while the frame is hidden behind Details. */
function scrollToTop(frame: HTMLElement | null): void {
  // Unlike `scrollIntoView`, this leaves the page around a framed seat where it is.
  if (frame?.offsetParent != null) scrollTo(0, frame.offsetTop);
}

/** The page's heading. Its size adapts to the length of the text and to the viewport. */
export function Headline({
  children,
  size = "auto",
  className,
  isAuthored = false,
  markup,
}: {
  readonly children: string;
  /** The text comes from the lesson and is in the lesson's language. */
  readonly isAuthored?: boolean;
  /** The same text with inline elements. The plain text still sets the size. */
  readonly markup?: ReactNode;
  /** Use `column` when other content shares the space, and `compact` above the site panel. */
  readonly size?: "auto" | "compact" | "question" | "huge" | "column" | "lines" | "small";
  readonly className?: string;
}) {
  const langProps = useLessonTextAttributes();
  return (
    <h1
      {...(isAuthored ? langProps : {})}
      className={cx(
        "font-[650] text-balance framed:mt-0",
        sizes[resolveSize(size, children)],
        className ??
          (children.length > longHeadlineChars ? "mt-[2dvh]" : "mt-[min(3.25rem,5dvh)] short:mt-4"),
      )}
    >
      {markup ?? children}
    </h1>
  );
}

const sizes = {
  /** Two short sentences, each on a line of its own. */
  lines:
    "framed:text-[2rem] whitespace-pre-line text-[min(2.85rem,11.6vw,6.2*var(--vh))] leading-[1.02] tracking-[-0.045em] wide:text-[min(5rem,6vw,13dvh)]",
  column: "framed:text-[1.75rem] text-[min(3.5rem,14.4vw,7.4*var(--vh))] leading-none tracking-[-0.045em]",
  huge: "framed:text-[3.25rem] text-[min(4.75rem,19.5vw,10*var(--vh))] leading-[0.95] tracking-[-0.045em] wide:text-[min(8rem,10vw,20dvh)]",
  large:
    "framed:text-[2.25rem] text-[min(4rem,16.4vw,8.4*var(--vh))] leading-none tracking-[-0.045em] wide:text-[min(7rem,8vw,17dvh)]",
  normal:
    "framed:text-[1.75rem] text-[min(3rem,12.3vw,6.4*var(--vh))] leading-[1.02] tracking-[-0.04em] wide:text-[min(5rem,6vw,13dvh)]",
  small:
    "framed:text-[1.375rem] text-[min(2.125rem,8.7vw,4.6*var(--vh))] leading-[1.08] tracking-[-0.035em] wide:text-[min(3.25rem,4vw,9dvh)]",
  long: "text-[clamp(1.125rem,min(6.4vw,3dvh),1.75rem)] leading-[1.18] tracking-[-0.02em] wide:text-[clamp(1.125rem,min(2.8vw,5dvh),2.5rem)]",
  longInColumn: "text-[clamp(1.125rem,min(6.4vw,3dvh),1.75rem)] leading-[1.18] tracking-[-0.02em]",
  // A question is sized in rem alone, with a breakpoint in px, so that it grows with the reader's font size.
  shortQuestion:
    "framed:text-[1.75rem] text-[2.5rem] leading-[1.02] tracking-[-0.04em] wrap-anywhere [@media(width>=1100px)]:text-[4.5rem]",
  question:
    "framed:text-[1.375rem] text-[1.9375rem] leading-[1.08] tracking-[-0.035em] wrap-anywhere [@media(width>=1100px)]:text-[3.25rem]",
  longQuestion:
    "framed:text-lg text-[1.25rem] leading-[1.18] tracking-[-0.02em] wrap-anywhere [@media(width>=1100px)]:text-[2rem]",
} as const;

/** A longer headline is set like a paragraph. */
export const longHeadlineChars = 90;

function resolveSize(size: keyof typeof sizes | "auto" | "compact", text: string): keyof typeof sizes {
  const fitted = sizeOf(text);
  switch (size) {
    case "auto":
      return fitted;
    case "compact":
      return fitted === "large" ? "normal" : fitted;
    case "column":
      return text.length > longHeadlineChars / 2 ? "longInColumn" : "column";
    case "question":
      if (fitted === "long") return "longQuestion";
      return fitted === "small" ? "question" : "shortQuestion";
    default:
      return size;
  }
}

function sizeOf(text: string): keyof typeof sizes {
  if (text.length > longHeadlineChars) return "long";
  const longest = Math.max(...text.split(/\s+/).map((word) => word.length));
  if (hasTallScript(text)) return text.length <= 30 ? "normal" : "small";
  if (text.length <= 22 && longest <= 9) return "large";
  return text.length <= 60 && longest <= 12 ? "normal" : "small";
}

/** Muted supporting text under the headline. */
export function Subtext({
  children,
  className,
}: {
  readonly children: ReactNode;
  readonly className?: string;
}) {
  return (
    <p
      className={cx(
        "mt-3 text-aside leading-[1.4] text-pretty text-muted wide:text-lead framed:mt-1.5 framed:text-words framed:leading-tight",
        className,
      )}
    >
      {children}
    </p>
  );
}
