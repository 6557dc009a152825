"use client";
import { useState } from "react";
import { copyText } from "./clipboard";

/** Copies a link to this page. The link also goes into the address bar, in case the browser refuses to copy. */
export function CopyLink({
  link,
  of,
  className,
}: {
  readonly link: () => Promise<string>;
  /** Identifies the link's target. The "Copied" label resets when it changes. */
  readonly of?: unknown;
  readonly className: string;
}) {
  const [copied, setCopied] = useState<{ readonly of: unknown; readonly label: string } | null>(null);
  async function copy(): Promise<void> {
    const pending = link();
    const copying = copyText(pending);
    history.replaceState(null, "", await pending);
    const isCopied = await copying;
    setCopied({ of, label: isCopied ? "Copied" : "Copy it from the address bar" });
  }
  return (
    <button type="button" className={className} onClick={() => void copy()}>
      <span aria-live="polite">{copied !== null && copied.of === of ? copied.label : "Copy link"}</span>
    </button>
  );
}
