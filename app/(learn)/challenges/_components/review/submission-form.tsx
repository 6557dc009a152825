import { startTransition, useEffect, useId, useRef, useState } from "react";
import { Button } from "@/app/_shared/ui/button";
import { useHydrated } from "@/app/_shared/ui/use-hydrated";
import { FileButton } from "../progress/file-button";
import { readHandIns } from "./hand-ins";
import type { HandIn } from "./identity";

const maxSubmissions = 1000;

type Input = { readonly text: string; readonly files: readonly File[] };

function problemWith(count: number): string {
  if (count === 0)
    return "No progress links were found. Students make theirs with “Hand in” or “Share progress”.";
  return count > maxSubmissions ? `Only the first ${maxSubmissions} submissions are reviewed.` : "";
}

export function SubmissionForm({ onReceive }: { readonly onReceive: (received: readonly HandIn[]) => void }) {
  const id = useId();
  const isHydrated = useHydrated();
  const field = useRef<HTMLTextAreaElement>(null);
  const [input, setInput] = useState<Input | null>(null);
  const [message, setMessage] = useState("");
  useEffect(() => {
    if (!location.hash.startsWith("#progress") || field.current === null) return;
    field.current.value = `${location.href}\n`;
    setInput({ text: location.href, files: [] });
  }, []);
  useEffect(() => {
    if (input === null) return;
    let isCurrent = true;
    setMessage("Reading…");
    // One too many, to tell whether any were left out.
    void readHandIns(input.text, input.files, maxSubmissions + 1).then((found) => {
      if (!isCurrent) return;
      setMessage(problemWith(found.length));
      startTransition(() => onReceive(found.slice(0, maxSubmissions)));
    });
    return () => {
      isCurrent = false;
    };
  }, [input, onReceive]);
  function review(added: readonly File[]): void {
    setInput({ text: field.current?.value ?? "", files: [...(input?.files ?? []), ...added] });
  }
  function clear(): void {
    setInput(null);
    setMessage("");
    onReceive([]);
  }
  return (
    <form className="mt-5 max-w-4xl print:hidden" onReset={clear}>
      <label htmlFor={id} className="font-medium">
        Students’ links
      </label>
      <textarea
        ref={field}
        id={id}
        rows={4}
        wrap="off"
        spellCheck={false}
        placeholder="Paste the links here. Other text around them is fine."
        className="mt-1 block w-full rounded-lg border border-outline bg-surface p-3 font-mono text-note placeholder:font-sans placeholder:whitespace-normal placeholder:text-muted"
      />
      <p className="text-note text-muted">
        You can also add progress files, a form’s CSV export, or the zip or folder from Moodle, Canvas,
        Brightspace or Blackboard.
      </p>
      <fieldset disabled={!isHydrated} className="mt-3 flex flex-wrap items-center gap-2">
        <Button tone="main" onClick={() => review([])}>
          Review
        </Button>
        <FileButton label="Add files" picks="files" onFiles={review} />
        <FileButton label="Add a folder" picks="folder" onFiles={review} />
        <Button type="reset" tone="quiet">
          Clear
        </Button>
        <p role="status">{message}</p>
      </fieldset>
    </form>
  );
}
