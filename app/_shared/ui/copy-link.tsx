"use client";
import { useState } from "react";
import { Button } from "./button";
import { copyText } from "./clipboard";
import { TextField } from "./field";
import { Modal } from "./modal";

type Props = { readonly link: () => Promise<string>; readonly className: string };

/** Copies a link to a page's contents. If it leads to this page, the address bar shows it too. */
export function CopyLink({ link, className }: Props) {
  async function showLink(): Promise<string> {
    const url = await link();
    if (new URL(url).pathname === location.pathname) history.replaceState(null, "", url);
    return url;
  }
  return <CopyLinkButton label="Copy link" link={showLink} className={className} />;
}

/** Copies a link, or shows it if the browser refuses: there may be no address bar to copy it from. */
export function CopyLinkButton({ label, link, className }: Props & { readonly label: string }) {
  const [isCopied, setCopied] = useState(false);
  const [refused, setRefused] = useState<string | null>(null);
  async function copy(): Promise<void> {
    const pending = link();
    const copying = copyText(pending);
    const url = await pending;
    if (!(await copying)) return setRefused(url);
    setCopied(true);
    setTimeout(() => setCopied(false), 2500);
  }
  return (
    <>
      <button type="button" className={className} onClick={() => void copy()}>
        <span aria-live="polite">{isCopied ? "Copied" : label}</span>
      </button>
      {refused !== null && (
        <Modal title="Copy this link" onClose={() => setRefused(null)}>
          <form method="dialog" className="mt-3 grid gap-3">
            <TextField label="Link" value={refused} readOnly onFocus={({ target }) => target.select()} />
            <Button type="submit">Close</Button>
          </form>
        </Modal>
      )}
    </>
  );
}
