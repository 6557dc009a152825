import type { MouseEvent, ReactNode } from "react";
import { useCourse } from "@/app/(learn)/_shared/progress/use-course";
import { mayMoveFocus } from "@/app/(learn)/_shared/ui/focus";
import { formatCount } from "@/lib/protocol/format";
import { challenges } from "@/lib/teaching/challenge/bundled/all";
import type { Challenge } from "@/lib/teaching/challenge/schema";

const control =
  "rounded-2xl border text-base leading-tight font-strong aria-disabled:cursor-not-allowed aria-disabled:opacity-50";
const action = `${control} inline-flex min-h-12 items-center justify-center px-3.5 whitespace-nowrap max-sm:px-2.5 max-sm:text-label`;
export const plainButton = `${action} border-outline bg-surface hover:bg-sunken`;
export const mainButton = `${action} grow border-transparent bg-text text-canvas hover:opacity-90`;
export const choiceButton = `${control} min-h-11 w-full border-outline bg-surface px-4.5 py-1.5 text-left hover:bg-sunken aria-pressed:border-transparent aria-pressed:bg-text aria-pressed:text-canvas`;
export const moveButton =
  "relative min-h-11 rounded-xl border border-outline bg-surface px-3 text-left text-[0.875em] font-strong hover:bg-sunken aria-disabled:cursor-not-allowed aria-disabled:opacity-50 lg:min-h-[2.1em]";
export const textButton =
  "inline-flex min-h-8 items-center text-label text-muted underline underline-offset-4 hover:text-text max-lg:min-h-11";
export const headline =
  "text-section leading-[1.06] font-strong tracking-[-0.04em] outline-none lg:text-[2.125rem]";
export const subheading = "text-says font-strong tracking-[-0.025em] outline-none";

export const countMoves = (count: number) => formatCount(count, "move");

/** Uses `aria-disabled`, because `disabled` would drop the focus from the button that was just pressed. */
export function Action({
  isEnabled,
  onClick,
  ...button
}: {
  readonly isEnabled: boolean;
  readonly onClick: () => void;
  readonly className: string;
  readonly children: ReactNode;
}) {
  return (
    <button type="button" aria-disabled={!isEnabled} onClick={isEnabled ? onClick : undefined} {...button} />
  );
}

/** A ref for a result. Screen readers then announce it, and a phone scrolls to it. */
export function focusOnMount(element: HTMLElement | null): void {
  if (!mayMoveFocus()) return;
  element?.focus({ preventScroll: true });
  element?.scrollIntoView({ block: "nearest" });
}

/** The second click of a double click would repeat a move, or hit whichever button has replaced the first. */
function ignoreRepeatClick(event: MouseEvent): void {
  if (event.detail < 2) return;
  event.preventDefault();
  event.stopPropagation();
}

/** The page's frame. A laptop has the stage beside the text; a phone has it between `Intro` and `Controls`. */
export function Board({ children }: { readonly children: ReactNode }) {
  return (
    <main
      className="board fitted min-h-page bg-surface max-lg:tall:pb-20 lg:grid lg:grid-cols-[29.375rem_minmax(0,1fr)] lg:grid-rows-[auto_1fr]"
      onClickCapture={ignoreRepeatClick}
    >
      {children}
    </main>
  );
}

/** The right-hand column, which stays in view if the left one is taller than the window. */
export const stageColumn =
  "border-line bg-canvas max-lg:border-y lg:col-start-2 lg:row-span-2 lg:row-start-1 lg:border-l";

export function Intro({
  challenge,
  step,
  children,
}: {
  readonly challenge: Challenge;
  readonly step: string;
  readonly children: ReactNode;
}) {
  const { listHref, placeInSet } = useCourse(challenge.id);
  return (
    <header className="space-y-2 px-5 pt-5 pb-4 text-base leading-snug *:scroll-mt-28 lg:pr-8 lg:pl-10">
      <p className="text-muted">
        <a href={listHref} className="underline decoration-outline underline-offset-4">
          {placeInSet ?? `Challenge ${challenges.indexOf(challenge) + 1}`}
        </a>{" "}
        · {step}
      </p>
      {children}
    </header>
  );
}

/** Scroll margins keep the focus clear of what is sticky: `actions`, and the last move on a phone. */
export function Controls({
  actions,
  children,
}: {
  readonly actions: ReactNode;
  readonly children?: ReactNode;
}) {
  return (
    <div className="flex flex-col text-base leading-snug *:px-5 lg:*:pr-8 lg:*:pl-10">
      <div className="flex grow flex-col gap-2 max-lg:pt-4 tall:**:scroll-mb-24 max-lg:portrait:**:scroll-mt-28">
        {children}
      </div>
      <div className="bottom-0 z-20 flex flex-wrap gap-1.5 border-line bg-surface py-2.5 max-lg:inset-x-0 max-lg:border-t max-lg:tall:fixed lg:sticky lg:gap-2 lg:pb-6">
        {actions}
      </div>
    </div>
  );
}
