import { useEffect, useState } from "react";
import { dropFragment } from "@/app/_shared/drafts/address";
import { idsInQuery, withSet } from "@/app/_shared/homework/links";
import { Button } from "@/app/_shared/ui/button";
import { TextField } from "@/app/_shared/ui/field";
import { Modal } from "@/app/_shared/ui/modal";
import { challengeHref, isSingleFile } from "@/app/_shared/ui/page-links";
import { useHydrated } from "@/app/_shared/ui/use-hydrated";
import { importProgress } from "@/app/(learn)/_shared/progress/store";
import { submissionsInFile } from "@/app/(learn)/_shared/progress/submission-file";
import {
  type Received,
  submissionFragment,
  submissionsInText,
} from "@/app/(learn)/_shared/progress/submission-link";
import { err } from "@/lib/kernel/result";
import { course } from "@/lib/teaching/challenge/homework/course";
import type { Submission } from "@/lib/teaching/challenge/homework/submission";
import { FileButton } from "../progress/file-button";

/** Opening a progress link asks first: the reader may be a teacher, who does not want the student's progress. */
export function ImportProgress() {
  const isHydrated = useHydrated();
  // Null while the dialog is closed.
  const [input, setInput] = useState<string | File | null>(null);
  useEffect(() => {
    function readAddress(): void {
      if (location.hash.startsWith("#progress")) setInput(location.href);
    }
    readAddress();
    addEventListener("hashchange", readAddress);
    return () => removeEventListener("hashchange", readAddress);
  }, []);
  function close(): void {
    setInput(null);
    dropFragment();
  }
  return (
    <>
      <Button disabled={!isHydrated} onClick={() => setInput("")}>
        Import progress
      </Button>
      {input !== null && (
        <Modal title="Import progress" onClose={close}>
          <div className="mt-3 flex items-end gap-2">
            <TextField
              label="Progress link"
              mono
              className="flex-1"
              value={typeof input === "string" ? input : ""}
              onChange={(event) => setInput(event.target.value)}
            />
            <FileButton label="Open a file" onFiles={([file]) => setInput(file ?? "")} />
          </div>
          <ImportForm input={input} />
        </Modal>
      )}
    </>
  );
}

function ImportForm({ input }: { readonly input: string | File }) {
  const [read, setRead] = useState<Received["submission"] | null>(null);
  useEffect(() => {
    setRead(null);
    if (input === "") return;
    let isCurrent = true;
    const reading = typeof input === "string" ? submissionsInText(input, 1) : submissionsInFile(input, 1);
    void reading.then(
      ([first]) => isCurrent && setRead(first?.submission ?? err("This is not a progress link.")),
    );
    return () => {
      isCurrent = false;
    };
  }, [input]);
  return (
    <form method="dialog">
      <p role="status" className="my-4 wrap-anywhere">
        {read?.ok === false && read.error}
        {read?.ok && (
          <>
            This is the progress of{" "}
            <bdi className="font-strong">{read.value.name || "an unnamed student"}</bdi>. Adding it keeps
            everything that you have done in this browser.
          </>
        )}
      </p>
      <div className="flex flex-wrap justify-end gap-2 max-sm:flex-col">
        <Button type="submit">Cancel</Button>
        {read?.ok && (
          <>
            {!isSingleFile && (
              <Button onClick={() => void openReview(read.value)}>Review as a teacher</Button>
            )}
            <Button type="submit" tone="main" onClick={() => importProgress(read.value, course)}>
              Add to my progress
            </Button>
          </>
        )}
      </div>
    </form>
  );
}

async function openReview(submission: Submission): Promise<void> {
  location.assign(
    `${withSet(challengeHref("review"), idsInQuery(location.search))}#${await submissionFragment(submission)}`,
  );
}
