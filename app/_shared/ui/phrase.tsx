"use client";
import { Fragment, type ReactNode, useEffect, useRef } from "react";

/** A phrase within a sentence that opens a menu. */
export function PhraseButton({
  labels,
  separator = "",
  punctuation,
  isOpen,
  menu,
  lang,
  onOpen,
}: {
  /** The selected values. `separator` separates them and is styled as ordinary text. */
  readonly labels: readonly string[];
  readonly separator?: string;
  /** Trailing punctuation. Rendered inside the button, or it could wrap onto a line by itself. */
  readonly punctuation: string;
  readonly isOpen: boolean;
  readonly menu: string;
  /** Set for user-written text. */
  readonly lang?: string | undefined;
  readonly onOpen: () => void;
}) {
  const button = (
    <button
      type="button"
      aria-expanded={isOpen}
      aria-controls={isOpen ? menu : undefined}
      onClick={onOpen}
      className={
        isOpen
          ? "mx-0.5 inline rounded-[10px] bg-text box-decoration-clone px-2.5 pt-0.5 pb-1 text-left font-semibold text-canvas"
          : "inline rounded-sm text-left font-semibold text-text hover:text-accent"
      }
    >
      {labels.map((each, i) => (
        <Fragment key={each}>
          {i > 0 && <span className={isOpen ? "" : "font-normal text-muted"}>{separator}</span>}
          <span
            lang={lang}
            dir={lang === undefined ? undefined : "auto"}
            className={isOpen ? "" : "border-b-[2.5px] border-outline leading-none"}
          >
            {each}
          </span>
        </Fragment>
      ))}
      {!isOpen && (
        <span aria-hidden="true" className="font-normal text-muted">
          {punctuation}
        </span>
      )}
    </button>
  );
  return isOpen ? (
    <>
      {button}
      {punctuation}
    </>
  ) : (
    button
  );
}

/** The menu below a phrase. Focuses a leading text field, or else the checked or first input, and closes on Escape. */
export function PhraseMenuFrame({
  id,
  title,
  onClose,
  children,
}: {
  readonly id: string;
  /** The menu's accessible label. */
  readonly title: string;
  readonly onClose: () => void;
  readonly children: ReactNode;
}) {
  const menu = useRef<HTMLFieldSetElement>(null);
  useEffect(() => {
    const inputs = menu.current?.querySelectorAll<HTMLElement>("input, textarea");
    const isChosen = (input: HTMLElement) => input instanceof HTMLInputElement && input.checked;
    const first =
      inputs?.[0] instanceof HTMLTextAreaElement
        ? inputs[0]
        : ([...(inputs ?? [])].find(isChosen) ?? inputs?.[0]);
    first?.focus({ preventScroll: true });
    menu.current?.scrollIntoView({ block: "nearest" });
  }, []);
  return (
    <fieldset
      ref={menu}
      id={id}
      tabIndex={-1}
      onKeyDown={(event) => event.key === "Escape" && onClose()}
      className="mt-2 mb-6 min-w-0 scroll-mb-24 max-w-[43.75rem] rounded-3xl border border-line bg-surface p-2 text-words leading-tight lg:text-aside tracking-normal text-text shadow-[0_10px_30px_rgb(20_24_31/0.1)]"
    >
      <legend className="sr-only">{title}</legend>
      {children}
    </fieldset>
  );
}

/** The punctuation mark that `next` starts with, if any. */
export function leadingPunctuationOf(next: unknown): string {
  return typeof next === "string" ? (/^[.,;]/.exec(next)?.[0] ?? "") : "";
}
