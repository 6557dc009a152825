"use client";
import { type ReactNode, type UIEvent, useEffect, useLayoutEffect, useRef, useState } from "react";
import { shownPods } from "@/app/_shared/lab/shown-pods";
import { cx } from "@/app/_shared/ui/cx";
import { shortcutOf } from "@/app/_shared/ui/shortcut";
import { useTicking } from "@/app/_shared/ui/use-store";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";

/** Advances the lesson. */
export function NextButton({
  step,
  isQuiet,
  className,
  children,
}: {
  readonly step: Step | null;
  /** The teacher has something else to do first. */
  readonly isQuiet?: boolean;
  readonly className?: string;
  /** Rendered below the step's label. */
  readonly children?: ReactNode;
}) {
  return (
    <div className={cx("flex", className)}>
      <button
        type="button"
        disabled={step === null}
        aria-disabled={step?.isGuarded}
        className={cx(
          "flex min-h-18 min-w-0 flex-1 items-center justify-between gap-4 rounded-[1.625rem] px-5 text-left font-strong tracking-[-0.03em] disabled:bg-sunken disabled:text-muted aria-disabled:opacity-70 lg:px-6",
          isQuiet
            ? "border border-outline bg-surface text-xl"
            : "bg-text text-[2.125rem] text-canvas lg:min-h-21",
        )}
        onClick={() => void step?.perform()}
      >
        <span className="shrink-0 leading-none">
          Next
          {step !== null && (
            <span
              aria-hidden="true"
              className="mt-1.5 block text-note font-medium tracking-normal opacity-70 max-lg:hidden"
            >
              Space
            </span>
          )}
        </span>
        <span className="min-w-0 text-right text-base leading-tight font-medium tracking-normal text-balance">
          <span className="line-clamp-3 wrap-anywhere">{step?.label}</span>
          {children}
        </span>
      </button>
    </div>
  );
}

/** A step that the teacher may take instead of Next. It is suggested if it has a `reason`. */
export type Alternative = Step & { readonly reason?: string };

export function AlternativeButton({
  step,
  className,
}: {
  readonly step: Alternative | undefined;
  readonly className?: string;
}) {
  if (step === undefined) return null;
  return (
    <button
      type="button"
      title="B, or the clicker’s blank-screen button"
      className={cx(
        "min-h-11 shrink-0 rounded-[0.875rem] border px-4 py-1.5 text-base leading-tight font-city wrap-anywhere",
        step.reason ? "border-text bg-line" : "border-outline bg-surface hover:bg-sunken",
        className,
      )}
      onClick={() => void step.perform()}
    >
      {step.reason && <span className="block text-note font-normal">{step.reason} </span>}
      {step.label}
    </button>
  );
}

/** Time left until the lesson advances automatically. */
export function AutoAdvanceCountdown({ lab }: { readonly lab: LabSnapshot }) {
  const [pod] = shownPods(lab);
  const atMs = (pod && lab.lesson?.act?.goesOnMs) ?? null;
  const leftMs = (atMs ?? 0) - useTicking(pod?.nowMs ?? 0, atMs !== null);
  if (leftMs <= 0) return null;
  return (
    <span className="block font-normal opacity-70">{`automatically in ${Math.ceil(leftMs / 1000)} s`}</span>
  );
}

/** The label and handler of the Next button. */
type Step = {
  readonly label: string;
  readonly perform: () => Promise<unknown>;
  /** Presses are ignored for the moment. */
  readonly isGuarded?: boolean;
};

/** Longer than a double click, and than the time it takes to notice an automatic step. */
const guardMs = 700;

/**
 * Ignores Next while a press is in flight, and briefly after it has finished or the lesson's `position` has changed:
 * such a press was meant for the previous step.
 */
export function useGuardedStep(step: Step | null, position: string): Step | null {
  const [inFlight, setInFlight] = useState<{ readonly label: string; readonly position: string } | null>(
    null,
  );
  const [presses, setPresses] = useState(0);
  const moment = `${presses} ${position}`;
  const [settled, setSettled] = useState(moment);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(moment), guardMs);
    return () => clearTimeout(timer);
  }, [moment]);
  if (step === null) return null;
  const isGuarded = inFlight !== null || settled !== moment;
  return {
    label: inFlight?.position === position ? `${inFlight.label}…` : step.label,
    isGuarded,
    async perform() {
      if (isGuarded) return;
      setInFlight({ label: step.label, position });
      await step.perform();
      setInFlight(null);
      setPresses((count) => count + 1);
    },
  };
}

/** For `onClickCapture`: drops the second click of a double click, however slow the system's setting for it is. */
export function ignoreRepeatedClick(event: UIEvent): void {
  if (event.detail < 2) return;
  event.preventDefault();
  event.stopPropagation();
}

/** A clicker's third button sends one of these, depending on its make. */
const blankScreenKeys = ["b", "."];
const textInputSelector = "input:not([type=checkbox]), select, textarea, [contenteditable]";
const controlSelector = `${textInputSelector}, input, button, a, summary, [role=button]`;

/**
 * Binds Space and a presenter clicker's keys to Next and Back. A control with keyboard focus keeps Space. A clicked
 * control is blurred, so that Space after crashing a city advances the lesson instead of restarting the city.
 */
export function usePresenterKeys(next: Step | null, back: (() => void) | null, alternative?: Step): void {
  const steps = useRef({ next, back, alternative });
  steps.current = { next, back, alternative };
  // A passive effect would miss a key that is pressed just as the button appears.
  useLayoutEffect(() => {
    function onKey(event: KeyboardEvent): void {
      const target = event.target instanceof Element ? event.target : null;
      // The partition line handles arrow keys itself.
      if (event.defaultPrevented) return;
      if (event.altKey || event.ctrlKey || event.metaKey || target?.closest(textInputSelector)) return;
      // Holding Enter would click the focused button again and again.
      if (event.repeat && event.key === "Enter") event.preventDefault();
      if (target?.closest("dialog") || document.querySelector("dialog[open]")) return;
      if (blankScreenKeys.includes(shortcutOf(event)) && !event.repeat)
        void steps.current.alternative?.perform();
      // With no lesson to lead, these keys scroll the page.
      if (steps.current.next === null && steps.current.back === null) return;
      const isForward = ["PageDown", "ArrowRight", "ArrowDown"].includes(event.key);
      const isBack = ["PageUp", "ArrowLeft", "ArrowUp"].includes(event.key);
      const isSpace = event.key === " " && target?.closest(controlSelector) === null;
      if (!isForward && !isBack && !isSpace) return;
      event.preventDefault();
      if (event.repeat) return;
      if (isBack) steps.current.back?.();
      else void steps.current.next?.perform();
    }
    function blurClickedControl(event: MouseEvent): void {
      const clicked =
        event.target instanceof Element
          ? event.target.closest("[type=checkbox], button, a, summary, [role=button]")
          : null;
      if (event.detail > 0 && clicked !== null && clicked === document.activeElement)
        (clicked as HTMLElement | SVGElement).blur();
    }
    addEventListener("keydown", onKey);
    addEventListener("click", blurClickedControl);
    return () => {
      removeEventListener("keydown", onKey);
      removeEventListener("click", blurClickedControl);
    };
  }, []);
}
