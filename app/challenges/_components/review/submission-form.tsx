import { startTransition, useEffect, useId, useRef, useState } from "react";
import { Button } from "@/app/_shared/ui/button";
import { useHydrated } from "@/app/_shared/ui/use-hydrated";
import { FileButton } from "../progress/file-button";
import { submissionsInFile } from "../progress/submission-file";
import { type Received, submissionsInText } from "../progress/submission-link";

const maxSubmissions = 1000;

type Input = { readonly text: string; readonly files: readonly File[] };

/** Reads one submission too many, to tell whether any were left out. */
async function readAll({ text, files }: Input): Promise<readonly Received[]> {
  const found = [...(await submissionsInText(text, maxSubmissions + 1))];
  for (const file of files)
    if (found.length <= maxSubmissions) found.push(...(await submissionsInFile(file, maxSubmissions + 1)));
  return found;
}

function problemWith(count: number): string {
  if (count === 0) return "No progress links were found. Students make theirs with “Share progress”.";
  return count > maxSubmissions ? `Only the first ${maxSubmissions} submissions are reviewed.` : "";
}

export function SubmissionForm({
  onReceive,
}: {
  readonly onReceive: (received: readonly Received[]) => void;
}) {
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
    void readAll(input).then((found) => {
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
    <form className="mt-5 max-w-4xl" onReset={clear}>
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
      <fieldset disabled={!isHydrated} className="mt-3 flex flex-wrap items-center gap-2">
        <Button tone="strong" onClick={() => review([])}>
          Review
        </Button>
        <FileButton label="Add files" multiple onFiles={review} />
        <Button type="reset" tone="quiet">
          Clear
        </Button>
        <p role="status">{message}</p>
      </fieldset>
    </form>
  );
}
