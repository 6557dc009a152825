"use client";
import { type ReactNode, useId } from "react";

function open(dialog: HTMLDialogElement | null): void {
  if (dialog === null || dialog.open) return;
  // Closing returns the focus to the opener. If that was clicked, Space should mean Next again and not reopen this.
  const opener = document.activeElement;
  if (opener instanceof HTMLElement && !opener.matches(":focus-visible")) opener.blur();
  dialog.showModal();
}

/** A native modal dialog that opens when mounted. `onClose` gets the `value` of the submit button, or "" for Escape. */
export function Modal({
  title,
  onClose,
  children,
}: {
  readonly title: string;
  readonly onClose: (choice: string) => void;
  readonly children: ReactNode;
}) {
  const titleId = useId();
  return (
    <dialog
      ref={open}
      aria-labelledby={titleId}
      className="m-auto w-[min(34rem,calc(100vw-2rem))] rounded-2xl border border-line bg-surface p-5 text-base text-text"
      // React bubbles this event, so a confirmation inside the dialog would close it too.
      onClose={({ target, currentTarget }) => target === currentTarget && onClose(currentTarget.returnValue)}
    >
      <h2 id={titleId} className="text-xl font-strong tracking-[-0.02em]">
        {title}
      </h2>
      {children}
    </dialog>
  );
}
