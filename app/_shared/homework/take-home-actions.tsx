import { useState, useTransition } from "react";
import { err, type Result } from "@/lib/kernel/result";
import { Button } from "../ui/button";

type Props = {
  /** Null while there is nothing to put in the file. */
  readonly onDownload: (() => Promise<Result<null, string>>) | null;
};

/** The foot of a dialog that makes a take-home file. */
export function TakeHomeActions({ onDownload }: Props) {
  const [isBusy, startDownload] = useTransition();
  const [result, setResult] = useState<Result<null, string>>();
  const download = () =>
    startDownload(async () =>
      setResult(await onDownload?.().catch(() => err("The file could not be made. Reload and try again."))),
    );
  const outcome = result?.ok
    ? "Post the file for your class. To mark what they hand in, open Homework review."
    : result?.error;
  return (
    <form method="dialog" className="mt-3 flex flex-wrap justify-between gap-2">
      <Button tone="main" disabled={onDownload === null || isBusy} onClick={download}>
        Download the take-home file
      </Button>
      <Button type="submit">Close</Button>
      <p role="status" className="min-h-5 w-full text-note text-muted">
        {isBusy ? "Making the file…" : outcome}
      </p>
    </form>
  );
}
