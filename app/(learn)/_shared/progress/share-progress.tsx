"use client";
import { useEffect, useMemo, useState } from "react";
import { dropFragment } from "@/app/_shared/drafts/address";
import { handInHash, idsInQuery, listHref, shareableUrl } from "@/app/_shared/homework/links";
import { Button } from "@/app/_shared/ui/button";
import { TextField } from "@/app/_shared/ui/field";
import { Modal } from "@/app/_shared/ui/modal";
import { pageAddress } from "@/app/_shared/ui/page-links";
import {
  maxNameChars,
  type Submission,
  submissionFormat,
  submissionVersion,
} from "@/lib/teaching/challenge/homework/submission";
import { LinkField } from "./link-field";
import { recordName } from "./store";
import { downloadSubmission } from "./submission-file";
import { submissionFragment } from "./submission-link";
import { useHomeworkSet } from "./use-course";
import { useProgress } from "./use-progress";

/** Some chat programs cut messages at this length. */
const safeLinkChars = 2000;

/** Opens a dialog that offers this browser's progress as a link or a file. */
export function ShareProgress({ className }: { readonly className: string }) {
  const [isOpen, setOpen] = useState(false);
  const { isLoaded } = useProgress();
  const isHomework = useHomeworkSet().ids.length > 0;
  useEffect(() => {
    if (pageAddress().hash !== handInHash) return;
    dropFragment();
    setOpen(true);
  }, []);
  return (
    <>
      <button type="button" className={className} disabled={!isLoaded} onClick={() => setOpen(true)}>
        {isHomework ? "Hand in" : "Share progress"}
      </button>
      {isOpen && (
        <Modal
          title={isHomework ? "Hand in your homework" : "Share your progress"}
          onClose={() => setOpen(false)}
        >
          <ShareOptions />
        </Modal>
      )}
    </>
  );
}

function ShareOptions() {
  const { progress } = useProgress();
  const submission = useMemo(
    (): Submission => ({
      format: submissionFormat,
      version: submissionVersion,
      createdAt: new Date().toISOString(),
      ...progress,
    }),
    [progress],
  );
  const link = useLink(submission);
  return (
    <div className="mt-2 grid grid-cols-1 gap-3">
      <p className="text-muted">
        Send the link or the file to your teacher, or open it on another device. It holds your finished acts,
        moves, designs and code so far, and which hints and solutions you saw. Make a new one after doing
        more.
      </p>
      <TextField
        label="Your name (optional)"
        value={progress.name}
        maxLength={maxNameChars}
        dir="auto"
        autoComplete="name"
        autoCapitalize="words"
        onChange={(event) => recordName(event.target.value)}
      />
      <LinkField label="Progress link" link={link} />
      {link.length > safeLinkChars && (
        <p className="text-note text-muted">Some chat programs cut links this long. The file is safer.</p>
      )}
      <form method="dialog" className="flex flex-wrap justify-between gap-2">
        <Button onClick={() => downloadSubmission(submission)}>Download file</Button>
        <Button type="submit">Close</Button>
      </form>
    </div>
  );
}

/** Empty while compressing, so that an outdated link is never copied. */
function useLink(submission: Submission): string {
  const [made, setMade] = useState<{ readonly submission: Submission; readonly link: string } | null>(null);
  useEffect(() => {
    let isCurrent = true;
    void submissionFragment(submission).then((fragment) => {
      if (isCurrent)
        setMade({
          submission,
          link: shareableUrl(`${listHref(idsInQuery(pageAddress().search))}#${fragment}`),
        });
    });
    return () => {
      isCurrent = false;
    };
  }, [submission]);
  return made?.submission === submission ? made.link : "";
}
