import { useState } from "react";
import { Button } from "@/app/_shared/ui/button";
import { copyText } from "@/app/_shared/ui/clipboard";
import { TextField } from "@/app/_shared/ui/field";

/** A link with a Copy button. The link is shown, in case the browser refuses to copy. Empty means not ready. */
export function LinkField({ label, link }: { readonly label: string; readonly link: string }) {
  const [last, setLast] = useState<{ readonly link: string; readonly isCopied: boolean } | null>(null);
  const copy = async () => setLast({ link, isCopied: await copyText(link) });
  return (
    <div>
      <div className="flex items-end gap-2">
        <TextField
          label={label}
          value={link}
          readOnly
          mono
          className="flex-1"
          onFocus={(event) => event.target.select()}
        />
        <Button tone="main" disabled={link === ""} onClick={() => void copy()}>
          Copy link
        </Button>
      </div>
      <p role="status" className="mt-1 min-h-5 text-note text-muted">
        {last?.link === link && (last.isCopied ? "Copied." : "Select the link and copy it yourself.")}
      </p>
    </div>
  );
}
